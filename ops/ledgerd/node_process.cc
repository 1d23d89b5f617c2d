#include "ops/ledgerd/node_process.h"

#include <pthread.h>
#include <unistd.h>

#include <boost/asio/io_context.hpp>
#include <chrono>
#include <future>
#include <mutex>
#include <random>
#include <thread>
#include <utility>

#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "absl/strings/str_cat.h"
#include "api/http/server/server.h"
#include "api/http/wire/limits.h"
#include "api/v1/requests/cursors.h"
#include "audit/jobs/report_desk.h"
#include "audit/proof/key_id.h"
#include "audit/proof/signing.h"
#include "base/async/asio_executor.h"
#include "base/level.h"
#include "base/log.h"
#include "base/metrics/metrics.h"
#include "base/metrics/turn_meter.h"
#include "base/random.h"
#include "base/system_clock.h"
#include "cluster/memory_shares.h"
#include "ops/ledgerd/archive_access.h"
#include "ops/ledgerd/certificate_watch.h"
#include "ops/ledgerd/clock_alarm.h"
#include "ops/ledgerd/database_repair.h"
#include "ops/ledgerd/descriptors.h"
#include "ops/ledgerd/disk_end.h"
#include "ops/ledgerd/door_aids.h"
#include "ops/ledgerd/key_watch.h"
#include "ops/ledgerd/master_key_rotation.h"
#include "ops/ledgerd/secret_files.h"
#include "ops/ledgerd/service_notify.h"
#include "ops/version.h"
#include "replication/driver/guarded_clock.h"
#include "replication/net/tls_transport.h"
#include "replication/store/rocks_engine.h"
#include "replication/store/tmpfs_memory.h"
#include "services/alerts/monitor.h"
#include "services/auth/client_certificate.h"
#include "services/privacy/vault.h"
#include "txn/ledger_names.h"
#include "txn/node.h"
#include "txn/segments/disk_cache.h"
#include "txn/write/write_gate.h"

namespace paxledger {
namespace {

// Together below the 10 s that an operator's tools give a process to end.
constexpr absl::Duration kDoorDrain = absl::Seconds(4);
constexpr std::chrono::seconds kNodeDrain{4};

uint64_t Seed() {
  std::random_device device;
  return (uint64_t{device()} << 32) | device();
}

// How a failed step ends the process; `taken` is what kAlreadyExists and kUnavailable mean at that step.
NodeExit CodeOf(const absl::Status& status, NodeExit taken) {
  switch (status.code()) {
    case absl::StatusCode::kInvalidArgument:
    case absl::StatusCode::kNotFound:
      return NodeExit::kConfiguration;
    case absl::StatusCode::kAlreadyExists:
    case absl::StatusCode::kUnavailable:
      return taken;
    case absl::StatusCode::kDataLoss:
    case absl::StatusCode::kFailedPrecondition:
      return NodeExit::kData;
    case absl::StatusCode::kResourceExhausted:
      return NodeExit::kNoRoom;
    default:
      return NodeExit::kMachine;
  }
}

Failure FailureOf(const absl::Status& status, NodeExit taken) {
  return Failure{CodeOf(status, taken), std::string(status.message())};
}

std::vector<ReplicaId> MemberIds(const Genesis& genesis) {
  std::vector<ReplicaId> ids;
  for (const Member& member : genesis.members) ids.push_back(member.replica);
  return ids;
}

/// By shard: the last entry that came from a backup; empty: none did.
std::vector<LogIndex> BegunAt(const Genesis& genesis) {
  std::vector<LogIndex> begun_at;
  if (!genesis.restored.has_value()) return begun_at;
  for (const RestoredBooks::Shard& shard : genesis.restored->shards) begun_at.push_back(shard.index);
  return begun_at;
}

NodeOptions NodeOptionsOf(const NodeSetup& setup) {
  NodeOptions options;
  options.cluster_id = setup.genesis.cluster_id;
  options.books = setup.genesis.books();
  options.begun_at = BegunAt(setup.genesis);
  options.checkpoint_commands = CommandsBetweenCheckpoints(ShareMemory(setup.config), setup.genesis.shards);
  if (setup.config.checkpoint_commands_for_tests != 0)
    options.checkpoint_commands = setup.config.checkpoint_commands_for_tests;
  options.events_kept_for_tests = setup.config.webhooks.events_kept_for_tests;
  options.data_centre = setup.self.data_centre;
  options.self = setup.self.replica;
  options.members = MemberIds(setup.genesis);
  options.shards = setup.genesis.shards;
  options.placement = CreationPlacement(setup.genesis);
  options.creation = CreationDirectory(setup.genesis);
  for (const Member& member : setup.genesis.members) {
    options.creation_addresses[member.name] = member.peer_address;
  }
  options.routing = CreationRouting(setup.genesis);
  options.genesis = GenesisDigest(setup.genesis);
  const MemoryShares memory = ShareMemory(setup.config);
  options.accounts_memory_bytes = memory.accounts;
  options.id_filters_memory_bytes = memory.id_filters;
  // It comes out of the reserve. A larger run would keep reads of indexes waiting for too long.
  options.index_memory_bytes = std::clamp(memory.accounts / 8, size_t{4} << 20, size_t{48} << 20);
  options.door = setup.config.advertise;
  options.machine = setup.config.machine;
  options.default_settings = setup.default_settings;
  return options;
}

absl::StatusOr<TlsTransportOptions> TransportOptionsOf(const NodeSetup& setup) {
  TlsTransportOptions options;
  options.self = setup.self.replica;
  options.name = setup.self.name;
  options.cluster_id = setup.genesis.cluster_id;
  options.listen_host = setup.config.peers.host;
  options.listen_port = setup.config.peers.port;
  options.files = TlsFiles{setup.config.peers.certificate_path, setup.config.peers.private_key_path,
                           setup.config.peer_ca_path};
  for (const Member& member : setup.genesis.members) {
    if (member.replica == setup.self.replica) continue;
    absl::StatusOr<std::pair<std::string, uint16_t>> address = ParseHostPort(member.peer_address);
    if (!address.ok()) return address.status();
    options.peers.push_back(PeerAddress{member.replica, address->first, address->second, member.name});
  }
  return options;
}

ApiServerOptions ApiOptionsOf(const NodeSetup& setup) {
  ApiServerOptions options;
  options.address = setup.config.https.host;
  options.port = setup.config.https.port;
  options.certificate_path = setup.config.https.certificate_path;
  options.key_path = setup.config.https.private_key_path;
  options.data_centre = setup.self.data_centre;
  options.cluster_id = setup.genesis.books().id;
  if (const std::optional<RestoredBooks>& restored = setup.genesis.restored; restored.has_value()) {
    const BooksId& books = restored->books;
    options.origin = {EraOf(setup.genesis.cluster_id, books.id), EraOf(restored->from_cluster, books.id),
                      books.cuts, books.drill};
  }
  options.threads = setup.config.api_threads;
  options.keys = KeysOf(setup.config);
  return options;
}

WatchedCertificate WatchFiles(const char* label, std::vector<CertificateFile> files,
                              decltype(WatchedCertificate::renew) renew) {
  WatchedCertificate watched{label, nullptr, std::move(renew)};
  watched.files = [files = std::move(files)] { return files; };
  return watched;
}

/// The CAs of the servers that the node calls.
std::vector<WatchedCertificate> OutboundAuthoritiesOf(const NodeConfig& config) {
  std::vector<WatchedCertificate> watched;
  const auto add = [&watched](const char* label, const std::vector<std::string>& paths) {
    std::vector<CertificateFile> files;
    for (const std::string& path : paths) {
      if (!path.empty()) files.push_back({path, CertificateFile::Kind::kOutboundAuthorities, label});
    }
    watched.push_back(WatchFiles(label, std::move(files), nullptr));
  };
  std::vector<std::string> of_issuers;
  for (const IssuerConfig& issuer : config.issuers) of_issuers.push_back(issuer.ca_path);
  add("issuers_ca", of_issuers);
  add("webhooks_ca", {config.webhooks.ca_path});
  add("traces_ca", {config.traces.ca_path});
  return watched;
}

}  // namespace

/// Members stand in the order in which they are made; what is later borrows from what is earlier.
class NodeProcess::Parts {
 public:
  Parts(NodeSetup setup, Directory heard, uint64_t descriptors_max, std::function<void()> on_failure)
      : setup_(std::move(setup)),
        heard_(std::move(heard)),
        descriptors_max_(descriptors_max),
        on_failure_(std::move(on_failure)),
        random_(Seed()),
        executor_(context_) {
    executor_.KeepRunning();
  }

  std::optional<Failure> Start();
  void Open();
  std::optional<Failure> failure() const;
  void GiveNotice();
  void Drain();
  void Stop();

 private:
  // Everything that this machine can refuse is asked for before anything is said to a peer or a client.
  std::optional<Failure> OpenEngine();
  std::optional<Failure> InheritData();
  std::optional<Failure> TakePorts();
  std::optional<Failure> OpenArchive(ArchiveOptions* options);
  std::optional<Failure> OpenVault();
  std::optional<Failure> MakeDoor();
  std::optional<Failure> Recover();
  void GiveUp(Failure failure);
  /// What of the configuration can change while the node runs, besides keys and certificates.
  void TakeOver(const NodeConfig& config);
  WatchedCertificate WatchedClientAuthorities();
  void WatchCertificates();
  /// Says now and then that the strand lives.
  void TellWatchdog();
  /// Each second, on the strand.
  void Measure();
  void ShareDescriptors(ApiServerOptions* options);

  NodeSetup setup_;
  Directory heard_;
  const uint64_t descriptors_max_;
  const std::function<void()> on_failure_;
  Random random_;
  SystemClock machine_clock_;
  GuardedClock clock_{machine_clock_};
  Metrics metrics_;
  Monitor monitor_{metrics_};
  boost::asio::io_context context_{1};
  AsioExecutor executor_;
  TurnMeter turns_{metrics_, "strand"};
  std::unique_ptr<RocksEngine> engine_;
  std::unique_ptr<TmpfsMemory> memory_;
  std::unique_ptr<ArchiveThreads> archive_;  // nullptr: the node has no archive
  std::unique_ptr<TlsTransport> transport_;
  std::shared_ptr<WriteGate> write_gate_ = std::make_shared<WriteGate>(WriteGate::Lease::kRequired);
  std::unique_ptr<LedgerNames> names_;  // what the node answers comes through it
  std::unique_ptr<Node> node_;
  std::unique_ptr<ClockAlarm> alarm_;
  std::shared_ptr<const audit::SigningKey> signing_key_;  // the data centre's; nullptr: it has none
  std::unique_ptr<audit::ReportDesk> reports_;
  std::unique_ptr<Vault> vault_;  // nullptr: the node keeps no keys of personal data
  std::unique_ptr<DoorAids> aids_;
  std::unique_ptr<ApiServer> api_;
  std::unique_ptr<KeyWatch> keys_;
  std::unique_ptr<CertificateWatch> certificates_;
  std::unique_ptr<SecretFileCheck> secrets_;
  ServiceNotify service_;
  std::thread strand_;  // runs `context_`, from the end of the recovery to Stop

  mutable std::mutex mutex_;
  std::optional<Failure> failure_;                             // guarded by mutex_
  std::string client_ca_path_ = setup_.config.client_ca_path;  // guarded by mutex_; as last configured
};

std::optional<Failure> NodeProcess::Parts::OpenEngine() {
  const MemoryShares memory = ShareMemory(setup_.config);
  Log(LogLevel::kInfo, "node", "memory for caches, in MiB")
      .With("engine", memory.engine >> 20)
      .With("accounts", memory.accounts >> 20)
      .With("id_filters", memory.id_filters >> 20);
  const RocksEngineOptions options{.path = setup_.config.data_dir,
                                   .memory_budget_bytes = memory.engine,
                                   .min_free_bytes = setup_.config.min_free_bytes,
                                   .stop = EndOnDiskFailure,
                                   .note_manifest_size = true};
  absl::StatusOr<std::unique_ptr<RocksEngine>> engine =
      OpenOrRepairDatabase(options, setup_.genesis, executor_, metrics_);
  if (absl::IsDataLoss(engine.status()))
    return Failure{NodeExit::kData, absl::StrCat(engine.status().message(), kRejoinHint)};
  if (!engine.ok()) return FailureOf(engine.status(), NodeExit::kDirectoryLocked);
  engine_ = *std::move(engine);
  const std::string& memory_dir = setup_.config.memory_dir;
  memory_ = std::make_unique<TmpfsMemory>(
      memory_dir.empty() ? TmpfsMemory::UsualFolders() : std::vector<std::string>{memory_dir},
      absl::StrCat(setup_.genesis.cluster_id, ".", setup_.self.name));
  return std::nullopt;
}

// Before anything else is read from the disk.
std::optional<Failure> NodeProcess::Parts::InheritData() {
  if (!setup_.keeps_data) return std::nullopt;
  absl::StatusOr<EngineBatch> batch = Replica::Inherit(*engine_, setup_.self.replica, setup_.genesis.shards);
  if (!batch.ok()) return Failure{NodeExit::kData, absl::StrCat(batch.status().message(), kRejoinHint)};
  if (batch->empty()) return std::nullopt;
  bool done = false;
  engine_->Write(*std::move(batch), Durability::kSync, [&done] { done = true; });
  while (!done) context_.run_one();
  return std::nullopt;
}

std::optional<Failure> NodeProcess::Parts::OpenArchive(ArchiveOptions* options) {
  const ArchiveConfig& config = setup_.config.archive;
  if (config.url.empty()) return std::nullopt;
  absl::StatusOr<ArchiveKeys> keys = ReadArchiveKeys(config);
  if (!keys.ok()) return Failure{NodeExit::kConfiguration, std::string(keys.status().message())};
  archive_ = std::make_unique<ArchiveThreads>(config.url, executor_);
  options->workers = archive_.get();
  options->keys = std::make_shared<const ArchiveKeys>(*std::move(keys));
  if (config.delay_ms_for_tests != 0) options->delay_us_min = int64_t{1000} * config.delay_ms_for_tests;
  options->cache_bytes = ShareMemory(setup_.config).archive;
  options->disk_cache =
      std::make_shared<DiskBlockCache>(setup_.config.data_dir, uint64_t{config.disk_cache_mib} << 20);
  return std::nullopt;
}

std::optional<Failure> NodeProcess::Parts::TakePorts() {
  absl::StatusOr<TlsTransportOptions> options = TransportOptionsOf(setup_);
  if (!options.ok()) return FailureOf(options.status(), NodeExit::kConfiguration);
  options->on_rejected = [this](std::string reason) {
    // Marked on disk first: a supervisor that starts the process again and again would count its way past the peers.
    node_->replica().Retire([this, reason] {
      GiveUp({NodeExit::kRefusedByPeers, absl::StrCat("rejected by another node: ", reason, kRejoinHint)});
    });
  };
  options->level = [this] { return node_->registrar().directory().level; };
  options->written = [this] { return node_->replica().written(); };
  options->read_clock = [this] { return clock_.Read(); };
  options->asks = [this] { return node_->replica().asks(); };
  options->is_gone = [this](ReplicaId number) { return node_->registrar().IsGone(number); };
  options->on_guest = [this](Guest guest, AppMessage message, std::function<void(AppMessage)> reply) {
    node_->registrar().HandleGuest(
        guest.name, message.bytes, [reply = std::move(reply)](const ClusterMessage& answer) {
          reply(AppMessage{static_cast<uint32_t>(MachineId::kCluster), EncodeClusterMessage(answer)});
        });
  };
  transport_ = std::make_unique<TlsTransport>(*std::move(options), context_, clock_, metrics_);
  if (absl::Status listening = transport_->Listen(); !listening.ok()) {
    return FailureOf(listening, NodeExit::kPortTaken);
  }
  NodeOptions node_options = NodeOptionsOf(setup_);
  if (std::optional<Failure> failure = OpenArchive(&node_options.archive)) return failure;
  node_options.heard = heard_;
  node_options.on_unknown_level = [this](uint32_t level) {
    GiveUp({NodeExit::kData, absl::StrCat("the cluster is at format level ", level,
                                          ", but this release supports only levels up to ", kLevelMax,
                                          ": start a newer release")});
  };
  node_ = std::make_unique<Node>(std::move(node_options), ReplicaPorts{.clock = &clock_,
                                                                       .executor = &executor_,
                                                                       .random = &random_,
                                                                       .engine = engine_.get(),
                                                                       .transport = transport_.get(),
                                                                       .metrics = &metrics_,
                                                                       .memory = memory_.get(),
                                                                       .guard = &clock_});
  node_->set_write_gate(write_gate_.get());
  node_->replica().set_set_back_handler([] {
    {
      Log(LogLevel::kError, "ledgerd",
          "this machine went back in time, for example because it was resumed from a snapshot: start the "
          "node again");
    }
    ::_exit(static_cast<int>(NodeExit::kSetBack));
  });
  alarm_ = std::make_unique<ClockAlarm>(
      executor_,
      [this] { return node_->replica().ClockOffsetMicros() + node_->replica().ClockWithheldMicros(); },
      metrics_);
  return MakeDoor();
}

std::optional<Failure> NodeProcess::Parts::OpenVault() {
  const NodeConfig& config = setup_.config;
  if (config.master_key_path.empty()) return std::nullopt;
  std::optional<KeyStorePaths> mirror;
  if (!config.key_mirror_dir.empty()) mirror = {config.key_mirror_dir, config.key_mirror_key_path};
  const KeyStorePaths store{config.data_dir + "/keys", config.master_key_path};
  absl::Status rotated = RotateMasterKeyIfRequested(store, config.master_key_path);
  // Requested on the local disk, so that an unreachable mirror does not hold up a normal start.
  if (rotated.ok() && mirror.has_value())
    rotated = RotateMasterKeyIfRequested(*mirror, config.master_key_path + ".mirror");
  if (!rotated.ok()) return FailureOf(rotated, NodeExit::kMachine);
  vault_ = std::make_unique<Vault>(store, std::move(mirror), &metrics_);
  if (absl::Status opened = vault_->Open(); !opened.ok()) return FailureOf(opened, NodeExit::kMachine);
  return std::nullopt;
}

std::optional<Failure> NodeProcess::Parts::MakeDoor() {
  ApiServerOptions api_options = ApiOptionsOf(setup_);
  ShareDescriptors(&api_options);
  api_options.monitor = &monitor_;
  api_options.write_gate = write_gate_;
  if (const uint32_t ms = setup_.config.undelete_ms_for_tests) api_options.undelete_us = int64_t{ms} * 1000;
  api_options.vault = vault_.get();
  if (absl::Status named = CheckAdvertised(api_options.certificate_path, setup_.config.advertise);
      !named.ok())
    return FailureOf(named, NodeExit::kConfiguration);
  // What a drill signed would pass for the word of the real books.
  if (!setup_.config.signing_key_path.empty() && !setup_.genesis.books().drill) {
    absl::StatusOr<audit::SigningKey> key = audit::SigningKey::Read(setup_.config.signing_key_path);
    if (!key.ok()) return FailureOf(key.status(), NodeExit::kConfiguration);
    api_options.signing_key = std::make_shared<const audit::SigningKey>(*std::move(key));
    const std::string key_id = audit::KeyIdOf(api_options.signing_key->public_key());
    metrics_.gauge(absl::StrCat("paxledger_signing_key_info{key_id=\"", key_id, "\"}")).Set(1);
  }
  signing_key_ = api_options.signing_key;
  reports_ = std::make_unique<audit::ReportDesk>(
      *node_, clock_, setup_.config.data_dir + "/audits", signing_key_.get(),
      audit::AuditRoom{.min_free_bytes = setup_.config.min_free_bytes});
  api_options.reports = reports_.get();
  names_ = std::make_unique<LedgerNames>(
      *node_, setup_.genesis.main_together ? LedgerPlacement::kTogether : LedgerPlacement::kSpread);
  aids_ = std::make_unique<DoorAids>();
  if (absl::Status lent = aids_->Lend(setup_, *node_, clock_, metrics_, &api_options); !lent.ok())
    return FailureOf(lent, NodeExit::kConfiguration);
  api_ = std::make_unique<ApiServer>(std::move(api_options), *names_, clock_, metrics_);
  if (absl::Status listening = api_->Listen(); !listening.ok()) {
    return FailureOf(listening, NodeExit::kPortTaken);
  }
  keys_ = std::make_unique<KeyWatch>(
      setup_.config_path, [this](const std::vector<ApiKey>& keys) { return api_->ReplaceKeys(keys); },
      metrics_);
  keys_->set_on_change([this](const NodeConfig& config) { TakeOver(config); });
  keys_->Start();
  return std::nullopt;
}

void NodeProcess::Parts::TakeOver(const NodeConfig& config) {
  SetLogLevel(config.log_level);
  const size_t wanted = config.connections_max == 0 ? limits::kConnectionsMax : config.connections_max;
  api_->LimitConnections(
      DescriptorPlan::Of(descriptors_max_, wanted, setup_.genesis.members.size()).connections);
  {
    const std::lock_guard lock(mutex_);
    client_ca_path_ = config.client_ca_path;
  }
  const std::string waiting = KeysThatNeedARestart(setup_.config, config);
  if (!waiting.empty())
    Log(LogLevel::kWarn, "ledgerd", "these configuration changes take effect only after a restart")
        .With("keys", waiting);
}

void NodeProcess::Parts::ShareDescriptors(ApiServerOptions* options) {
  const size_t configured = setup_.config.connections_max;
  const size_t wanted = configured == 0 ? limits::kConnectionsMax : configured;
  const DescriptorPlan plan = DescriptorPlan::Of(descriptors_max_, wanted, setup_.genesis.members.size());
  options->connections_max = plan.connections;
  options->refusals_max = plan.refusals;
  metrics_.gauge("paxledger_descriptors_max").Set(static_cast<int64_t>(descriptors_max_));
  const bool short_of_them = plan.connections < (configured == 0 ? limits::kConnectionsUsual : configured);
  Log(short_of_them ? LogLevel::kWarn : LogLevel::kInfo, "ledgerd",
      short_of_them
          ? "the open file limit allows too few client connections: raise it (ulimit -Hn, LimitNOFILE)"
          : "client connection limit")
      .With("connections_max", plan.connections)
      .With("open_files_max", descriptors_max_);
}

// Reading the disk happens here, before the strand has a thread; the rest waits on the strand for the new
// incarnation to be durable (consensus.md rule 1), and the door opens once the transport was started.
std::optional<Failure> NodeProcess::Parts::Recover() {
  std::promise<void> started;
  absl::Status recovered = node_->Recover([this, &started] {
    // Other nodes can still have commands that the previous process forwarded. A suspension waits for them.
    if (!node_->replica().lineage().before.empty())
      WriteGate::Pass(*write_gate_).NoteUnknownOutcome(clock_.MonotonicMicros());
    transport_->Start(node_->replica().lineage(), node_->replica());
    node_->Start();
    alarm_->Start();
    started.set_value();
  });
  if (absl::IsDataLoss(recovered)) {
    return Failure{NodeExit::kData, absl::StrCat(recovered.message(), kRejoinHint)};
  }
  if (!recovered.ok()) return FailureOf(recovered, NodeExit::kMachine);
  strand_ = std::thread([this] {
    (void)pthread_setname_np(pthread_self(), "event-loop");  // for top and profilers
    turns_.Run(context_);
  });
  started.get_future().wait();
  return std::nullopt;
}

std::optional<Failure> NodeProcess::Parts::Start() {
  std::optional<Failure> failure = OpenEngine();
  if (!failure.has_value()) failure = InheritData();
  if (!failure.has_value()) failure = OpenVault();
  if (!failure.has_value()) failure = TakePorts();
  if (!failure.has_value()) failure = Recover();
  if (failure.has_value()) {
    Stop();
  }
  return failure;
}

WatchedCertificate NodeProcess::Parts::WatchedClientAuthorities() {
  auto files = [this]() -> std::vector<CertificateFile> {
    const std::lock_guard lock(mutex_);
    if (client_ca_path_.empty()) return {};
    // The two must stay separate, whichever of them changes.
    return {{client_ca_path_, CertificateFile::Kind::kAuthorities, "client_ca"},
            {setup_.config.peer_ca_path}};
  };
  auto renew = [this](const std::vector<CertificateFile>& now) {
    if (now.empty()) return api_->ReplaceClientAuthorities("");
    const absl::Status separate = CheckClientAuthority(now[0].path, now[1].path);
    return separate.ok() ? api_->ReplaceClientAuthorities(now[0].path) : separate;
  };
  return {"client_ca", std::move(files), std::move(renew)};
}

void NodeProcess::Parts::WatchCertificates() {
  using Kind = CertificateFile::Kind;
  const NodeConfig& config = setup_.config;
  auto renew_https = [this](const std::vector<CertificateFile>&) {
    const absl::Status named = CheckAdvertised(setup_.config.https.certificate_path, setup_.config.advertise);
    return named.ok() ? api_->RenewCertificate() : named;
  };
  auto renew_peers = [this](const std::vector<CertificateFile>&) {
    std::promise<absl::Status> renewed;
    executor_.Post([&] { renewed.set_value(transport_->RenewCertificates()); });
    return renewed.get_future().get();
  };
  std::vector<WatchedCertificate> certificates = OutboundAuthoritiesOf(config);
  certificates.push_back(WatchFiles(
      "https", {{config.https.certificate_path, Kind::kChain, "https"}, {config.https.private_key_path}},
      std::move(renew_https)));
  certificates.push_back(WatchFiles("peers",
                                    {{config.peers.certificate_path, Kind::kChain, "peers"},
                                     {config.peers.private_key_path},
                                     {config.peer_ca_path, Kind::kAuthorities, "peers_ca"}},
                                    std::move(renew_peers)));
  certificates.push_back(WatchedClientAuthorities());
  certificates_ = std::make_unique<CertificateWatch>(std::move(certificates), metrics_);
  // Here, so that the first request already finds the client CAs and the metrics.
  certificates_->Look(clock_.WallMicros() / 1'000'000);
  certificates_->Start();
}

void NodeProcess::Parts::TellWatchdog() {
  service_.Tell("WATCHDOG=1");
  executor_.After(service_.watchdog() / 3, [this] { TellWatchdog(); });
}

void NodeProcess::Parts::Measure() {
  node_->Measure();
  monitor_.Look(clock_.WallMicros());
  executor_.After(absl::Seconds(1), [this] { Measure(); });
}

void NodeProcess::Parts::Open() {
  metrics_.gauge(absl::StrCat("paxledger_build_info{release=\"", kRelease, "\"}")).Set(1);
  secrets_ = std::make_unique<SecretFileCheck>(setup_.config);
  secrets_->Start(metrics_);
  WatchCertificates();
  // The monitor derives metrics from those above, so it comes after them and before the first request.
  std::promise<void> measured;
  executor_.Post([&] {
    Measure();
    measured.set_value();
  });
  measured.get_future().wait();
  api_->Start();
  service_.Tell("READY=1");
  if (service_.watchdog() > absl::ZeroDuration()) executor_.Post([this] { TellWatchdog(); });
  Log(LogLevel::kInfo, "ledgerd", "serving")
      .With("data_centre", setup_.self.data_centre)
      .With("node", setup_.self.name)
      .With("replica", setup_.self.replica.value)
      .With("incarnation", node_->replica().incarnation().value)
      .With("cluster", setup_.genesis.cluster_id)
      .With("shards", setup_.genesis.shards)
      .With("https", absl::StrCat(setup_.config.https.host, ":", api_->port()))
      .With("peers", absl::StrCat(setup_.config.peers.host, ":", transport_->port()))
      .With("pid", ::getpid());
}

std::optional<Failure> NodeProcess::Parts::failure() const {
  std::lock_guard lock(mutex_);
  return failure_;
}

void NodeProcess::Parts::GiveUp(Failure failure) {
  {
    std::lock_guard lock(mutex_);
    if (failure_.has_value()) return;
    failure_ = std::move(failure);
  }
  on_failure_();
}

void NodeProcess::Parts::GiveNotice() {
  api_->AnnounceStop();
  const std::chrono::milliseconds notice(setup_.config.stop_notice_ms);
  std::this_thread::sleep_for(notice);  // tidy:allow(sleep) load balancers do not say when they have heard it
}

void NodeProcess::Parts::Drain() {
  service_.Tell("STOPPING=1");
  if (absl::Status drained = api_->Drain(kDoorDrain); !drained.ok()) {
    Log(LogLevel::kWarn, "ledgerd",
        "shutting down with requests still in progress: a client that got no response must retry with the "
        "same id")
        .With("status", ToStd(drained.message()));
  }
  auto done = std::make_shared<std::promise<void>>();
  std::future<void> drained = done->get_future();
  executor_.Post([this, done] { node_->Drain([done] { done->set_value(); }); });
  if (drained.wait_for(kNodeDrain) != std::future_status::ready) {
    Log(LogLevel::kWarn, "ledgerd",
        "the handover to the other nodes timed out: they will take over automatically");
  }
}

void NodeProcess::Parts::Stop() {
  secrets_.reset();
  certificates_.reset();
  keys_.reset();
  if (api_ != nullptr) api_->Stop();
  if (aids_ != nullptr) aids_->Stop();
  if (strand_.joinable()) {
    executor_.Post([this] {
      transport_->Stop();
      context_.stop();
    });
    strand_.join();
  }
  // Against the order of making, with the executor last: the engine still posts what it carries out now.
  api_.reset();
  aids_.reset();
  vault_.reset();
  reports_.reset();
  alarm_.reset();
  archive_.reset();
  node_.reset();
  transport_.reset();
  engine_.reset();
}

NodeProcess::NodeProcess(NodeSetup setup, Directory heard, uint64_t descriptors_max,
                         std::function<void()> on_failure)
    : parts_(std::make_unique<Parts>(std::move(setup), std::move(heard), descriptors_max,
                                     std::move(on_failure))) {}
NodeProcess::~NodeProcess() { Stop(); }
std::optional<Failure> NodeProcess::Start() { return parts_->Start(); }
void NodeProcess::Open() { parts_->Open(); }
std::optional<Failure> NodeProcess::failure() const { return parts_->failure(); }
void NodeProcess::GiveNotice() { parts_->GiveNotice(); }
void NodeProcess::Drain() { parts_->Drain(); }
void NodeProcess::Stop() { parts_->Stop(); }

}  // namespace paxledger
