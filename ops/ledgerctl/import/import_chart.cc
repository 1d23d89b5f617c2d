#include "ops/ledgerctl/import/import_chart.h"

#include <utility>
#include <vector>

#include "clients/cpp/src/requests.h"
#include "ledger/account_pattern.h"
#include "ledger/limits.h"
#include "ops/ledgerctl/cli/json_read.h"

namespace paxledger {

absl::Status ImportChart::Read(Client& client, const std::string& ledger_path) {
  const ClientAnswer answer =
      client.Call({.target = ledger_path + "/chart", .server_deadline = absl::Seconds(20)});
  const absl::StatusOr<boost::json::object> chart = ReadObject(answer);
  if (absl::IsPermissionDenied(chart.status()) || absl::IsNotFound(chart.status()) ||
      ProblemCode(answer.body) == "upgrade_unfinished")
    return absl::OkStatus();
  if (!chart.ok()) return chart.status();
  std::vector<AccountClass> classes;
  for (const boost::json::object& one : JsonObjects(*chart, "classes")) {
    const std::string& match = classes.emplace_back(AccountClass{JsonText(one, "match")}).match;
    if (classes.size() > limits::kChartClassesMax)
      return absl::InternalError("the ledger's chart has more classes than this release supports");
    if (!IsAccountPattern(match))
      return absl::InternalError("the ledger's chart has a pattern that this release does not know");
    boost::json::object settings = JsonObject(one, "open_on_first_credit");
    for (const auto& required : JsonObject(one, "require"))
      settings.emplace(required.key(), required.value());
    // The import's own limit is meant for customer accounts, and would block a bank or expense account.
    if (one.contains("open_on_first_credit") || JsonText(settings, "normal_side") == "debit")
      settings.emplace("limit", "none");
    if (NormalSideOf(AccountTypeNamed(JsonText(one, "type")).value_or(AccountType::kLiability)) ==
        Side::kDebit)
      settings.emplace("normal_side", "debit");
    if (!settings.empty()) settings_[match] = std::move(settings);
  }
  chart_ = Chart(std::move(classes), JsonTrue(*chart, "strict") ? Chart::Strict::kYes : Chart::Strict::kNo);
  return absl::OkStatus();
}

bool ImportChart::IsDebitNormal(std::string_view id) const {
  const boost::json::object* settings = SettingsOf(id);
  return settings != nullptr && JsonText(*settings, "normal_side") == "debit";
}

const boost::json::object* ImportChart::SettingsOf(std::string_view id) const {
  const AccountClass* of = chart_.ClassOf(id);
  const auto found = of == nullptr ? settings_.end() : settings_.find(of->match);
  return found == settings_.end() ? nullptr : &found->second;
}

}  // namespace paxledger
