#include "ops/ledgerctl/cli/await_job.h"

#include <algorithm>
#include <optional>

#include "absl/status/status.h"
#include "absl/time/clock.h"
#include "ops/ledgerctl/cli/connection.h"
#include "ops/ledgerctl/cli/json_read.h"
#include "ops/ledgerctl/cli/progress.h"
#include "ops/ledgerctl/cli/terminal.h"

namespace paxledger {
namespace {

constexpr absl::Duration kLookEvery = absl::Milliseconds(200);
// A node that is busy may refuse to answer now and then. One that is gone took its jobs with it.
constexpr absl::Duration kSilenceMax = absl::Minutes(1);
constexpr absl::Duration kTellAfter = absl::Seconds(3);

void Pause(Client& client) {
  client.After(kLookEvery, [&] { client.Stop(); });
  client.Run();
}

}  // namespace

bool IsDone(const boost::json::object& job) { return JsonText(job, "status") == "done"; }

absl::StatusOr<boost::json::object> AwaitJob(Client& client, const RunningJob& job, absl::Time until) {
  std::optional<Progress> progress;
  absl::Time heard = absl::Now();
  bool told = false;
  while (true) {
    const ClientAnswer answer =
        client.Call({.target = job.path, .server_deadline = absl::Seconds(25), .only = job.endpoint});
    if (const absl::Status status = AnswerStatus(answer); !status.ok()) {
      const bool passes = absl::IsUnavailable(status) || absl::IsDeadlineExceeded(status);
      if (!passes || absl::Now() >= std::min(until, heard + kSilenceMax)) return status;
      if (!told && absl::Now() - heard >= kTellAfter) {
        told = true;
        Complain("still trying: %s\n", status.message());
      }
      Pause(client);
      continue;
    }
    heard = absl::Now();
    absl::StatusOr<boost::json::object> now = ParseJsonObject(answer.body);
    if (!now.ok()) return now.status();
    if (JsonTrue(*now, "asks")) return absl::InvalidArgumentError(JsonText(*now, "failure"));
    if (JsonText(*now, "status") == "failed") return absl::FailedPreconditionError(JsonText(*now, "failure"));
    if (IsDone(*now) || absl::Now() >= until) return now;
    const boost::json::object& counted = JsonObject(*now, "progress");
    const auto total = static_cast<uint64_t>(JsonInteger(counted, "total"));
    if (total > 0 && !progress.has_value()) progress.emplace(job.what, total);
    if (progress.has_value()) {
      progress->set_total(total);
      progress->Show({.done = static_cast<uint64_t>(JsonInteger(counted, "done"))});
    }
    Pause(client);
  }
}

}  // namespace paxledger
