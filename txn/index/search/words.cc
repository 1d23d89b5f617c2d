#include "txn/index/search/words.h"

#include <algorithm>
#include <array>
#include <cstdint>
#include <optional>
#include <utility>

#include "absl/strings/str_cat.h"
#include "absl/strings/str_join.h"
#include "base/digest.h"
#include "base/json/json_string.h"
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
constexpr char kAnnotation = 't';
constexpr char kSubject = 'u';
constexpr char kOfReference = 'w';

std::string Plain(char kind, std::string_view text) { return std::string(1, kind).append(text); }

class WordHash {
 public:
  WordHash(std::string_view name, std::string_view text) {
    constexpr std::string_view kBase64Url =
        "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";
    const Digest digest = Sha256(name.empty() ? "0:" : absl::StrCat(name.size(), ":", ToAbsl(name)), text);
    for (size_t group = 0; group < kHashedBytes / 3; ++group) {
      const uint32_t bits = ReadBigEndian32(digest.view().substr(3 * group));
      for (size_t i = 0; i < 4; ++i) letters_[4 * group + i] = kBase64Url[bits >> (26 - 6 * i) & 63];
    }
  }
  std::string_view view() const { return {letters_.data(), letters_.size()}; }

 private:
  std::array<char, kHashedBytes / 3 * 4> letters_{};
};

std::string Hashed(char kind, std::string_view name, std::string_view text) {
  return Plain(kind, WordHash(name, text).view());
}

/// Longer ones sort later.
std::string SortableDigits(Amount number) {
  std::string digits;
  for (; number != 0; number >>= 4) digits.push_back("0123456789abcdef"[static_cast<size_t>(number & 15)]);
  digits.push_back(static_cast<char>('0' + digits.size()));
  std::ranges::reverse(digits);
  return digits;
}

std::string Number(char kind, Amount number) { return Plain(kind, SortableDigits(number)); }
uint32_t DaysFromFirst(Date date) { return static_cast<uint32_t>(date.value - kDateMin.value); }
std::string DayWord(Date date) { return Number(kDay, DaysFromFirst(date)); }

WordRange Between(std::string first, const std::string& last) { return {std::move(first), last + '\1'}; }
WordRange Exactly(const std::string& word) { return Between(word, word); }

absl::StatusOr<std::vector<WordRange>> WithinFilterLimit(std::vector<WordRange> ranges) {
  if (ranges.size() <= limits::kSearchFiltersMax) return ranges;
  return absl::InvalidArgumentError(
      absl::StrCat("a search can have at most ", limits::kSearchFiltersMax, " filters and words"));
}

/// The message has the whole setting, because a PATCH replaces it.
absl::Status NotSearched(std::string_view what, const SearchRules& needed) {
  std::vector<std::string> members;
  const auto quote = [](std::string* out, const std::string& key) { AppendJsonString(out, key); };
  if (!needed.metadata.empty())
    members.push_back(absl::StrCat(R"("metadata": [)", absl::StrJoin(needed.metadata, ", ", quote), "]"));
  if (needed.reference) members.emplace_back(R"("reference": true)");
  if (needed.amount) members.emplace_back(R"("amount": true)");
  if (needed.refused) members.emplace_back(R"("refused": true)");
  return absl::InvalidArgumentError(absl::StrCat("this ledger has no search index for ", ToAbsl(what),
                                                 R"(: PATCH the ledger with "search": {)",
                                                 absl::StrJoin(members, ", "), "}"));
}

SearchRules With(SearchRules search, bool SearchRules::* index) {
  search.*index = true;
  return search;
}

absl::Status CheckRules(const SearchFilters& filters, Collection collection, const SearchRules& search) {
  if (collection == Collection::kRefused && !search.refused)
    return NotSearched("declined transfers", With(search, &SearchRules::refused));
  if (!filters.reference_prefix.empty() && !search.reference)
    return NotSearched("reference prefixes", With(search, &SearchRules::reference));
  if ((filters.amount_min.has_value() || filters.amount_max.has_value()) && !search.amount)
    return NotSearched("amounts", With(search, &SearchRules::amount));
  for (const auto& [name, value] : filters.metadata) {
    if (std::ranges::find(search.metadata, name) != search.metadata.end()) continue;
    SearchRules needed = search;
    needed.metadata.push_back(name);
    return NotSearched("that metadata key", needed);
  }
  const bool always_found = collection == Collection::kPlans || !filters.follows.empty() ||
                            !filters.follows_legs_of.empty() || !filters.subject.empty();
  return always_found || search.any() ? absl::OkStatus()
                                      : NotSearched("business days", With(search, &SearchRules::amount));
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

void DocumentWords::Add(char kind, std::string_view text) {
  ByteWriter(&text_).U8(static_cast<uint8_t>(kind));
  text_.Append(text);
  ends_.push_back(text_.size());
}

void DocumentWords::Begin(std::string_view metadata, std::string_view subject, const SearchRules& search,
                          uint32_t level) {
  text_.Clear();
  ends_.clear();
  if (!subject.empty()) Add(kSubject, subject);
  if (search.metadata.empty() || metadata.empty() || !metadata_.Parse(metadata).ok() ||
      !metadata_.root().is_object())
    return;
  const JsonValue object = metadata_.root();
  for (auto at = object.begin(); at != object.end(); ++at) {
    const std::string_view name = (*at).text();
    const JsonValue value = *++at;
    if (std::ranges::find(search.metadata, name) != search.metadata.end())
      AddField(kMember, name, value, level);
  }
}

void DocumentWords::AddField(char kind, std::string_view name, JsonValue value, uint32_t level) {
  const bool all = IsActive(Feature::kStrictOrder, level);
  std::vector<JsonValue> values = {value};
  for (size_t next = 0; next < values.size(); ++next) {
    const JsonValue one = values[next];
    if (one.is_array() && (all || next == 0)) {
      for (auto item = one.begin(); item != one.end() && (all || values.size() <= kValuesOfMemberMax); ++item)
        values.push_back(*item);
    }
    if (!one.is_object() && !one.is_array() && one.kind() != JsonKind::kNull)
      Add(kind, WordHash(name, one.text()).view());
  }
}

std::span<const std::string_view> DocumentWords::End() {
  words_.clear();
  for (size_t begin = 0; const size_t end : ends_)
    words_.push_back(text_.view().substr(0, end).substr(std::exchange(begin, end)));
  std::ranges::sort(words_, [](std::string_view a, std::string_view b) {
    return a.front() != b.front() ? a.front() < b.front() : a < b;
  });
  words_.erase(std::unique(words_.begin(), words_.end()), words_.end());
  return words_;
}

std::span<const std::string_view> DocumentWords::Of(const SearchedTransfer& searched,
                                                    const SearchRules& search, uint32_t level) {
  const TransferView& transfer = searched.transfer;
  const TransferExtras& extras = *transfer.extras;
  Begin(transfer.metadata, extras.personal.subject, search, level);
  if (DebitLedger(transfer, searched.ledger) == searched.ledger) Add(kAccount, transfer.debit_account);
  if (CreditLedger(transfer, searched.ledger) == searched.ledger) Add(kAccount, transfer.credit_account);
  if (!transfer.code.empty()) {
    if (code_ != transfer.code) code_hash_ = WordHash("", code_.assign(transfer.code)).view();
    Add(kCode, code_hash_);
  }
  Add(kDay, SortableDigits(DaysFromFirst(extras.execute_on.value_or(searched.date))));
  if (FollowsUp(transfer.kind) || IsPendingRefund(transfer)) Add(kFollows, FollowedId(transfer));
  if (!extras.plan.empty()) Add(kFollows, extras.plan);
  if (search.amount) Add(kAmount, SortableDigits(searched.moved != 0 ? searched.moved : transfer.amount));
  if (!transfer.reference.empty()) Add(kReference, WordHash("", transfer.reference).view());
  if (search.reference) {
    for (const std::string& word : WordsOfText(transfer.reference, level)) Add(kOfReference, word);
  }
  return End();
}

std::span<const std::string_view> DocumentWords::OfAccount(std::string_view metadata,
                                                           std::string_view subject,
                                                           const SearchRules& search, uint32_t level) {
  Begin(metadata, subject, search, level);
  return End();
}

std::span<const std::string_view> DocumentWords::OfAnnotations(std::string_view annotations) {
  text_.Clear();
  ends_.clear();
  if (!metadata_.Parse(annotations).ok() || !metadata_.root().is_object()) return End();
  const JsonValue object = metadata_.root();
  for (auto at = object.begin(); at != object.end(); ++at) {
    const std::string_view name = (*at).text();
    AddField(kAnnotation, name, *++at, kLevelMax);
  }
  return End();
}

bool CanServe(const LedgerRules& old, const LedgerRules& now, const SearchQuestion& question) {
  const auto asks_for = [&](char kind) {
    return std::ranges::any_of(question.ranges,
                               [kind](const WordRange& range) { return range.first.starts_with(kind); });
  };
  const auto has_key = [&](const std::string& key) {
    return std::ranges::count(old.search.metadata, key) > 0;
  };
  const bool has_documents = question.collection == Collection::kRefused
                                 ? old.search.refused
                                 : NumberAlike(old.search, now.search, question.collection) ||
                                       asks_for(kFollows) || asks_for(kSubject) || asks_for(kMember) ||
                                       asks_for(kAnnotation);
  return has_documents && (old.search.amount || !asks_for(kAmount)) &&
         (old.search.reference || !asks_for(kOfReference)) &&
         (old.calendar == now.calendar || !asks_for(kDay)) &&
         std::ranges::all_of(question.metadata_keys, has_key);
}

bool NumberAlike(const SearchRules& old, const SearchRules& now, Collection collection) {
  return collection == Collection::kAccounts ? old.metadata == now.metadata
                                             : collection == Collection::kPlans || old.any() == now.any();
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
  return WithinFilterLimit(std::move(ranges));
}

absl::StatusOr<std::vector<WordRange>> AnnotationRangesOf(const SearchFilters& filters) {
  std::vector<WordRange> ranges;
  for (const auto& [name, value] : filters.annotations)
    ranges.push_back(Exactly(Hashed(kAnnotation, name, value)));
  return WithinFilterLimit(std::move(ranges));
}

bool MatchesAllRanges(std::span<const std::string_view> words, const std::vector<WordRange>& ranges) {
  return std::ranges::all_of(ranges, [words](const WordRange& range) {
    const auto word = std::ranges::lower_bound(words, range.first);
    return word != words.end() && *word < range.end;
  });
}

}  // namespace paxledger
