#include "ops/ledgerctl/cli/words/approval_words.h"

#include <algorithm>
#include <vector>

#include "absl/strings/ascii.h"
#include "absl/strings/str_cat.h"
#include "absl/strings/str_join.h"
#include "absl/strings/str_replace.h"
#include "absl/strings/str_split.h"
#include "absl/strings/strip.h"
#include "base/text/decimal.h"
#include "base/text/fields.h"
#include "ops/ledgerctl/cli/json_read.h"
#include "ops/ledgerctl/cli/terminal.h"

namespace paxledger {

std::string ReasonInWords(const boost::json::object& approval) {
  std::string reason = JsonText(approval, "reason");
  std::string asset;
  for (const absl::string_view word : absl::StrSplit(reason, absl::ByAnyChar(" ,"))) {
    if (IsAsset(ToStd(word))) asset = std::string(word);
  }
  if (asset.empty()) return reason;
  absl::StrReplaceAll({{" of " + asset, ""}, {", in " + asset, ""}}, &reason);
  std::vector<std::string> words = absl::StrSplit(reason, ' ');
  for (std::string& word : words) {
    const std::string digits(absl::StripSuffix(word, ","));
    if (digits.empty() || !std::ranges::all_of(digits, absl::ascii_isdigit)) continue;
    word = absl::StrCat(WithDecimalPoint(digits, AssetScale(asset).value_or(0)), " ",
                        asset.substr(0, asset.find('/')), word.substr(digits.size()));
  }
  return absl::StrJoin(words, " ");
}

std::string AmountsInWords(const boost::json::object& approval) {
  std::vector<std::string> parts;
  for (const boost::json::object& one : JsonObjects(approval, "amounts")) {
    const std::string asset = JsonText(one, "asset");
    const auto money = [&](std::string_view name) {
      return absl::StrCat(JsonMoney(one, name, asset), " ", asset.substr(0, asset.find('/')));
    };
    std::string& part = parts.emplace_back(money("amount"));
    if (const std::string ledger = JsonText(one, "ledger"); ledger != JsonText(approval, "ledger"))
      absl::StrAppend(&part, " in ledger ", ledger);
    if (one.contains("max_amount")) absl::StrAppend(&part, " (up to ", money("max_amount"), ")");
  }
  if (JsonTrue(approval, "has_more_amounts")) parts.emplace_back("and amounts in more assets");
  return absl::StrJoin(parts, ", ");
}

void SayIfApprovalNeeded(const boost::json::object& result) {
  const boost::json::object& needed = JsonObject(result, "approval_needed");
  if (needed.empty()) return;
  const std::string reason = ReasonInWords(needed);
  Say("approval needed: the request would wait for a second person in ledger %s%s%s\n",
      JsonText(needed, "ledger"), reason.empty() ? "" : ": ", reason);
}

}  // namespace paxledger
