#include "ops/ledgerd/setup/setup_folder.h"

#include <algorithm>
#include <cstdio>
#include <filesystem>
#include <utility>

#include "absl/strings/ascii.h"
#include "absl/strings/str_cat.h"
#include "absl/strings/str_join.h"
#include "absl/strings/substitute.h"
#include "audit/proof/signing.h"
#include "base/bytes.h"
#include "base/digest.h"
#include "base/durable_file.h"
#include "base/node_name.h"
#include "cluster/json_document.h"
#include "ops/ledgerd/setup/certificate_authority.h"
#include "ops/ledgerd/setup/new_file.h"
#include "ops/ledgerd/setup/shell_word.h"
#include "replication/net/tls_setup.h"

namespace paxledger {
namespace {

namespace fs = std::filesystem;

constexpr int kAuthorityDays = 3650;
constexpr uintmax_t kSetupFileBytesMax = 1 << 20;
constexpr char kConfigFile[] = "ledgerd.json";

// $0: the endpoints, quoted for a shell.
constexpr char kEnvironment[] = R"script(#!/usr/bin/env bash
# Points ledgerctl at this cluster. Source this file, or run one command with it: ./env.sh ledgerctl status
# `ledgerd setup` overwrites this file.
paxledger_folder=$$(CDPATH='' cd -- "$$(dirname -- "$${BASH_SOURCE[0]:-$$0}")" && pwd)
export PAXLEDGER_ENDPOINTS=$0
export PAXLEDGER_CA="$$paxledger_folder/ca.pem" PAXLEDGER_API_KEY_FILE="$$paxledger_folder/operator.key"
unset PAXLEDGER_API_KEY paxledger_folder
if ! (return 0 2>/dev/null); then exec "$$@"; fi
)script";

enum class Existing : uint8_t { kKeep, kRenew };

bool IsPresent(const std::string& path) {
  std::error_code error;
  return fs::exists(path, error);
}

/// Every file gets mode 600, because any that an operator added may be a secret.
absl::Status WriteIfMissing(const std::string& path, const std::string& text) {
  return IsPresent(path) ? absl::OkStatus() : WriteNewFile(path, text, 0600);
}

absl::StatusOr<std::string> ReadOrCreate(const std::string& path, const std::string& text) {
  if (absl::Status written = WriteIfMissing(path, text); !written.ok()) return written;
  return ReadTextFile(path);
}

std::string ContentOf(const SetupNode& node, const std::string& name) {
  const auto found = node.files.find(name);
  return found == node.files.end() ? "" : found->second;
}

absl::StatusOr<std::vector<fs::path>> ListFolder(const std::string& path) {
  std::error_code error;
  std::vector<fs::path> entries(fs::directory_iterator(path, error), fs::directory_iterator{});
  if (error) return absl::InternalError(absl::StrCat("cannot list ", path, ": ", error.message()));
  std::ranges::sort(entries);
  return entries;
}

absl::Status ReadNodeFiles(const std::string& path, SetupNode& node) {
  const absl::StatusOr<std::vector<fs::path>> entries = ListFolder(path);
  if (!entries.ok()) return entries.status();
  for (const fs::path& entry : *entries) {
    const std::string name = entry.filename();
    const auto belongs_to = [&](const std::string& key_file) {
      const std::string key_name = fs::path(key_file).filename();
      return !key_name.empty() && (name == key_name || name.starts_with(key_name + "."));
    };
    std::error_code error;
    if (!fs::is_regular_file(entry, error) || name.ends_with(".new") ||
        belongs_to(node.config.master_key_file()) || belongs_to(node.config.key_mirror_key_file()))
      continue;
    if (fs::file_size(entry, error) > kSetupFileBytesMax)
      return absl::FailedPreconditionError(
          absl::StrCat(entry.string(), " is larger than 1 MiB. Move it out of the node's folder"));
    absl::StatusOr<std::string> text = fs::is_empty(entry, error) ? std::string() : ReadTextFile(entry);
    if (!text.ok()) return text.status();
    node.files[name] = *std::move(text);
  }
  return absl::OkStatus();
}

absl::StatusOr<SetupNode> ReadNode(const fs::path& folder, const Genesis& genesis) {
  const std::string path = folder / kConfigFile;
  const absl::StatusOr<std::string> json = ReadTextFile(path);
  if (!json.ok()) return json.status();
  SetupNode node;
  const auto wrong = [&](absl::string_view why) {
    return absl::FailedPreconditionError(absl::StrCat(path, ": ", why));
  };
  if (absl::Status parsed = ParseJsonDocument(*json, path, node.config); !parsed.ok())
    return absl::FailedPreconditionError(parsed.message());
  const cluster::NodeDocument& config = node.config;
  const std::string name = config.node().empty() ? config.data_centre() : config.node();
  const Member* member = genesis.FindNode(name);
  const std::string data_centre = member == nullptr ? config.data_centre() : member->data_centre;
  if (name != folder.filename().string() || !IsNodeName(name) || !IsNodeName(data_centre))
    return wrong("\"node\" must be the name of its folder, and \"data_centre\" must be set");
  if (config.genesis() != "genesis.json" || config.peers().ca() != "ca.pem" ||
      config.peers().certificate() != "peer.pem" || config.peers().private_key() != "peer.key" ||
      config.https().certificate() != "https.pem" || config.https().private_key() != "https.key")
    return wrong(
        "this command needs the file names genesis.json, ca.pem, peer.pem, peer.key, https.pem and "
        "https.key");
  const absl::StatusOr<HostPort> https = HostPort::Parse(config.https().advertise());
  const absl::StatusOr<std::string> host = CanonicalHost(https.ok() ? https->host : "");
  if (!host.ok()) return wrong("set https.advertise to the node's host:port");
  const bool uses_default = config.peers().listen().empty() && member != nullptr;
  const absl::StatusOr<HostPort> peer =
      HostPort::Parse(uses_default ? member->peer_address : config.peers().listen());
  if (!peer.ok()) return wrong("set peers.listen to address:port");
  node.spec = {name,
               data_centre,
               *host,
               https->port,
               peer->port,
               config.machine(),
               std::max(config.nodes_on_machine(), 1u)};
  if (absl::Status read = ReadNodeFiles(folder, node); !read.ok()) return read;
  return node;
}

std::string ListenAddress(const std::string& host, const SetupNode& model, const NodeFileOptions& options) {
  if (!options.listen.empty()) return options.listen;
  const bool is_ipv4 = host.find_first_not_of("0123456789.") == std::string::npos;
  if (host == "localhost") return "127.0.0.1";
  if (host == "::1" || (is_ipv4 && host.starts_with("127."))) return host;
  // Not the host's own address, which can belong to a NAT gateway.
  const bool needs_ipv6 =
      host.find(':') != std::string::npos || (!is_ipv4 && model.config.https().listen().starts_with("[::]"));
  return needs_ipv6 ? "::" : "0.0.0.0";
}

cluster::NodeDocument ConfigFor(const Genesis& genesis, const NodeSpec& spec, const SetupNode& model,
                                const NodeFileOptions& options) {
  cluster::NodeDocument config = model.config;
  config.set_node(spec.name);
  config.set_data_centre(spec.data_centre);
  const bool same_node = spec.name == model.spec.name;
  const bool same_addresses = same_node && EndpointOf(spec) == EndpointOf(model.spec) &&
                              spec.peer_port == model.spec.peer_port && options.listen.empty();
  if (!same_addresses || config.peers().listen().empty()) {
    const std::string address = ListenAddress(spec.host, model, options);
    config.mutable_https()->set_listen(HostPort{address, spec.https_port}.Format());
    config.mutable_https()->set_advertise(HostPort{spec.host, spec.https_port}.Format());
    config.mutable_peers()->set_listen(HostPort{address, spec.peer_port}.Format());
  }
  FitToMachine(spec, model.spec, options.machine_memory_mib, config);
  // A mirror belongs to one node. An erasure in a drill must never reach the mirror of the real cluster.
  if (!same_node || genesis.books().drill) {
    config.clear_key_mirror_dir();
    config.clear_key_mirror_key_file();
  }
  if (spec.data_centre != model.spec.data_centre) config.set_signing_key("signing.key");
  return config;
}

/// The node's host, and the names that the model's certificate has besides the model's host.
std::vector<std::string> HttpsNames(const NodeSpec& spec, const SetupNode& model,
                                    const NodeFileOptions& options) {
  std::vector<std::string> others = Summarise(ContentOf(model, "https.pem")).names;
  std::erase(others, model.spec.host);
  std::vector<std::string> names = {spec.host};
  for (const std::string& name : options.https_names.value_or(others)) {
    if (std::ranges::find(names, name) == names.end()) names.push_back(name);
  }
  return names;
}

bool HasExternalHttpsCertificate(const SetupFolder& folder, const SetupNode& node) {
  const std::string certificate = ContentOf(node, "https.pem");
  const std::string issuers = ContentOf(node, "ca.pem") + ReadTextFile(folder.path + "/ca.pem").value_or("");
  return !Summarise(certificate).expires.empty() && !IsIssuedBy(certificate, issuers);
}

/// Writes `stem`.key if it is missing, and `stem`.pem.
absl::Status WriteCertificate(const SetupFolder& folder, const std::string& stem,
                              const CertificateRequest& request, Existing existing) {
  const std::string path = stem + ".pem";
  if (existing == Existing::kKeep && IsPresent(path)) return absl::OkStatus();
  const absl::StatusOr<std::string> key = ReadOrCreate(stem + ".key", NewPrivateKey());
  if (!key.ok()) return key.status();
  const std::string names = absl::StrJoin(request.names, ", ");
  if (!IsPresent(folder.path + "/ca.key")) {
    std::printf("%s: not issued, because there is no ca.key. Get it from your CA, for %s\n", path.c_str(),
                names.c_str());
    return absl::OkStatus();
  }
  const absl::StatusOr<std::string> ca_key = ReadTextFile(folder.path + "/ca.key");
  const absl::StatusOr<std::string> ca = ReadTextFile(folder.path + "/ca.pem");
  if (!ca_key.ok() || !ca.ok()) return ca.ok() ? ca_key.status() : ca.status();
  const absl::StatusOr<std::string> certificate = IssueCertificate({*ca_key, *ca}, *key, request);
  if (!certificate.ok())
    return absl::FailedPreconditionError(absl::StrCat("cannot issue ", path, ": ",
                                                      certificate.status().message(),
                                                      ". Correct the file, and run this command again"));
  if (absl::Status written = ReplaceFile(path, *certificate, 0600); !written.ok()) return written;
  std::printf("%s: valid until %s for %s\n", path.c_str(), Summarise(*certificate).expires.c_str(),
              names.c_str());
  return absl::OkStatus();
}

absl::Status WriteCertificates(const SetupFolder& folder, const NodeSpec& spec, const SetupNode& model,
                               const NodeFileOptions& options, Existing existing) {
  const std::string path = absl::StrCat(folder.path, "/", spec.name);
  const std::string peer_name = PeerCertificateName(spec.name, folder.genesis.cluster_id);
  absl::Status status = WriteCertificate(
      folder, path + "/peer", {peer_name, {peer_name}, CertificateUse::kPeer, options.days}, existing);
  if (!status.ok()) return status;
  const bool is_external = HasExternalHttpsCertificate(folder, model);
  if (is_external && spec.host == model.spec.host) {
    std::printf("%s/https.pem: kept, because it comes from another CA\n", path.c_str());
    status = WriteIfMissing(path + "/https.key", ContentOf(model, "https.key"));
    return status.ok() ? WriteIfMissing(path + "/https.pem", ContentOf(model, "https.pem")) : status;
  }
  if (is_external && !IsPresent(path + "/https.pem"))
    std::printf(
        "warning: %s has an HTTPS certificate from another CA. If your clients trust only that CA, "
        "replace %s/https.pem and https.key\n",
        model.spec.name.c_str(), path.c_str());
  const std::vector<std::string> names = HttpsNames(spec, model, options);
  return WriteCertificate(folder, path + "/https", {spec.name, names, CertificateUse::kServer, options.days},
                          existing);
}

absl::Status CreateSigningKey(const SetupFolder& folder, const NodeSpec& spec) {
  const std::string path = absl::StrCat(folder.path, "/", spec.name, "/signing.key");
  const std::string public_path = absl::StrCat(folder.path, "/", spec.data_centre, ".signing.pem");
  const absl::StatusOr<audit::SigningKey> key = audit::SigningKey::ReadOrMake(path);
  if (!key.ok()) return absl::FailedPreconditionError(key.status().message());
  const absl::StatusOr<std::string> published = ReadOrCreate(public_path, key->public_key().pem());
  if (!published.ok()) return published.status();
  if (*published != key->public_key().pem())
    return absl::FailedPreconditionError(absl::StrCat(public_path, " belongs to an earlier signing key of ",
                                                      spec.data_centre, ". Put that key in ", path,
                                                      ", or rename the .pem file to use a new key"));
  std::printf("%s: the public half of the new signing key of %s\n", public_path.c_str(),
              spec.data_centre.c_str());
  return absl::OkStatus();
}

absl::Status CreateAuthority(const SetupFolder& folder) {
  if (IsPresent(folder.path + "/ca.pem")) return absl::OkStatus();
  const absl::StatusOr<std::string> key = ReadOrCreate(folder.path + "/ca.key", NewPrivateKey());
  if (!key.ok()) return key.status();
  const absl::StatusOr<std::string> certificate =
      NewAuthorityCertificate(*key, "PaxLedger CA " + RandomHex(4), kAuthorityDays);
  if (!certificate.ok()) return absl::FailedPreconditionError(certificate.status().message());
  return WriteIfMissing(folder.path + "/ca.pem", *certificate);
}

}  // namespace

const SetupNode* SetupFolder::Find(const std::string& name) const {
  const auto found =
      std::ranges::find_if(nodes, [&](const SetupNode& node) { return node.spec.name == name; });
  return found == nodes.end() ? nullptr : &*found;
}

const SetupNode& SetupFolder::ClosestTo(const NodeSpec& spec) const {
  return *std::ranges::max_element(nodes, {}, [&](const SetupNode& node) {
    if (node.spec.data_centre != spec.data_centre) return 0;
    if (node.spec.name == spec.name) return 3;
    return node.spec.host == spec.host ? 2 : 1;
  });
}

std::string EndpointOf(const NodeSpec& spec) {
  return "https://" + HostPort{spec.host, spec.https_port}.Format();
}

absl::StatusOr<SetupFolder> ReadSetupFolder(const std::string& path) {
  const std::string genesis_path = path + "/genesis.json";
  const absl::StatusOr<std::string> json = ReadTextFile(genesis_path);
  if (!json.ok())
    return absl::FailedPreconditionError(
        absl::StrCat(json.status().message(), ". Name the folder that `ledgerd setup` created"));
  absl::StatusOr<Genesis> genesis = ParseGenesis(*json, genesis_path);
  if (!genesis.ok()) return absl::FailedPreconditionError(genesis.status().message());
  const absl::StatusOr<std::vector<fs::path>> entries = ListFolder(path);
  if (!entries.ok()) return entries.status();
  SetupFolder folder{path, *std::move(genesis), {}};
  for (const fs::path& entry : *entries) {
    if (!IsPresent(entry / kConfigFile)) continue;
    absl::StatusOr<SetupNode> node = ReadNode(entry, folder.genesis);
    if (!node.ok()) return node.status();
    folder.nodes.push_back(*std::move(node));
  }
  return folder;
}

absl::StatusOr<SetupNode> CreateSecrets(const SetupFolder& folder, const NodeFileOptions& options) {
  if (absl::Status created = CreateAuthority(folder); !created.ok()) return created;
  const absl::StatusOr<std::string> ca = ReadTextFile(folder.path + "/ca.pem");
  if (!ca.ok()) return ca.status();
  const auto secret = ReadOrCreate(folder.path + "/signing-secret.key", RandomHex(32) + "\n");
  if (!secret.ok()) return secret.status();
  const auto operator_key = ReadOrCreate(folder.path + "/operator.key", RandomHex(32) + "\n");
  if (!operator_key.ok()) return operator_key.status();
  SetupNode model;
  model.files = {{"ca.pem", *ca}, {"signing-secret.key", *secret}};
  cluster::NodeDocument& config = model.config;
  config.set_genesis("genesis.json");
  config.set_data_dir(options.local ? "data" : DefaultDataDir(model.spec));
  config.set_master_key_file(options.local ? "master.key" : DefaultMasterKeyFile(model.spec));
  config.set_signing_secret_file("signing-secret.key");
  config.mutable_https()->set_certificate("https.pem");
  config.mutable_https()->set_private_key("https.key");
  config.mutable_peers()->set_certificate("peer.pem");
  config.mutable_peers()->set_private_key("peer.key");
  config.mutable_peers()->set_ca("ca.pem");
  cluster::ApiKey& key = *config.add_api_keys();
  key.set_name("operator");
  key.set_sha256(ToHex(Sha256(ToStd(absl::StripAsciiWhitespace(*operator_key))).view()));
  key.add_scopes("*");
  return model;
}

absl::Status CheckSecrets(const SetupFolder& folder) {
  for (const SetupNode& node : folder.nodes) {
    const cluster::NodeDocument& config = node.config;
    for (const std::string& name :
         {config.signing_key(), config.signing_secret_file(), config.door_key_file()}) {
      if (name.empty() || name.starts_with('/') || node.files.contains(name)) continue;
      return absl::FailedPreconditionError(absl::StrCat(
          folder.path, "/", node.spec.name, "/", name,
          " is missing. Copy it from your secret store or from the node's server. Nothing was changed"));
    }
  }
  return absl::OkStatus();
}

absl::Status CopySecrets(const SetupFolder& old, const SetupFolder& folder) {
  const absl::StatusOr<std::vector<fs::path>> entries = ListFolder(old.path);
  if (!entries.ok()) return entries.status();
  for (const fs::path& entry : *entries) {
    const std::string name = entry.filename();
    if (name != "ca.key" && name != "ca.pem" && name != "operator.key" && name != "signing-secret.key" &&
        !name.ends_with(".signing.pem"))
      continue;
    const absl::StatusOr<std::string> text = ReadTextFile(entry);
    absl::Status copied =
        text.ok() ? WriteIfMissing(absl::StrCat(folder.path, "/", name), *text) : text.status();
    if (!copied.ok()) return copied;
  }
  return absl::OkStatus();
}

absl::Status WriteNode(SetupFolder& folder, const NodeSpec& spec, const SetupNode& model,
                       const NodeFileOptions& options) {
  const std::string path = absl::StrCat(folder.path, "/", spec.name);
  const bool new_data_centre = spec.data_centre != model.spec.data_centre;
  FileContents files = model.files;
  for (const char* own : {kConfigFile, "peer.key", "peer.pem", "https.key", "https.pem"}) files.erase(own);
  if (new_data_centre) files.erase(model.config.signing_key());
  files["genesis.json"] = FormatGenesis(folder.genesis);
  absl::Status status = MakeFolder(path, 0700);
  for (const auto& [name, text] : files) {
    if (status.ok()) status = WriteIfMissing(absl::StrCat(path, "/", name), text);
  }
  if (status.ok() && new_data_centre && folder.Find(spec.name) == nullptr)
    status = CreateSigningKey(folder, spec);
  if (status.ok()) status = WriteCertificates(folder, spec, model, options, Existing::kKeep);
  // The configuration comes last, because it makes the subfolder count as a node.
  if (status.ok())
    status = WriteIfMissing(absl::StrCat(path, "/", kConfigFile),
                            FormatJsonDocument(ConfigFor(folder.genesis, spec, model, options)));
  if (!status.ok()) return status;
  absl::StatusOr<SetupFolder> updated = ReadSetupFolder(folder.path);
  if (!updated.ok()) return updated.status();
  folder = *std::move(updated);
  return absl::OkStatus();
}

absl::Status RenewNode(const SetupFolder& folder, const SetupNode& node, const NodeFileOptions& options) {
  return WriteCertificates(folder, node.spec, node, options, Existing::kRenew);
}

absl::Status WriteEnvironment(const SetupFolder& folder) {
  std::vector<std::string> endpoints;
  for (const SetupNode& node : folder.nodes) endpoints.push_back(EndpointOf(node.spec));
  return ReplaceFile(folder.path + "/env.sh",
                     absl::Substitute(kEnvironment, ShellWord(absl::StrJoin(endpoints, ","))), 0700);
}

}  // namespace paxledger
