#include "ops/ledgerd/door_aids.h"

#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "absl/strings/str_cat.h"
#include "cluster/json_document.h"
#include "cluster/settings.h"
#include "ops/ledgerd/descriptors.h"
#include "services/auth/client_certificate.h"
#include "services/auth/providers.h"
#include "services/auth/scopes.h"
#include "services/tracing/collector_headers.h"

namespace paxledger {
namespace {

/// Those of the creation document too: the directory does not repeat their addresses.
std::vector<std::string> HostsOfNodes(std::vector<std::string> addresses, const ClusterService& service) {
  if (const std::shared_ptr<const FleetView> fleet = service.fleet()) {
    for (const NodeEntry& node : fleet->directory.nodes)
      addresses.insert(addresses.end(), {node.peer_address, node.https_address});
  }
  std::vector<std::string> hosts;
  for (const std::string& address : addresses) {
    if (auto parsed = ParseHostPort(address); parsed.ok()) hosts.push_back(std::move(parsed->first));
  }
  return hosts;
}

OutboundOptions OutboundOptionsOf(const NodeSetup& setup, const ClusterService& service) {
  const WebhookReachConfig& reach = setup.config.webhooks;
  std::vector<std::string> addresses = {setup.config.advertise};
  for (const Member& member : setup.genesis.members) addresses.push_back(member.peer_address);
  return {.allowed_networks = reach.allowed_networks,
          .allowed_hosts = reach.allowed_hosts,
          .allowed_ports = reach.allowed_ports,
          .loopback_for_tests = reach.loopback_for_tests,
          .ca_file = reach.ca_path,
          .nodes = [addresses, &service] { return HostsOfNodes(addresses, service); },
          .under_way_max = DescriptorPlan::OutgoingMax(RaiseDescriptorLimit())};
}

void OverridePreset(const TokenProfileConfig& given, TokenProfile* profile) {
  const auto replace = [](const auto& value, auto& setting) {
    if (!value.empty()) setting = value;
  };
  replace(given.token_types, profile->token_types);
  replace(given.type_claim, profile->type_claim);
  replace(given.type_value, profile->type_value);
  replace(given.subject_claim, profile->subject_claim);
  replace(given.client_id_claims, profile->client_id_claims);
  replace(given.token_id_claim, profile->token_id_claim);
  replace(given.scope_claims, profile->scope_claims);
  if (!given.scope_claims.empty()) profile->scope_arrays = true;
  profile->token_id_optional = given.token_id_optional.value_or(profile->token_id_optional);
  profile->scope_prefix = given.scope_prefix.value_or(profile->scope_prefix);
  profile->audience_optional = given.audience_optional.value_or(profile->audience_optional);
}

absl::Status ReadTrustedProxies(const NodeConfig& config, std::vector<IpNetwork>* networks) {
  for (const std::string& text : config.trusted_proxies) {
    const std::optional<IpNetwork> network = IpNetwork::Parse(text);
    if (!network.has_value())
      return absl::InvalidArgumentError(absl::StrCat(
          "https.trusted_proxies: '", text, "' is not an IP address or a network such as 10.1.0.0/16"));
    networks->push_back(*network);
  }
  return absl::OkStatus();
}

/// `issuers` are those of `config`, in order.
std::vector<ConsoleSignIn> SignInsOf(const NodeConfig& config, std::vector<IssuerOptions>* issuers) {
  std::vector<ConsoleSignIn> sign_ins;
  for (size_t i = 0; i < issuers->size(); ++i) {
    const IssuerConfig& one = config.issuers[i];
    if (one.console_client_id.empty()) continue;
    sign_ins.push_back({one.name, one.issuer, one.console_client_id, one.console_scope,
                        one.console_parameters, one.console_origins});
    IssuerOptions& issuer = (*issuers)[i];
    ApplySignInPreset(one.profile.provider, &issuer, &sign_ins.back());
    if (!one.profile.scope_claims.empty()) issuer.profile.client_with_roles.clear();
  }
  return sign_ins;
}

absl::StatusOr<std::vector<IssuerOptions>> IssuersOf(const NodeConfig& config) {
  std::vector<IssuerOptions> issuers;
  issuers.reserve(config.issuers.size());
  for (const IssuerConfig& one : config.issuers) {
    issuers.push_back({one.name, one.issuer, one.audience, one.key_set_path, one.key_set_url, one.ca_path,
                       one.rights, one.ledgers, one.life_s_max, one.outage_s_max, one.reread_s,
                       one.reread_s_min});
    IssuerOptions& issuer = issuers.back();
    if (const absl::Status preset = ApplyProviderPreset(one.profile.provider, &issuer); !preset.ok())
      return absl::InvalidArgumentError(absl::StrCat("issuer ", one.name, ": ", preset.message()));
    OverridePreset(one.profile, &issuer.profile);
    if (one.profile.has_life_s_max) issuer.life_s_max = one.life_s_max;
  }
  return issuers;
}

absl::StatusOr<std::string> ReadCollectorHeaders(const std::string& path) {
  if (path.empty()) return std::string();
  absl::StatusOr<std::string> text = ReadTextFile(path);
  if (text.ok()) text = ParseCollectorHeaders(*text);
  if (text.ok()) return text;
  return absl::InvalidArgumentError(
      absl::StrCat("traces.headers_file ", path, ": ", text.status().message()));
}

absl::Status CheckRights(const IssuerConfig& issuer) {
  absl::Status status = ReadRights(issuer.rights).status();
  if (!std::ranges::all_of(issuer.ledgers, IsLedgerPattern))
    status = absl::InvalidArgumentError(
        "an invalid entry in ledgers: use a ledger name, or a pattern such as \"shop-*\" or \"*\"");
  if (status.ok()) return status;
  return absl::InvalidArgumentError(absl::StrCat("issuer '", issuer.name, "' has ", status.message()));
}

}  // namespace

absl::Status DoorAids::Lend(const NodeSetup& setup, const ClusterService& service, Clock& clock,
                            Metrics& metrics, ApiServerOptions* options) {
  const NodeConfig& config = setup.config;
  if (absl::Status read = ReadTrustedProxies(config, &options->trusted_proxies); !read.ok()) return read;
  if (!config.client_ca_path.empty()) {
    if (absl::Status apart = CheckClientAuthority(config.client_ca_path, config.peer_ca_path); !apart.ok())
      return apart;
  }
  for (const IssuerConfig& issuer : config.issuers) {
    if (absl::Status sound = CheckRights(issuer); !sound.ok()) return sound;
  }
  if (!config.door_key_path.empty()) {
    absl::StatusOr<DoorKey> key = DoorKey::Read(config.door_key_path);
    if (!key.ok()) return key.status();
    key_ = std::make_unique<DoorKey>(*std::move(key));
    metrics.gauge(absl::StrCat("paxledger_signing_secret_info{fingerprint=\"", key_->id(), "\"}")).Set(1);
  }
  absl::StatusOr<std::unique_ptr<Outbound>> outbound = Outbound::Create(OutboundOptionsOf(setup, service));
  if (!outbound.ok()) return outbound.status();
  outbound_ = *std::move(outbound);
  if (!config.issuers.empty()) {
    absl::StatusOr<std::vector<IssuerOptions>> issuers = IssuersOf(config);
    if (!issuers.ok()) return issuers.status();
    options->console_sign_ins = SignInsOf(config, &*issuers);
    tokens_ = std::make_unique<TokenVerifier>(*std::move(issuers), config.data_dir + "/key-sets",
                                              outbound_.get(), clock);
    if (absl::Status started = tokens_->Start(); !started.ok()) return started;
  }
  absl::StatusOr<std::string> headers = ReadCollectorHeaders(config.traces.headers_path);
  if (!headers.ok()) return headers.status();
  tracer_ = std::make_unique<Tracer>(
      TracerOptions{config.traces.endpoint, config.traces.ca_path, setup.self.name, setup.self.data_centre,
                    config.traces.endpoint.empty() ? 0 : config.traces.one_in, *std::move(headers)},
      *outbound_, clock, metrics);
  options->client_ca_path = config.client_ca_path;
  options->door_key = key_.get();
  options->outbound = outbound_.get();
  options->tokens = tokens_.get();
  options->tracer = tracer_.get();
  options->public_origins = config.public_origins;
  options->webhooks.faster_for_tests = config.webhooks.faster_for_tests;
  return absl::OkStatus();
}

void DoorAids::Stop() {
  if (tokens_ != nullptr) tokens_->Stop();
  if (outbound_ != nullptr) outbound_->Stop();
}

}  // namespace paxledger
