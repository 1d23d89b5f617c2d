#include "audit/jobs/jobs.h"

#include <sys/resource.h>

#include <algorithm>
#include <exception>

#include "absl/strings/str_cat.h"
#include "audit/jobs/limits.h"

namespace paxledger::audit {

namespace {

constexpr int kNiceness = 10;

bool Ended(const JobView& job) { return job.state == JobState::kDone || job.state == JobState::kFailed; }

/// Memory may be short, and libraries may throw: that ends the job and not the process.
absl::StatusOr<Documents> Do(JobTable::Work& work, JobRun& run) {
  try {
    return work(run);
  } catch (const std::exception& error) {
    return absl::InternalError(absl::StrCat("the job failed: ", error.what()));
  }
}

size_t BytesOf(const JobView& job) {
  size_t bytes = 0;
  if (job.result == nullptr) return bytes;
  for (const Document& document : *job.result) bytes += document.body.size();
  return bytes;
}

}  // namespace

void JobRun::Pause(absl::Duration span) {
  std::mutex mutex;
  std::condition_variable_any never;
  std::unique_lock lock(mutex);
  never.wait_for(lock, stop_, absl::ToChronoMicroseconds(span), [] { return false; });
}

bool JobRun::GiveWay(int64_t worked_us) {
  const int64_t rest_us = rest_after_ ? rest_after_(worked_us) : 0;
  if (rest_us > 0) Pause(absl::Microseconds(rest_us));
  return rest_us > 0;
}

absl::StatusOr<BegunJob> JobTable::StartOrFind(JobKind kind, std::string id, const Digest& body, Work work,
                                               const JobClaim& claim) {
  std::lock_guard lock(mutex_);
  if (const Job* there = Lookup(kind, id)) return AsBegun(*there, body);
  if (over_) return absl::UnavailableError("this node is shutting down");
  if (!HasRoomFor(claim))
    return absl::ResourceExhaustedError("too many jobs are waiting; this attempt had no effect. Retry later");
  auto job = std::make_shared<Job>();
  job->kind = kind;
  job->body = body;
  job->claim = claim;
  job->round = NextRoundOf(claim.claimant);
  job->view.id = std::move(id);
  job->view.created_at_us = clock_.WallMicros();
  job->work = std::move(work);
  BegunJob begun{job->view, false};
  jobs_.push_back(std::move(job));
  if (!thread_.joinable()) thread_ = std::jthread([this](const std::stop_token& stop) { RunAll(stop); });
  changed_.notify_one();
  return begun;
}

bool JobTable::HasRoomFor(const JobClaim& claim) const {
  FairShares waiting(SharedLimit::WithReserve(limits::kJobsWaitingMax));
  FairShares large(SharedLimit::WithReserve(limits::kLargeJobsWaitingMax));
  for (const std::shared_ptr<Job>& job : jobs_) {
    if (job->view.state != JobState::kWaiting) continue;
    waiting.Add(job->claim.claimant);
    if (job->claim.has_large_upload) large.Add(job->claim.claimant);
  }
  return waiting.Admits(claim.claimant) && (!claim.has_large_upload || large.Admits(claim.claimant));
}

uint64_t JobTable::NextRoundOf(const Claimant& claimant) const {
  // Not the current round: it would never end while new ledgers keep coming.
  uint64_t round = round_ + 1;
  for (const std::shared_ptr<Job>& job : jobs_) {
    if (job->claim.claimant.ledger == claimant.ledger) round = std::max(round, job->round + 1);
  }
  return round;
}

std::shared_ptr<JobTable::Job> JobTable::NextToRun() const {
  std::shared_ptr<Job> next;
  for (const std::shared_ptr<Job>& job : jobs_) {
    if (job->view.state == JobState::kWaiting && (next == nullptr || job->round < next->round)) next = job;
  }
  return next;
}

absl::StatusOr<BegunJob> JobTable::AsBegun(const Job& job, const Digest& body) {
  if (job.body != body) return absl::AlreadyExistsError("the id belongs to another request");
  return BegunJob{job.view, true};
}

absl::StatusOr<BegunJob> JobTable::FindBegun(JobKind kind, std::string_view id, const Digest& body) const {
  std::lock_guard lock(mutex_);
  const Job* there = Lookup(kind, id);
  if (there == nullptr) return absl::NotFoundError("no job with this id was started on this node");
  return AsBegun(*there, body);
}

const JobTable::Job* JobTable::Lookup(JobKind kind, std::string_view id) const {
  for (const std::shared_ptr<Job>& job : jobs_) {
    if (job->kind == kind && job->view.id == id) return job.get();
  }
  return nullptr;
}

std::optional<JobView> JobTable::Find(JobKind kind, std::string_view id) const {
  std::lock_guard lock(mutex_);
  const Job* job = Lookup(kind, id);
  return job == nullptr ? std::nullopt : std::optional(job->view);
}

std::vector<JobView> JobTable::List(JobKind kind) const {
  std::lock_guard lock(mutex_);
  std::vector<JobView> found;
  for (auto job = jobs_.rbegin(); job != jobs_.rend(); ++job) {
    if ((*job)->kind == kind) found.push_back((*job)->view);
  }
  return found;
}

void JobTable::ExpireAfter(JobKind kind, std::string_view id, int64_t retention_us) {
  std::lock_guard lock(mutex_);
  for (const std::shared_ptr<Job>& job : jobs_) {
    if (job->kind == kind && job->view.id == id) job->retention_us = retention_us;
  }
}

void JobTable::ForgetExpired() {
  std::lock_guard lock(mutex_);
  std::erase_if(jobs_, [now_us = clock_.WallMicros()](const std::shared_ptr<Job>& job) {
    return Ended(job->view) && now_us - job->view.ended_at_us >= job->retention_us.value_or(INT64_MAX);
  });
}

void JobTable::Stop() {
  {
    std::lock_guard lock(mutex_);
    over_ = true;
  }
  if (!thread_.joinable()) return;
  thread_.request_stop();
  thread_.join();
}

void JobTable::RunAll(const std::stop_token& stop) {
  // Of this thread alone: Linux keeps a niceness for each.
  (void)setpriority(PRIO_PROCESS, 0, kNiceness);
  std::unique_lock lock(mutex_);
  while (true) {
    std::shared_ptr<Job> next;
    const bool found = changed_.wait(lock, stop, [&] {
      next = NextToRun();
      return next != nullptr;
    });
    if (!found || stop.stop_requested()) return;
    next->view.state = JobState::kRunning;
    round_ = next->round;
    lock.unlock();
    RunOne(*next, stop);
    lock.lock();
    ForgetOld(*next);
  }
}

void JobTable::RunOne(Job& job, const std::stop_token& stop) {
  const auto report = [&](uint64_t done, uint64_t total) {
    std::lock_guard lock(mutex_);
    job.view.done = done;
    job.view.total = total;
  };
  JobRun run(stop, report, rest_after_);
  Work work = std::move(job.work);
  absl::StatusOr<Documents> made = Do(work, run);
  std::lock_guard lock(mutex_);
  job.view.ended_at_us = clock_.WallMicros();
  job.view.state = made.ok() ? JobState::kDone : JobState::kFailed;
  if (made.ok()) {
    job.view.result = std::make_shared<const Documents>(*std::move(made));
  } else {
    job.view.failure = made.status();
  }
}

void JobTable::ForgetOld(const Job& newest) {
  FairShares count({.limit = limits::kJobsKept});
  FairShares bytes({.limit = limits::kJobBytesKept});
  for (const std::shared_ptr<Job>& job : jobs_) {
    if (!Ended(job->view)) continue;
    count.Add(job->claim.claimant);
    bytes.Add(job->claim.claimant, BytesOf(job->view));
  }
  while (count.total() > 1 && (count.is_over_limit() || bytes.is_over_limit())) {
    const FairShares& full = count.is_over_limit() ? count : bytes;
    // The first of the highest is the oldest of them.
    const auto dropped = std::ranges::max_element(jobs_, {}, [&](const std::shared_ptr<Job>& job) {
      return std::pair(Ended(job->view) && job.get() != &newest, full.ExcessOf(job->claim.claimant));
    });
    count.Remove((*dropped)->claim.claimant);
    bytes.Remove((*dropped)->claim.claimant, BytesOf((*dropped)->view));
    jobs_.erase(dropped);
  }
}

}  // namespace paxledger::audit
