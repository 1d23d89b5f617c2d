#include "ops/ledgerctl/cli/words/change_words.h"

#include "absl/status/status.h"
#include "absl/strings/str_cat.h"
#include "absl/strings/str_split.h"
#include "base/bytes.h"
#include "base/json/json_document.h"
#include "ops/ledgerctl/cli/json_read.h"

namespace paxledger {
namespace {

absl::StatusOr<std::string> LimitJson(const AccountVerb& verb) {
  if (verb.words.empty() && verb.overdraft.empty()) {
    return absl::InvalidArgumentError(
        "'limit ID RULE' is needed, where RULE is none, debits_must_not_exceed_credits or "
        "credits_must_not_exceed_debits");
  }
  std::string out = "{";
  if (!verb.words.empty()) AppendJsonString(&out.append("\"limit\":"), verb.words.front());
  if (!verb.overdraft.empty())
    absl::StrAppend(&out, out == "{" ? "" : ",", "\"overdraft\":\"", verb.overdraft, "\"");
  if (verb.force) out += R"(,"force":true)";
  return out + "}";
}

}  // namespace

absl::StatusOr<std::string> MergePatchJson(const std::string& field, const std::vector<std::string>& words) {
  std::string out = absl::StrCat("{\"", field, "\":");
  if (words.size() == 1 && words.front().starts_with("{")) {
    if (!ParseJsonObject(words.front()).ok())
      return absl::InvalidArgumentError(
          absl::StrCat("the ", field, " patch is not a valid JSON object: ", words.front()));
    return absl::StrCat(out, words.front(), "}");
  }
  out.push_back('{');
  for (const std::string& word : words) {
    const size_t equals = word.find('=');
    if (equals == std::string::npos || equals == 0) {
      return absl::InvalidArgumentError(
          absl::StrCat("'", word, "' must be NAME=TEXT, NAME= (to remove the field) or a JSON object"));
    }
    if (out.back() != '{') out.push_back(',');
    AppendJsonString(&out, std::string_view(word).substr(0, equals));
    out.push_back(':');
    if (equals + 1 == word.size()) {
      out.append("null");
    } else {
      AppendJsonString(&out, std::string_view(word).substr(equals + 1));
    }
  }
  if (words.empty())
    return absl::InvalidArgumentError(absl::StrCat("'", field, " ID NAME=TEXT...' is needed"));
  return out + "}}";
}

absl::StatusOr<std::string> AccountChangeJson(const AccountVerb& verb) {
  if (verb.name == "metadata") return MergePatchJson("metadata", verb.words);
  if (verb.words.size() > (verb.name == "limit" ? 1 : 0))
    return absl::InvalidArgumentError(absl::StrCat("unexpected argument '", verb.words.back(), "'"));
  if (verb.name == "limit") return LimitJson(verb);
  if (verb.name == "unfreeze") return R"({"frozen":"none"})";
  if (verb.name == "close") return R"({"status":"closed"})";
  if (verb.name == "reopen") return R"({"status":"open"})";
  std::string out = "{\"frozen\":";
  AppendJsonString(&out, verb.side);
  return out + "}";
}

absl::StatusOr<MoveWord> ParseMove(const std::string& word) {
  const std::vector<std::string> parts = absl::StrSplit(word, ',');
  const bool whole = parts.size() == 3 && !parts[0].empty() && !parts[1].empty() && !parts[2].empty();
  if (!whole) {
    return absl::InvalidArgumentError(
        absl::StrCat("'", word, "' is not of the form DEBIT,CREDIT,AMOUNT, such as alice,bob,10.50"));
  }
  return MoveWord{parts[0], parts[1], parts[2]};
}

}  // namespace paxledger
