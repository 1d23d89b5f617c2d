#include "txn/segments/segment_cache.h"

#include <algorithm>

#include "absl/strings/cord.h"
#include "absl/strings/str_cat.h"
#include "base/mark.h"
#include "base/planted.h"
#include "txn/segments/disk_cache.h"

namespace paxledger {
namespace {

constexpr char kMissPayload[] = "paxledger/archive-miss";
constexpr size_t kFetchesMax = 256;
constexpr size_t kBlocksAhead = 6;
constexpr size_t kBlocksBehind = 32;
constexpr size_t kItemOverheadBytes = 256;
constexpr int64_t kMarginUsMin = 10'000;
constexpr int64_t kSilentAfterUs = 4'000'000;  // a little less than a request waits by default
constexpr absl::Duration kQueuePause = absl::Milliseconds(5);

absl::Status TooSlow() { return ArchiveUnavailable("the store did not respond in time"); }

}  // namespace

SegmentCache::SegmentCache(ArchiveOptions options, Executor& executor, Clock& clock, Metrics& metrics)
    : options_(std::move(options)), executor_(executor), clock_(clock), metrics_(metrics) {
  if (options_.workers == nullptr) return;
  metrics_.counter("paxledger_archive_read_failures_total");
  metrics_.counter("paxledger_archive_reads_total");
}

absl::Status SegmentCache::Miss(const Wanted& wanted) {
  std::string payload;
  ByteWriter out(&payload);
  out.U32(wanted.shard.value);
  out.U64(wanted.block);
  out.Bytes(EncodeArchiveCommand(wanted.segment));
  absl::Status miss = ArchiveUnavailable("this node has not fetched it yet");
  miss.SetPayload(kMissPayload, absl::Cord(payload));
  return miss;
}

bool SegmentCache::IsMiss(const absl::Status& status) { return status.GetPayload(kMissPayload).has_value(); }

std::optional<SegmentCache::Wanted> SegmentCache::WantedBy(const absl::Status& miss) {
  const std::string payload(miss.GetPayload(kMissPayload).value_or(absl::Cord()));
  ByteReader in(payload);
  const ShardId shard{in.U32()};
  const size_t block = in.U64();
  std::optional<SegmentRecord> segment = DecodeSegmentRecord(in.Bytes());
  if (!segment.has_value()) return std::nullopt;
  return Wanted{shard, *std::move(segment), block};
}

const SegmentCache::Item* SegmentCache::Touch(const Key& key) {
  const auto found = by_key_.find(key);
  if (found == by_key_.end()) return nullptr;
  items_.splice(items_.begin(), items_, found->second);
  return &items_.front();
}

absl::StatusOr<std::shared_ptr<const HistoryBlock>> SegmentCache::Find(ShardId shard,
                                                                       const SegmentRecord& segment,
                                                                       Series series, uint64_t from) {
  if (options_.workers == nullptr) return ArchiveUnavailable("this node's configuration has no `archive`");
  const Item* index = Touch({segment.name, kIndex});
  if (index == nullptr) return Miss({shard, segment, kIndex});
  const std::optional<size_t> block = index->index->Find(series, from);
  if (!block.has_value()) return std::shared_ptr<const HistoryBlock>();
  const Item* item = Touch({segment.name, *block});
  if (item != nullptr) return item->block;
  if (options_.disk_cache != nullptr) {
    disk_used_at_us_ = clock_.MonotonicMicros();
    if (std::shared_ptr<const HistoryBlock> part = options_.disk_cache->Find({segment.name, *block}, from))
      return part;
  }
  return Miss({shard, segment, *block});
}

bool SegmentCache::Has(const Key& key) const {
  return by_key_.contains(key) || (options_.disk_cache != nullptr && options_.disk_cache->Has(key));
}

size_t SegmentCache::blocks_ahead_max() const {
  return options_.disk_cache != nullptr
             ? kFetchesMax
             : std::min(kFetchesMax, options_.cache_bytes / options_.block_bytes / 4);
}

void SegmentCache::FreeDisk(int64_t idle_us) {
  if (!disk_used_at_us_.has_value() || clock_.MonotonicMicros() < *disk_used_at_us_ + idle_us) return;
  disk_used_at_us_.reset();
  options_.workers->Run(
      ArchiveWorkers::Lane::kRead, [disk = options_.disk_cache](ObjectStore& /*store*/) { disk->Clear(); },
      [] {});
}

Task<absl::Status> SegmentCache::Load(absl::Status miss, Deadline deadline) {
  const std::optional<Wanted> wanted = WantedBy(miss);
  if (!wanted.has_value()) co_return miss;
  const int64_t left_us = deadline.monotonic_us - clock_.MonotonicMicros();
  if (left_us <= kMarginUsMin) co_return TooSlow();
  const int64_t until_us = deadline.monotonic_us - std::max(left_us / 10, kMarginUsMin);
  absl::Status loaded = co_await Await(*wanted, until_us);
  if (loaded.ok()) co_return loaded;
  metrics_.counter("paxledger_archive_read_failures_total").Add();
  failure_ = loaded;
  failed_at_us_ = clock_.MonotonicMicros();
  co_return Bug("archive.failed_fetch_as_not_found") ? absl::NotFoundError("no such row") : loaded;
}

Task<absl::Status> SegmentCache::Await(Wanted wanted, int64_t until_us) {
  // One large page can ask for more blocks than may be fetched at once.
  while (fetching_.size() >= kFetchesMax && !fetching_.contains(wanted.key()) && !IsStoreSilent()) {
    if (clock_.MonotonicMicros() >= until_us) co_return TooSlow();
    co_await SleepFor(executor_, kQueuePause);
  }
  // Otherwise each archived item would hold up a worker, and all current items behind it, until its deadline.
  if (IsStoreSilent()) {
    if (fetching_.size() < kFetchesMax) Begin(wanted, std::nullopt);
    co_return ArchiveUnavailable("the store did not respond, and has been silent for several seconds");
  }
  const Waiter waiter(executor_);
  const TimerId timer =
      executor_.After(absl::Microseconds(std::max<int64_t>(until_us - clock_.MonotonicMicros(), 0)),
                      [waiter] { waiter.Set(TooSlow()); });
  Begin(wanted, waiter);
  ReadAhead(wanted);
  absl::Status loaded = co_await waiter;
  executor_.Cancel(timer);
  co_return loaded;
}

bool SegmentCache::IsStoreSilent() const {
  return unanswered_since_us_.has_value() &&
         clock_.MonotonicMicros() - *unanswered_since_us_ >= kSilentAfterUs;
}

absl::Status SegmentCache::RecentFailure(int64_t age_us) const {
  return clock_.MonotonicMicros() - failed_at_us_ <= age_us ? failure_ : absl::OkStatus();
}

void SegmentCache::Prefetch(const absl::Status& miss) {
  const std::optional<Wanted> wanted = WantedBy(miss);
  if (wanted.has_value() && fetching_.size() < kFetchesMax / 2) Begin(*wanted, std::nullopt);
}

// Audits and event feeds read one block after the other. A trial balance at a past time reads them backwards.
void SegmentCache::ReadAhead(Wanted wanted) {
  if (wanted.block == kIndex) return;
  const bool forwards = wanted.block > 0 && Has({wanted.segment.name, wanted.block - 1});
  if (!forwards && !Has({wanted.segment.name, wanted.block + 1})) return;
  const Item* item = Touch({wanted.segment.name, kIndex});
  if (item == nullptr) return;
  const std::shared_ptr<const SegmentIndex> index = item->index;
  const Series series = index->blocks[wanted.block].series;
  size_t bytes = 0;
  for (size_t n = forwards ? std::min(kBlocksAhead, index->blocks.size() - 1 - wanted.block)
                           : std::min(kBlocksBehind, wanted.block);
       n > 0; --n) {
    wanted.block = forwards ? wanted.block + 1 : wanted.block - 1;
    if (index->blocks[wanted.block].series != series || fetching_.size() >= kFetchesMax / 2) return;
    bytes += index->blocks[wanted.block].plain_bytes;
    if (bytes > options_.cache_bytes / 8) return;
    Begin(wanted, std::nullopt);
  }
}

void SegmentCache::Begin(const Wanted& wanted, std::optional<Waiter> waiter) {
  const Item* item = Touch({wanted.segment.name, kIndex});
  // Without its index a block cannot be fetched. The repeated read then asks for the index.
  const bool pointless = Has(wanted.key()) || (wanted.block != kIndex && item == nullptr);
  if (pointless) {
    if (waiter.has_value()) waiter->Set(absl::OkStatus());
    return;
  }
  const bool running = fetching_.contains(wanted.key());
  std::vector<Waiter>& waiters = fetching_[wanted.key()];
  std::erase_if(waiters, [](const Waiter& earlier) { return earlier.is_set(); });
  if (waiter.has_value()) waiters.push_back(*waiter);
  if (running) return;
  if (!unanswered_since_us_.has_value()) unanswered_since_us_ = clock_.MonotonicMicros();
  const auto result = std::make_shared<absl::StatusOr<Item>>();
  options_.workers->Run(
      ArchiveWorkers::Lane::kRead,
      [result, wanted, index = item == nullptr ? nullptr : item->index, keys = options_.keys,
       disk = options_.disk_cache](ObjectStore& store) {
        *result = ReadOriginal(store, SegmentObjectName(wanted.shard, wanted.segment),
                               [&] { return FetchItem(store, wanted, index.get(), *keys); });
        if (disk != nullptr && result->ok() && (*result)->block != nullptr)
          disk->Add(wanted.key(), *(*result)->block);
      },
      [this, result, wanted] { OnFetched(wanted, std::move(*result)); });
}

absl::StatusOr<SegmentCache::Item> SegmentCache::FetchItem(ObjectStore& store, const Wanted& wanted,
                                                           const SegmentIndex* index,
                                                           const ArchiveKeys& keys) {
  const std::string name = SegmentObjectName(wanted.shard, wanted.segment);
  if (wanted.block == kIndex) {
    const absl::StatusOr<std::string> bytes = store.GetRange(name, 0, wanted.segment.index_bytes);
    if (!bytes.ok()) return bytes.status();
    absl::StatusOr<SegmentIndex> decoded = DecodeSegmentIndex(*bytes, wanted.segment, keys);
    if (!decoded.ok()) return decoded.status();
    const size_t size = kItemOverheadBytes + 2 * sizeof(SegmentIndex::Block) * decoded->blocks.size();
    return Item{wanted.key(), std::make_shared<SegmentIndex>(*std::move(decoded)), nullptr, size};
  }
  const SegmentIndex::Block& place = index->blocks[wanted.block];
  absl::StatusOr<std::string> bytes = store.GetRange(name, place.offset, place.stored_bytes);
  if (!bytes.ok()) return bytes.status();
  absl::StatusOr<std::shared_ptr<const HistoryBlock>> block =
      DecodeSegmentBlock(*index, wanted.block, *std::move(bytes));
  if (!block.ok()) return block.status();
  const size_t size = kItemOverheadBytes + place.plain_bytes + sizeof(HistoryRow) * (*block)->rows.capacity();
  return Item{wanted.key(), nullptr, *std::move(block), size};
}

void SegmentCache::OnFetched(const Wanted& wanted, absl::StatusOr<Item> item) {
  const std::vector<Waiter> waiters = std::move(fetching_.extract(wanted.key()).mapped());
  // A busy store that reports missing objects is not silent, but one whose requests time out is.
  const bool timed_out = absl::IsUnavailable(item.status()) || absl::IsDeadlineExceeded(item.status());
  if (!timed_out || !IsStoreSilent() || fetching_.empty()) unanswered_since_us_.reset();
  absl::Status status;
  if (item.ok()) {
    Mark("archive.block_fetched");
    metrics_.counter("paxledger_archive_reads_total").Add();
    // The new item and its index stay, whatever their size.
    Touch({wanted.segment.name, kIndex});
    bytes_ += item->bytes;
    items_.push_front(*std::move(item));
    by_key_[wanted.key()] = items_.begin();
    for (; bytes_ > options_.cache_bytes && items_.size() > 2; items_.pop_back()) {
      bytes_ -= items_.back().bytes;
      by_key_.erase(items_.back().key);
    }
    metrics_.gauge("paxledger_archive_cache_bytes").Set(static_cast<int64_t>(bytes_));
  } else {
    Mark("archive.fetch_failed");
    if (failed_segments_.size() < kFetchesMax) failed_segments_.emplace(wanted.shard, wanted.segment.through);
    status = ArchiveUnavailable(
        absl::StrCat(item.status().message(), " (entries ", wanted.segment.after.value + 1, " to ",
                     wanted.segment.through.value, " of shard ", wanted.shard.value, ")"));
  }
  for (const Waiter& waiter : waiters) waiter.Set(status);
}

}  // namespace paxledger
