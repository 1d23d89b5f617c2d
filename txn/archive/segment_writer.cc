#include "txn/archive/segment_writer.h"

#include <algorithm>
#include <memory>
#include <string>
#include <utility>

#include "absl/strings/str_cat.h"
#include "base/mark.h"
#include "base/planted.h"
#include "txn/archive/collected_history.h"
#include "txn/archive/segment_check.h"

namespace paxledger {
namespace {

constexpr int64_t kReadBackUs = 60'000'000;
constexpr uint32_t kRecordTries = 5;

absl::Status NotUsable() { return absl::UnavailableError("the shard is not served by this node now"); }

/// The names of a few objects whose history this node has deleted, beginning with the newest of `preferred`.
std::vector<std::string> PrunedObjects(NodeContext& node, ShardId preferred) {
  constexpr size_t kObjectsMax = 8;
  std::vector<ShardId> shards = node.HostedShards();
  std::erase(shards, preferred);
  shards.insert(shards.begin(), preferred);
  std::vector<std::string> names;
  for (const ShardId shard : shards) {
    const ArchiveCatalog& catalog = node.machine(shard).archive();
    if (catalog.pruned_through() == LogIndex{} || names.size() >= kObjectsMax) continue;
    names.push_back(SegmentObjectName(shard, catalog.EndingAt(catalog.pruned_through())));
    names.push_back(SegmentObjectName(shard, catalog.segments().front()));
  }
  return names;
}

/// An empty mount point, or a wrong URL, must not split the history between two stores. One lost object does not stop archiving.
absl::Status CheckSameStore(ObjectStore& store, const std::vector<std::string>& pruned) {
  const absl::Status read = pruned.empty() ? absl::OkStatus() : store.GetRange(pruned.front(), 0, 1).status();
  const auto exists = [&store](const std::string& name) {
    return !store.Find({name}).value_or(std::vector<StoredObject>()).empty();
  };
  if (read.ok() || (absl::IsNotFound(read) && std::ranges::any_of(pruned, exists))) return absl::OkStatus();
  return absl::UnavailableError(absl::StrCat(
      "cannot write to the archive, because its earlier history cannot be read: ", read.message(),
      ". If it is lost, run `ledgerctl archive repair`"));
}

}  // namespace

SegmentWriter::SegmentWriter(NodeContext& node, const Registrar& registrar)
    : node_(node), registrar_(registrar) {}

bool SegmentWriter::IsNeeded(ShardId shard, const SegmentRecord& segment) {
  const ArchiveCatalog& catalog = node_.machine(shard).archive();
  return segment.replaces.none() ? catalog.archived_through() == segment.after
                                 : catalog.EndingAt(segment.through).name == segment.replaces;
}

Task<absl::Status> SegmentWriter::Write(ShardId shard, SegmentWork work) {
  Upload& upload = uploads_[shard];
  const Digest replaces = work.replaced.has_value() ? work.replaced->name : Digest{};
  if (!upload.segment.has_value() || upload.segment->replaces != replaces ||
      !IsNeeded(shard, *upload.segment)) {
    upload = {.segment = std::nullopt, .attempt = upload.attempt};
    absl::StatusOr<SegmentRecord> stored = co_await Store(shard, std::move(work), upload.attempt);
    if (absl::IsAlreadyExists(stored.status())) ++upload.attempt;
    if (!stored.ok()) co_return stored.status();
    upload.segment = *std::move(stored);
  }
  const SegmentRecord segment = *upload.segment;
  if (!upload.verified && !Bug("archive.recorded_without_read_back")) {
    const absl::Status verified = co_await ReadBack(shard, segment);
    if (absl::IsDataLoss(verified)) upload = {.segment = std::nullopt, .attempt = upload.attempt + 1};
    if (!verified.ok())
      co_return node_.Hosts(shard) && !IsNeeded(shard, segment) ? absl::OkStatus() : verified;
    upload.verified = true;
  }
  const absl::Status recorded = co_await Record(shard, segment);
  if (recorded.ok()) upload = Upload();
  co_return recorded;
}

Task<absl::Status> SegmentWriter::Adopt(ShardId shard, SegmentRecord segment) {
  absl::Status status = co_await ReadBack(shard, segment);
  if (status.ok()) status = co_await Record(shard, segment);
  co_return status;
}

Task<absl::StatusOr<LogIndex>> SegmentWriter::Prepare(ShardId shard, LogIndex needed) {
  if (!node_.machine(shard).converted()) {
    // A shard changes to the layout of level 11 only after an entry of that level, which an idle one never gets.
    if (!node_.machine(shard).ContinueConversion())
      node_.replica().Submit(shard, MachineId::kNoop, {}, Urgency::kNow, 0).IgnoreError();
  }
  if (!node_.machine(shard).converted() || node_.machine(shard).checkpointed() < needed) {
    const bool usable = co_await AwaitCheckpoint(&node_, shard);
    if (!usable) co_return NotUsable();
  }
  const ShardMachine& machine = node_.machine(shard);
  if (!machine.converted()) co_return absl::UnavailableError("the shard's history is still being converted");
  const LogIndex last = std::min(machine.checkpointed(), node_.replica().Status(shard).durable);
  if (last < needed) co_return absl::UnavailableError("the shard's newest entries are not on this disk yet");
  co_return last;
}

Task<absl::StatusOr<SegmentRecord>> SegmentWriter::Store(ShardId shard, SegmentWork work, uint64_t attempt) {
  const std::optional<SegmentRecord>& replaced = work.replaced;
  const ArchiveOptions& options = node_.options().archive;
  const ArchiveCatalog& catalog = node_.machine(shard).archive();
  const SegmentRecord previous =
      catalog.EndingAt(replaced.has_value() ? replaced->after : catalog.archived_through());
  const absl::StatusOr<LogIndex> last = co_await Prepare(shard, work.needed);
  if (!last.ok()) co_return last.status();
  absl::StatusOr<CollectedHistory> history =
      co_await CollectHistory(&node_, shard, previous, replaced.has_value() ? replaced->through : *last,
                              replaced.has_value() ? SIZE_MAX : options.segment_bytes);
  if (!history.ok()) co_return history.status();
  history->segment.cluster_id = node_.options().cluster_id;
  history->segment.writer = node_.options().self;
  if (replaced.has_value()) history->segment.replaces = replaced->name;

  auto job = [local = *std::move(history), keys = options.keys, block_bytes = options.block_bytes,
              pruned = PrunedObjects(node_, shard),
              attempt](ObjectStore& store) mutable -> absl::StatusOr<SegmentRecord> {
    if (absl::Status same = CheckSameStore(store, pruned); !same.ok()) return same;
    const absl::StatusOr<SegmentRows> rows = AssembleRows(&local);
    if (!rows.ok()) return rows.status();
    const std::string object = EncodeSegment(*rows, {keys->front(), block_bytes, attempt}, &local.segment);
    const absl::Status put = store.Put(SegmentObjectName(local.shard, local.segment), object);
    if (!put.ok())
      return absl::Status(put.code(), absl::StrCat("cannot write to the archive: ", put.message()));
    return local.segment;
  };
  absl::StatusOr<SegmentRecord> segment =
      co_await RunInBackground(*options.workers, *node_.ports().executor, std::move(job));
  if (segment.ok()) node_.counter("paxledger_archive_written_bytes_total").Add(segment->bytes);
  co_return segment;
}

std::vector<ReplicaId> SegmentWriter::Verifiers(ShardId shard) const {
  std::vector<ReplicaId> members = node_.replica().MembersOf(shard).members;
  std::erase_if(members, [this](ReplicaId member) {
    const NodeEntry* node = registrar_.directory().Find(member);
    return member == node_.options().self ||
           (node != nullptr && node->data_centre == node_.options().data_centre);
  });
  if (members.empty()) members.push_back(node_.options().self);
  return members;
}

Task<absl::Status> SegmentWriter::ReadBack(ShardId shard, SegmentRecord segment) {
  const SegmentQuestion question{shard, EncodeArchiveCommand(segment)};
  std::vector<ReplicaId> verifiers = Verifiers(shard);
  std::ranges::rotate(
      verifiers, verifiers.begin() + static_cast<std::ptrdiff_t>(segment.name.bytes[0] % verifiers.size()));
  absl::Status failure =
      absl::UnavailableError("no node in another data centre is up to read the new segment back");
  for (const ReplicaId verifier : verifiers) {
    const bool self = verifier == node_.options().self;
    if (!node_.Hosts(shard)) co_return NotUsable();
    if (!self && !node_.ports().transport->IsUp(verifier)) continue;
    const Deadline deadline{node_.now_us() + kReadBackUs};
    Task<absl::StatusOr<SegmentAnswer>> asking =
        self ? VerifySegment(&node_, question, deadline) : node_.remote().AskAt(verifier, question, deadline);
    const absl::StatusOr<SegmentAnswer> answer = co_await std::move(asking);
    if (answer.ok() && answer->defect.empty()) co_return absl::OkStatus();
    const NodeEntry* node = registrar_.directory().Find(verifier);
    const std::string who =
        absl::StrCat("node ", node == nullptr ? absl::StrCat(verifier.value) : node->name);
    if (answer.ok()) {
      failure = absl::DataLossError(
          absl::StrCat(who, " read a new segment back, and rejected it: ", answer->defect));
    } else if (!absl::IsDataLoss(failure)) {
      failure = absl::UnavailableError(
          absl::StrCat(who, " cannot read a new segment back: ", answer.status().message()));
    }
  }
  co_return failure;
}

Task<absl::Status> SegmentWriter::Record(ShardId shard, SegmentRecord segment) {
  const std::string command = EncodeArchiveCommand(segment);
  for (uint32_t attempt = 0; attempt < kRecordTries; ++attempt) {
    if (!node_.Hosts(shard)) co_return NotUsable();
    if (!IsNeeded(shard, segment)) break;
    const absl::Status submitted =
        node_.replica().Submit(shard, MachineId::kArchive, command, Urgency::kNow, attempt);
    if (!submitted.ok()) co_return submitted;
    for (const int64_t until_us = node_.now_us() + node_.PatienceMicros(); node_.now_us() < until_us;) {
      co_await SleepFor(*node_.ports().executor, absl::Milliseconds(10));
      if (!node_.Hosts(shard) || !IsNeeded(shard, segment)) break;
    }
  }
  if (!node_.Hosts(shard)) co_return NotUsable();
  if (IsNeeded(shard, segment))
    co_return absl::UnavailableError("the shard's log did not record the new segment in time");
  if (node_.machine(shard).archive().EndingAt(segment.through).name == segment.name) {
    Mark("archive.segment_recorded");
    node_.counter("paxledger_archive_segments_written_total").Add();
  }
  co_return absl::OkStatus();
}

}  // namespace paxledger
