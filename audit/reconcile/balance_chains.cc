#include "audit/reconcile/balance_chains.h"

#include <algorithm>
#include <set>
#include <utility>

#include "absl/container/flat_hash_map.h"
#include "audit/reconcile/register_files.h"
#include "files/cells/text.h"

namespace paxledger::audit {
namespace {

void Follow(const Worksheet& sheet, BalanceChain* chain) {
  chain->balances = FollowBalances(sheet, chain->statements, chain->days);
  chain->failures = files::CheckClaims(chain->claims);
  if (chain->id == 0 || !chain->balances.has_value()) return;
  for (MoneyLine& gap : chain->balances->gaps) gap.id += files::Cat(" of ", chain->id);
}

size_t FailuresOf(const BalanceChain& chain) {
  return chain.failures.size() + (chain.balances.has_value() ? chain.balances->gaps.size() : 0);
}

/// nullopt: they are two accounts.
std::optional<BalanceChain> Joined(const Worksheet& sheet, const BalanceChain& first,
                                   const BalanceChain& other) {
  std::set<int64_t> ends;
  for (const RegisteredStatement& statement : first.statements) ends.insert(statement.days.last);
  const auto ends_alike = [&ends](const RegisteredStatement& one) { return ends.contains(one.days.last); };
  if (!other.is_accepted || !first.balances.has_value() || !other.balances.has_value() ||
      std::ranges::any_of(other.statements, ends_alike))
    return std::nullopt;
  BalanceChain both = first;
  both.is_listed = first.is_listed || other.is_listed;
  both.statements.insert(both.statements.end(), other.statements.begin(), other.statements.end());
  both.claims.insert(both.claims.end(), other.claims.begin(), other.claims.end());
  both.records.insert(both.records.end(), other.records.begin(), other.records.end());
  for (const auto& [day, sum] : other.days) both.days[day].Add(sum);
  Follow(sheet, &both);
  return FailuresOf(both) <= FailuresOf(first) + FailuresOf(other) ? std::optional(std::move(both))
                                                                   : std::nullopt;
}

void AddStatements(const RegisterState& state, std::map<uint64_t, BalanceChain>* chains) {
  absl::flat_hash_map<uint64_t, const FileRecord*> records;
  for (const FileRecord& record : state.claims.files) {
    records[record.file] = &record;
    for (const auto& [id, claims] : record.statements) {
      const KnownAccount* account = FindAccount(state.claims, id);
      BalanceChain& chain = (*chains)[account == nullptr ? record.chain : account->chain];
      chain.claims.emplace_back(claims).file = record.token;
      chain.records.push_back(&record);
    }
  }
  for (const RegisteredStatement& statement : state.statements) {
    const FileRecord* record = records[statement.file];
    BalanceChain& chain = (*chains)[record == nullptr ? 0 : record->chain];
    chain.statements.push_back(statement);
    if (record == nullptr || !statement.has_balances || record->statements.empty() ||
        record->statements.back().second.closing.has_value())
      continue;
    // Without a closing balance, other files may have more lines of its days.
    chain.statements.emplace_back(statement).closing =
        statement.opening + SumOfDays(chain.days, statement.days.first, statement.days.last);
  }
}

}  // namespace

std::string AccountLineId(uint64_t chain) { return files::Cat("account ", chain); }

std::vector<BalanceChain> FollowChains(const Worksheet& sheet, const std::map<uint64_t, BankDays>& days) {
  const std::vector<KnownAccount>& accounts = sheet.state.claims.accounts;
  std::map<uint64_t, BalanceChain> by_id;
  for (const auto& [id, of_chain] : days) by_id[id].days = of_chain;
  AddStatements(sheet.state, &by_id);
  for (const KnownAccount& account : accounts) by_id[account.chain].is_listed |= account.is_listed;
  std::set<std::string_view> explained;
  for (const LineGroup& group : sheet.groups) {
    for (size_t i = 0; group.kind == LineGroup::Kind::kDecided && i < group.there.size(); ++i)
      explained.insert(sheet.there[group.there[i]].id);
  }
  std::vector<BalanceChain> chains;
  for (auto& [id, chain] : by_id) {
    if (chain.statements.empty() && chain.claims.empty()) continue;
    chain.id = id;
    chain.is_accepted = id == 0 || accounts.empty() || id == accounts.front().chain || chain.is_listed ||
                        explained.contains(AccountLineId(id));
    Follow(sheet, &chain);
    std::optional<BalanceChain> both = chains.empty() ? std::nullopt : Joined(sheet, chains.front(), chain);
    (both.has_value() ? chains.front() : chains.emplace_back()) =
        both.has_value() ? *std::move(both) : std::move(chain);
  }
  return chains;
}

}  // namespace paxledger::audit
