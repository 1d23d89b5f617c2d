#include "txn/index/words.h"

#include <algorithm>
#include <cstdint>
#include <optional>
#include <utility>

#include "absl/strings/ascii.h"
#include "absl/strings/escaping.h"
#include "absl/strings/str_cat.h"
#include "base/digest.h"
#include "base/json/json_document.h"
#include "base/text/utf8.h"
#include "txn/shard/limits.h"

namespace paxledger {
namespace {

constexpr size_t kHashedBytes = 12;
constexpr size_t kValuesOfMemberMax = 16;  // of an array, before level 7

// The first letter of a word says what it is of.
constexpr char kAccount = 'a';
constexpr char kCode = 'c';
constexpr char kDay = 'd';
constexpr char kFollows = 'f';
constexpr char kMember = 'm';
constexpr char kAmount = 'n';
constexpr char kReference = 'r';
constexpr char kSubject = 'u';
constexpr char kOfReference = 'w';

std::string Plain(char kind, std::string_view text) { return std::string(1, kind).append(text); }

std::string Hashed(char kind, std::string_view name, std::string_view text) {
  const Digest digest = Sha256(absl::StrCat(name.size(), ":", ToAbsl(name)), text);
  return kind + absl::WebSafeBase64Escape(ToAbsl(digest.view().substr(0, kHashedBytes)));
}

/// Longer ones sort later.
std::string Number(char kind, Amount number) {
  std::string digits;
  for (; number != 0; number >>= 4)
    digits.insert(digits.begin(), "0123456789abcdef"[static_cast<size_t>(number & 15)]);
  return std::string{kind, static_cast<char>('0' + digits.size())} + digits;
}

std::string DayWord(Date date) { return Number(kDay, static_cast<uint32_t>(date.value - kDateMin.value)); }

WordRange Between(std::string first, const std::string& last) { return {std::move(first), last + '\1'}; }
WordRange Exactly(const std::string& word) { return Between(word, word); }

void AddMembers(std::string_view metadata, const SearchRules& search, uint32_t level,
                std::vector<std::string>* words) {
  JsonDocument document;
  if (search.metadata.empty() || metadata.empty() || !document.Parse(metadata).ok() ||
      !document.root().is_object())
    return;
  const JsonValue object = document.root();
  for (auto at = object.begin(); at != object.end(); ++at) {
    const std::string_view name = (*at).text();
    const JsonValue value = *++at;
    if (std::ranges::find(search.metadata, name) == search.metadata.end()) continue;
    const bool all = IsActive(Feature::kStrictOrder, level);
    std::vector<JsonValue> values = {value};
    for (size_t next = 0; next < values.size(); ++next) {
      const JsonValue one = values[next];
      if (one.is_array() && (all || next == 0)) {
        for (auto item = one.begin(); item != one.end() && (all || values.size() <= kValuesOfMemberMax);
             ++item)
          values.push_back(*item);
      }
      if (!one.is_object() && !one.is_array() && one.kind() != JsonKind::kNull)
        words->push_back(Hashed(kMember, name, one.text()));
    }
  }
}

std::vector<std::string> Sorted(std::vector<std::string> words) {
  std::ranges::sort(words);
  words.erase(std::unique(words.begin(), words.end()), words.end());
  return words;
}

absl::Status NotSearched(std::string_view what, std::string_view setting) {
  return absl::InvalidArgumentError(absl::StrCat("this ledger has no search index for ", ToAbsl(what),
                                                 ": PATCH the ledger with \"search\": {", ToAbsl(setting),
                                                 "}"));
}

absl::Status CheckRules(const SearchFilters& filters, Collection collection, const SearchRules& search) {
  if (collection == Collection::kRefused && !search.refused)
    return NotSearched("declined transfers", R"("refused": true)");
  if (!filters.reference_prefix.empty() && !search.reference)
    return NotSearched("reference prefixes", R"("reference": true)");
  if ((filters.amount_min.has_value() || filters.amount_max.has_value()) && !search.amount)
    return NotSearched("amounts", R"("amount": true)");
  for (const auto& [name, value] : filters.metadata) {
    if (std::ranges::find(search.metadata, name) == search.metadata.end())
      return NotSearched("that metadata key",
                         R"("metadata": [the new key and all keys that are already indexed])");
  }
  const bool always_found = collection == Collection::kPlans || !filters.follows.empty() ||
                            !filters.follows_legs_of.empty() || !filters.subject.empty();
  return always_found || search.any() ? absl::OkStatus() : NotSearched("business days", R"("amount": true)");
}

}  // namespace

TransferView AsForeign(TransferView transfer, std::string_view owner) {
  transfer.debit_ledger = DebitLedger(transfer, owner);
  transfer.credit_ledger = CreditLedger(transfer, owner);
  transfer.of = {};
  transfer.extras.Edit().plan.clear();
  transfer.extras.Edit().payment.clear();
  transfer.extras.Edit().personal = {};
  return transfer;
}

std::string ForeignDocumentId(std::string_view owner, std::string_view id) {
  return absl::StrCat(ToAbsl(id), "/", ToAbsl(owner));
}

LedgerKey KeyOfDocument(std::string_view ledger, std::string_view id) {
  const size_t slash = id.find('/');
  return {std::string(slash == std::string_view::npos ? ledger : id.substr(slash + 1)),
          std::string(id.substr(0, slash))};
}

bool IsSought(const TransferView& transfer, const SearchRules& search, uint32_t level) {
  if (transfer.kind == TransferKind::kExpire) return false;  // nobody can ask for one by its id
  if (transfer.kind == TransferKind::kCancel && !IsActive(Feature::kStrictOrder, level)) return false;
  return search.any() || FollowsUp(transfer.kind) || IsPendingRefund(transfer) ||
         transfer.kind == TransferKind::kPlan || !transfer.extras->plan.empty() ||
         !transfer.extras->personal.subject.empty();
}

std::vector<std::string> WordsOf(const TransferView& transfer, std::string_view ledger, Amount moved,
                                 LogTime at, const LedgerRules& rules, uint32_t level) {
  const TransferExtras& extras = *transfer.extras;
  std::vector<std::string> words = WordsOf(transfer.metadata, extras.personal.subject, rules.search, level);
  if (DebitLedger(transfer, ledger) == ledger) words.push_back(Plain(kAccount, transfer.debit_account));
  if (CreditLedger(transfer, ledger) == ledger) words.push_back(Plain(kAccount, transfer.credit_account));
  if (!transfer.code.empty()) words.push_back(Hashed(kCode, "", transfer.code));
  if (!transfer.reference.empty()) words.push_back(Hashed(kReference, "", transfer.reference));
  if (FollowsUp(transfer.kind) || IsPendingRefund(transfer))
    words.push_back(Plain(kFollows, FollowedId(transfer)));
  if (!extras.plan.empty()) words.push_back(Plain(kFollows, extras.plan));
  const std::optional<Date> named =
      extras.execute_on.has_value() ? extras.execute_on : NamedDate(transfer, rules.calendar);
  words.push_back(DayWord(named.has_value() ? *named : rules.calendar.DateOf(at)));
  if (rules.search.amount) words.push_back(Number(kAmount, moved != 0 ? moved : transfer.amount));
  if (rules.search.reference) {
    for (const std::string& word : WordsOfText(transfer.reference, level))
      words.push_back(Plain(kOfReference, word));
  }
  return Sorted(std::move(words));
}

std::vector<std::string> WordsOf(std::string_view metadata, std::string_view subject,
                                 const SearchRules& search, uint32_t level) {
  std::vector<std::string> words;
  if (!subject.empty()) words.push_back(Plain(kSubject, subject));
  AddMembers(metadata, search, level, &words);
  return Sorted(std::move(words));
}

absl::StatusOr<std::vector<WordRange>> RangesOf(const SearchFilters& filters, Collection collection,
                                                const SearchRules& search, uint32_t level) {
  if (absl::Status may = CheckRules(filters, collection, search); !may.ok()) return may;
  std::vector<WordRange> ranges;
  if (!filters.follows.empty()) ranges.push_back(Exactly(Plain(kFollows, filters.follows)));
  if (!filters.follows_legs_of.empty()) {
    const std::string prefix = Plain(kFollows, filters.follows_legs_of) + '~';
    ranges.push_back({prefix, prefix + '\xFF'});
  }
  if (!filters.subject.empty()) ranges.push_back(Exactly(Plain(kSubject, filters.subject)));
  for (const auto& [name, value] : filters.metadata) ranges.push_back(Exactly(Hashed(kMember, name, value)));
  if (!filters.reference.empty()) ranges.push_back(Exactly(Hashed(kReference, "", filters.reference)));
  if (!filters.account.empty()) ranges.push_back(Exactly(Plain(kAccount, filters.account)));
  if (!filters.code.empty()) ranges.push_back(Exactly(Hashed(kCode, "", filters.code)));
  const std::vector<std::string> beginnings = WordsOfText(filters.reference_prefix, level);
  if (beginnings.empty() && !filters.reference_prefix.empty())
    return absl::InvalidArgumentError("reference_prefix must contain a letter or digit");
  for (const std::string& word : beginnings)
    ranges.push_back({Plain(kOfReference, word), Plain(kOfReference, word) + '\xFF'});
  if (filters.amount_min.has_value() || filters.amount_max.has_value())
    ranges.push_back(Between(Number(kAmount, filters.amount_min.value_or(0)),
                             Number(kAmount, filters.amount_max.value_or(kTransferAmountMax))));
  if (filters.from.has_value() || filters.until.has_value())
    ranges.push_back(
        Between(DayWord(filters.from.value_or(kDateMin)), DayWord(filters.until.value_or(kDateMax))));
  if (ranges.size() > limits::kSearchFiltersMax)
    return absl::InvalidArgumentError(
        absl::StrCat("a search can have at most ", limits::kSearchFiltersMax, " filters and words"));
  return ranges;
}

}  // namespace paxledger
