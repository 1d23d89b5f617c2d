#include "cluster/node_config.h"

#include <filesystem>

#include "absl/strings/ascii.h"
#include "absl/strings/match.h"
#include "absl/strings/numbers.h"
#include "absl/strings/str_cat.h"
#include "absl/strings/str_join.h"
#include "absl/strings/strip.h"
#include "absl/time/time.h"
#include "base/bytes.h"
#include "base/host_port.h"
#include "base/text/hex.h"
#include "cluster/json_document.h"
#include "cluster/node_config.pb.h"
#include "replication/core/limits.h"

namespace paxledger {
namespace {

constexpr uint32_t kMemoryMibMin = 64;
constexpr uint32_t kEngineMemoryMibMin = 32;
constexpr uint32_t kMemoryMibMax = 1 << 20;
constexpr uint32_t kMinFreeMibDefault = 512;
constexpr uint32_t kMinFreeMibMin = 48;  // a memtable of each table, being written, and the write-ahead log
constexpr uint32_t kMinFreeMibMax = 1 << 20;
constexpr uint32_t kApiThreadsMax = 64;
constexpr uint32_t kConnectionsMin = 32;
constexpr uint32_t kConnectionsMost = 1 << 20;
constexpr uint32_t kStopNoticeMsMax = 600'000;

/// Collects the first thing that is wrong, so that the reader below stays a list of keys.
class Findings {
 public:
  Findings(std::string source, std::string_view json, std::filesystem::path folder)
      : source_(std::move(source)), json_(json), folder_(std::move(folder)) {}

  void Wrong(std::string_view key, std::string_view why) {
    if (!status_.ok()) return;
    status_ = absl::InvalidArgumentError(
        absl::StrCat(source_, ": ", ToAbsl(key), ": ", ToAbsl(why), LineOfKey(json_, key)));
  }
  std::string Text(std::string_view key, const std::string& value) {
    if (value.empty()) Wrong(key, "is required");
    return value;
  }
  std::string Path(std::string_view key, const std::string& value) {
    if (Text(key, value).empty()) return value;
    return (folder_ / value).lexically_normal().string();  // an absolute `value` replaces the folder
  }
  std::string PathIfAny(const std::string& value) { return value.empty() ? value : Path("", value); }
  void Address(std::string_view key, const std::string& value, DoorConfig& door) {
    if (Text(key, value).empty()) return;
    auto address = ParseHostPort(value);
    if (!address.ok()) return Wrong(key, ToStd(address.status().message()));
    std::tie(door.host, door.port) = *std::move(address);
  }
  uint32_t Number(std::string_view key, uint32_t value, uint32_t least, uint32_t most) {
    if (value < least || value > most) Wrong(key, absl::StrCat("must be ", least, "..", most));
    return value;
  }
  const absl::Status& status() const { return status_; }

 private:
  std::string source_;
  std::string_view json_;
  std::filesystem::path folder_;
  absl::Status status_;
};

ApiKeyConfig ReadApiKey(const cluster::ApiKey& document, std::string_view at, Findings& findings) {
  ApiKeyConfig key;
  key.name = findings.Text(absl::StrCat(ToAbsl(at), ".name"), document.name());
  std::string raw;
  for (char c : document.sha256()) {
    if (!absl::ascii_isxdigit(static_cast<unsigned char>(c))) raw = "?";
  }
  if (raw.empty() && document.sha256().size() == 64) raw = FromHex(document.sha256());
  if (raw.size() != 32) findings.Wrong(absl::StrCat(ToAbsl(at), ".sha256"), "must be 64 hexadecimal digits");
  key.sha256 = Digest::FromRaw(raw);
  if (document.scopes().empty()) findings.Wrong(absl::StrCat(ToAbsl(at), ".scopes"), "is required");
  key.scopes.assign(document.scopes().begin(), document.scopes().end());
  key.ledgers.assign(document.ledgers().begin(), document.ledgers().end());
  key.person = document.person();
  key.rate = document.rate();
  key.burst = document.burst();
  if (document.expires_at().empty()) return key;
  absl::Time end;
  if (!absl::ParseTime(absl::RFC3339_full, document.expires_at(), &end, nullptr) || end <= absl::UnixEpoch())
    findings.Wrong(absl::StrCat(ToAbsl(at), ".expires_at"), "must be a time such as 2027-03-31T00:00:00Z");
  key.expires_us = absl::ToUnixMicros(end);
  return key;
}

TokenProfileConfig ReadTokenProfile(const cluster::Issuer& document) {
  TokenProfileConfig profile;
  profile.provider = document.provider();
  profile.token_types.assign(document.token_types().begin(), document.token_types().end());
  profile.type_claim = document.type_claim();
  profile.type_value = document.type_value();
  profile.subject_claim = document.subject_claim();
  profile.client_id_claims.assign(document.client_id_claims().begin(), document.client_id_claims().end());
  profile.token_id_claim = document.token_id_claim();
  if (document.has_token_id_optional()) profile.token_id_optional = document.token_id_optional();
  profile.scope_claims.assign(document.scope_claims().begin(), document.scope_claims().end());
  if (document.has_scope_prefix()) profile.scope_prefix = document.scope_prefix();
  if (document.has_audience_optional()) profile.audience_optional = document.audience_optional();
  profile.has_life_s_max = document.life_s_max() != 0;
  return profile;
}

/// Such text goes into a content security policy, where any other character could begin a directive.
bool IsHttpsOrigin(absl::string_view text) {
  return absl::ConsumePrefix(&text, "https://") && !text.empty() && std::ranges::all_of(text, [](char c) {
           return absl::ascii_isalnum(static_cast<unsigned char>(c)) || c == '.' || c == '-' || c == ':';
         });
}

void ReadConsoleSignIn(const cluster::Issuer& document, const std::string& at, IssuerConfig& issuer,
                       Findings& findings) {
  issuer.console_client_id = document.console_client_id();
  issuer.console_scope = document.console_scope();
  issuer.console_parameters = document.console_parameters();
  issuer.console_origins.assign(document.console_origins().begin(), document.console_origins().end());
  if (issuer.console_client_id.empty()) {
    if (!issuer.console_scope.empty() || !issuer.console_parameters.empty() ||
        !issuer.console_origins.empty())
      findings.Wrong(at + ".console_client_id", "is required if another console_ setting is present");
    return;
  }
  if (!std::ranges::all_of(issuer.console_origins, IsHttpsOrigin))
    findings.Wrong(at + ".console_origins", "each must be https://HOST or https://HOST:PORT, without a path");
  const std::string own =
      issuer.issuer.substr(0, issuer.issuer.find('/', std::string_view("https://").size()));
  if (!IsHttpsOrigin(own))
    findings.Wrong(at + ".issuer",
                   "must be an https:// URL with a host name or IPv4 address, for single sign-on");
  issuer.console_origins.push_back(own);
  if (!issuer.console_scope.empty() &&
      !absl::StrContains(absl::StrCat(" ", issuer.console_scope, " "), " openid "))
    findings.Wrong(at + ".console_scope", "must include openid");
}

IssuerConfig ReadIssuer(const cluster::Issuer& document, const std::string& at, Findings& findings) {
  IssuerConfig issuer;
  issuer.name = document.name();
  if (!IsNodeName(issuer.name)) findings.Wrong(at + ".name", "must be 1..32 letters, digits, '-' or '_'");
  issuer.issuer = findings.Text(at + ".issuer", document.issuer());
  issuer.audience = findings.Text(at + ".audience", document.audience());
  issuer.key_set_path = findings.PathIfAny(document.key_set_file());
  issuer.key_set_url = document.key_set_url();
  if (issuer.key_set_path.empty() == issuer.key_set_url.empty())
    findings.Wrong(at + ".key_set_url", "set exactly one of key_set_url and key_set_file");
  if (!issuer.key_set_url.empty() && !issuer.key_set_url.starts_with("https://"))
    findings.Wrong(at + ".key_set_url", "must begin with https://");
  issuer.ca_path = findings.PathIfAny(document.ca_file());
  if (document.rights().empty()) findings.Wrong(at + ".rights", "is required");
  issuer.rights.assign(document.rights().begin(), document.rights().end());
  issuer.ledgers.assign(document.ledgers().begin(), document.ledgers().end());
  if (document.life_s_max() != 0) issuer.life_s_max = document.life_s_max();
  if (document.outage_s_max() != 0) issuer.outage_s_max = document.outage_s_max();
  if (document.reread_s() != 0) issuer.reread_s = document.reread_s();
  if (document.reread_s_min() != 0) issuer.reread_s_min = document.reread_s_min();
  issuer.profile = ReadTokenProfile(document);
  ReadConsoleSignIn(document, at, issuer, findings);
  return issuer;
}

void ReadSigningSecret(const cluster::NodeDocument& document, NodeConfig& config, Findings& findings) {
  config.door_key_path = findings.PathIfAny(document.signing_secret_file());
  if (document.door_key_file().empty()) return;
  if (!config.door_key_path.empty())
    findings.Wrong("door_key_file", "is the old name of signing_secret_file, and both are set: remove one");
  config.door_key_path = findings.PathIfAny(document.door_key_file());
  config.door_key_name = "door_key_file";
}

/// Whom the door trusts, and whom it calls.
void ReadArchive(const cluster::NodeDocument& document, NodeConfig& config, Findings& findings) {
  if (!document.has_archive()) return;
  config.archive = {document.archive().url(), findings.PathIfAny(document.archive().key_file()),
                    document.archive().delay_ms_for_tests()};
  if (document.archive().disk_cache_mib() != 0)
    config.archive.disk_cache_mib = document.archive().disk_cache_mib();
  const std::string& url = config.archive.url;
  if (!url.starts_with("file:/") && !url.starts_with("/") && !url.starts_with("s3://"))
    findings.Wrong("archive.url", "must be file:/folder or s3://bucket/prefix");
  if (config.archive.key_path.empty()) findings.Wrong("archive.key_file", "is required");
}

void ReadProxies(const cluster::Door& https, NodeConfig& config, Findings& findings) {
  config.trusted_proxies.assign(https.trusted_proxies().begin(), https.trusted_proxies().end());
  for (const std::string& given : https.public_origins()) {
    config.public_origins.push_back(
        absl::AsciiStrToLower(absl::StripSuffix(absl::StripSuffix(given, "/"), ":443")));
    if (!IsHttpsOrigin(config.public_origins.back()))
      findings.Wrong("https.public_origins",
                     "each must be https://HOST or https://HOST:PORT, without a path");
  }
}

void ReadOthers(const cluster::NodeDocument& document, NodeConfig& config, Findings& findings) {
  ReadProxies(document.https(), config, findings);
  ReadSigningSecret(document, config, findings);
  config.client_ca_path = findings.PathIfAny(document.https().client_ca());
  for (int i = 0; i < document.issuers_size(); ++i)
    config.issuers.push_back(ReadIssuer(document.issuers(i), absl::StrCat("issuers[", i, "]"), findings));
  const cluster::WebhookReach& reach = document.webhooks();
  config.webhooks.allowed_networks.assign(reach.allowed_networks().begin(), reach.allowed_networks().end());
  config.webhooks.allowed_hosts.assign(reach.allowed_hosts().begin(), reach.allowed_hosts().end());
  for (uint32_t port : reach.allowed_ports())
    config.webhooks.allowed_ports.push_back(
        static_cast<uint16_t>(findings.Number("webhooks.allowed_ports", port, 1, UINT16_MAX)));
  config.webhooks.ca_path = findings.PathIfAny(reach.ca_file());
  config.webhooks.loopback_for_tests = reach.loopback_for_tests();
  config.webhooks.faster_for_tests = std::max(reach.faster_for_tests(), uint32_t{1});
  config.webhooks.events_kept_for_tests = reach.events_kept_for_tests();
  config.traces.headers_path = findings.PathIfAny(document.traces().headers_file());
  config.traces.endpoint = document.traces().endpoint();
  const std::string& endpoint = config.traces.endpoint;
  if (document.has_traces() && !endpoint.starts_with("http://") && !endpoint.starts_with("https://"))
    findings.Wrong("traces.endpoint", "must be an address such as http://collector:4318/v1/traces");
  config.traces.ca_path = findings.PathIfAny(document.traces().ca_file());
  if (document.traces().one_in() != 0) config.traces.one_in = document.traces().one_in();
}

bool IsLoopback(std::string_view host) {
  return host == "localhost" || host == "::1" || host.starts_with("127.");
}

/// `peer_host`: where the other nodes find this one.
std::string ReadAdvertised(const std::string& text, std::string_view peer_host, Findings& findings) {
  if (text.empty()) return "";
  const absl::StatusOr<HostPort> address = HostPort::Parse(text);
  if (!address.ok() || address->port == 0 || address->host == "0.0.0.0" || address->host == "::") {
    findings.Wrong("https.advertise",
                   "must be the host:port at which clients reach this node, without https://");
    return "";
  }
  if (IsLoopback(address->host) && !IsLoopback(peer_host))
    findings.Wrong("https.advertise",
                   "is a loopback address, which would send clients to their own machine: use this node's "
                   "host name or address");
  return address->Format();
}

bool IsWithin(const std::string& path, const std::string& folder) {
  if (folder.empty()) return false;
  const auto real = [](const std::string& name) {
    std::error_code error;
    const std::filesystem::path whole = std::filesystem::absolute(name, error);
    const std::filesystem::path resolved = std::filesystem::weakly_canonical(whole, error);
    return ((error ? whole : resolved) / "").string();
  };
  return real(path).starts_with(real(folder));
}

/// A key file that is copied with what it opens would outlive every destruction.
void ReadKeyStore(const cluster::NodeDocument& document, NodeConfig& config, Findings& findings) {
  const bool mirrors = !document.key_mirror_dir().empty() || !document.key_mirror_key_file().empty();
  if (document.master_key_file().empty() && !mirrors) return;
  const auto outside = [&](std::string_view key, const std::string& value) {
    std::string path = findings.Path(key, value);
    if (IsWithin(path, config.data_dir)) findings.Wrong(key, "must be outside data_dir");
    if (IsWithin(path, config.key_mirror_dir)) findings.Wrong(key, "must be outside key_mirror_dir");
    return path;
  };
  if (mirrors) {
    config.key_mirror_dir = outside("key_mirror_dir", document.key_mirror_dir());
    config.key_mirror_key_path = outside("key_mirror_key_file", document.key_mirror_key_file());
  }
  config.master_key_path = outside("master_key_file", document.master_key_file());
  if (config.master_key_path == config.key_mirror_key_path)
    findings.Wrong("key_mirror_key_file", "must not be the same file as master_key_file");
}

NodeConfig ReadConfig(const cluster::NodeDocument& document, Findings& findings) {
  NodeConfig config;
  config.genesis_path = findings.Path("genesis", document.genesis());
  config.node = document.node();
  config.data_centre = document.data_centre();
  if (config.node.empty()) findings.Text("data_centre", document.data_centre());
  config.machine = document.machine();
  if (!IsMachineLabel(config.machine))
    findings.Wrong("machine", "must have at most 255 visible ASCII characters, without spaces");
  config.data_dir = findings.Path("data_dir", document.data_dir());

  findings.Address("https.listen", document.https().listen(), config.https);
  config.https.certificate_path = findings.Path("https.certificate", document.https().certificate());
  config.https.private_key_path = findings.Path("https.private_key", document.https().private_key());

  if (!document.peers().listen().empty()) {
    findings.Address("peers.listen", document.peers().listen(), config.peers);
  }
  config.peers.certificate_path = findings.Path("peers.certificate", document.peers().certificate());
  config.peers.private_key_path = findings.Path("peers.private_key", document.peers().private_key());
  config.peer_ca_path = findings.Path("peers.ca", document.peers().ca());

  if (!document.signing_key().empty())
    config.signing_key_path = findings.Path("signing_key", document.signing_key());
  ReadKeyStore(document, config, findings);
  ReadArchive(document, config, findings);
  ReadOthers(document, config, findings);

  for (int i = 0; i < document.api_keys_size(); ++i) {
    config.api_keys.push_back(ReadApiKey(document.api_keys(i), absl::StrCat("api_keys[", i, "]"), findings));
  }
  const auto memory = [&findings](const char* name, uint32_t mib, uint32_t least) {
    return mib == 0 ? 0 : size_t{findings.Number(name, mib, least, kMemoryMibMax)} << 20;
  };
  config.checkpoint_commands_for_tests = document.checkpoint_commands_for_tests();
  config.undelete_ms_for_tests = document.undelete_ms_for_tests();
  config.memory_bytes = memory("memory_mib", document.memory_mib(), kMemoryMibMin);
  config.memory_budget_bytes = memory("memory_budget_mib", document.memory_budget_mib(), kEngineMemoryMibMin);
  config.memory_dir = document.memory_dir();
  config.nodes_on_machine =
      findings.Number("nodes_on_machine", std::max(document.nodes_on_machine(), 1u), 1, limits::kNodesMax);
  uint32_t min_free = document.min_free_mib() == 0 ? kMinFreeMibDefault : document.min_free_mib();
  config.min_free_bytes = uint64_t{findings.Number("min_free_mib", min_free, kMinFreeMibMin, kMinFreeMibMax)}
                          << 20;
  config.api_threads = document.api_threads() == 0
                           ? 1
                           : findings.Number("api_threads", document.api_threads(), 1, kApiThreadsMax);
  config.connections_max =
      document.connections_max() == 0
          ? 0
          : findings.Number("connections_max", document.connections_max(), kConnectionsMin, kConnectionsMost);
  std::string level = document.log_level().empty() ? "info" : document.log_level();
  std::optional<LogLevel> known = LogLevelFromName(level);
  if (!known.has_value()) findings.Wrong("log_level", "must be debug, info, warn or error");
  config.log_level = known.value_or(LogLevel::kInfo);
  const std::string& format = document.log_format();
  if (!format.empty() && format != "text" && format != "json")
    findings.Wrong("log_format", "must be text or json");
  if (format == "json") config.log_format = LogFormat::kJson;
  if (document.has_stop_notice_ms())
    config.stop_notice_ms = findings.Number("stop_notice_ms", document.stop_notice_ms(), 0, kStopNoticeMsMax);
  return config;
}

/// This node as the creation document has it, or as one that joins later.
Member FindSelf(const NodeConfig& config, const Genesis& genesis, Findings& findings) {
  if (config.node.empty()) {
    std::vector<const Member*> there = genesis.InDataCentre(config.data_centre);
    if (there.size() == 1) return *there[0];
    if (there.empty()) {
      findings.Wrong("data_centre",
                     absl::StrCat("\"", config.data_centre, "\" is not in ", config.genesis_path,
                                  "; if this node joins later, set \"node\" to its name"));
    } else {
      findings.Wrong("node", absl::StrCat("data centre ", config.data_centre,
                                          " has several nodes: set this key to the name of one of them"));
    }
    return {};
  }
  if (const Member* self = genesis.FindNode(config.node)) {
    if (!config.data_centre.empty() && config.data_centre != self->data_centre) {
      findings.Wrong("data_centre", absl::StrCat(config.node, " is in ", self->data_centre));
    }
    return *self;
  }
  if (!IsNodeName(config.node)) findings.Wrong("node", "must be 1..32 letters, digits, '-' or '_'");
  if (!IsNodeName(config.data_centre))
    findings.Wrong("data_centre",
                   "is required for a node that joins later, and must be 1..32 letters, digits, '-' or '_'");
  return Member{ReplicaId{}, config.node, config.data_centre, ""};
}

}  // namespace

absl::StatusOr<std::pair<std::string, uint16_t>> ParseHostPort(std::string_view address) {
  size_t colon = address.rfind(':');
  uint32_t port = 0;
  if (colon == std::string_view::npos || colon == 0 ||
      !absl::SimpleAtoi(ToAbsl(address.substr(colon + 1)), &port) || port > UINT16_MAX) {
    return absl::InvalidArgumentError(absl::StrCat("\"", ToAbsl(address), "\" is not host:port"));
  }
  std::string_view host = address.substr(0, colon);
  const bool bracketed =
      host.front() == '[' && host.back() == ']';  // an IPv6 address (RFC 3986, section 3.2.2)
  if (bracketed) host = host.substr(1, host.size() - 2);
  if (host.empty() || (bracketed && host.find(':') == std::string_view::npos)) {
    return absl::InvalidArgumentError(absl::StrCat("\"", ToAbsl(address), "\" is not host:port"));
  }
  return std::pair(std::string(host), static_cast<uint16_t>(port));
}

std::string KeysThatNeedARestart(const NodeConfig& started, const NodeConfig& now) {
  std::string keys;
  const auto note = [&](const char* key, const auto& before, const auto& after) {
    if (before != after) absl::StrAppend(&keys, keys.empty() ? "" : " ", key);
  };
  const auto of = [](const DoorConfig& door) {
    return std::tie(door.host, door.port, door.certificate_path, door.private_key_path);
  };
  note("genesis", started.genesis_path, now.genesis_path);
  note("node", started.node, now.node);
  note("data_centre", started.data_centre, now.data_centre);
  note("machine", started.machine, now.machine);
  note("data_dir", started.data_dir, now.data_dir);
  note("https", of(started.https), of(now.https));
  note("peers", of(started.peers), of(now.peers));
  note("peers.ca", started.peer_ca_path, now.peer_ca_path);
  note("signing_key", started.signing_key_path, now.signing_key_path);
  note("checkpoint_commands_for_tests", started.checkpoint_commands_for_tests,
       now.checkpoint_commands_for_tests);
  note("undelete_ms_for_tests", started.undelete_ms_for_tests, now.undelete_ms_for_tests);
  note("memory_mib", started.memory_bytes, now.memory_bytes);
  note("memory_budget_mib", started.memory_budget_bytes, now.memory_budget_bytes);
  note("memory_dir", started.memory_dir, now.memory_dir);
  note("nodes_on_machine", started.nodes_on_machine, now.nodes_on_machine);
  note("min_free_mib", started.min_free_bytes, now.min_free_bytes);
  note("api_threads", started.api_threads, now.api_threads);
  note("https.advertise", started.advertise, now.advertise);
  note("log_format", started.log_format, now.log_format);
  note("stop_notice_ms", started.stop_notice_ms, now.stop_notice_ms);
  note("master_key_file", started.master_key_path, now.master_key_path);
  note("key_mirror_dir", started.key_mirror_dir, now.key_mirror_dir);
  note("key_mirror_key_file", started.key_mirror_key_path, now.key_mirror_key_path);
  note((now.door_key_path.empty() ? started : now).door_key_name, started.door_key_path, now.door_key_path);
  note("issuers", started.issuers, now.issuers);
  note("webhooks", started.webhooks, now.webhooks);
  note("traces", started.traces, now.traces);
  note("archive", started.archive, now.archive);
  return keys;
}

absl::StatusOr<NodeSetup> LoadNodeSetup(const std::string& path) {
  absl::StatusOr<std::string> json = ReadTextFile(path);
  if (!json.ok()) return json.status();
  cluster::NodeDocument document;
  if (absl::Status parsed = ParseJsonDocument(*json, path, document); !parsed.ok())
    return absl::InvalidArgumentError(
        absl::StrCat(parsed.message(), "; `ledgerd --help-config` lists the valid keys"));

  Findings findings(path, *json, std::filesystem::path(path).parent_path());
  NodeSetup setup;
  setup.config_path = path;
  setup.config = ReadConfig(document, findings);
  if (!findings.status().ok()) return findings.status();

  absl::StatusOr<std::string> genesis_json = ReadTextFile(setup.config.genesis_path);
  if (!genesis_json.ok()) return genesis_json.status();
  absl::StatusOr<Genesis> genesis = ParseGenesis(*genesis_json, setup.config.genesis_path);
  if (!genesis.ok()) return genesis.status();
  setup.genesis = *std::move(genesis);

  setup.self = FindSelf(setup.config, setup.genesis, findings);
  if (setup.config.peers.host.empty()) {
    findings.Address("peers.listen", setup.self.peer_address, setup.config.peers);
  }
  const absl::StatusOr<HostPort> peer = HostPort::Parse(setup.self.peer_address);
  setup.config.advertise = ReadAdvertised(document.https().advertise(),
                                          peer.ok() ? peer->host : setup.config.peers.host, findings);
  if (!findings.status().ok()) return findings.status();
  return setup;
}

}  // namespace paxledger
