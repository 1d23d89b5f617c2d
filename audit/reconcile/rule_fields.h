#pragma once

#include <cstddef>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "absl/container/flat_hash_map.h"
#include "audit/reconcile/settings.h"
#include "audit/reconcile/worksheet.h"

/// How stored rules read and compare the fields of lines and transfers.
namespace paxledger::audit {

/// By the name that a rule uses, such as `text` or `metadata.party`. Empty: the item has no such field.
std::string_view FieldOf(const MoneyLine& item, std::string_view name);

/// Whether the transfer passes the rule's filter, and has every field that the rule compares or groups by.
bool SelectsTransfer(const MatchingRule& rule, const MoneyLine& transfer);

/// Without case and accents, and with one space before and after each word.
std::string WordsOf(std::string_view text);

/// Keeps the words of the bank lines of a worksheet, which it borrows.
class FieldWords {
 public:
  explicit FieldWords(const Worksheet& sheet) : lines_(sheet.there) {}

  const std::string& Of(size_t line, std::string_view field);
  bool Selects(const ItemFilter& filter, size_t line);

 private:
  const std::vector<MoneyLine>& lines_;
  std::map<std::string, std::vector<std::string>, std::less<>> words_;  // by field and line
  absl::flat_hash_map<const std::string*, std::string> sought_;         // by the filter's value
};

/// Numbers phrases, and finds them in texts as whole words. An ä is also found as ae.
class PhraseSet {
 public:
  /// Phrases with the same words have the same number.
  size_t Add(std::string_view phrase);
  /// Sorted. `words` is of `WordsOf`.
  std::vector<size_t> FindIn(std::string_view words) const;

 private:
  struct Entry {
    std::vector<size_t> phrases;
    bool is_continued = false;  // a longer phrase starts with it
  };
  void AddSpelling(std::string_view words, size_t number);

  absl::flat_hash_map<std::string, size_t> numbers_;  // by words
  absl::flat_hash_map<std::string, Entry> entries_;
};

}  // namespace paxledger::audit
