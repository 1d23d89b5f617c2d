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

absl::StatusOr<BegunJob> JobTable::StartOrFind(JobKind kind, std::string id, const Digest& body, Work work) {
  std::lock_guard lock(mutex_);
  if (const Job* there = Lookup(kind, id)) return AsBegun(*there, body);
  if (over_) return absl::UnavailableError("this node is shutting down");
  const auto waiting = std::count_if(jobs_.begin(), jobs_.end(), [](const std::shared_ptr<Job>& job) {
    return job->view.state == JobState::kWaiting;
  });
  if (static_cast<size_t>(waiting) >= limits::kJobsWaitingMax)
    return absl::ResourceExhaustedError("too many jobs are waiting");
  auto job = std::make_shared<Job>();
  job->kind = kind;
  job->body = body;
  job->view.id = std::move(id);
  job->view.created_at_us = clock_.WallMicros();
  job->work = std::move(work);
  BegunJob begun{job->view, false};
  jobs_.push_back(std::move(job));
  if (!thread_.joinable()) thread_ = std::jthread([this](const std::stop_token& stop) { RunAll(stop); });
  changed_.notify_one();
  return begun;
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
      const auto job = std::find_if(jobs_.begin(), jobs_.end(), [](const std::shared_ptr<Job>& one) {
        return one->view.state == JobState::kWaiting;
      });
      if (job != jobs_.end()) next = *job;
      return next != nullptr;
    });
    if (!found || stop.stop_requested()) return;
    next->view.state = JobState::kRunning;
    lock.unlock();
    RunOne(*next, stop);
    lock.lock();
    ForgetOld();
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

void JobTable::ForgetOld() {
  size_t kept = 0;
  size_t bytes = 0;
  for (size_t i = jobs_.size(); i-- > 0;) {
    if (!Ended(jobs_[i]->view)) continue;
    bytes += BytesOf(jobs_[i]->view);
    // The newest stays, whatever its size.
    const bool fits = kept == 0 || (kept < limits::kJobsKept && bytes <= limits::kJobBytesKept);
    if (fits) {
      ++kept;
    } else {
      jobs_.erase(jobs_.begin() + static_cast<std::ptrdiff_t>(i));
    }
  }
}

}  // namespace paxledger::audit
