#pragma once

#include <condition_variable>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <stop_token>
#include <string>
#include <string_view>
#include <thread>
#include <utility>
#include <vector>

#include "absl/functional/any_invocable.h"
#include "absl/functional/function_ref.h"
#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "absl/time/time.h"
#include "audit/jobs/limits.h"
#include "base/capacity/fair_shares.h"
#include "base/clock.h"
#include "base/digest.h"

namespace paxledger::audit {

enum class JobKind : uint8_t { kReconciliation, kReport };
enum class JobState : uint8_t { kWaiting, kRunning, kDone, kFailed };

/// What a job made, in one of its forms.
struct Document {
  std::string_view content_type;  // a literal, as "application/json"
  std::string body;
};
using Documents = std::vector<Document>;

/// A job as it is now.
struct JobView {
  std::string id;
  JobState state = JobState::kWaiting;
  uint64_t done = 0;   // in steps that the job counts...
  uint64_t total = 0;  // ...of so many; 0: not known yet
  int64_t created_at_us = 0;
  int64_t ended_at_us = 0;
  absl::Status failure;
  std::shared_ptr<const Documents> result;  // where done
  int64_t expires_at_us = 0;                // of a stored result; 0: never
};

/// Whose job it is, and what it needs while it waits.
struct JobClaim {
  Claimant claimant{};
  bool has_large_upload = false;
};

struct BegunJob {
  JobView job;
  bool found = false;  // it was begun before
};

/// How long a job is to rest for payments, after it has worked for so long; in microseconds. 0: nobody needs that now.
using RestAfter = std::function<int64_t(int64_t worked_us)>;

/// The job's own view of itself.
/// Threads: the one that runs it.
class JobRun {
 public:
  JobRun(std::stop_token stop, absl::AnyInvocable<void(uint64_t, uint64_t)> report, RestAfter rest_after)
      : stop_(std::move(stop)), report_(std::move(report)), rest_after_(std::move(rest_after)) {}

  void Progress(uint64_t done, uint64_t total) { report_(done, total); }
  /// Lets `span` pass, or less where the server stops.
  void Pause(absl::Duration span);
  /// After work that took so long, leaves the machine to payments for a while. False: there are none.
  bool GiveWay(int64_t worked_us);
  /// The server stops: whatever the job returns now is heard by nobody.
  bool stopped() const { return stop_.stop_requested(); }

  /// Asks for something that answers on another thread, and waits. nullopt: no answer will be waited for, since the server stops.
  ///     std::optional<NodeReport> report =
  ///         run.Await<NodeReport>([&](auto done) { service.Report({}, std::move(done)); });
  template <class T>
  std::optional<T> Await(absl::FunctionRef<void(absl::AnyInvocable<void(T)>)> ask) {
    struct Answer {
      std::mutex mutex;
      std::condition_variable_any changed;
      std::optional<T> value;
    };
    auto answer = std::make_shared<Answer>();  // outlives this call where the answer comes too late
    ask([answer](T value) {
      std::lock_guard lock(answer->mutex);
      answer->value.emplace(std::move(value));
      answer->changed.notify_one();
    });
    std::unique_lock lock(answer->mutex);
    if (!answer->changed.wait(lock, stop_, [&] { return answer->value.has_value(); })) return std::nullopt;
    return std::move(answer->value);
  }

 private:
  std::stop_token stop_;
  absl::AnyInvocable<void(uint64_t, uint64_t)> report_;
  RestAfter rest_after_;
};

/// Does what takes longer than a request: one job after another, behind the payments in priority, and keeps the newest results
/// within kJobsKept and kJobBytesKept (audit/jobs/limits.h). Nothing of it is on disk. Ledgers take turns, and each has a fair share of the
/// queue and of the kept results.
/// Owns:    its thread, which the first job starts.
/// Threads: any.
class JobTable {
 public:
  using Work = absl::AnyInvocable<absl::StatusOr<Documents>(JobRun&)>;

  explicit JobTable(Clock& clock, RestAfter rest_after = {})
      : clock_(clock), rest_after_(std::move(rest_after)) {}
  ~JobTable() { Stop(); }
  JobTable(const JobTable&) = delete;
  JobTable& operator=(const JobTable&) = delete;

  /// Begins the job, or finds the one that was begun under this id for the same request, whose digest is `body`.
  /// Errors: kAlreadyExists      the id belongs to another request
  ///         kResourceExhausted  too many jobs are waiting already
  ///         kUnavailable        after Stop
  [[nodiscard]] absl::StatusOr<BegunJob> StartOrFind(JobKind kind, std::string id, const Digest& body,
                                                     Work work, const JobClaim& claim = {});
  /// The job that was begun under this id for the same request.
  /// Errors: kNotFound       there is none
  ///         kAlreadyExists  the id belongs to another request
  [[nodiscard]] absl::StatusOr<BegunJob> FindBegun(JobKind kind, std::string_view id,
                                                   const Digest& body) const;
  std::optional<JobView> Find(JobKind kind, std::string_view id) const;
  /// Newest first.
  std::vector<JobView> List(JobKind kind) const;
  /// Has `ForgetExpired` remove the job once it has been over for so long.
  void ExpireAfter(JobKind kind, std::string_view id, int64_t retention_us);
  void ForgetExpired();
  /// Waits for the job that runs to notice, and forgets those that wait. Does nothing the second time.
  void Stop();

 private:
  struct Job {
    JobKind kind = JobKind::kReport;
    Digest body;
    JobView view;
    Work work;
    std::optional<int64_t> retention_us;
    JobClaim claim;
    uint64_t round = 0;  // in which it runs; a round has at most one job of each ledger
  };

  void RunAll(const std::stop_token& stop);
  void RunOne(Job& job, const std::stop_token& stop);
  static absl::StatusOr<BegunJob> AsBegun(const Job& job, const Digest& body);
  /// nullptr: there is none. Under the lock.
  const Job* Lookup(JobKind kind, std::string_view id) const;
  // Under the lock.
  bool HasRoomFor(const JobClaim& claim) const;
  uint64_t NextRoundOf(const Claimant& claimant) const;
  /// nullptr: no job waits.
  std::shared_ptr<Job> NextToRun() const;
  /// Forgets the oldest finished jobs, first of the ledgers that have too many. `newest` stays, whatever its size.
  void ForgetOld(const Job& newest);

  Clock& clock_;
  const RestAfter rest_after_;
  mutable std::mutex mutex_;
  std::condition_variable_any changed_;
  std::deque<std::shared_ptr<Job>> jobs_;  // oldest first
  uint64_t round_ = 0;                     // of the job that began last
  bool over_ = false;
  std::jthread thread_;
};

}  // namespace paxledger::audit
