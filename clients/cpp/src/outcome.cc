#include "clients/cpp/src/outcome.h"

#include <boost/json.hpp>
#include <vector>

#include "absl/strings/ascii.h"
#include "absl/strings/match.h"
#include "absl/strings/str_split.h"
#include "base/bytes.h"
#include "clients/cpp/src/requests.h"

namespace paxledger {
namespace json = boost::json;
namespace {

bool HasTrueMember(std::string_view body, std::string_view name) {
  json::error_code error;
  const json::value document = json::parse(body, error);
  const json::value* member = document.is_object() ? document.get_object().if_contains(name) : nullptr;
  return member != nullptr && member->is_bool() && member->get_bool();
}

bool IsDryRun(absl::string_view query) {
  for (const absl::string_view parameter : absl::StrSplit(query, '&')) {
    if (parameter == "dry_run=true") return true;
  }
  return false;
}

}  // namespace

WriteKind WriteKindOf(const ClientRequest& request) {
  if (request.method == HttpMethod::kGet) return WriteKind::kNone;
  const std::pair<absl::string_view, absl::string_view> target =
      absl::StrSplit(request.target, absl::MaxSplits('?', 1));
  if (IsDryRun(target.second)) return WriteKind::kNone;
  if (absl::StartsWith(target.first, "/v1/access/")) return WriteKind::kAdministrative;
  if (!absl::StartsWith(target.first, "/v1/ledgers")) return WriteKind::kOther;
  // "", "v1", "ledgers", the ledger, the collection, ...
  const std::vector<absl::string_view> path = absl::StrSplit(target.first, '/');
  if (path.size() < 5 || path[4] == "webhooks" || path[4] == "subjects") return WriteKind::kAdministrative;
  if (path[4] == "trials" || (path[4] == "imports" && path.back() == "preview")) return WriteKind::kNone;
  if (request.method == HttpMethod::kPost && path.size() == 6 && path[5] == "batch") return WriteKind::kBatch;
  if (request.method == HttpMethod::kPatch) return WriteKind::kOther;  // also that of annotations
  return path[4] == "transfers" || path[4] == "transactions" ? WriteKind::kPayment : WriteKind::kOther;
}

CallOutcome CallOutcomeOf(const ClientAnswer& answer) {
  if (!answer.failure.ok()) return answer.unsure ? CallOutcome(outcome::Unknown{}) : outcome::NotDone{};
  if (answer.http_status < 300) return outcome::Done{};
  std::string code = ProblemCode(answer.body);
  if (answer.http_status == 422 && !code.empty()) return outcome::Declined{std::move(code)};
  return outcome::Rejected{std::move(code)};
}

bool IsApiProblem(std::string_view body) {
  return !ProblemCode(body).empty() && absl::StrContains(ToAbsl(body), "\"urn:paxledger:problem:");
}

bool SaysRetryable(std::string_view body) { return HasTrueMember(body, "retryable"); }

// Every successful write passes through here, so the body is scanned and not parsed.
bool IsApiDocument(WriteKind kind, std::string_view body) {
  const absl::string_view text = absl::StripAsciiWhitespace(ToAbsl(body));
  if (!absl::StartsWith(text, "{") || !absl::EndsWith(text, "}")) return false;
  if (kind == WriteKind::kBatch) return absl::StrContains(text, "\"data\"");
  return kind != WriteKind::kPayment ||
         (absl::StrContains(text, "\"id\"") && absl::StrContains(text, "\"status\""));
}

bool IsRecordedDecline(const ClientAnswer& answer) {
  if (answer.http_status != 409 && answer.http_status != 422) return false;
  const std::string code = ProblemCode(answer.body);
  if (code == "idempotency_conflict" || code == "account_exists_with_other_fields") return true;
  return !code.empty() && (answer.replayed || HasTrueMember(answer.body, "recorded"));
}

void MarkUnrecordedItemsInDoubt(std::string* body) {
  json::error_code error;
  json::value document = json::parse(*body, error);
  json::value* data = document.is_object() ? document.get_object().if_contains("data") : nullptr;
  if (data == nullptr || !data->is_array()) return;
  for (json::value& item : data->get_array()) {
    json::value* status = item.is_object() ? item.get_object().if_contains("status") : nullptr;
    const json::string* name = status == nullptr ? nullptr : status->if_string();
    if (name == nullptr || (*name != "aborted" && *name != "invalid")) continue;
    *status = "in_doubt";
    item.get_object().erase("retryable");
  }
  *body = json::serialize(document);
}

}  // namespace paxledger
