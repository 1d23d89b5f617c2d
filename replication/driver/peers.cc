#include "replication/driver/peers.h"

#include <algorithm>
#include <cstddef>
#include <optional>
#include <string>
#include <utility>

#include "absl/strings/str_cat.h"
#include "base/bytes.h"
#include "base/planted.h"

namespace paxledger {
namespace {

constexpr size_t kReplacedKept = 64;
constexpr int64_t kGreetingUsMax = 10'000'000;  // from the first word to the answer, more than that
// After which a process is not heard any more whose machine went back in time; and how old what it said before may be.
constexpr absl::Duration kLastWords = absl::Milliseconds(1'200);
constexpr int64_t kUnderWayUs = 300'000;
// No lineage has this incarnation, so the release of level 1 rejects a peer whose row has it.
constexpr uint64_t kHiddenFromLevel1 = UINT64_MAX;

std::string AdmittedName(ReplicaId peer) { return absl::StrCat("peer/", peer.value); }
std::string HiddenName(ReplicaId peer) { return absl::StrCat("hidden/", peer.value); }
std::string HeardName(ReplicaId peer) { return absl::StrCat("heard/", peer.value); }
std::string ReplacedName(ReplicaId peer) { return absl::StrCat("replaced/", peer.value); }

}  // namespace

Peers::Peers(const ReplicaOptions& options, const ReplicaPorts& ports)
    : ports_(ports), store_(*ports.engine), self_(options.self) {
  for (ReplicaId member : options.members) {
    if (member != self_) peers_[member];
  }
}

absl::Status Peers::Recover() {
  for (const auto& [id, peer] : peers_) {
    if (absl::Status read = Recover(id); !read.ok()) return read;
  }
  return absl::OkStatus();
}

absl::Status Peers::Recover(ReplicaId peer) {
  absl::StatusOr<uint64_t> seen = store_.ReadNumber(AdmittedName(peer));
  // Without a memory, this process stands for the release of level 1.
  if (seen.ok() && *seen == kHiddenFromLevel1 && ports_.memory != nullptr) {
    hidden_.insert(peer);
    seen = store_.ReadNumber(HiddenName(peer));
  }
  if (!seen.ok()) return seen.status();
  absl::StatusOr<std::vector<Incarnation>> replaced = store_.ReadProcesses(ReplacedName(peer));
  if (!replaced.ok()) return replaced.status();
  absl::StatusOr<std::optional<std::string>> heard = store_.ReadSealed(HeardName(peer));
  if (!heard.ok()) return heard.status();
  if (heard->has_value()) {
    ByteReader in(**heard);
    DiskWrite& last = peers_[peer].heard;
    last.process = Incarnation{in.U64()};
    last.number = in.U64();
    peers_[peer].heard_long_ago = last.number;
  }
  replaced_[peer] = *std::move(replaced);
  admitted_[peer] = *seen;
  return absl::OkStatus();
}

std::vector<ReplicaId> Peers::SetNodes(const std::vector<ReplicaId>& nodes, std::vector<ReplicaId> near) {
  near_ = std::move(near);
  std::erase(near_, self_);
  std::sort(near_.begin(), near_.end());
  for (ReplicaId node : nodes) {
    if (node == self_ || peers_.contains(node)) continue;
    peers_[node];
    // A damaged row refuses the node, which is safe; the scrub and the next start name it.
    Recover(node).IgnoreError();
  }
  std::vector<ReplicaId> gone;
  for (const auto& [node, peer] : peers_) {
    if (std::find(nodes.begin(), nodes.end(), node) == nodes.end()) gone.push_back(node);
  }
  for (ReplicaId node : gone) {
    peers_.erase(node);
    admitted_.erase(node);
    replaced_.erase(node);
    hidden_.erase(node);
  }
  return gone;
}

const Peers::Peer* Peers::Find(ReplicaId peer) const {
  auto found = peers_.find(peer);
  return found == peers_.end() ? nullptr : &found->second;
}

bool Peers::IsNear(ReplicaId peer) const { return std::binary_search(near_.begin(), near_.end(), peer); }

const PeerWatch* Peers::ReferenceLink(int64_t now_us) const {
  std::map<ReplicaId, const PeerWatch*> slowest;  // by data centre
  for (const auto& [id, peer] : peers_) {
    if (IsNear(id) || peer.watch.Silent(now_us)) continue;
    const PeerWatch*& link = slowest[DataCentreOfPeer(data_centres_, id)];
    if (link == nullptr || peer.watch.round_trip_us() > link->round_trip_us()) link = &peer.watch;
  }
  const auto best =
      std::ranges::min_element(slowest, {}, [](const auto& one) { return one.second->round_trip_us(); });
  return best == slowest.end() ? nullptr : best->second;
}

void Peers::OnUp(ReplicaId id, Incarnation incarnation, int64_t now_us) {
  Peer& peer = peers_[id];
  peer.incarnation = incarnation;
  if (peer.heard.process != incarnation) {
    peer.heard_before = std::exchange(peer.heard, {incarnation, 0});
    peer.heard_long_ago = peer.heard_next = 0;
  }
  peer.heard_at_us = now_us;
  peer.watch.Connected(now_us);
}

void Peers::OnClock(ReplicaId id, int64_t wall_us, int64_t now_us) {
  Peer& peer = peers_[id];
  peer.heard_at_us = peer.seen_at_us = now_us;
  peer.watch.Heard(now_us);
  peer.frame_age_us = INT64_MAX;
  peer.clock.Told(wall_us, now_us);
}

void Peers::OnRoundTrip(ReplicaId id, int64_t took_us, int64_t held_us) {
  auto peer = peers_.find(id);
  if (peer == peers_.end()) return;
  peer->second.watch.RoundTrip(took_us);
  peer->second.watch.Echoed(Bug("link.deaf_peer_counts") ? 0 : held_us);
  peer->second.frame_age_us = took_us;
  peer->second.clock.RoundTrip(took_us);
  // One clock hardly moves the median of many, so a large cluster updates it after several frames.
  if (++round_trips_ * kCheckedPerFrameMax < peers_.size()) return;
  round_trips_ = 0;
  UpdateClockOffset();
}

void Peers::OnWrite(ReplicaId id, uint64_t number) {
  auto found = peers_.find(id);
  if (found == peers_.end()) return;
  Peer& peer = found->second;
  peer.heard.number = std::max(peer.heard.number, number);
  const int64_t now_us = ports_.clock->MonotonicMicros();
  if (now_us - peer.heard_next_at_us < kGreetingUsMax) return;
  peer.heard_long_ago = std::exchange(peer.heard_next, peer.heard.number);
  peer.heard_next_at_us = now_us;
}

DiskWrite Peers::HeardBefore(ReplicaId id, Incarnation process) const {
  const Peer* peer = Find(id);
  if (peer == nullptr || Bug("lineage.last_write_untold")) return {};
  return peer->heard.process == process ? peer->heard_before : peer->heard;
}

void Peers::AddHeard(EngineBatch& batch) {
  constexpr int64_t kEveryUs = 1'000'000;
  const int64_t now_us = ports_.clock->MonotonicMicros();
  if (now_us - heard_written_at_us_ < kEveryUs) return;
  heard_written_at_us_ = now_us;
  for (const auto& [id, peer] : peers_) {
    if (peer.heard.number == 0) continue;
    std::string row;
    ByteWriter out(&row);
    out.U64(peer.heard.process.value);
    out.U64(peer.heard.number);
    LogStore::AddSealed(HeardName(id), std::move(row), batch);
  }
}

void Peers::UpdateClockOffset() {
  const int64_t wall_us = ports_.clock->WallMicros();
  const int64_t now_us = ports_.clock->MonotonicMicros();
  DataCentreClocks offsets(0);
  for (const auto& [id, peer] : peers_) {
    std::optional<int64_t> offset_us = peer.clock.offset_us(wall_us, now_us);
    if (offset_us.has_value()) offsets.Add(DataCentreOfPeer(data_centres_, id), *offset_us);
  }
  clock_offset_us_ = DataCentreClocks::LowerMedian(offsets.Votes());
}

void Peers::Admit(ReplicaId peer, const Greeting& greeting, uint32_t level,
                  absl::AnyInvocable<void(Admission)> admitted) {
  const Lineage& process = greeting.process;
  auto it = admitted_.find(peer);
  uint64_t seen = it == admitted_.end() ? 0 : it->second;
  bool same_process = seen != 0 && seen == process.incarnation.value;
  bool newer = (process.incarnation.value >> kIncarnationRandomBits) > (seen >> kIncarnationRandomBits);
  bool descends = seen == 0 || process.DescendsFrom(Incarnation{seen}) || Bug("replica.descent_unchecked");
  // Rule 23: it votes only when all have answered it, whatever its disk had forgotten. Where two run at a time, of one disk and its copy, the
  // later one is heard and the other never again.
  std::vector<Incarnation>& replaced = replaced_[peer];
  const bool is_replaced = std::find(replaced.begin(), replaced.end(), process.incarnation) != replaced.end();
  bool asks = process.asks && !process.before.empty() && !is_replaced;
  const bool is_known =
      same_process || (newer && descends && (process.levels.max > 1 || !hidden_.contains(peer)));
  bool stranger = !is_known && !asks && !Bug("consensus.emptied_disk_votes");
  // An emptied disk is refused for good: nothing tells its next process to ask.
  const bool next_one_asks = greeting.written != 0 && (is_replaced || !process.before.empty());
  if (it != admitted_.end() && stranger && next_one_asks) return JudgeEarlier(peer, std::move(admitted));
  // Two machines from one image, or one that went back to it (rule 22).
  const Peer* known = Find(peer);
  const bool set_back = same_process && known != nullptr && greeting.written != 0 &&
                        known->heard.process == process.incarnation &&
                        greeting.written < known->heard_long_ago;
  if (it == admitted_.end() || stranger || set_back) {
    const Admission refused = set_back ? Admission::kSetBack : Admission::kStranger;
    ports_.executor->Post([admitted = std::move(admitted), refused]() mutable { admitted(refused); });
    return;
  }
  it->second = process.incarnation.value;
  peers_[peer].levels = process.levels;
  EngineBatch batch;
  // Rule 22: a disk that is admitted only because it asks stays unknown to the release of level 1, beside which nobody asks.
  const bool hides = level == 1 && ports_.memory != nullptr && asks && (!is_known || hidden_.contains(peer));
  LogStore::AddNumber(AdmittedName(peer), hides ? kHiddenFromLevel1 : process.incarnation.value, batch);
  if (hides) {
    hidden_.insert(peer);
    LogStore::AddNumber(HiddenName(peer), process.incarnation.value, batch);
  } else {
    hidden_.erase(peer);
  }
  if (!same_process && seen != 0) {
    replaced.insert(replaced.begin(), Incarnation{seen});
    if (replaced.size() > kReplacedKept) replaced.resize(kReplacedKept);
    LogStore::AddProcesses(ReplacedName(peer), replaced, batch);
  }
  ports_.engine->Write(std::move(batch), Durability::kSync,
                       [admitted = std::move(admitted)]() mutable { admitted(Admission::kAdmitted); });
}

// A machine went back to when this process ran, or two run at a time from one disk and its copy: then the later one is heard still.
void Peers::JudgeEarlier(ReplicaId peer, absl::AnyInvocable<void(Admission)> admitted) {
  const int64_t began_us = ports_.clock->MonotonicMicros();
  ports_.executor->After(kLastWords, [this, peer, began_us, admitted = std::move(admitted)]() mutable {
    const Peer* known = Find(peer);
    const bool two = known != nullptr && known->heard_at_us > began_us + kUnderWayUs;
    admitted(two ? Admission::kStranger : Admission::kSetBack);
  });
}

void Peers::Excuse(int64_t stall_us, int64_t now_us) {
  for (auto& [id, peer] : peers_) peer.watch.Excuse(stall_us, now_us);
  if (stall_us > kHeardWithinUs / 2) reconnect_by_us_ = now_us + kHeardWithinUs;
}

std::optional<uint32_t> Peers::LevelOf(ReplicaId id) const {
  constexpr int64_t kKnownForUs = 60'000'000;
  const Peer* peer = Find(id);
  if (peer == nullptr || peer->seen_at_us == 0) return std::nullopt;
  if (ports_.clock->MonotonicMicros() - peer->seen_at_us > kKnownForUs) return std::nullopt;
  return peer->levels.max;
}

bool Peers::HeardLately(ReplicaId id) const {
  if (id == self_) return true;
  const Peer* peer = Find(id);
  if (peer == nullptr || peer->heard_at_us == 0) return false;
  return std::max(ports_.clock->MonotonicMicros() - peer->heard_at_us, peer->watch.unheard_us()) <=
         kHeardWithinUs;
}

bool Peers::HeardWhileRunning(ReplicaId id, int64_t until_us) const {
  if (id == self_) return true;
  const Peer* peer = Find(id);
  if (peer == nullptr) return false;
  const bool is_connected_or_excused =
      peer->heard_at_us != 0 || (peer->seen_at_us != 0 && until_us < reconnect_by_us_);
  return is_connected_or_excused && peer->watch.silence_us(until_us) <= kHeardWithinUs;
}

}  // namespace paxledger
