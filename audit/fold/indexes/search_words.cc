#include "audit/fold/indexes/search_words.h"

#include <unicode/normalizer2.h>
#include <unicode/uchar.h>
#include <unicode/unistr.h>

#include <algorithm>
#include <vector>

#include "absl/numeric/int128.h"
#include "absl/strings/escaping.h"
#include "absl/strings/str_cat.h"
#include "absl/strings/str_format.h"
#include "absl/strings/str_replace.h"
#include "base/json/json_document.h"

namespace paxledger::audit {

namespace {

std::string HashWord(char type, std::string_view name, std::string_view value) {
  const Digest digest = Sha256(absl::StrCat(name.size(), ":", ToAbsl(name), ToAbsl(value)));
  return type + absl::WebSafeBase64Escape(ToAbsl(digest.view().substr(0, 12)));
}

std::string NumberWord(char type, Amount number) {
  const std::string hex = number == 0 ? "" : absl::StrFormat("%x", absl::uint128(number));
  return std::string{type, static_cast<char>('0' + hex.size())} + hex;
}

void AddFieldWords(char type, std::string_view name, JsonValue field, SearchWords* words) {
  for (std::vector<JsonValue> left{field}; !left.empty();) {
    const JsonValue value = left.back();
    left.pop_back();
    if (value.is_array()) {
      for (const JsonValue item : value) left.push_back(item);
    } else if (!value.is_object() && value.kind() != JsonKind::kNull) {
      words->insert(HashWord(type, name, value.text()));
    }
  }
}

void AddMetadataWords(std::string_view metadata, const SearchSettings& settings, SearchWords* words) {
  if (settings.metadata.empty() || metadata.empty()) return;
  JsonDocument json;
  if (!json.Parse(metadata).ok() || !json.root().is_object()) return;
  for (auto member = json.root().begin(); member != json.root().end(); ++member) {
    const std::string_view name = (*member).text();
    const JsonValue value = *++member;
    if (std::ranges::count(settings.metadata, name) > 0) AddFieldWords('m', name, value, words);
  }
}

void AddReferenceWords(std::string_view reference, SearchWords* words) {
  UErrorCode error = U_ZERO_ERROR;
  const icu::Normalizer2* normalizer = icu::Normalizer2::getNFKCCasefoldInstance(error);
  const icu::UnicodeString text = icu::UnicodeString::fromUTF8(std::string(reference) + ' ');
  icu::UnicodeString run;
  for (int32_t at = 0; normalizer != nullptr && at < text.length(); at = text.moveIndex32(at, 1)) {
    const UChar32 letter = text.char32At(at);
    if ((U_GET_GC_MASK(letter) & (U_GC_L_MASK | U_GC_N_MASK | U_GC_M_MASK)) != 0) {
      run.append(letter);
      continue;
    }
    std::string word;
    normalizer->normalize(run, error).toUTF8String(word);
    if (!word.empty()) words->insert('w' + absl::StrReplaceAll(word, {{"i\u0307", "i"}, {"\u0131", "i"}}));
    run.remove();
  }
}

void AddIdWord(char type, std::string_view id, SearchWords* words) {
  if (!id.empty()) words->insert(type + std::string(id));
}

std::string_view IdFollowedBy(const BodyTransfer& transfer) {
  return transfer.kind == TransferKind::kHold ? transfer.payment : transfer.of;
}

}  // namespace

SearchWords AccountWords(const Command& command, const SearchSettings& settings) {
  SearchWords words;
  AddIdWord('u', command.subject, &words);
  AddMetadataWords(command.metadata, settings, &words);
  return words;
}

SearchWords AnnotationWords(std::string_view fields) {
  SearchWords words;
  JsonDocument json;
  if (!json.Parse(fields).ok() || !json.root().is_object()) return words;
  for (auto member = json.root().begin(); member != json.root().end(); ++member) {
    const std::string_view name = (*member).text();
    AddFieldWords('t', name, *++member, &words);
  }
  return words;
}

bool IsSearchable(const BodyTransfer& transfer, const SearchSettings& settings) {
  return transfer.kind != TransferKind::kExpire &&
         (settings.any() || transfer.kind == TransferKind::kPlan || !IdFollowedBy(transfer).empty() ||
          !transfer.plan.empty() || !transfer.subject.empty());
}

SearchWords TransferWords(const SearchedTransfer& searched, const SearchSettings& settings) {
  const BodyTransfer& transfer = searched.transfer;
  SearchWords words{NumberWord('d', static_cast<uint32_t>(searched.day - kFirstDay))};
  if (transfer.debit_ledger == searched.ledger) AddIdWord('a', transfer.debit_account, &words);
  if (transfer.credit_ledger == searched.ledger) AddIdWord('a', transfer.credit_account, &words);
  if (searched.is_own) {
    AddIdWord('u', transfer.subject, &words);
    AddIdWord('f', IdFollowedBy(transfer), &words);
    AddIdWord('f', transfer.plan, &words);
  } else if (!transfer.of.empty()) {
    words.insert("f");
  }
  if (!transfer.code.empty()) words.insert(HashWord('c', "", transfer.code));
  if (!transfer.reference.empty()) words.insert(HashWord('r', "", transfer.reference));
  if (settings.amount) words.insert(NumberWord('n', searched.amount));
  if (settings.reference) AddReferenceWords(transfer.reference, &words);
  AddMetadataWords(transfer.metadata, settings, &words);
  return words;
}

}  // namespace paxledger::audit
