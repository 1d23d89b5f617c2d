#include "replication/store/range_reclaimer.h"

#include <utility>

namespace paxledger {

RangeReclaimer::RangeReclaimer(rocksdb::DB& db, Executor& executor)
    : db_(db), executor_(executor), thread_([this] { Run(); }) {}

RangeReclaimer::~RangeReclaimer() {
  {
    const std::lock_guard lock(mutex_);
    stopped_ = true;
  }
  cancelled_ = true;
  wake_.notify_one();
  thread_.join();
}

void RangeReclaimer::Add(Range range) {
  {
    const std::lock_guard lock(mutex_);
    waiting_.push_back(std::move(range));
  }
  wake_.notify_one();
}

void RangeReclaimer::Run() {
  for (;;) {
    std::unique_lock lock(mutex_);
    wake_.wait(lock, [this] { return stopped_ || !waiting_.empty(); });
    if (stopped_) return;
    Range range = std::move(waiting_.front());
    waiting_.pop_front();
    lock.unlock();
    rocksdb::CompactRangeOptions options;
    options.exclusive_manual_compaction = false;
    options.allow_write_stall = true;
    options.canceled = &cancelled_;
    // Collecting blobs would copy the journal that stays. The files of the deleted entries go when nothing refers to them.
    options.blob_garbage_collection_policy = rocksdb::BlobGarbageCollectionPolicy::kDisable;
    const rocksdb::Slice begin(range.begin);
    const rocksdb::Slice end(range.end);
    // A lack of space leaves the files for the next call. A failed write stops the process through the error listener.
    db_.CompactRange(options, range.family, &begin, &end).PermitUncheckedError();
    executor_.Post(std::move(range.done));
  }
}

}  // namespace paxledger
