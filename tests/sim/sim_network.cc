#include "tests/sim/sim_network.h"

#include <algorithm>
#include <cstring>
#include <memory>
#include <utility>
#include <variant>

#include "base/check.h"
#include "replication/core/limits.h"
#include "replication/net/message_rules.h"

namespace paxledger::sim {
namespace {

const absl::Duration kBeat = absl::Microseconds(limits::kHeartbeatUs / 2);

uint64_t Head(const Digest& digest) {
  uint64_t head;
  std::memcpy(&head, digest.bytes.data(), sizeof(head));
  return head;
}

/// One line of the trace per message; everything that could differ between two runs is in the hash.
struct MessageNote {
  Scheduler& scheduler;
  uint32_t from;
  uint32_t to;

  void Note(const char* what, uint64_t a, uint64_t b, uint64_t c = 0, uint64_t d = 0, uint64_t e = 0,
            uint64_t f = 0) const {
    scheduler.Note(EventKind::kFrame, to, from, what, a, b, c, d, e, f);
  }
  void operator()(const PaxosMessage& m) const {
    Trace& trace = scheduler.trace();
    trace.Mix(Head(m.mine.digest) ^ Head(m.proposed_digest));
    trace.Mix(m.mine.promised.packed);
    trace.Mix(m.yours.promised.packed ^ (m.yours.accepted.packed << 1) ^ Head(m.yours.digest));
    trace.Mix(m.chosen.value ^ (m.value != nullptr ? m.value->size() << 32 : 0));
    if (m.proposed.none()) {
      Note("paxos record: shard, index, promised, accepted, chosen, ask", m.shard.value, m.index.value,
           m.mine.promised.packed, m.mine.accepted.packed, m.chosen.value, m.ask ? 1 : 0);
    } else {
      Note("paxos proposal: shard, index, promised, accepted, chosen, ballot", m.shard.value, m.index.value,
           m.mine.promised.packed, m.mine.accepted.packed, m.chosen.value, m.proposed.packed);
    }
  }
  void operator()(const FetchRequest& m) const {
    Note("fetch: shard, from, to", m.shard.value, m.from.value, m.to.value);
  }
  void operator()(const FetchAnswer& m) const {
    uint64_t bytes = 0;
    for (const ChosenValue& entry : m.entries) bytes += entry.value->size();
    Note("fetched: shard, entries, first, bytes", m.shard.value, m.entries.size(),
         m.entries.empty() ? 0 : m.entries.front().index.value, bytes);
  }
  void operator()(const BarrierRequest& m) const {
    Note("barrier asked: shard, round", m.shard.value, m.round);
  }
  void operator()(const BarrierAnswer& m) const {
    Note("barrier answered: shard, round, highest, chosen", m.shard.value, m.round, m.highest.value,
         m.chosen.value);
  }
  void operator()(const Notices& m) const {
    uint64_t durable = 0;
    for (const ShardNotice& notice : m.shards) durable += notice.durable.value;
    Note("notices: shards, durable in all", m.shards.size(), durable);
  }
  void operator()(const ForwardedCommands& m) const {
    uint64_t bytes = 0;
    for (const SharedBytes& command : m.commands) bytes += command->size();
    Note("forwarded: shard, hops, commands, bytes", m.shard.value, m.hops, m.commands.size(), bytes);
  }
  void operator()(const DiskNotice& m) const { Note("disk: full", m.full ? 1 : 0, 0); }
  void operator()(const RowsRequest& m) const {
    Note("rows asked: shard, session, part, end", m.shard.value, m.session, m.part, m.parts_end);
  }
  void operator()(const RowsHead& m) const {
    Note("rows head: shard, session, refusal, index", m.shard.value, m.session,
         static_cast<uint64_t>(m.refusal), m.index.value);
  }
  void operator()(const RowsPart& m) const {
    Note("rows part: shard, session, part, checksum", m.shard.value, m.session, m.part, m.checksum);
  }
  void operator()(const StartQuestion& m) const { Note("start asked: round, tell", m.round, m.tell ? 1 : 0); }
  void operator()(const StartAnswer& m) const {
    uint64_t highest = 0;
    for (const StartRecord& record : m.records) highest += record.highest.value;
    Note("start answered: round, tell, highest in all", m.round, m.tell ? 1 : 0, highest);
  }
  void operator()(const StopNote& m) const {
    Note("stop noted: number, taken", m.last.number, m.taken ? 1 : 0);
  }
  void operator()(const AppMessage& m) const {
    Note("app: machine, bytes, hash", m.machine, m.bytes.size(), Checksum64(m.bytes));
  }
};

}  // namespace

SimNetwork::SimNetwork(Scheduler& scheduler, NetworkProfile profile, uint32_t nodes, uint64_t seed)
    : scheduler_(scheduler), profile_(profile), nodes_(nodes), random_(seed) {
  transports_.resize(nodes + 1);
  links_.resize((nodes + 1) * (nodes + 1));
  connections_.resize(links_.size());
  messages_of_.resize(nodes + 1);
}

SimNetwork::Connection& SimNetwork::ConnectionOf(uint32_t a, uint32_t b) {
  return connections_.at(std::min(a, b) * (nodes_ + 1) + std::max(a, b));
}

bool SimNetwork::SeesUp(uint32_t node, uint32_t peer) const {
  const auto [lower, higher] = std::minmax(node, peer);
  return higher <= nodes_ && connections_[lower * (nodes_ + 1) + higher].up[node < peer ? 0 : 1];
}

int64_t SimNetwork::Delay() {
  int64_t delay = random_.Between(profile_.delay_us_min, profile_.delay_us_max);
  if (random_.Chance(profile_.tail_per_thousand, 1000)) delay += random_.Between(0, profile_.tail_us_max);
  return delay;
}

void SimNetwork::Join(SimTransport& transport) {
  uint32_t node = transport.strand_.node();
  transports_[node] = &transport;
  for (uint32_t peer = 1; peer <= nodes_; ++peer) {
    if (peer != node) Dial(node, peer);
  }
}

void SimNetwork::Leave(uint32_t node, Death death) {
  transports_[node] = nullptr;
  for (uint32_t peer = 1; peer <= nodes_; ++peer) {
    if (peer == node) continue;
    Connection& connection = ConnectionOf(node, peer);
    connection.up[node < peer ? 0 : 1] = false;
    LinkOf(peer, node).stalled.clear();
    int64_t notice =
        death == Death::kReset ? Delay() : random_.Between(profile_.idle_us_max / 2, profile_.idle_us_max);
    uint64_t epoch = connection.epoch;
    scheduler_.After(notice, EventKind::kConnection, nullptr,
                     [this, node, peer, epoch] { LoseSide(peer, node, epoch); });
  }
}

void SimNetwork::Pause(uint32_t node) {
  for (uint32_t peer = 1; peer <= nodes_; ++peer) {
    if (peer != node) GiveUpWhenSilent(node, peer, ConnectionOf(node, peer).epoch);
  }
}

void SimNetwork::Cut(uint32_t from, uint32_t to) {
  LinkOf(from, to).cut = true;
  GiveUpWhenSilent(from, to, ConnectionOf(from, to).epoch);
}

void SimNetwork::GiveUpWhenSilent(uint32_t from, uint32_t to, uint64_t epoch) {
  int64_t patience = random_.Between(profile_.idle_us_max / 2, profile_.idle_us_max);
  scheduler_.After(patience, EventKind::kConnection, nullptr, [this, from, to, epoch] {
    SimTransport* silent = transports_[from];
    bool still = LinkOf(from, to).cut || (silent != nullptr && silent->strand_.paused());
    if (still && ConnectionOf(from, to).epoch == epoch) Reset(from, to);
  });
}

void SimNetwork::Heal(uint32_t from, uint32_t to) {
  Link& link = LinkOf(from, to);
  if (!link.cut) return;
  link.cut = false;
  std::vector<Frame> stalled = std::move(link.stalled);
  link.stalled.clear();
  for (Frame& frame : stalled) Carry(from, to, std::move(frame));
}

void SimNetwork::HealAll() {
  for (uint32_t from = 1; from <= nodes_; ++from) {
    for (uint32_t to = 1; to <= nodes_; ++to) Heal(from, to);
  }
}

void SimNetwork::Calm() {
  profile_.loss_per_million = 0;
  profile_.reset_per_million = 0;
}

void SimNetwork::Reset(uint32_t a, uint32_t b) {
  Connection& connection = ConnectionOf(a, b);
  LinkOf(a, b).stalled.clear();
  LinkOf(b, a).stalled.clear();
  uint64_t epoch = connection.epoch;
  ++resets_;
  LoseSide(a, b, epoch);
  scheduler_.After(Delay(), EventKind::kConnection, nullptr, [this, a, b, epoch] { LoseSide(b, a, epoch); });
}

void SimNetwork::LoseSide(uint32_t node, uint32_t peer, uint64_t epoch) {
  Connection& connection = ConnectionOf(node, peer);
  bool& up = connection.up[node < peer ? 0 : 1];
  if (connection.epoch != epoch) return;
  if (up) {
    up = false;
    scheduler_.Note(EventKind::kConnection, node, peer, "connection lost");
    SimTransport* transport = transports_[node];
    if (transport != nullptr) {
      transport->strand_.Take(
          [transport, peer] { transport->listener_->OnPeerDown(ReplicaId{static_cast<uint16_t>(peer)}); });
    }
  }
  Dial(node, peer);
}

void SimNetwork::Dial(uint32_t a, uint32_t b) {
  Connection& connection = ConnectionOf(a, b);
  if (connection.dialling || (connection.up[0] && connection.up[1])) return;
  connection.dialling = true;
  int64_t delay = random_.Between(profile_.reconnect_us_min, profile_.reconnect_us_max);
  scheduler_.After(delay, EventKind::kConnection, nullptr, [this, a, b] { Greet(a, b); });
}

void SimNetwork::DialAgain(uint32_t a, uint32_t b) {
  ConnectionOf(a, b).dialling = false;
  Dial(a, b);
}

void SimNetwork::Greet(uint32_t a, uint32_t b) {
  SimTransport* first = transports_[a];
  SimTransport* second = transports_[b];
  if (first == nullptr || second == nullptr) {  // whoever joins dials
    ConnectionOf(a, b).dialling = false;
    return;
  }
  if (ConnectionOf(a, b).up[0] && ConnectionOf(a, b).up[1]) {
    ConnectionOf(a, b).dialling = false;
    return;
  }
  bool reachable =
      !LinkOf(a, b).cut && !LinkOf(b, a).cut && !first->strand_.paused() && !second->strand_.paused();
  if (reachable && (TellGone(*first, *second) || TellTooOld(*first, *second))) {
    ConnectionOf(a, b).dialling = false;
    return;
  }
  reachable = reachable && first->Knows(second->id()) && second->Knows(first->id());
  if (!reachable) {
    DialAgain(a, b);
    return;
  }
  auto hello = std::make_shared<Hello>(Hello{first, second});
  // Each side lets its disk decide; a hello that is not answered in time is given up.
  scheduler_.After(profile_.idle_us_max, EventKind::kConnection, nullptr, [this, hello] {
    if (hello->over) return;
    hello->over = true;
    DialAgain(hello->a->strand_.node(), hello->b->strand_.node());
  });
  auto answer_about = [this, hello](SimTransport* other) {
    return [this, hello, other](Admission admitted) {
      if (hello->over) return;
      ++hello->answers;
      if (admitted != Admission::kAdmitted) {
        hello->refused = other;
        hello->why = admitted;
      }
      if (hello->answers < 2) return;
      // Not inside the callback of one of the two.
      scheduler_.After(0, EventKind::kConnection, nullptr, [this, hello] { GreetingDone(*hello); });
    };
  };
  first->strand_.Take([=, told = GreetingOf(*second, *first)] {
    first->listener_->AdmitPeer(second->id(), told, answer_about(second));
  });
  second->strand_.Take([=, told = GreetingOf(*first, *second)] {
    second->listener_->AdmitPeer(first->id(), told, answer_about(first));
  });
}

bool SimNetwork::TellGone(const SimTransport& a, const SimTransport& b) {
  const SimTransport* gone = a.is_gone(b.id()) ? &b : b.is_gone(a.id()) ? &a : nullptr;
  if (gone == nullptr) return false;
  scheduler_.Note(EventKind::kConnection, gone->strand_.node(), 0, "is told that its number was given up");
  on_gone(gone->strand_.node());
  return true;
}

bool SimNetwork::TellTooOld(const SimTransport& a, const SimTransport& b) {
  if (a.levels().Meet(b.levels())) return false;
  const SimTransport& old = a.levels().max < b.levels().max ? a : b;
  scheduler_.Note(EventKind::kConnection, old.strand_.node(), 0, "is refused: its release is too old");
  on_too_old(old.strand_.node());
  return true;
}

Greeting SimNetwork::GreetingOf(const SimTransport& from, const SimTransport& to) {
  PeerHello hello;
  hello.cluster_id = "simulated";
  hello.from = from.id();
  hello.to = to.id();
  hello.lineage = from.lineage_;
  hello.lineage.levels = from.levels();
  // The release of level 1 does not know this field, and so rejects every old disk image that it can recognise.
  hello.lineage.asks = from.asks() && to.levels().max > 1;
  hello.process = from.lineage_.incarnation.value;
  writer_.AddHello(hello);
  Frame frame = Encode({}, from.Times());
  absl::Status read = Decode(frame);
  Check(read.ok() && frame_.hello == hello, "a greeting is read as it was written");
  const FrameTimes& times = frame_.times;
  return {frame_.hello->lineage, times.ClocksOf(hello.lineage.incarnation), times.written};
}

void SimNetwork::GreetingDone(Hello& hello) {
  if (hello.over) return;
  hello.over = true;
  SimTransport* first = hello.a;
  SimTransport* second = hello.b;
  uint32_t a = first->strand_.node();
  uint32_t b = second->strand_.node();
  if (transports_[a] != first || transports_[b] != second || hello.refused != nullptr) {
    scheduler_.Note(EventKind::kConnection, a, b, "hello refused");
    DialAgain(a, b);
    if (hello.refused == nullptr) return;
    const SimTransport& judge = hello.refused == first ? *second : *first;
    uint32_t refused = hello.refused->strand_.node();
    if (hello.why == Admission::kSetBack) {
      scheduler_.Note(EventKind::kConnection, refused, judge.strand_.node(), "is told that it lacks writes");
      return hello.refused->strand_.Take([refused = hello.refused] { refused->listener_->OnSetBack(); });
    }
    // Who is no peer any more is not admitted either, and is told why the next time.
    if (transports_[refused] == hello.refused && judge.Knows(hello.refused->id())) on_rejected(refused);
    return;
  }
  if (!first->Knows(second->id()) || !second->Knows(first->id())) {
    DialAgain(a, b);  // one of them left meanwhile, and is told so the next time
    return;
  }
  Connection& connection = ConnectionOf(a, b);
  connection.dialling = false;
  // One side may still believe in the old connection; the new one tells it better.
  LoseSide(a, b, connection.epoch);
  LoseSide(b, a, connection.epoch);
  ++connection.epoch;
  connection.up[0] = connection.up[1] = true;
  scheduler_.Note(EventKind::kConnection, a, b, "connected");
  on_connected(a, b);
  first->strand_.Take([=] { first->listener_->OnPeerUp(second->id(), second->lineage_.incarnation); });
  second->strand_.Take([=] { second->listener_->OnPeerUp(first->id(), first->lineage_.incarnation); });
}

void SimNetwork::SendFrame(const SimTransport& sender, uint32_t to, std::vector<PeerMessage> messages) {
  const uint32_t from = sender.strand_.node();
  if (!SeesUp(from, to)) {
    lost_ += messages.size();
    return;
  }
  if (profile_.loss_per_million > 0 && !messages.empty()) {
    size_t before = messages.size();
    std::erase_if(messages,
                  [&](const PeerMessage&) { return random_.Chance(profile_.loss_per_million, 1'000'000); });
    lost_ += before - messages.size();
    if (messages.empty()) return;
  }
  if (profile_.reset_per_million > 0 && random_.Chance(profile_.reset_per_million, 1'000'000)) {
    lost_ += messages.size();
    scheduler_.After(0, EventKind::kConnection, nullptr,
                     [this, from, to, epoch = ConnectionOf(from, to).epoch] {
                       if (ConnectionOf(from, to).epoch == epoch) Reset(from, to);
                     });
    return;
  }
  ++frames_;
  messages_ += messages.size();
  messages_of_[from] += messages.size();
  messages_of_[to] += messages.size();
  Frame frame = Encode(messages, sender.Times());
  frame.process = sender.lineage_.incarnation;
  frame.epoch = ConnectionOf(from, to).epoch;
  frame.sent_us = scheduler_.now_us();
  if (LinkOf(from, to).cut) {
    LinkOf(from, to).stalled.push_back(std::move(frame));
  } else {
    Carry(from, to, std::move(frame));
  }
}

SimNetwork::Frame SimNetwork::Encode(const std::vector<PeerMessage>& messages, const FrameTimes& times) {
  Frame frame;
  frame.messages = messages.size();
  for (const PeerMessage& message : messages) {
    bool fits = writer_.Add(message);
    Check(fits, "what one strand sends at once fits a frame in the simulator");
  }
  writer_.EndFrame(times);
  writer_.Exchange(&frame.bytes);
  bytes_ += frame.bytes.size();
  return frame;
}

absl::Status SimNetwork::Decode(const Frame& frame) {
  const std::string& bytes = frame.bytes;
  Check(FrameLength(bytes) + kFrameHeadBytes == bytes.size(), "a frame names its own length");
  absl::Status read = reader_.Decode(std::string_view(bytes).substr(kFrameHeadBytes), &frame_);
  if (read.ok()) read = CheckPeerFrame(frame_);
  Check(read.ok() || frame.made_up, "what a node sends, a node can read");
  return read;
}

bool SimNetwork::MakeUp(uint32_t from, uint32_t to, const PeerMessage& message) {
  SimTransport* sender = transports_[from];
  if (sender == nullptr || !SeesUp(from, to) || LinkOf(from, to).cut) return false;
  Frame frame = Encode({message}, sender->Times());
  frame.process = sender->lineage_.incarnation;
  frame.epoch = ConnectionOf(from, to).epoch;
  frame.sent_us = scheduler_.now_us();
  frame.made_up = true;
  if (const auto* forwarded = std::get_if<ForwardedCommands>(&message)) {
    for (const SharedBytes& command : forwarded->commands) made_up_.push_back(*command);
  }
  Carry(from, to, std::move(frame));
  return true;
}

bool SimNetwork::WasMadeUp(std::string_view command) const {
  return std::any_of(made_up_.begin(), made_up_.end(),
                     [&](const std::string& whole) { return whole.find(command) != std::string::npos; });
}

void SimNetwork::Carry(uint32_t from, uint32_t to, Frame frame) {
  Link& link = LinkOf(from, to);
  const int64_t far_us = from == profile_.far_node || to == profile_.far_node ? profile_.far_us : 0;
  link.last_arrival_us = std::max(link.last_arrival_us, scheduler_.now_us() + Delay() + far_us);
  scheduler_.At(
      link.last_arrival_us, EventKind::kFrame, nullptr,
      [this, from, to, frame = std::move(frame)]() mutable { Deliver(from, to, std::move(frame)); });
}

void SimNetwork::Deliver(uint32_t from, uint32_t to, Frame frame) {
  if (transports_[to] == nullptr || ConnectionOf(from, to).epoch != frame.epoch || !SeesUp(to, from)) {
    lost_ += frame.messages;
    return;
  }
  SimTransport* transport = transports_[to];
  transport->strand_.Take([this, transport, from, to, frame = std::move(frame)]() mutable {
    TransportListener& listener = *transport->listener_;
    ReplicaId peer{static_cast<uint16_t>(from)};
    if (!Decode(frame).ok()) {
      scheduler_.Note(EventKind::kFrame, to, from, "not a frame of a node");
      scheduler_.After(0, EventKind::kConnection, nullptr, [this, from, to, epoch = frame.epoch] {
        if (ConnectionOf(from, to).epoch == epoch) Reset(to, from);
      });
      return;
    }
    listener.OnPeerClock(peer, frame_.times.ClocksOf(frame.process));
    if (frame_.times.written != 0) listener.OnPeerWrite(peer, frame_.times.written);
    // What the echo of a frame measures where both ways take as long.
    listener.OnRoundTrip(peer, 2 * (scheduler_.now_us() - frame.sent_us));
    for (PeerMessage& message : frame_.messages) {
      std::visit(MessageNote{scheduler_, from, to}, message);
      listener.OnMessage(peer, std::move(message));
    }
    listener.OnFrameEnd();
  });
}

void SimTransport::Listen(TransportListener& listener, Lineage lineage) {
  listener_ = &listener;
  lineage_ = std::move(lineage);
  network_->Join(*this);
  Beat();
}

void SimTransport::MoveTo(SimNetwork& network) {
  for (uint32_t peer = 1; peer <= network_->nodes_; ++peer) {
    const ReplicaId id{static_cast<uint16_t>(peer)};
    if (peer != strand_.node() && IsUp(id)) listener_->OnPeerDown(id);
  }
  Leave(SimNetwork::Death::kReset);
  network_ = &network;
  queued_.clear();
  network_->Join(*this);
}

void SimTransport::Beat() {
  for (uint32_t peer = 1; peer <= network_->nodes_; ++peer) {
    if (!network_->SeesUp(strand_.node(), peer)) continue;
    if (network_->scheduler_.now_us() - sent_at_us_[peer] < limits::kHeartbeatUs / 2) continue;
    sent_at_us_[peer] = network_->scheduler_.now_us();
    network_->SendFrame(*this, peer, {});
  }
  strand_.After(kBeat, [this] { Beat(); });
}

void SimTransport::SetPeers(std::vector<PeerAddress> peers) {
  std::set<ReplicaId> known;
  for (const PeerAddress& peer : peers) known.insert(peer.replica);
  peers_ = std::move(known);
  if (listener_ == nullptr) return;
  for (uint32_t node = 1; node <= network_->nodes_; ++node) {
    if (node == strand_.node()) continue;
    bool knows = Knows(ReplicaId{static_cast<uint16_t>(node)});
    if (!knows && IsUp(ReplicaId{static_cast<uint16_t>(node)})) network_->Reset(strand_.node(), node);
    if (knows) network_->Dial(strand_.node(), node);
  }
}

void SimTransport::Send(ReplicaId to, PeerMessage message) {
  const NetworkProfile& profile = network_->profile_;
  const auto* commands = std::get_if<ForwardedCommands>(&message);
  if (profile.slow_shard_us_max == 0 || commands == nullptr || commands->shard != profile.slow_shard) {
    queued_[to.value].push_back(std::move(message));
    return;
  }
  const int64_t delay_us = network_->random_.Between(0, profile.slow_shard_us_max);
  strand_.After(absl::Microseconds(delay_us), [this, to, late = std::move(message)]() mutable {
    queued_[to.value].push_back(std::move(late));
    Flush();
  });
}

void SimTransport::Flush() {
  for (auto& [peer, messages] : std::exchange(queued_, {})) {
    sent_at_us_[peer] = network_->scheduler_.now_us();
    network_->SendFrame(*this, peer, std::move(messages));
  }
}

}  // namespace paxledger::sim
