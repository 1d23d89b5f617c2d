#include "audit/jobs/report_desk.h"

#include <algorithm>
#include <filesystem>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <system_error>
#include <utility>
#include <vector>

#include "absl/functional/any_invocable.h"
#include "absl/strings/str_cat.h"
#include "absl/time/time.h"
#include "audit/fold/auditor.h"
#include "audit/fold/scratch.h"
#include "audit/jobs/node_pages.h"
#include "audit/jobs/replica_facts.h"

namespace paxledger::audit {
namespace {

// All members of a shard are reached within a second or two, or not at all.
constexpr int kComparesMax = 3;
constexpr absl::Duration kBetweenCompares = absl::Seconds(1);
constexpr absl::Duration kCompareDeadline = absl::Seconds(5);

absl::StatusOr<std::unique_ptr<Scratch>> OpenState(const std::string& folder) {
  std::error_code ignored;  // reading the key reports it
  std::filesystem::create_directories(folder, ignored);
  absl::StatusOr<SigningKey> key = SigningKey::ReadOrMake(folder + "/signing.key");
  if (!key.ok()) return key.status();
  return Scratch::Open(folder, *std::move(key));
}

/// Pages as long as there is room for what is noted of them.
class PagesWithinRoom : public PageSource {
 public:
  PagesWithinRoom(PageSource& pages, std::function<absl::Status()> room)
      : pages_(pages), room_(std::move(room)) {}
  std::vector<absl::StatusOr<std::string>> Read(const std::vector<PageWish>& wishes) override {
    if (status_.ok()) status_ = room_();
    if (!status_.ok()) return std::vector<absl::StatusOr<std::string>>(wishes.size(), status_);
    return pages_.Read(wishes);
  }
  void Pause() override { pages_.Pause(); }
  bool has_indexes() const override { return true; }
  const absl::Status& status() const { return status_; }

 private:
  PageSource& pages_;
  std::function<absl::Status()> room_;
  absl::Status status_;
};

}  // namespace

uint64_t FreeBytes(const std::string& folder) {
  // Where that cannot be told it is the most there can be: the audit will say what is wrong with the folder.
  std::error_code ignored;
  return std::filesystem::space(folder, ignored).available;
}

ReportDesk::ReportDesk(AuditService& service, Clock& clock, std::string folder, const Signer* signer,
                       AuditRoom room)
    : service_(service),
      clock_(clock),
      folder_(std::move(folder)),
      signer_(signer),
      room_(std::move(room)),
      reports_(folder_ + "/reports", signer) {
  std::error_code ignored;
  std::filesystem::create_directories(folder_, ignored);
  std::filesystem::remove_all(folder_ + "/scratch", ignored);  // of an earlier release
}

void ReportDesk::RemoveState() const {
  std::error_code ignored;
  std::filesystem::remove(folder_ + "/state/checkpoint", ignored);
  std::filesystem::remove_all(folder_ + "/state", ignored);
}

absl::Status ReportDesk::FindRoom(uint64_t reserves) const {
  const uint64_t wanted = reserves * room_.min_free_bytes;
  const uint64_t free = room_.measure(folder_);
  if (free >= wanted) return absl::OkStatus();
  return absl::ResourceExhaustedError(absl::StrCat("not enough disk space for an audit: ", free >> 20,
                                                   " MiB are free, and ", wanted >> 20, " are needed"));
}

// In hexadecimal, since ".." is a valid name of a ledger.
ReportStore ReportDesk::ReportsOf(const std::string& ledger) const {
  return {absl::StrCat(folder_, "/ledger-", ToHex(ledger)), signer_};
}

absl::StatusOr<Documents> ReportDesk::Run(JobRun& run, const std::string& ordered_by,
                                          const std::string& ledger, Replay replay) {
  const auto has_checkpoint = [this] {
    std::error_code ignored;
    return std::filesystem::exists(folder_ + "/state/checkpoint", ignored);
  };
  const bool resumes = replay == Replay::kNewEntries && has_checkpoint();
  if (!resumes) RemoveState();
  const absl::StatusOr<std::string> id = Audit(run, ordered_by, ledger);
  if (absl::IsResourceExhausted(id.status()) || !has_checkpoint()) RemoveState();
  if (resumes && absl::IsFailedPrecondition(id.status()))
    return Run(run, ordered_by, ledger, Replay::kAllEntries);
  if (!id.ok()) return id.status();
  return Documents{Document{"application/json", absl::StrCat("{\"report\":\"", *id, "\"}")}};
}

// kFailedPrecondition: the saved state is of no use.
absl::StatusOr<std::string> ReportDesk::Audit(JobRun& run, const std::string& ordered_by,
                                              const std::string& ledger) {
  const int64_t began_us = clock_.MonotonicMicros();
  const absl::StatusOr<std::unique_ptr<Scratch>> opened = OpenState(folder_ + "/state");
  if (!opened.ok()) return absl::FailedPreconditionError(opened.status().message());
  Scratch& state = **opened;
  NodePages all_pages(service_, clock_, run);
  PagesWithinRoom pages(all_pages, [this] { return FindRoom(2); });
  Auditor auditor(pages, state,
                  [&run](const Auditor::Progress& progress) { run.Progress(progress.entries, progress.of); });
  auditor.ReportOnly(ledger);
  // The saved state begins with the id of its report, which may be in another store.
  absl::StatusOr<AuditReport> report =
      auditor.Run(state.saved().substr(std::min(state.saved().size(), 2 * sizeof(Digest))));
  if (!pages.status().ok()) return pages.status();
  if (!state.status().ok()) return absl::FailedPreconditionError(state.status().message());
  if (!report.ok()) return report.status();
  if (absl::Status compared = CompareReplicas(run, &*report); !compared.ok()) return compared;
  const bool lacks_a_replica = std::ranges::any_of(report->replicas, [&](const ReplicaFacts& replica) {
    return !report->indexes.data_centres.empty() &&
           !report->indexes.data_centres.contains(replica.data_centre);
  });
  if (lacks_a_replica && report->verdict == Verdict::kPass) report->verdict = Verdict::kIncomplete;
  ReportStore of_ledger = ReportsOf(ledger);
  ReportStore& store = ledger.empty() ? reports_ : of_ledger;
  report->incremental = auditor.resumed();
  if (report->incremental) report->builds_on = store.NewestPassed();
  report->made_at_us = clock_.WallMicros();
  report->seconds = static_cast<double>(clock_.MonotonicMicros() - began_us) / 1e6;
  report->ordered_by = ordered_by;
  if (!ledger.empty()) HideOtherLedgers(&*report);
  const absl::StatusOr<StoredReport> stored = store.Add(*report);
  if (!stored.ok()) return stored.status();
  // If this fails, the next audit resumes from an earlier one.
  if (report->verdict == Verdict::kPass) state.Save(stored->id + auditor.Save()).IgnoreError();
  return stored->id;
}

absl::Status ReportDesk::CompareReplicas(JobRun& run, AuditReport* report) {
  using Comparisons = std::vector<ShardComparison>;
  std::optional<Comparisons> comparisons;
  for (int compares = 1;; ++compares) {
    comparisons = run.Await<Comparisons>([this](absl::AnyInvocable<void(Comparisons)> done) {
      service_.CompareReplicas(DeadlineAfter(clock_, kCompareDeadline), std::move(done));
    });
    if (!comparisons.has_value() || IsWhole(*comparisons, *report) || compares == kComparesMax) break;
    run.Pause(kBetweenCompares);
  }
  std::optional<NodeReport> node = run.Await<NodeReport>(
      [this](absl::AnyInvocable<void(NodeReport)> done) { service_.Report({}, std::move(done)); });
  if (!comparisons.has_value() || !node.has_value())
    return absl::CancelledError("this node is shutting down");
  AddReplicas(*comparisons, *node, clock_.WallMicros(), report);
  return absl::OkStatus();
}

}  // namespace paxledger::audit
