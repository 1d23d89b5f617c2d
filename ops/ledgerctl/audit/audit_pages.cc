#include "ops/ledgerctl/audit/audit_pages.h"

#include <algorithm>
#include <utility>

#include "absl/strings/str_cat.h"
#include "absl/time/time.h"
#include "clients/cpp/src/requests.h"
#include "ops/ledgerctl/cli/connection.h"
#include "ops/ledgerctl/cli/terminal.h"

namespace paxledger {
namespace {

constexpr int kPageItems = 1000;
constexpr int kTriesMax = 60;
constexpr int kTriesOfOneReplica = 6;
constexpr int kTellAtTry = 6;
constexpr absl::Duration kPause = absl::Milliseconds(500);

std::string TargetOf(const audit::PageWish& wish) {
  if (wish.part == audit::PagePart::kJournal) {
    return absl::StrCat("/v1/audit/journal/", wish.shard.value,
                        "?from=", wish.from.value == 0 ? 1 : wish.from.value, "&limit=", kPageItems);
  }
  const std::string place = wish.data_centre.empty() ? "" : "&data_centre=" + UrlEncode(wish.data_centre);
  const std::string after = wish.after.empty() ? "" : absl::StrCat("&after=", UrlEncode(wish.after));
  if (wish.part >= audit::PagePart::kIndexList) {
    const std::string query = place + after;
    return absl::StrCat("/v1/audit/indexes/", wish.shard.value, query.empty() ? "" : "?" + query.substr(1));
  }
  if (wish.part != audit::PagePart::kAccounts) {
    return absl::StrCat("/v1/audit/class-sums/", wish.shard.value, "?ledger=", UrlEncode(wish.after),
                        wish.part == audit::PagePart::kClassDays ? "&by_day=true" : "", place);
  }
  return absl::StrCat("/v1/audit/accounts/", wish.shard.value, "?limit=", kPageItems, after);
}

bool MayCome(const absl::Status& status) {
  return absl::IsUnavailable(status) || absl::IsDeadlineExceeded(status);
}

}  // namespace

std::vector<absl::StatusOr<std::string>> HttpsPages::Read(const std::vector<audit::PageWish>& wishes) {
  std::vector<absl::StatusOr<std::string>> pages(wishes.size(), absl::UnavailableError("not asked"));
  const int tries = wishes.empty() || wishes.front().data_centre.empty() ? kTriesMax : kTriesOfOneReplica;
  for (int round = 0; round < tries; ++round) {
    size_t missing = 0;
    for (size_t i = 0; i < wishes.size(); ++i) {
      if (pages[i].ok() || !MayCome(pages[i].status())) continue;
      ++missing;
      client_.Send(
          {.method = wishes[i].probes.empty() ? HttpMethod::kGet : HttpMethod::kPost,
           .target = TargetOf(wishes[i]),
           .body = wishes[i].probes,
           .accept = wishes[i].probes.empty() ? "" : "application/octet-stream",
           .timeout = absl::Seconds(30),
           .server_deadline = absl::Seconds(20),
           .only = endpoint_,
           .content_type = wishes[i].probes.empty() ? "" : "application/octet-stream"},
          [&, i](ClientAnswer answer) {
            absl::Status status = AnswerStatus(answer);
            if (!status.ok() && !waits_for_archive_ && ProblemCode(answer.body) == "archive_unavailable")
              status = absl::DataLossError(status.message());
            if (wishes[i].part == audit::PagePart::kIndexList &&
                (answer.http_status == 404 || answer.http_status == 409))
              status = absl::UnimplementedError(status.message());
            pages[i] = status.ok() ? absl::StatusOr<std::string>(std::move(answer.body)) : status;
            if (--missing == 0) client_.Stop();
          });
    }
    if (missing == 0) return pages;
    while (missing > 0) client_.Run();
    const auto missed = std::find_if(pages.begin(), pages.end(), [](const absl::StatusOr<std::string>& page) {
      return !page.ok() && MayCome(page.status());
    });
    if (missed == pages.end()) return pages;
    if (round == kTellAtTry) Complain("still trying: %s\n", missed->status().message());
    Pause();
  }
  return pages;
}

void HttpsPages::Pause() {
  client_.After(kPause, [this] { client_.Stop(); });
  client_.Run();
}

}  // namespace paxledger
