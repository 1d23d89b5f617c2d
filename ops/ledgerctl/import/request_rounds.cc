#include "ops/ledgerctl/import/request_rounds.h"

#include <algorithm>

#include "absl/container/flat_hash_map.h"

namespace paxledger {

std::vector<std::vector<size_t>> PlanRounds(std::span<const ImportLine* const> lines,
                                            absl::FunctionRef<bool(std::string_view account)> is_ordered) {
  constexpr std::string_view kUnknownAccounts = "?";  // no account has this id
  // The first round that is free, for each id and for each account.
  absl::flat_hash_map<std::string_view, size_t> by_id(lines.size()), by_account;
  std::vector<std::vector<size_t>> rounds;
  std::vector<std::string_view> ids, accounts;
  for (size_t i = 0; i < lines.size(); ++i) {
    const ImportLine& line = *lines[i];
    ids.assign({line.id});
    accounts.clear();
    if (line.kind == ImportLine::Kind::kRefund) {
      ids.push_back(std::string_view(line.of).substr(0, line.of.find('~')));
      if (line.depends_on_balances) accounts.push_back(kUnknownAccounts);
    }
    for (const AccountUse& use : line.accounts) {
      if (is_ordered(use.id)) accounts.emplace_back(use.id);
    }
    size_t round = 0;
    for (const std::string_view id : ids) round = std::max(round, by_id[id]);
    for (const std::string_view account : accounts) round = std::max(round, by_account[account]);
    for (const std::string_view id : ids) by_id[id] = round + 1;
    for (const std::string_view account : accounts) by_account[account] = round + 1;
    if (round == rounds.size()) rounds.emplace_back();
    rounds[round].push_back(i);
  }
  return rounds;
}

}  // namespace paxledger
