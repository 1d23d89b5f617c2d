#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "absl/status/statusor.h"
#include "base/digest.h"
#include "base/log.h"
#include "cluster/genesis.h"

namespace paxledger {

/// Where a node listens, and the PEM files that it shows.
struct DoorConfig {
  std::string host;
  uint16_t port = 0;
  std::string certificate_path;
  std::string private_key_path;
};

/// A client that may call. The key itself is kept nowhere.
struct ApiKeyConfig {
  std::string name;
  Digest sha256;
  std::vector<std::string> scopes;     // "*" is all
  std::vector<std::string> ledgers{};  // empty: all
  std::string person{};
  int64_t expires_us = 0;  // 0: never
  uint32_t rate = 0;
  uint32_t burst = 0;
};

/// What an issuer's entry says about the form of its tokens. An empty value keeps the provider's preset.
struct TokenProfileConfig {
  std::string provider;
  std::vector<std::string> token_types;
  std::string type_claim;
  std::string type_value;
  std::string subject_claim;
  std::vector<std::string> client_id_claims;
  std::string token_id_claim;
  std::optional<bool> token_id_optional;
  std::vector<std::string> scope_claims;
  std::optional<std::string> scope_prefix;
  std::optional<bool> audience_optional;
  bool has_life_s_max = false;
  friend bool operator==(const TokenProfileConfig&, const TokenProfileConfig&) = default;
};

/// As node_config.proto describes them.
struct IssuerConfig {
  std::string name;
  std::string issuer;
  std::string audience;
  std::string key_set_path;
  std::string key_set_url;
  std::string ca_path;
  std::vector<std::string> rights;
  std::vector<std::string> ledgers;
  uint32_t life_s_max = 3600;
  uint32_t outage_s_max = 86'400;
  uint32_t reread_s = 300;
  uint32_t reread_s_min = 30;
  TokenProfileConfig profile{};
  std::string console_client_id{};
  std::string console_scope{};
  std::string console_parameters{};
  std::vector<std::string> console_origins{};
  friend bool operator==(const IssuerConfig&, const IssuerConfig&) = default;
};
struct WebhookReachConfig {
  std::vector<std::string> allowed_networks;
  std::vector<std::string> allowed_hosts;
  std::vector<uint16_t> allowed_ports;
  std::string ca_path;
  bool loopback_for_tests = false;
  uint32_t faster_for_tests = 1;
  uint32_t events_kept_for_tests = 0;
  friend bool operator==(const WebhookReachConfig&, const WebhookReachConfig&) = default;
};
struct CollectorConfig {
  std::string endpoint;  // empty: there is none
  std::string ca_path;
  uint32_t one_in = 1000;
  std::string headers_path{};
  friend bool operator==(const CollectorConfig&, const CollectorConfig&) = default;
};

struct ArchiveConfig {
  std::string url;  // empty: the node has no archive
  std::string key_path;
  uint32_t delay_ms_for_tests = 0;  // 0: the usual
  uint32_t disk_cache_mib = 16'384;
  friend bool operator==(const ArchiveConfig&, const ArchiveConfig&) = default;
};

/// The configuration of one node. Paths are absolute, or relative to the process.
struct NodeConfig {
  std::string genesis_path;
  std::string node;         // its name; empty: the only one of the data centre
  std::string data_centre;  // empty: that of the node
  std::string data_dir;
  DoorConfig https;
  DoorConfig peers;
  std::string peer_ca_path;
  std::vector<ApiKeyConfig> api_keys;
  size_t memory_bytes = 0;                     // for the node and caches; 0: a share of what the machine has
  uint32_t checkpoint_commands_for_tests = 0;  // 0: by the size of the memory
  uint32_t undelete_ms_for_tests = 0;          // 0: 30 days
  size_t memory_budget_bytes = 0;              // of them; 0: a share
  std::string memory_dir;                      // empty: the usual ones
  uint32_t nodes_on_machine = 1;               // they share its memory
  uint64_t min_free_bytes = 0;  // on the disk of the data directory, below which nothing is written
  LogLevel log_level = LogLevel::kInfo;
  size_t api_threads = 1;
  size_t connections_max = 0;    // of clients; 0: as many as the machine allows, within reason
  std::string signing_key_path;  // empty: the data centre has none
  std::string advertise;         // host:port; empty: clients are told of none
  LogFormat log_format = LogFormat::kText;
  uint32_t stop_notice_ms = 5000;
  std::string master_key_path;  // empty: the node keeps no keys of personal data
  std::string key_mirror_dir;   // empty: it keeps no mirror of them
  std::string key_mirror_key_path;
  std::string door_key_path;   // empty: it has none
  std::string client_ca_path;  // empty: no client is asked for a certificate
  std::vector<std::string> trusted_proxies;
  std::vector<std::string> public_origins;            // as browsers spell them
  const char* door_key_name = "signing_secret_file";  // the key under which the file gave `door_key_path`
  std::vector<IssuerConfig> issuers;
  WebhookReachConfig webhooks;
  CollectorConfig traces;
  ArchiveConfig archive;
  std::string machine;  // empty: the node has a machine of its own
};

/// A node's configuration and the cluster that it names.
struct NodeSetup {
  std::string config_path;
  NodeConfig config;
  Genesis genesis;
  /// As in the creation document. Of a node that joined later: number 0 and no address.
  Member self;
  /// What is in the data directory may be of the number that the node had before.
  bool keeps_data = false;
  /// Of the command line: peers to ask before those of the creation document, and whether the cluster's settings are ignored.
  std::vector<std::string> seeds{};
  bool default_settings = false;
};

/// Reads the configuration at `path` and the genesis document that it names.
/// Errors: kInvalidArgument     a wrong or missing key, a wrong value; the text names file and key
///         kFailedPrecondition  the genesis document is of a newer format or protocol
///         kNotFound, kPermissionDenied, kUnavailable  a file cannot be read
absl::StatusOr<NodeSetup> LoadNodeSetup(const std::string& path);

/// Splits "host:port"; an IPv6 address may stand in brackets, which are left out.
/// Errors: kInvalidArgument
absl::StatusOr<std::pair<std::string, uint16_t>> ParseHostPort(std::string_view address);

/// The keys in which `now` differs from what a node was started with, and which it cannot take over, with blanks between.
std::string KeysThatNeedARestart(const NodeConfig& started, const NodeConfig& now);

}  // namespace paxledger
