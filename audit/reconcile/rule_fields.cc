#include "audit/reconcile/rule_fields.h"

#include <algorithm>

#include "absl/strings/ascii.h"
#include "audit/reconcile/matching.h"
#include "files/cells/text.h"

namespace paxledger::audit {
namespace {

bool IsAscii(std::string_view text) {
  return std::ranges::all_of(text,
                             [](char byte) { return absl::ascii_isascii(static_cast<unsigned char>(byte)); });
}

bool HasAmountIn(const ItemFilter& filter, const MoneyLine& item) {
  return filter.min <= item.amount && item.amount <= filter.max &&
         filter.flow.value_or(item.flow) == item.flow;
}

}  // namespace

std::string_view FieldOf(const MoneyLine& item, std::string_view name) {
  for (const auto& [field, value] : item.registered.fields) {
    if (field == name) return value;
  }
  if (name == "text") return item.text;
  if (name == "reference") return item.reference;
  if (name == "id") return item.id;
  if (name == "end_to_end_id") return item.end_to_end_id;
  if (name == "bank_id") return item.bank_id;
  return name == "batch_id" ? item.batch_id : std::string_view();
}

bool SelectsTransfer(const MatchingRule& rule, const MoneyLine& transfer) {
  const auto is_equal = [&](const auto& field) { return FieldOf(transfer, field.first) == field.second; };
  const auto has_value = [&](const SameFields& same) { return !FieldOf(transfer, same.transfer).empty(); };
  return HasAmountIn(rule.transfer, transfer) && std::ranges::all_of(rule.transfer.fields, is_equal) &&
         std::ranges::all_of(rule.same, has_value) &&
         (rule.group_by.empty() || rule.group_by == "date" || !FieldOf(transfer, rule.group_by).empty());
}

std::string WordsOf(std::string_view text) {
  std::string words = " ";
  if (!IsAscii(text)) {
    for (const std::string& piece : files::Pieces(files::WithoutAccents(files::Folded(text))))
      words.append(piece).push_back(' ');
    return words;
  }
  for (const char byte : text) {
    const auto letter = static_cast<unsigned char>(byte);
    if (absl::ascii_isalnum(letter) || words.back() != ' ')
      words.push_back(absl::ascii_isalnum(letter) ? absl::ascii_tolower(letter) : ' ');
  }
  if (words.back() != ' ') words.push_back(' ');
  return words;
}

const std::string& FieldWords::Of(size_t line, std::string_view field) {
  auto found = words_.find(field);
  if (found == words_.end()) found = words_.emplace(field, std::vector<std::string>(lines_.size())).first;
  std::string& words = found->second[line];
  if (words.empty()) words = WordsOf(FieldOf(lines_[line], field));
  return words;
}

bool FieldWords::Selects(const ItemFilter& filter, size_t line) {
  return HasAmountIn(filter, lines_[line]) && std::ranges::all_of(filter.fields, [&](const auto& field) {
           std::string& sought = sought_[&field.second];
           if (sought.empty()) sought = WordsOf(field.second);
           return files::Holds(Of(line, field.first), sought);
         });
}

size_t PhraseSet::Add(std::string_view phrase) {
  const auto [known, is_new] = numbers_.try_emplace(WordsOf(phrase), numbers_.size());
  if (is_new) AddSpelling(known->first, known->second);
  if (!IsAscii(phrase)) AddSpelling(WordsOf(WithUmlautsSpelledOut(files::Folded(phrase))), known->second);
  return known->second;
}

void PhraseSet::AddSpelling(std::string_view words, size_t number) {
  for (size_t end = words.find(' ', 1); end != std::string_view::npos; end = words.find(' ', end + 1)) {
    Entry& entry = entries_[std::string(words.substr(1, end - 1))];
    if (end + 1 < words.size()) {
      entry.is_continued = true;
    } else if (std::ranges::count(entry.phrases, number) == 0) {
      entry.phrases.push_back(number);
    }
  }
}

std::vector<size_t> PhraseSet::FindIn(std::string_view words) const {
  std::vector<size_t> found;
  for (size_t start = 1; start < words.size(); start = words.find(' ', start) + 1) {
    for (size_t end = words.find(' ', start); end != std::string_view::npos; end = words.find(' ', end + 1)) {
      const auto entry = entries_.find(ToAbsl(words.substr(start, end - start)));
      if (entry == entries_.end()) break;
      found.insert(found.end(), entry->second.phrases.begin(), entry->second.phrases.end());
      if (!entry->second.is_continued) break;
    }
  }
  std::ranges::sort(found);
  found.erase(std::ranges::unique(found).begin(), found.end());
  return found;
}

}  // namespace paxledger::audit
