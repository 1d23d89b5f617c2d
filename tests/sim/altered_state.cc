#include "tests/sim/altered_state.h"

#include <string>
#include <utility>

#include "base/bytes.h"
#include "base/check.h"
#include "base/digest.h"
#include "txn/shard/state/history_layout.h"
#include "txn/shard/state/state_rows.h"

namespace paxledger::sim {
namespace {

constexpr size_t kChecksumBytes = 8;

/// Where the state digest stands in the head row of a checkpoint (docs/internals/formats.md#shard-state).
size_t DigestAt(const std::string& head) {
  constexpr uint8_t kVersionWithLayout = 3;
  constexpr uint8_t kVersionWithAccountLog = 4;
  ByteReader in(head);
  const uint8_t version = in.U8();
  if (version >= kVersionWithLayout) HistoryLayout::Read(in);
  if (version >= kVersionWithAccountLog) {
    in.Varint();
    in.Varint();
  }
  in.Varint();
  in.I64();
  in.Raw(32);
  return head.size() - in.remaining();
}

}  // namespace

AlteredState::AlteredState(SimCluster& cluster, uint64_t seed) : cluster_(cluster), random_(seed) {
  shard_ = ShardId{static_cast<uint32_t>(random_.Below(cluster.shards()))};
  std::vector<ReplicaId> members = cluster.node(1)->replica().MembersOf(shard_).members;
  const size_t away = (members.size() - 1) / 2;
  for (size_t i = 0; i <= away; ++i) {
    const size_t drawn = i + random_.Below(members.size() - i);
    std::swap(members[i], members[drawn]);
    if (i > 0) away_.push_back(members[i].value);
  }
  victim_ = members.front().value;
  Store();
}

// Its checkpoint is what is altered.
void AlteredState::Store() {
  cluster_.Enter(victim_, [this](SimCluster::Gate gate) {
    gate.node.machine(shard_).Checkpoint([stored = stored_] { *stored = true; });
  });
}

// One that has its state from a peer says nothing about whose is wrong.
bool AlteredState::AllAreWitnesses() {
  for (uint32_t machine = 1; machine <= cluster_.size(); ++machine) {
    if (!cluster_.serving(machine)) return false;
    const Replica& replica = cluster_.node(machine)->replica();
    if (replica.Hosts(shard_) && replica.StateOf(shard_).copied()) return false;
  }
  return true;
}

// Who does not serve would be a fault of its own, and excuses nothing.
bool AlteredState::undecidable() {
  if (stage_ != Stage::kIsAltered) return false;
  bool copied = false;
  for (uint32_t machine = 1; machine <= cluster_.size(); ++machine) {
    if (!cluster_.serving(machine)) return false;
    const Replica& replica = cluster_.node(machine)->replica();
    copied = copied || (machine != victim_ && replica.Hosts(shard_) && replica.StateOf(shard_).copied());
  }
  return copied;
}

void AlteredState::Alter() {
  cluster_.Crash(victim_, SimNetwork::Death::kReset);
  Rows rows[kTableCount];
  cluster_.disk(victim_).CopyRowsTo(rows);
  const std::string key = StateRowKey(shard_, StateRow::kHead, {});
  std::string& head = rows[static_cast<size_t>(Table::kState)].at(key);
  char& altered = head[DigestAt(head)];
  altered = static_cast<char>(altered ^ 1);
  head.resize(head.size() - kChecksumBytes);
  const uint64_t checksum = Checksum64(key + head);
  ByteWriter(&head).U64(checksum);
  cluster_.disk(victim_).Replace(rows);
  cluster_.NoteAltered(victim_, shard_);
  cluster_.Boot(victim_);
}

void AlteredState::SendAway() {
  for (uint32_t machine : away_) cluster_.Crash(machine, SimNetwork::Death::kReset);
}

bool AlteredState::Step() {
  const int64_t now_us = cluster_.scheduler().now_us();
  Node* node = cluster_.serving(victim_) ? cluster_.node(victim_) : nullptr;
  switch (stage_) {
    case Stage::kStores:
      if (!*stored_ || !AllAreWitnesses()) return false;
      Alter();
      stage_ = Stage::kIsAltered;
      return false;
    case Stage::kIsAltered:
      if (node == nullptr) return false;
      if (!cluster_.altered(victim_, shard_)) {
        stage_ = Stage::kTooLate;
        return true;
      }
      if (!node->replica().StateOf(shard_).wrong()) return false;
      away_at_us_ = now_us + random_.Between(0, 1'500'000);
      stage_ = Stage::kIsKnown;
      return false;
    case Stage::kIsKnown:
      if (node == nullptr || now_us < away_at_us_) return false;
      stage_ = node->Hosts(shard_) ? Stage::kTooLate : Stage::kOthersAreAway;
      if (stage_ == Stage::kOthersAreAway) SendAway();
      return stage_ == Stage::kTooLate;
    case Stage::kOthersAreAway:
      if (node == nullptr || !node->Hosts(shard_)) return false;
      stage_ = Stage::kServed;
      return true;
    case Stage::kServed:
    case Stage::kTooLate:
      return true;
  }
  return true;
}

void AlteredState::End() {
  for (uint32_t machine : away_) {
    if (!cluster_.running(machine)) cluster_.Boot(machine);
  }
}

}  // namespace paxledger::sim
