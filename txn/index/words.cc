#include "txn/index/words.h"

#include <algorithm>
#include <cstdint>
#include <optional>
#include <utility>

#include "absl/strings/ascii.h"
#include "absl/strings/escaping.h"
#include "absl/strings/str_cat.h"
#include "base/digest.h"
#include "base/json_document.h"
#include "base/limits.h"
#include "base/utf8.h"

namespace paxledger {
namespace {

constexpr size_t kWordBytesMax = 32;
constexpr size_t kHashedBytes = 12;
constexpr size_t kValuesOfMemberMax = 16;  // of an array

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

/// Of the Latin, Greek and Cyrillic letters that take two bytes.
uint32_t Small(uint32_t point) {
  const auto within = [point](uint32_t first, uint32_t last) { return point >= first && point <= last; };
  if (within(0xC0, 0xDE) || within(0x391, 0x3AB) || within(0x410, 0x42F)) return point + 0x20;
  if (within(0x400, 0x40F)) return point + 0x50;
  if (within(0x100, 0x137) || within(0x14A, 0x177)) return point | 1;
  if (within(0x139, 0x148) || within(0x179, 0x17E)) return point + (point & 1);
  return point == 0x3C2 ? 0x3C3 : point;
}

/// False: it stands between words.
bool AppendLetter(std::string_view letter, std::string* word) {
  const auto first = static_cast<unsigned char>(letter.front());
  if (letter.size() == 1) {
    if (absl::ascii_isalnum(first)) word->push_back(absl::ascii_tolower(first));
    return absl::ascii_isalnum(first);
  }
  if (letter.size() > 2) {
    const bool punctuation = letter.starts_with("\xE2\x80") || letter.starts_with("\xE3\x80");
    if (!punctuation) word->append(letter);
    return !punctuation;
  }
  const uint32_t point = (first & 0x1FU) << 6 | (static_cast<unsigned char>(letter[1]) & 0x3FU);
  if (point < 0xC0 || point == 0xD7 || point == 0xF7) return false;
  const uint32_t small = Small(point);
  word->append({static_cast<char>(0xC0 | small >> 6), static_cast<char>(0x80 | (small & 0x3F))});
  return true;
}

void AddMembers(std::string_view metadata, const SearchRules& search, std::vector<std::string>* words) {
  JsonDocument document;
  if (search.metadata.empty() || metadata.empty() || !document.Parse(metadata).ok() ||
      !document.root().is_object())
    return;
  const JsonValue object = document.root();
  for (auto at = object.begin(); at != object.end(); ++at) {
    const std::string_view name = (*at).text();
    const JsonValue value = *++at;
    if (std::ranges::find(search.metadata, name) == search.metadata.end()) continue;
    const auto add = [&](JsonValue one) {
      if (!one.is_object() && !one.is_array() && one.kind() != JsonKind::kNull)
        words->push_back(Hashed(kMember, name, one.text()));
    };
    add(value);
    if (!value.is_array()) continue;
    size_t taken = 0;
    for (auto item = value.begin(); item != value.end() && taken++ < kValuesOfMemberMax; ++item) add(*item);
  }
}

std::vector<std::string> Sorted(std::vector<std::string> words) {
  std::ranges::sort(words);
  words.erase(std::unique(words.begin(), words.end()), words.end());
  return words;
}

absl::Status NotSearched(std::string_view what, std::string_view setting) {
  return absl::InvalidArgumentError(absl::StrCat("this ledger is not searched by ", ToAbsl(what),
                                                 ": PATCH it with \"search\": {", ToAbsl(setting), "}"));
}

absl::Status CheckRules(const SearchFilters& filters, Collection collection, const SearchRules& search) {
  if (collection == Collection::kRefused && !search.refused)
    return NotSearched("refusals", R"("refused": true)");
  if (!filters.reference_prefix.empty() && !search.reference)
    return NotSearched("words of references", R"("reference": true)");
  if ((filters.amount_min.has_value() || filters.amount_max.has_value()) && !search.amount)
    return NotSearched("amount", R"("amount": true)");
  for (const auto& [name, value] : filters.metadata) {
    if (std::ranges::find(search.metadata, name) == search.metadata.end())
      return NotSearched("that member of metadata", R"("metadata": [its name, and those that are there])");
  }
  const bool always_found =
      collection == Collection::kPlans || !filters.follows.empty() || !filters.subject.empty();
  return always_found || search.any() ? absl::OkStatus() : NotSearched("day", R"("amount": true)");
}

}  // namespace

std::vector<std::string> WordsOfText(std::string_view text) {
  std::vector<std::string> words(1);
  while (!text.empty()) {
    const size_t bytes = std::max<size_t>(Utf8Sequence(text), 1);
    if (!AppendLetter(text.substr(0, bytes), &words.back()) && !words.back().empty()) words.emplace_back();
    words.back().resize(std::min(words.back().size(), kWordBytesMax));
    text.remove_prefix(bytes);
  }
  if (words.back().empty()) words.pop_back();
  return words;
}

bool IsSought(const TransferView& transfer, const SearchRules& search) {
  // Nobody can ask for an expiry by its id, and the void of a plan moved nothing.
  if (transfer.kind == TransferKind::kExpire || transfer.kind == TransferKind::kCancel) return false;
  return search.any() || FollowsUp(transfer.kind) || transfer.kind == TransferKind::kPlan ||
         !transfer.extras->plan.empty() || !transfer.extras->personal.subject.empty();
}

std::vector<std::string> WordsOf(const TransferView& transfer, std::string_view ledger, Amount moved,
                                 LogTime at, const LedgerRules& rules) {
  const TransferExtras& extras = *transfer.extras;
  std::vector<std::string> words = WordsOf(transfer.metadata, extras.personal.subject, rules.search);
  if (DebitLedger(transfer, ledger) == ledger) words.push_back(Plain(kAccount, transfer.debit_account));
  if (CreditLedger(transfer, ledger) == ledger) words.push_back(Plain(kAccount, transfer.credit_account));
  if (!transfer.code.empty()) words.push_back(Hashed(kCode, "", transfer.code));
  if (!transfer.reference.empty()) words.push_back(Hashed(kReference, "", transfer.reference));
  if (FollowsUp(transfer.kind)) words.push_back(Plain(kFollows, transfer.of));
  if (!extras.plan.empty()) words.push_back(Plain(kFollows, extras.plan));
  const std::optional<Date> named =
      extras.execute_on.has_value() ? extras.execute_on : NamedDate(transfer, rules.calendar);
  words.push_back(DayWord(named.has_value() ? *named : rules.calendar.DateOf(at)));
  if (rules.search.amount) words.push_back(Number(kAmount, moved != 0 ? moved : transfer.amount));
  if (rules.search.reference) {
    for (const std::string& word : WordsOfText(transfer.reference))
      words.push_back(Plain(kOfReference, word));
  }
  return Sorted(std::move(words));
}

std::vector<std::string> WordsOf(std::string_view metadata, std::string_view subject,
                                 const SearchRules& search) {
  std::vector<std::string> words;
  if (!subject.empty()) words.push_back(Plain(kSubject, subject));
  AddMembers(metadata, search, &words);
  return Sorted(std::move(words));
}

absl::StatusOr<std::vector<WordRange>> RangesOf(const SearchFilters& filters, Collection collection,
                                                const SearchRules& search) {
  if (absl::Status may = CheckRules(filters, collection, search); !may.ok()) return may;
  std::vector<WordRange> ranges;
  if (!filters.follows.empty()) ranges.push_back(Exactly(Plain(kFollows, filters.follows)));
  if (!filters.subject.empty()) ranges.push_back(Exactly(Plain(kSubject, filters.subject)));
  for (const auto& [name, value] : filters.metadata) ranges.push_back(Exactly(Hashed(kMember, name, value)));
  if (!filters.reference.empty()) ranges.push_back(Exactly(Hashed(kReference, "", filters.reference)));
  if (!filters.account.empty()) ranges.push_back(Exactly(Plain(kAccount, filters.account)));
  if (!filters.code.empty()) ranges.push_back(Exactly(Hashed(kCode, "", filters.code)));
  const std::vector<std::string> beginnings = WordsOfText(filters.reference_prefix);
  if (beginnings.empty() && !filters.reference_prefix.empty())
    return absl::InvalidArgumentError("reference_prefix has no letter or digit");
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
        absl::StrCat("a search has up to ", limits::kSearchFiltersMax, " filters and words"));
  return ranges;
}

}  // namespace paxledger
