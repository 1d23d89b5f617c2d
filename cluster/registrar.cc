#include "cluster/registrar.h"

#include <algorithm>
#include <utility>
#include <variant>

#include "base/bytes.h"
#include "base/digest.h"
#include "base/host_port.h"
#include "base/log.h"
#include "base/service_policy.h"
#include "cluster/cluster.pb.h"

namespace paxledger {
namespace {

constexpr char kRow[] = "directory";
constexpr absl::Duration kLookInterval = absl::Milliseconds(200);
constexpr size_t kProposalsForOthersMax = 64;

const MethodPolicy& ProposePolicy() {
  static const MethodPolicy policy = PolicyOf(*cluster::ProposeCommand::descriptor());
  return policy;
}

std::string EncodeRow(const Directory& directory) {
  std::string row;
  ByteWriter out(&row);
  std::string bytes = EncodeDirectory(directory);
  out.Bytes(bytes);
  out.U64(Checksum64(bytes));
  return row;
}

absl::StatusOr<Directory> DecodeRow(std::string_view row) {
  ByteReader in(row);
  std::string_view bytes = in.Bytes();
  if (in.U64() != Checksum64(bytes) || !in.AtEnd())
    return absl::DataLossError("the stored cluster directory (membership and settings) is damaged");
  absl::StatusOr<Directory> directory = DecodeDirectory(bytes);
  if (!directory.ok())
    return absl::DataLossError("the stored cluster directory (membership and settings) is damaged");
  return directory;
}

PeerAddress AddressOf(const NodeEntry& node, const std::map<std::string, std::string>& creation) {
  std::string text = node.peer_address;
  if (auto at = creation.find(node.name); text.empty() && at != creation.end()) text = at->second;
  absl::StatusOr<HostPort> address = HostPort::Parse(text);
  // Without one it is a peer that is not found, until the directory says where it is.
  if (!address.ok()) return PeerAddress{node.number, "", 0, node.name};
  return PeerAddress{node.number, std::move(address->host), address->port, node.name};
}

/// A guest may ask who is in the cluster, and for a number of its own in the place of the one that it had. What it tells of the
/// directory is heard only where that knows the name, as of a node that came back under a new number while this one was away: who was
/// taken out of the cluster, or never was in it, has a certificate too, and could send everybody else away.
bool IsForGuests(const ClusterMessage& message, std::string_view name, const Directory& known) {
  if (std::holds_alternative<AskDirectory>(message) || std::holds_alternative<HaveDirectory>(message))
    return true;
  if (std::holds_alternative<DirectoryNews>(message)) return known.FindName(name) != nullptr;
  const auto* propose = std::get_if<ProposeCommand>(&message);
  const auto* replace = propose == nullptr ? nullptr : std::get_if<ReplaceNode>(&propose->command.change);
  return replace != nullptr && replace->name == name && replace->peer_address.empty() &&
         replace->https_address.empty();
}

}  // namespace

Registrar::Registrar(RegistrarOptions options, ReplicaPorts ports, Replica& replica, ClusterMachine& machine)
    : options_(std::move(options)),
      ports_(ports),
      replica_(replica),
      machine_(machine),
      refused_(ports_.metrics->counter("paxledger_guest_messages_refused_total")),
      directory_(options_.creation) {
  machine_.set_observer([this] {
    Learn(machine_.directory());
    Wake();
  });
}

Registrar::~Registrar() { tasks_.Abandon(); }

absl::Status Registrar::Recover(Directory heard) {
  replica_.SetLevel(directory_.level);
  absl::StatusOr<std::optional<std::string>> row = ports_.engine->Get(Table::kMeta, kRow);
  if (!row.ok()) return row.status();
  if (row->has_value()) {
    absl::StatusOr<Directory> stored = DecodeRow(**row);
    if (!stored.ok()) return stored.status();
    Learn(*std::move(stored));
  }
  Learn(std::move(heard));
  return absl::OkStatus();
}

void Registrar::Start() {
  started_ = true;
  Write();
  ShowNodes();
  Look();
}

void Registrar::Learn(Directory directory) {
  // Numbers are never given out again, so no later directory knows fewer of them.
  if (directory.version <= directory_.version || directory.next_number < directory_.next_number) return;
  if (directory.level > options_.level_max) {
    if (options_.on_unknown_level) std::exchange(options_.on_unknown_level, nullptr)(directory.level);
    return;
  }
  directory_ = std::move(directory);
  replica_.SetLevel(directory_.level);
  if (!started_) return;
  Log(LogLevel::kInfo, "cluster", "the cluster's membership or settings changed")
      .With("version", directory_.version);
  Write();
  ShowNodes();
  for (ReplicaId node : seen_up_) Send(node, DirectoryNews{directory_});
  if (observer_) observer_();
  Wake();
}

void Registrar::Write() {
  if (directory_.version == 0) return;
  EngineBatch batch;
  batch.Need(directory_.level);
  batch.Add(EngineBatch::Put{Table::kMeta, kRow, EncodeRow(directory_)});
  ports_.engine->Write(std::move(batch), Durability::kSync, [] {});
}

void Registrar::ShowNodes() {
  std::vector<ReplicaId> nodes;
  std::vector<ReplicaId> near;
  std::vector<PeerAddress> peers;
  const NodeEntry* self = directory_.Find(options_.self);
  PeerDataCentres data_centres;
  std::map<std::string, ReplicaId> first_of;
  if (self != nullptr) first_of[self->data_centre] = ReplicaId{};
  for (const NodeEntry& node : directory_.nodes) {
    if (node.state == NodeState::kGone && node.number != options_.self) continue;
    nodes.push_back(node.number);
    if (self != nullptr && node.data_centre == self->data_centre) near.push_back(node.number);
    if (node.number == options_.self) continue;
    peers.push_back(AddressOf(node, options_.creation_addresses));
    data_centres[node.number] = first_of.try_emplace(node.data_centre, node.number).first->second;
  }
  replica_.SetDataCentres(data_centres);
  // The replica must be able to admit all that the transport greets: those who leave it forgets last.
  std::vector<ReplicaId> all = nodes;
  all.insert(all.end(), shown_.begin(), shown_.end());
  replica_.SetNodes(std::move(all), near);
  ports_.transport->SetPeers(std::move(peers));
  shown_ = nodes;
  replica_.SetNodes(std::move(nodes), std::move(near));
}

std::set<ReplicaId> Registrar::Up() const {
  std::set<ReplicaId> up{options_.self};
  for (const NodeEntry& node : directory_.nodes) {
    if (node.state != NodeState::kGone && ports_.transport->IsUp(node.number)) up.insert(node.number);
  }
  return up;
}

/// Who came up since the last look is told what version there is here.
void Registrar::Look() {
  std::set<ReplicaId> up = Up();
  up.erase(options_.self);
  for (ReplicaId node : up) {
    if (!seen_up_.contains(node)) Send(node, HaveDirectory{directory_.version});
  }
  seen_up_ = std::move(up);
  ports_.executor->After(kLookInterval, [this] { Look(); });
}

void Registrar::Send(ReplicaId to, const ClusterMessage& message) {
  replica_.SendApp(to, AppMessage{static_cast<uint32_t>(MachineId::kCluster), EncodeClusterMessage(message)});
}

void Registrar::Handle(const ClusterMessage& message,
                       const std::function<void(const ClusterMessage&)>& reply) {
  if (const auto* have = std::get_if<HaveDirectory>(&message)) {
    if (have->version < directory_.version) reply(DirectoryNews{directory_});
    if (have->version > directory_.version) reply(HaveDirectory{directory_.version});
  } else if (std::holds_alternative<AskDirectory>(message)) {
    reply(DirectoryNews{directory_});
  } else if (const auto* news = std::get_if<DirectoryNews>(&message)) {
    Learn(news->directory);
  } else if (const auto* propose = std::get_if<ProposeCommand>(&message)) {
    if (proposals_for_others_ >= kProposalsForOthersMax) return;
    tasks_.Spawn(ProposeFor(propose->command, propose->ticket, reply));
  } else if (const auto* done = std::get_if<CommandDone>(&message)) {
    auto asked = asked_.find(done->ticket);
    if (asked == asked_.end() || !done->result.has_value()) return;
    asked->second = done->result;
    Learn(done->directory);
    Wake();
  } else if (const auto* host = std::get_if<HostShard>(&message)) {
    if (host_handler_) host_handler_(*host);
  }
}

void Registrar::HandleGuest(std::string_view name, std::string_view bytes,
                            const std::function<void(const ClusterMessage&)>& reply) {
  absl::StatusOr<ClusterMessage> message = DecodeClusterMessage(bytes);
  if (message.ok() && IsForGuests(*message, name, directory_)) return Handle(*message, reply);
  refused_.Add();
}

Task<void> Registrar::ProposeFor(DirectoryCommand command, uint64_t ticket,
                                 std::function<void(const ClusterMessage&)> reply) {
  ++proposals_for_others_;
  Deadline deadline{now_us() + ProposePolicy().within_us};
  absl::StatusOr<DirectoryResult> result = co_await Propose(std::move(command), deadline);
  --proposals_for_others_;
  CommandDone done{.ticket = ticket, .result = {}, .directory = {}};
  if (result.ok()) {
    done.result = *result;
    done.directory = directory_;
  }
  reply(done);
}

Task<absl::StatusOr<DirectoryResult>> Registrar::Propose(DirectoryCommand command, Deadline deadline) {
  const std::string encoded = EncodeDirectoryCommand(command);
  const ShardId shard{0};
  const uint64_t ticket = next_ticket_++;
  size_t asked = 0;
  for (uint32_t attempt = 0; !deadline.Passed(now_us()); ++attempt) {
    // A member learns the outcome by applying the entry; who is none asks one.
    bool own = replica_.Hosts(shard) && replica_.MembersOf(shard).Contains(options_.self);
    if (own) {
      absl::Status submitted = replica_.Submit(shard, MachineId::kCluster, encoded, Urgency::kNow, attempt);
      (void)submitted;
    } else {
      std::vector<ReplicaId> hosts = replica_.HostsOf(shard);
      std::erase(hosts, options_.self);
      if (!hosts.empty()) {
        asked_[ticket] = std::nullopt;
        Send(hosts[asked++ % hosts.size()], ProposeCommand{ticket, command});
      }
    }
    int64_t until_us = std::min(deadline.monotonic_us, now_us() + ProposePolicy().silence_us);
    bool waiting = true;
    while (waiting) {
      std::optional<DirectoryResult> result = machine_.FindResult(command.request);
      if (auto at = asked_.find(ticket); !result.has_value() && at != asked_.end()) result = at->second;
      if (result.has_value()) {
        asked_.erase(ticket);
        co_return *result;
      }
      waiting = now_us() < until_us;
      if (!waiting) break;
      bool news = co_await WaitForNews(until_us);
      (void)news;
    }
  }
  asked_.erase(ticket);
  co_return absl::DeadlineExceededError(
      "the outcome of the cluster change is unknown; retry the same request");
}

Task<bool> Registrar::WaitForNews(int64_t until_us) {
  Completion<bool> news(*ports_.executor);
  waiting_.push_back(news);
  ports_.executor->After(absl::Microseconds(std::max<int64_t>(1, until_us - now_us())),
                         [news] { news.Set(false); });
  bool woken = co_await news;
  std::erase_if(waiting_, [](const Completion<bool>& one) { return one.is_set(); });
  co_return woken;
}

void Registrar::Wake() {
  for (const Completion<bool>& waiting : waiting_) waiting.Set(true);
}

}  // namespace paxledger
