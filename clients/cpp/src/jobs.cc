#include <algorithm>
#include <chrono>
#include <utility>

#include "absl/strings/str_cat.h"
#include "base/json/exact_json.h"
#include "clients/cpp/client.h"
#include "clients/cpp/src/requests.h"

namespace paxledger {

absl::StatusOr<std::string> WaitForJob(Client& client, const std::string& target, absl::Duration timeout) {
  const auto began = std::chrono::steady_clock::now();
  for (absl::Duration pause = absl::Milliseconds(50);; pause = std::min(2 * pause, absl::Seconds(2))) {
    ClientAnswer answer = client.Call({.target = target});
    if (!answer.failure.ok()) return answer.failure;
    if (answer.http_status != 200)
      return absl::FailedPreconditionError(DescribeProblem(answer.http_status, answer.body));
    const boost::json::value job = ParseExactJson(answer.body);
    const std::string status = TextMember(job, "status");
    if (status == "done") return std::move(answer.body);
    if (status == "failed")
      return absl::FailedPreconditionError("the job has failed: " + TextMember(job, "failure"));
    const absl::Duration left = timeout - absl::FromChrono(std::chrono::steady_clock::now() - began);
    if (left <= absl::ZeroDuration())
      return absl::DeadlineExceededError(absl::StrCat("the job did not end in time: it is ", status));
    client.After(std::min(pause, left), [&client] { client.Stop(); });
    client.Run();
  }
}

}  // namespace paxledger
