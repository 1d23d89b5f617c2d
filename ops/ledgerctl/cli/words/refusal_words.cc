#include "ops/ledgerctl/cli/words/refusal_words.h"

#include "absl/strings/str_cat.h"
#include "base/bytes.h"
#include "ops/ledgerctl/cli/json_read.h"

namespace paxledger {

std::string FiguresInWords(const boost::json::object& figures, std::string_view asset) {
  const auto text = [&](std::string_view name) { return JsonText(figures, name); };
  const auto money = [&](std::string_view name) {
    return absl::StrCat(JsonMoney(figures, name, asset), " ",
                        ToAbsl(asset.empty() ? "minor units" : asset.substr(0, asset.find('/'))));
  };
  if (!text("first_open").empty())
    return absl::StrCat("the ledger is closed through ", text("closed_through"), "; the first open day is ",
                        text("first_open"));
  if (!text("paid").empty())
    return absl::StrCat(money("paid"), " was paid and ", money("refunded"), " refunded; ",
                        money("refundable"), " is left to refund");
  if (!text("posted_by").empty())
    return absl::StrCat("refund a capture instead of the hold; the latest capture is ", text("posted_by"));
  if (!text("held").empty()) return absl::StrCat(money("held"), " is held");
  const std::string account = text("account");
  const std::string rule = text("rule");
  if (rule.empty()) return account.empty() ? "" : absl::StrCat("the account at fault is ", account);
  const std::string until = text("resets_at").empty() ? "" : " until " + text("resets_at");
  // Who may not read accounts is not told how much they have.
  if (text("limit").empty()) {
    if (rule == "overdraft") return absl::StrCat("the amount exceeds the available funds of ", account);
    return absl::StrCat("the amount exceeds the per-", rule, " spending limit of ", account,
                        until.empty() ? "" : ", which resets at ", text("resets_at"));
  }
  if (rule == "overdraft")
    return absl::StrCat(account, " has ", money("left"), " left, with an overdraft of ", money("limit"));
  if (rule == "payment") return absl::StrCat(account, " may spend ", money("limit"), " in one payment");
  return absl::StrCat(account, " may spend ", money("limit"), " a ", rule, "; ", money("left"), " is left",
                      until);
}

}  // namespace paxledger
