#include "audit/jobs/node_pages.h"

#include <optional>
#include <utility>

#include "absl/time/time.h"
#include "txn/shard/limits.h"

namespace paxledger::audit {
namespace {

constexpr int kTriesMax = 10;
constexpr absl::Duration kBetweenTries = absl::Milliseconds(500);
constexpr absl::Duration kPageDeadline = absl::Seconds(10);
constexpr size_t kEntriesBesidePayments = 16;
constexpr int64_t kCatchUpUsMin = 10'000'000;

}  // namespace

std::vector<absl::StatusOr<std::string>> NodePages::Read(const std::vector<PageWish>& wishes) {
  std::vector<absl::StatusOr<std::string>> pages;
  for (const PageWish& wish : wishes) {
    absl::StatusOr<std::string> page = ReadOne(wish);
    const auto may_come = [&page] {
      return absl::IsUnavailable(page.status()) || absl::IsFailedPrecondition(page.status());
    };
    for (int tries = 1; may_come() && tries < kTriesMax && !run_.stopped(); ++tries) {
      Pause();
      page = ReadOne(wish);
    }
    pages.push_back(std::move(page));
  }
  return pages;
}

void NodePages::Pause() { run_.Pause(kBetweenTries); }

// To compare accounts an audit must catch up with what was written meanwhile. Where that takes longer than all before it, the journal may
// grow faster than it is read between rests, and they end.
bool NodePages::GiveWay(const PageWish& wish) {
  const int64_t now_us = clock_.MonotonicMicros();
  folds_ = folds_ || wish.from > LogIndex{1};
  if (folds_ && wish.part == PagePart::kAccounts && !rests_end_us_.has_value())
    rests_end_us_ = now_us + (now_us - began_us_) + kCatchUpUsMin;
  const bool rested =
      now_us < (wish.part == PagePart::kIndexProbes ? INT64_MAX : rests_end_us_.value_or(INT64_MAX)) &&
      run_.GiveWay(now_us - rested_us_);
  rested_us_ = clock_.MonotonicMicros();
  return rested;
}

absl::StatusOr<std::string> NodePages::ReadOne(const PageWish& wish) {
  const bool rested = GiveWay(wish);
  AuditPageRequest request;
  request.part = static_cast<AuditPageRequest::Part>(wish.part);  // both have the numbers of the page format
  request.shard = wish.shard;
  request.from = wish.from == LogIndex{} ? LogIndex{1} : wish.from;
  request.after = wish.after;
  request.data_centre = wish.data_centre;
  request.probes = wish.probes;
  request.limit = rested && wish.part != PagePart::kAccounts ? kEntriesBesidePayments : limits::kPageItemsMax;
  using Page = absl::StatusOr<std::string>;
  std::optional<Page> page = run_.Await<Page>([&](absl::AnyInvocable<void(Page)> done) {
    service_.ReadAuditPage(std::move(request), DeadlineAfter(clock_, kPageDeadline), std::move(done));
  });
  if (!page.has_value()) return absl::CancelledError("this node is shutting down");
  return *std::move(page);
}

}  // namespace paxledger::audit
