#include "services/approvals/approved_amounts.h"

#include <algorithm>
#include <cstddef>
#include <optional>

#include "absl/strings/str_split.h"
#include "base/digest.h"
#include "base/json/json_member.h"
#include "base/text/fields.h"
#include "ledger/payments/moved_amounts.h"

namespace paxledger {
namespace {

constexpr size_t kListedBytesMax = 800;

void AppendMovedAmount(const MovedAmounts::value_type& one, std::string* out) {
  JsonFields to(out);
  to.Text("ledger", one.first.first).Text("asset", one.first.second).Amount("amount", one.second.net);
  if (one.second.max != one.second.net) to.Amount("max_amount", one.second.max);
}

std::string DigestOfAmounts(const MovedAmounts& amounts) {
  std::string json;
  for (const auto& one : amounts) AppendMovedAmount(one, &json);
  return json.empty() ? "" : Sha256(json).hex();
}

/// Releases before format level 13 store the amount only as "it refunds 100 of EUR/2" or "it forces 100 of EUR/2 ...".
MovedAmounts AmountsOfOlderRow(JsonValue row) {
  const std::vector<std::string> words =
      absl::StrSplit(ToAbsl(JsonMemberText(row, "reason")), absl::ByAnyChar(" ,"));
  const std::optional<Amount> amount = words.size() > 4 ? ParseAmount(words[2]) : std::nullopt;
  if (!amount.has_value()) return {};
  return {{{std::string(JsonMemberText(row, "ledger")), words[4]}, {*amount, *amount}}};
}

}  // namespace

ApprovedAmounts::ApprovedAmounts(const MovedAmounts& moves, const std::vector<std::string>& ledgers) {
  MovedAmounts others;
  std::string json;
  for (const std::string& ledger : ledgers) {
    for (auto one = moves.lower_bound({ledger, ""}); one != moves.end() && one->first.first == ledger;
         ++one) {
      AppendMovedAmount(*one, &json);
      (json.size() <= kListedBytesMax ? listed_ : others).insert(*one);
    }
  }
  others_digest_ = DigestOfAmounts(others);
}

bool ApprovedAmounts::Allow(const MovedAmounts& moves, const std::vector<std::string>& ledgers) const {
  MovedAmounts listed;
  MovedAmounts others;
  for (const auto& one : moves) {
    const std::string& ledger = one.first.first;
    const bool was_shown =
        std::ranges::any_of(listed_, [&](const auto& shown) { return shown.first.first == ledger; });
    if (was_shown || std::ranges::count(ledgers, ledger) != 0)
      (listed_.contains(one.first) ? listed : others).insert(one);
  }
  return IsWithin(listed, listed_) && (others.empty() || DigestOfAmounts(others) == others_digest_);
}

void ApprovedAmounts::Encode(JsonFields& row) const {
  if (!listed_.empty())
    row.List("amounts", listed_, AppendMovedAmount).TextIfAny("other_amounts", others_digest_);
}

ApprovedAmounts ApprovedAmounts::Decode(JsonValue row) {
  ApprovedAmounts amounts;
  const std::optional<JsonValue> list = JsonMember(row, "amounts");
  if (!list.has_value() || !list->is_array()) {
    amounts.listed_ = AmountsOfOlderRow(row);
    return amounts;
  }
  for (const JsonValue one : *list) {
    const Amount net = ParseAmount(JsonMemberText(one, "amount")).value_or(0);
    amounts.listed_[{std::string(JsonMemberText(one, "ledger")), std::string(JsonMemberText(one, "asset"))}] =
        {net, ParseAmount(JsonMemberText(one, "max_amount")).value_or(net)};
  }
  amounts.others_digest_ = JsonMemberText(row, "other_amounts");
  return amounts;
}

void ApprovedAmounts::AddTo(JsonFields& to, const LedgerFilter& may_see) const {
  MovedAmounts shown = listed_;
  std::erase_if(shown, [&](const auto& one) { return !may_see(one.first.first); });
  if (!shown.empty()) to.List("amounts", shown, AppendMovedAmount);
  if (!others_digest_.empty()) to.Flag("has_more_amounts", true);
}

}  // namespace paxledger
