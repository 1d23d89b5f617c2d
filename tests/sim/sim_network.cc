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
  for (size_t i = 0; i < connections_.size(); ++i) {
    connections_[i].dialler = static_cast<uint32_t>(i / (nodes + 1));
    connections_[i].target = static_cast<uint32_t>(i % (nodes + 1));
  }
  messages_of_.resize(nodes + 1);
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
    if (peer == node) continue;
    for (Connection* connection : Between(node, peer)) Dial(*connection);
  }
}

void SimNetwork::Leave(uint32_t node, Death death) {
  transports_[node] = nullptr;
  for (uint32_t peer = 1; peer <= nodes_; ++peer) {
    if (peer == node) continue;
    const int64_t notice_us = death == Death::kReset ? Delay() : Patience();
    for (Connection* connection : Between(node, peer)) {
      connection->EndOf(node).is_open = false;
      connection->EndOf(peer).stalled.clear();
      scheduler_.After(
          notice_us, EventKind::kConnection, nullptr,
          [this, connection, peer, epoch = connection->epoch] { LoseEnd(*connection, peer, epoch); });
    }
  }
}

void SimNetwork::Pause(uint32_t node) {
  for (uint32_t peer = 1; peer <= nodes_; ++peer) {
    if (peer == node) continue;
    for (Connection* connection : Between(node, peer)) GiveUpWhenSilent(*connection, node);
  }
}

void SimNetwork::Cut(uint32_t from, uint32_t to) {
  LinkOf(from, to).cut = true;
  for (Connection* connection : Between(from, to)) GiveUpWhenSilent(*connection, from);
}

void SimNetwork::Block(uint32_t dialler, uint32_t target) {
  DialledBy(dialler, target).blocked = true;
  GiveUpWhenSilent(DialledBy(dialler, target), dialler);
}

void SimNetwork::GiveUpWhenSilent(Connection& connection, uint32_t from) {
  scheduler_.After(
      Patience(), EventKind::kConnection, nullptr, [this, &connection, from, epoch = connection.epoch] {
        const SimTransport* silent = transports_[from];
        const bool still = IsStuck(connection, from) || (silent != nullptr && silent->strand_.paused());
        if (still && connection.epoch == epoch) Close(connection, connection.PeerOf(from));
      });
}

void SimNetwork::Heal(uint32_t from, uint32_t to) {
  LinkOf(from, to).cut = false;
  for (Connection* connection : Between(from, to)) CarryStalled(*connection, from);
}

void SimNetwork::Unblock(uint32_t dialler, uint32_t target) {
  Connection& connection = DialledBy(dialler, target);
  connection.blocked = false;
  for (const uint32_t from : {dialler, target}) CarryStalled(connection, from);
}

void SimNetwork::Degrade(uint32_t from, uint32_t to, int64_t delay_us, int64_t bytes_per_second) {
  LinkOf(from, to).delay_us = delay_us;
  LinkOf(from, to).bytes_per_second = bytes_per_second;
}

void SimNetwork::CarryStalled(Connection& connection, uint32_t from) {
  if (IsStuck(connection, from)) return;
  for (Frame& frame : std::exchange(connection.EndOf(from).stalled, {}))
    Carry(connection, from, std::move(frame));
}

void SimNetwork::HealAll() {
  for (uint32_t from = 1; from <= nodes_; ++from) {
    for (uint32_t to = 1; to <= nodes_; ++to) {
      Degrade(from, to, 0, 0);
      Heal(from, to);
      Unblock(from, to);
    }
  }
}

void SimNetwork::Calm() {
  profile_.loss_per_million = 0;
  profile_.reset_per_million = 0;
}

void SimNetwork::Reset(uint32_t a, uint32_t b) {
  for (Connection* connection : Between(a, b)) Close(*connection, a);
}

void SimNetwork::Close(Connection& connection, uint32_t node) {
  for (End& end : connection.ends) end.stalled.clear();
  ++resets_;
  const uint64_t epoch = connection.epoch;
  LoseEnd(connection, node, epoch);
  scheduler_.After(IsStuck(connection, node) ? Patience() : Delay(), EventKind::kConnection, nullptr,
                   [this, &connection, node, epoch] { LoseEnd(connection, connection.PeerOf(node), epoch); });
}

void SimNetwork::CloseSoon(Connection& connection, uint32_t node) {
  scheduler_.After(0, EventKind::kConnection, nullptr, [this, &connection, node, epoch = connection.epoch] {
    if (connection.epoch == epoch) Close(connection, node);
  });
}

void SimNetwork::LoseEnd(Connection& connection, uint32_t node, uint64_t epoch) {
  if (connection.epoch != epoch) return;
  if (std::exchange(connection.EndOf(node).is_open, false)) {
    const uint32_t peer = connection.PeerOf(node);
    scheduler_.Note(EventKind::kConnection, node, peer, "connection lost, dialled by", connection.dialler);
    if (SimTransport* transport = transports_[node]; transport != nullptr)
      transport->strand_.Take([=, role = connection.RoleAt(node)] { transport->OnClose(peer, role, epoch); });
  }
  Dial(connection);
}

void SimNetwork::Dial(Connection& connection) {
  if (connection.dialling || connection.is_open()) return;
  connection.dialling = true;
  int64_t delay = random_.Between(profile_.reconnect_us_min, profile_.reconnect_us_max);
  scheduler_.After(delay, EventKind::kConnection, nullptr, [this, &connection] { Greet(connection); });
}

void SimNetwork::DialAgain(Connection& connection) {
  connection.dialling = false;
  Dial(connection);
}

void SimNetwork::Greet(Connection& connection) {
  SimTransport* first = transports_[connection.dialler];
  SimTransport* second = transports_[connection.target];
  if (first == nullptr || second == nullptr || connection.is_open()) {  // whoever joins dials
    connection.dialling = false;
    return;
  }
  bool reachable = !IsStuck(connection, connection.dialler) && !IsStuck(connection, connection.target) &&
                   !first->strand_.paused() && !second->strand_.paused();
  if (reachable && (TellGone(*first, *second) || TellTooOld(*first, *second))) {
    connection.dialling = false;
    return;
  }
  reachable = reachable && first->Knows(second->id()) && second->Knows(first->id());
  if (!reachable) return DialAgain(connection);
  auto hello = std::make_shared<Hello>(Hello{first, second});
  // Each side lets its disk decide; a hello that is not answered in time is given up.
  scheduler_.After(profile_.idle_us_max, EventKind::kConnection, nullptr, [this, hello] {
    if (hello->over) return;
    hello->over = true;
    DialAgain(DialledBy(hello->a->strand_.node(), hello->b->strand_.node()));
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
  Connection& connection = DialledBy(a, b);
  if (transports_[a] != first || transports_[b] != second || hello.refused != nullptr) {
    scheduler_.Note(EventKind::kConnection, a, b, "hello refused");
    DialAgain(connection);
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
    DialAgain(connection);  // one of them left meanwhile, and is told so the next time
    return;
  }
  // One side may still believe in the old connection; the new one tells it better.
  for (const uint32_t node : {a, b}) LoseEnd(connection, node, connection.epoch);
  connection.dialling = false;
  connection.epoch = ++epochs_;
  connection.ends[0] = {true, second->lineage_.incarnation, 0, {}};
  connection.ends[1] = {true, first->lineage_.incarnation, 0, {}};
  scheduler_.Note(EventKind::kConnection, a, b, "connected");
  on_connected(a, b);
  Open(connection, *first, *second);
  Open(connection, *second, *first);
  // A fault may have begun during the greeting.
  for (const uint32_t node : {a, b}) {
    if (IsStuck(connection, node)) GiveUpWhenSilent(connection, node);
  }
}

void SimNetwork::Open(Connection& connection, SimTransport& at, const SimTransport& peer) {
  const uint32_t node = at.strand_.node();
  // What was connected to the process before this one is dead, though its end may not have been heard.
  Connection& other = DialledBy(connection.target, connection.dialler);
  if (other.EndOf(node).peer != peer.lineage_.incarnation) LoseEnd(other, node, other.epoch);
  at.strand_.Take([&at, from = peer.strand_.node(), role = connection.RoleAt(node), epoch = connection.epoch,
                   process = peer.lineage_] { at.OnOpen(from, role, epoch, process); });
}

void SimNetwork::SendFrame(SimTransport& sender, uint32_t to, Dialler role,
                           std::vector<PeerMessage> messages) {
  const uint32_t from = sender.strand_.node();
  SimTransport::Peer& peer = sender.links_[to];
  Connection& connection = ConnectionOf(from, to, role);
  peer.sent_at_us[static_cast<size_t>(role)] = scheduler_.now_us();
  if (peer.epochs[static_cast<size_t>(role)] != connection.epoch || !connection.EndOf(from).is_open) {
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
    return CloseSoon(connection, from);
  }
  ++frames_;
  messages_ += messages.size();
  messages_of_[from] += messages.size();
  messages_of_[to] += messages.size();
  FrameTimes times = sender.Times();
  peer.link.Stamp(role, &times);
  Frame frame = Encode(messages, times);
  frame.epoch = connection.epoch;
  if (IsStuck(connection, from)) {
    connection.EndOf(from).stalled.push_back(std::move(frame));
  } else {
    Carry(connection, from, std::move(frame));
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
  const std::optional<Dialler> role = sender == nullptr ? std::nullopt : sender->links_[to].link.carrier();
  if (!role.has_value()) return false;
  Connection& connection = ConnectionOf(from, to, *role);
  if (!connection.EndOf(from).is_open || IsStuck(connection, from)) return false;
  Frame frame = Encode({message}, sender->Times());
  frame.epoch = sender->links_[to].epochs[static_cast<size_t>(*role)];
  frame.made_up = true;
  if (const auto* forwarded = std::get_if<ForwardedCommands>(&message)) {
    for (const SharedBytes& command : forwarded->commands) made_up_.push_back(*command);
  }
  Carry(connection, from, std::move(frame));
  return true;
}

bool SimNetwork::WasMadeUp(std::string_view command) const {
  return std::any_of(made_up_.begin(), made_up_.end(),
                     [&](const std::string& whole) { return whole.find(command) != std::string::npos; });
}

void SimNetwork::Carry(Connection& connection, uint32_t from, Frame frame) {
  const uint32_t to = connection.PeerOf(from);
  const Link& link = LinkOf(from, to);
  int64_t& arrival_us = connection.EndOf(from).last_arrival_us;
  const int64_t far_us = from == profile_.far_node || to == profile_.far_node ? profile_.far_us : 0;
  const int64_t earliest_us = scheduler_.now_us() + Delay() + far_us + link.delay_us;
  arrival_us = std::max(arrival_us, earliest_us);
  if (link.bytes_per_second > 0) {
    arrival_us += static_cast<int64_t>(frame.bytes.size()) * 1'000'000 / link.bytes_per_second;
    // What is scheduled cannot become faster when the link heals, so its backlog has a bound.
    if (arrival_us - earliest_us > 2 * profile_.idle_us_max) return CloseSoon(connection, from);
  }
  scheduler_.At(arrival_us, EventKind::kFrame, nullptr,
                [this, &connection, from, frame = std::move(frame)]() mutable {
                  Deliver(connection, from, std::move(frame));
                });
}

void SimNetwork::Deliver(Connection& connection, uint32_t from, Frame frame) {
  const uint32_t to = connection.PeerOf(from);
  if (transports_[to] == nullptr || connection.epoch != frame.epoch || !connection.EndOf(to).is_open) {
    lost_ += frame.messages;
    return;
  }
  SimTransport* transport = transports_[to];
  transport->strand_.Take([this, transport, &connection, from, to, frame = std::move(frame)]() mutable {
    const Dialler role = connection.RoleAt(to);
    if (transport->links_[from].epochs[static_cast<size_t>(role)] != frame.epoch) return;
    if (!Decode(frame).ok()) {
      scheduler_.Note(EventKind::kFrame, to, from, "not a frame of a node");
      return transport->Abandon(from, role);
    }
    if (!transport->OnFrame(from, role, frame_.times)) return;
    for (PeerMessage& message : frame_.messages) {
      std::visit(MessageNote{scheduler_, from, to}, message);
      transport->listener_->OnMessage(ReplicaId{static_cast<uint16_t>(from)}, std::move(message));
    }
    transport->listener_->OnFrameEnd();
  });
}

void SimTransport::OnOpen(uint32_t peer, Dialler role, uint64_t epoch, const Lineage& process) {
  links_[peer].incarnation = process.incarnation;
  links_[peer].epochs[static_cast<size_t>(role)] = epoch;
  links_[peer].link.Open(role, std::min(process.levels.max, lineage_.levels.max), clock_.MonotonicMicros());
  TellIfUp(peer);
}

void SimTransport::OnClose(uint32_t peer, Dialler role, uint64_t epoch) {
  Peer& known = links_[peer];
  if (known.epochs[static_cast<size_t>(role)] != epoch) return;
  known.epochs[static_cast<size_t>(role)] = 0;
  if (!known.link.Close(role, clock_.MonotonicMicros()) || !std::exchange(known.is_up, false)) return;
  listener_->OnPeerDown(ReplicaId{static_cast<uint16_t>(peer)});
  TellIfUp(peer);
}

void SimTransport::Abandon(uint32_t peer, Dialler role) {
  const uint64_t epoch = links_[peer].epochs[static_cast<size_t>(role)];
  SimNetwork::Connection& connection = network_->ConnectionOf(strand_.node(), peer, role);
  if (connection.epoch == epoch) network_->CloseSoon(connection, strand_.node());
  OnClose(peer, role, epoch);
}

void SimTransport::TellIfUp(uint32_t peer) {
  const ReplicaId id{static_cast<uint16_t>(peer)};
  Peer& known = links_[peer];
  if (known.link.carrier().has_value() && Knows(id) && !std::exchange(known.is_up, true))
    listener_->OnPeerUp(id, known.incarnation);
}

bool SimTransport::OnFrame(uint32_t from, Dialler role, const FrameTimes& times) {
  const ReplicaId id{static_cast<uint16_t>(from)};
  Peer& peer = links_[from];
  const int64_t now_us = clock_.MonotonicMicros();
  peer.link.Hear(role, now_us);
  const PeerLink::Receipt receipt = peer.link.Take(role, times, now_us);
  if (receipt.stale.has_value()) Abandon(from, *receipt.stale);
  TellIfUp(from);
  if (!receipt.counts) return false;
  listener_->OnPeerClock(id, times.ClocksOf(peer.incarnation));
  if (times.echo_us != 0) listener_->OnRoundTrip(id, now_us - times.echo_us - times.held_us, times.held_us);
  if (peer.is_up && times.written != 0) listener_->OnPeerWrite(id, times.written);
  return true;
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
    if (std::exchange(links_[peer], {}).is_up) listener_->OnPeerDown(id);
  }
  Leave(SimNetwork::Death::kReset);
  network_ = &network;
  links_.resize(network.nodes_ + 1);
  queued_.clear();
  network_->Join(*this);
}

void SimTransport::Beat() {
  for (uint32_t peer = 1; peer <= network_->nodes_; ++peer) {
    Peer& known = links_[peer];
    if (const std::optional<Dialler> stalled = known.link.FindStalled()) Abandon(peer, *stalled);
    for (const Dialler role : kDiallers) {
      const int64_t idle_us = network_->scheduler_.now_us() - known.sent_at_us[static_cast<size_t>(role)];
      if (known.epochs[static_cast<size_t>(role)] != 0 && idle_us >= known.link.HeartbeatAfter(role))
        network_->SendFrame(*this, peer, role, {});
    }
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
    if (!knows && links_[node].link.connections() > 0) network_->Reset(strand_.node(), node);
    for (SimNetwork::Connection* connection : network_->Between(strand_.node(), node)) {
      if (knows) network_->Dial(*connection);
    }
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
    const std::optional<Dialler> carrier = peer < links_.size() ? links_[peer].link.carrier() : std::nullopt;
    if (carrier.has_value()) {
      network_->SendFrame(*this, peer, *carrier, std::move(messages));
    } else {
      network_->lost_ += messages.size();
    }
  }
}

}  // namespace paxledger::sim
