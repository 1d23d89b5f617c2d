// Liveness under faults that never heal: while a majority can talk, each request of its clients ends within a stated time.
#include <algorithm>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "absl/strings/str_cat.h"
#include "base/bytes.h"
#include "tests/sim/failover/grey_failure.h"
#include "tests/sim/fleet_scenes.h"
#include "tests/unit/txn/txn_shell_cluster.h"

namespace paxledger::sim {
namespace {

constexpr int64_t kLongestUs = 750'000;
// A node takes a second of silence as the loss of its majority.
constexpr int64_t kLongestWhenCutOffUs = 1'200'000;
constexpr int64_t kThinkUs = 20'000;
constexpr absl::Duration kTimeout = absl::Seconds(10);
constexpr absl::Duration kPhase = absl::Seconds(3);
constexpr uint32_t kClientsPerNode = 2;

enum class NodeFault : uint8_t { kKill, kPause, kThrottle, kMove, kResets };
constexpr size_t kNodeFaults = 5;

class Liveness {
 public:
  explicit Liveness(uint64_t seed)
      : random_(seed),
        kind_(seed % (2 * kLinkFaults.size() + kNodeFaults)),
        cluster_(seed, Is(NodeFault::kMove) || random_.Chance(1, 4) ? 2 : 1, ShellCluster::Founders::kAll,
                 ShellCluster::kShards, {}, kLevelMax) {
    const int64_t delay_us = random_.Between(500, 14'000);
    cluster_.network().set_profile(
        {.delay_us_min = delay_us, .delay_us_max = delay_us * 9 / 8, .tail_per_thousand = 0});
    // A process remembers the shortest round trip that it has seen, and would take the new delay for congestion.
    for (uint32_t node = 1; node <= cluster_.nodes(); ++node) cluster_.Kill(node);
    for (uint32_t node = 1; node <= cluster_.nodes(); ++node) cluster_.StartNode(node);
    cluster_.RunFor(absl::Seconds(1));
    for (ShardId shard; shard.value < ShellCluster::kShards; ++shard.value)
      cluster_.Fund(AccountOn(shard), 1'000'000);
  }

  void Play() {
    for (uint32_t node = 1; node <= cluster_.nodes(); ++node) {
      for (uint32_t client = 0; client < kClientsPerNode; ++client) SendLater(node);
    }
    cluster_.RunFor(kPhase);
    const uint64_t usual = Finished(kPhase, [this] { Strike(); });
    cluster_.RunFor(kPhase);
    const auto moves = [this] {
      return cluster_.Hits("shard_log.prepare") + cluster_.Hits("replica.hands_over");
    };
    cluster_.RunFor(kPhase);
    const uint64_t moves_before = moves();
    const uint64_t late = Finished(kPhase, [] {});
    for (const Request& open : open_) ExpectInTime(open, absl::UnknownError("still open"));
    Expect(10 * late >= 7 * usual,
           absl::StrCat("healthy nodes finish ", late, " requests in place of ", usual));
    // A victim that has a part of its links keeps trying.
    if (!is_victim_lagging_) Expect(moves() == moves_before, "the owners have not come to rest");
  }

 private:
  struct Request {
    uint64_t number;
    uint32_t node;
    int64_t began_us;
    const char* what;
  };

  bool Is(NodeFault fault) const { return kind_ == 2 * kLinkFaults.size() + static_cast<size_t>(fault); }
  bool IsHealthy(uint32_t node) const {
    return ShellCluster::DataCentreOf(node) != victims_ || Is(NodeFault::kMove);
  }

  /// How many requests the healthy nodes finish in that time. `then` runs after it.
  template <class Then>
  uint64_t Finished(absl::Duration time, Then then) {
    const uint64_t before = finished_;
    cluster_.RunFor(time);
    then();
    return finished_ - before;
  }

  void Strike() {
    began_us_ = cluster_.now_us();
    if (Is(NodeFault::kMove)) return MoveAll();
    const auto other = static_cast<uint32_t>((victims_ + random_.Below(2)) % ShellCluster::kDataCentres + 1);
    for (uint32_t victim = victims_; victim <= cluster_.nodes(); victim += ShellCluster::kDataCentres) {
      if (Is(NodeFault::kKill)) cluster_.Kill(victim);
      if (Is(NodeFault::kPause)) cluster_.Pause(victim);
      if (Is(NodeFault::kThrottle)) Throttle(victim);
      if (Is(NodeFault::kResets)) ResetAgainAndAgain(victim);
      if (kind_ < 2 * kLinkFaults.size()) FailLinks(victim, kind_ % 2 == 0 ? 0 : other);
    }
  }

  /// To all other data centres, or only to `only`.
  void FailLinks(uint32_t victim, uint32_t only) {
    GreyFailure failure{kLinkFaults[kind_ / 2], victim, {}};
    for (uint32_t peer = 1; peer <= cluster_.nodes(); ++peer) {
      if (only == 0 ? IsHealthy(peer) : ShellCluster::DataCentreOf(peer) == only)
        failure.peers.push_back(peer);
    }
    failure.Begin(cluster_.network());
    name_ = absl::StrCat(ToAbsl(NameOf(failure.fault)), only == 0 ? "" : " of one link");
    const bool is_slow = failure.fault == LinkFault::kSlow || failure.fault == LinkFault::kNarrow;
    const bool can_dial = failure.fault == LinkFault::kNoOutbound || failure.fault == LinkFault::kNoInbound;
    is_victim_lagging_ = only == 0 && !can_dial;
    if (can_dial || only != 0) victim_us_max_ = healthy_us_max_;
    if (is_victim_lagging_ && !is_slow) victim_us_max_ = kLongestWhenCutOffUs;
  }

  /// It runs for 10 ms in every 130.
  void Throttle(uint32_t victim) {
    cluster_.strand(victim).Pause();
    cluster_.scheduler().After(120'000, EventKind::kFault, nullptr,
                               [this, victim] { cluster_.Resume(victim); });
    cluster_.scheduler().After(130'000, EventKind::kFault, nullptr, [this, victim] { Throttle(victim); });
  }

  void ResetAgainAndAgain(uint32_t victim) {
    is_victim_lagging_ = true;
    for (uint32_t peer = 1; peer <= cluster_.nodes(); ++peer) {
      if (IsHealthy(peer)) cluster_.network().Reset(victim, peer);
    }
    cluster_.scheduler().After(random_.Between(200'000, 500'000), EventKind::kFault, nullptr,
                               [this, victim] { ResetAgainAndAgain(victim); });
  }

  /// Every replica of two shards goes to the other node of its data centre.
  void MoveAll() {
    for (const ShardId shard : {ShardId{0}, ShardId{1}}) {
      for (uint32_t centre = 1; centre <= ShellCluster::kDataCentres; ++centre) {
        const uint32_t to = 2 * centre + ShellCluster::kDataCentres - cluster_.HostIn(centre, shard);
        cluster_.node(1).ChangeCluster(
            {.request = absl::StrCat("move-", shard.value, "-", to),
             .if_version = 0,
             .change = PinShard{shard, absl::StrCat("node", to)}},
            cluster_.In(1, kTimeout),
            [](const absl::StatusOr<DirectoryResult>& done) { Check(done.ok(), "a move is accepted"); });
      }
    }
    cluster_.scheduler().After(absl::ToInt64Microseconds(2 * kPhase), EventKind::kFault, nullptr, [this] {
      Expect(cluster_.Hits("shard_log.left") >= 6, "the replicas have not moved");
    });
  }

  void SendLater(uint32_t node) {
    cluster_.scheduler().After(random_.Between(1, kThinkUs), EventKind::kClient, nullptr, [this, node] {
      if (cluster_.Alive(node)) Send(node);
    });
  }

  void Send(uint32_t node) {
    const uint64_t choice = random_.Below(8);
    const char* what = choice < 2 ? "read" : choice == 2 ? "feed" : "payment";
    const Request request = open_.emplace_back(Request{++requests_, node, cluster_.now_us(), what});
    const auto any_shard = [this] {
      return ShardId{static_cast<uint32_t>(random_.Below(ShellCluster::kShards))};
    };
    const ShardId shard = any_shard();
    const std::string id = IdAt(shard, absl::StrCat("r", request.number));
    const Deadline deadline = cluster_.In(node, kTimeout);
    Node& at = cluster_.node(node);
    if (choice < 2) {
      at.ReadAccount({"main", AccountOn(shard)}, ReadMode::kSnapshot, LogTime{}, deadline,
                     [=, this](const absl::StatusOr<AccountRead>& read) { End(request, read.status()); });
    } else if (choice == 2) {
      const EventsRequest events{.ledger = "main",
                                 .start = EventsRequest::Start::kNewest,
                                 .from = {},
                                 .wait = {0},
                                 .current_within_us = 0};
      at.ReadEvents(events,
                    [=, this](const absl::StatusOr<EventsPage>& page) { End(request, page.status()); });
    } else {
      const ShardId other = any_shard();
      const std::string payee = other == shard ? "world" : AccountOn(other);
      at.Execute({Payment(id, AccountOn(shard), payee, 1)}, LogTime{}, deadline,
                 [=, this](const std::vector<TransactionResult>& results) {
                   const bool is_booked = results.front().state == TransactionState::kCommitted;
                   End(request, is_booked
                                    ? absl::OkStatus()
                                    : absl::UnknownError(absl::StrCat("state ", results.front().state)));
                 });
    }
  }

  void ExpectInTime(const Request& request, const absl::Status& status) const {
    // The silence of a node that is cut off begins with the fault.
    const bool is_cut_off = !IsHealthy(request.node) && victim_us_max_ == kLongestWhenCutOffUs;
    const int64_t took_us = cluster_.now_us() - std::max(request.began_us, is_cut_off ? began_us_ : 0);
    Expect(took_us <= (IsHealthy(request.node) ? healthy_us_max_ : victim_us_max_),
           absl::StrCat(request.what, " r", request.number, " at node ", request.node, " took ",
                        took_us / 1000, " ms (", status.ToString(), ")"));
  }

  void End(const Request& request, const absl::Status& status) {
    ExpectInTime(request, status);
    if (IsHealthy(request.node)) {
      Expect(status.ok(),
             absl::StrCat("a ", request.what, " at node ", request.node, " failed: ", status.message()));
      ++finished_;
    }
    std::erase_if(open_, [&](const Request& open) { return open.number == request.number; });
    SendLater(request.node);
  }

  void Expect(bool holds, const std::string& otherwise) const {
    if (holds) return;
    Check(false, absl::StrCat("(liveness) ", otherwise, ", ", (cluster_.now_us() - began_us_) / 1000,
                              " ms after fault ", kind_, " ", name_, " of data centre ", victims_, ", ",
                              cluster_.nodes(), " nodes"));
  }

  Random random_;
  const size_t kind_;  // each link fault on all links and on one, and then each node fault
  ShellCluster cluster_;
  const uint32_t victims_ =
      1 + static_cast<uint32_t>(random_.Below(ShellCluster::kDataCentres));  // their data centre
  std::string name_;
  int64_t began_us_ = 0;
  int64_t healthy_us_max_ = kLongestUs;
  int64_t victim_us_max_ = INT64_MAX;
  bool is_victim_lagging_ = false;
  std::vector<Request> open_;
  uint64_t requests_ = 0;
  uint64_t finished_ = 0;
};

}  // namespace

void PlayLiveness(uint64_t seed) { Liveness(seed).Play(); }

}  // namespace paxledger::sim
