// The settings with which an account is reconciled.
#include <algorithm>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "absl/strings/str_cat.h"
#include "api/v1/common/handlers.h"
#include "api/v1/requests/body_fields.h"
#include "api/v1/requests/reconciliation_settings_body.h"
#include "api/v1/responses/render.h"
#include "base/json/json_fields.h"
#include "base/json/json_time.h"
#include "base/text/fields.h"
#include "services/jobs/settings_store.h"

namespace paxledger {
namespace {

HttpResponse ShowSettings(const Call& call, const StoredSettings& settings) {
  HttpResponse response;
  {
    JsonFields to(&response.body);
    to.Text("ledger", call.ledger).Text("account", call.id).Number("version", settings.version);
    if (settings.changed_at_us != 0)
      AddTime(to.Text("changed_by", settings.changed_by), "changed_at", settings.changed_at_us);
  }
  if (settings.json != "{}") AddMembers(&response.body, settings.json);
  if (call.dry_run) {
    MarkDryRun(&response.body);
  } else {
    response.AddHeader("ETag", absl::StrCat("\"", settings.version, "\""));
  }
  return response;
}

/// Errors: kNotFound
Task<absl::StatusOr<std::string>> ReadAssetOfAccount(ApiContext& context, const Call& call) {
  const LedgerKey key{call.ledger, call.id};
  if (!IsLongId(key.id)) co_return absl::NotFoundError("no such account");
  const absl::StatusOr<AccountRead> read = co_await context.node.Ask(
      &AccountService::ReadAccount, key, ReadMode::kSnapshot, call.after, call.deadline);
  if (!read.ok()) co_return read.status();
  if (!read->account.has_value()) co_return absl::NotFoundError("no such account");
  co_return read->account->spec.asset;
}

void CheckAgainstAccount(const audit::ReconciliationSettings& settings, const Call& call,
                         const std::string& asset, std::vector<FieldError>* errors) {
  BodyFields fields(errors);
  if (!ParseDecimal(settings.options.tolerance.value_or("0"), AssetScale(asset).value_or(0)).ok())
    fields.Wrong("tolerance", "has more decimal places than the account's asset");
  for (const audit::MatchingRule& rule : settings.rules.list) {
    if (rule.fee.has_value() && rule.fee->account == call.id)
      fields.Wrong("rules",
                   absl::StrCat("has the rule ", rule.name, ", whose fee account is the account itself"));
  }
}

}  // namespace

Task<HttpResponse> GetReconciliationSettings(ApiContext& context, Call call) {
  const absl::StatusOr<std::string> asset = co_await ReadAssetOfAccount(context, call);
  if (!asset.ok()) co_return ReadProblem(asset.status(), ApiCode::kAccountNotFound, call.path);
  const LedgerKey account{call.ledger, call.id};
  const absl::StatusOr<StoredSettings> stored =
      co_await ReadStoredSettings(context.system_rows, account, call.deadline);
  co_return stored.ok() ? ShowSettings(call, *stored)
                        : ReadProblem(stored.status(), ApiCode::kAccountNotFound, call.path);
}

Task<HttpResponse> PutReconciliationSettings(ApiContext& context, Call call) {
  if (std::optional<HttpResponse> malformed = ReadJson(context, call)) co_return *std::move(malformed);
  std::vector<FieldError> errors;
  const ParsedSettings parsed = ParseReconciliationSettings(context.json.root(), &errors);
  if (!errors.empty()) co_return RenderFieldErrors(std::move(errors), call.path);
  const absl::StatusOr<std::string> asset = co_await ReadAssetOfAccount(context, call);
  if (!asset.ok()) co_return ReadProblem(asset.status(), ApiCode::kAccountNotFound, call.path);
  CheckAgainstAccount(parsed.settings, call, *asset, &errors);
  if (!errors.empty()) co_return RenderFieldErrors(std::move(errors), call.path);
  const LedgerKey account{call.ledger, call.id};
  // After a lost race, the other writer may have stored the same.
  for (;;) {
    const absl::StatusOr<StoredSettings> stored =
        co_await ReadStoredSettings(context.system_rows, account, call.deadline);
    if (!stored.ok()) co_return ReadProblem(stored.status(), ApiCode::kAccountNotFound, call.path);
    if (stored->json == parsed.json) co_return ShowSettings(call, *stored);
    if (call.if_match.has_value() && std::ranges::count(*call.if_match, stored->version) == 0)
      co_return ProblemAt(ApiCode::kPreconditionFailed, call.path,
                          absl::StrCat("the settings have the ETag \"", stored->version,
                                       "\"; this request changed nothing. Read them again before you retry"));
    if (std::optional<HttpResponse> ended = RejectEndedCredential(call)) co_return *std::move(ended);
    StoredSettings next{stored->version, parsed.json, call.permit.key_name, context.clock.WallMicros()};
    absl::StatusOr<bool> written = true;
    if (!call.dry_run)
      written = co_await WriteStoredSettings(context.system_rows, account, next, call.deadline);
    if (!written.ok()) co_return InDoubtAt(call.id, call.path);
    ++next.version;
    if (*written) co_return ShowSettings(call, next);
  }
}

}  // namespace paxledger
