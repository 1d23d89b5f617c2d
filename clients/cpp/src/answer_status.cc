#include "clients/cpp/src/answer_status.h"

#include <string>

#include "absl/strings/str_cat.h"
#include "base/json/json_objects.h"
#include "clients/cpp/src/requests.h"

namespace paxledger {

absl::Status AnswerStatus(const ClientAnswer& answer) {
  if (!answer.failure.ok() && answer.unsure) {
    return absl::UnknownError(absl::StrCat("the outcome is not known, and the change may have been made (",
                                           answer.failure.message(), ")"));
  }
  if (!answer.failure.ok()) return answer.failure;
  if (answer.http_status >= 200 && answer.http_status < 300) return absl::OkStatus();
  const std::string text = DescribeProblem(answer.http_status, answer.body);
  if (answer.http_status == 401 || answer.http_status == 403) return absl::PermissionDeniedError(text);
  if (answer.http_status == 404) return absl::NotFoundError(text);
  if (answer.http_status == 503 || answer.http_status == 429) return absl::UnavailableError(text);
  return absl::FailedPreconditionError(text);
}

absl::StatusOr<boost::json::object> ReadObject(const ClientAnswer& answer) {
  if (absl::Status status = AnswerStatus(answer); !status.ok()) return status;
  return ParseJsonObject(answer.body);
}

}  // namespace paxledger
