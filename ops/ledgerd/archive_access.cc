#include "ops/ledgerd/archive_access.h"

#include <pthread.h>
#include <sys/resource.h>

#include <algorithm>
#include <array>
#include <chrono>
#include <condition_variable>
#include <deque>
#include <mutex>
#include <thread>

#include "absl/strings/str_cat.h"
#include "backup/format/history_archive.h"
#include "cluster/json_document.h"
#include "object_store/failing_store.h"
#include "txn/segments/segment_format.h"

namespace paxledger {
namespace {

// By lane. In the background, a node uploads, prunes and reads back for other nodes.
constexpr std::array<size_t, 2> kArchiveThreadsMax = {64, 4};
constexpr int kBackgroundNiceness = 10;

}  // namespace

absl::StatusOr<ArchiveKeys> ReadArchiveKeys(const ArchiveConfig& config) {
  const absl::StatusOr<std::string> text = ReadTextFile(config.key_path);
  if (!text.ok())
    return absl::InvalidArgumentError(absl::StrCat("archive.key_file ", text.status().message()));
  absl::StatusOr<ArchiveKeys> keys = ParseArchiveKeys(*text);
  if (keys.ok()) return keys;
  return absl::InvalidArgumentError(
      absl::StrCat("archive.key_file ", config.key_path, ": ", keys.status().message()));
}

absl::Status CheckArchiveHas(const ArchiveConfig& config, const std::vector<std::string>& objects) {
  if (objects.empty()) return absl::OkStatus();
  const auto unusable = [](absl::string_view why) {
    return absl::FailedPreconditionError(absl::StrCat("it relies on the archive for old history, but ", why));
  };
  if (config.url.empty()) return unusable("this node's configuration has no `archive`");
  const absl::StatusOr<backup::HistoryArchive> archive =
      backup::OpenHistoryArchive(config.url, config.key_path, StoreUse::kWriter);
  // All nodes read the same objects, and so make the same choice.
  const absl::Status checked = archive.ok() ? CheckArchiveObjects(*archive, objects, 0) : archive.status();
  return checked.ok() ? checked : unusable(checked.message());
}

struct ArchiveThreads::Shared {
  struct Job {
    absl::AnyInvocable<void(ObjectStore&)> run;
    absl::AnyInvocable<void()> done;
  };
  struct Queue {
    std::deque<Job> jobs;
    std::condition_variable wake;
    size_t threads = 0;
    size_t idle = 0;
  };

  std::string url;
  std::mutex mutex;              // guards all that follows
  Executor* executor = nullptr;  // null: the node has stopped
  std::array<Queue, 2> queues;   // by lane
  std::condition_variable ended;
};

ArchiveThreads::ArchiveThreads(const std::string& url, Executor& executor)
    : shared_(std::make_shared<Shared>()) {
  shared_->url = url;
  shared_->executor = &executor;
}

ArchiveThreads::~ArchiveThreads() {
  std::unique_lock lock(shared_->mutex);
  shared_->executor = nullptr;
  for (Shared::Queue& queue : shared_->queues) {
    queue.jobs.clear();
    queue.wake.notify_all();
  }
  shared_->ended.wait_for(lock, std::chrono::seconds(2),
                          [this] { return shared_->queues[0].threads + shared_->queues[1].threads == 0; });
}

void ArchiveThreads::Run(Lane lane, absl::AnyInvocable<void(ObjectStore&)> job,
                         absl::AnyInvocable<void()> done) {
  const std::lock_guard lock(shared_->mutex);
  Shared::Queue& queue = shared_->queues[static_cast<size_t>(lane)];
  queue.jobs.push_back({std::move(job), std::move(done)});
  queue.wake.notify_one();
  if (queue.jobs.size() <= queue.idle || queue.threads == kArchiveThreadsMax[static_cast<size_t>(lane)])
    return;
  ++queue.threads;
  std::thread(Work, shared_, lane).detach();
}

void ArchiveThreads::Work(const std::shared_ptr<Shared>& shared, Lane lane) {
  ::pthread_setname_np(::pthread_self(), "archive");  // it would inherit the event loop's name
  // When all cores are busy, payments go first. Linux keeps a niceness for each thread.
  if (lane != Lane::kRead) (void)::setpriority(PRIO_PROCESS, 0, kBackgroundNiceness);
  Shared::Queue& queue = shared->queues[static_cast<size_t>(lane)];
  // Opened by the first job that can, so that a node starts even if the store is away.
  absl::StatusOr<std::unique_ptr<ObjectStore>> store;
  std::unique_lock lock(shared->mutex);
  for (;;) {
    ++queue.idle;
    queue.wake.wait(lock, [&] { return shared->executor == nullptr || !queue.jobs.empty(); });
    --queue.idle;
    if (shared->executor == nullptr) break;
    Shared::Job job = std::move(queue.jobs.front());
    queue.jobs.pop_front();
    lock.unlock();
    if (!store.ok()) store = OpenStore(shared->url, StoreUse::kWriter);
    FailingStore closed(store.status());
    std::exchange(job.run, nullptr)(store.ok() ? **store : closed);
    lock.lock();
    if (shared->executor != nullptr) shared->executor->Post(std::move(job.done));
  }
  store = nullptr;
  --queue.threads;
  shared->ended.notify_all();
}

}  // namespace paxledger
