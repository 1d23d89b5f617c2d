#include "ops/ledgerd/try_command.h"

#include <signal.h>
#include <unistd.h>

#include <atomic>
#include <cstdio>
#include <filesystem>
#include <fstream>
#include <thread>
#include <utility>

#include "absl/strings/str_cat.h"
#include "absl/strings/substitute.h"
#include "absl/time/clock.h"
#include "audit/proof/signing.h"
#include "base/bytes.h"
#include "base/digest.h"
#include "base/durable_file.h"
#include "base/level.h"
#include "base/random.h"
#include "base/text/arguments.h"
#include "cluster/genesis.h"
#include "ops/ledgerd/repeat_request.h"
#include "ops/ledgerd/run_command.h"
#include "ops/ledgerd/setup/certificate_authority.h"
#include "ops/ledgerd/setup/shell_word.h"
#include "services/auth/key_forms.h"

namespace paxledger {
namespace {

namespace fs = std::filesystem;

constexpr char kMarker[] = "made-by-ledgerd-try";
constexpr char kLedger[] = "sandbox-try";
constexpr int kCertificateDays = 825;  // the most that some systems take
constexpr absl::Duration kStartPatience = absl::Seconds(60);

// $0: the port, $1: the digest of the key, $2: its ledgers.
constexpr char kConfiguration[] = R"({
  "genesis": "genesis.json", "data_centre": "try", "data_dir": "data",
  "https": {"listen": "127.0.0.1:$0", "certificate": "node.pem", "private_key": "node.key"},
  "peers": {"listen": "127.0.0.1:0", "certificate": "node.pem", "private_key": "node.key", "ca": "ca.pem"},
  "api_keys": [{"name": "try", "sha256": "$1", "scopes": ["*"], "ledgers": ["$2"]}],
  "signing_key": "signing.key", "signing_secret_file": "door.key", "master_key_file": "master.key",
  "webhooks": {"loopback_for_tests": true},
  "memory_mib": 128, "min_free_mib": 64, "connections_max": 512, "stop_notice_ms": 0, "log_level": "error"
}
)";

// $0: the address, $1: the folder, quoted for a shell, $2: the ledger.
constexpr char kHowToCall[] =
    R"text(This is a sandbox on one node, without replication. Do not use it for real money. Press Ctrl-C to stop it.

  export PAXLEDGER_ENDPOINTS=$0 PAXLEDGER_LEDGER=$2 PAXLEDGER_CA=$1/ca.pem PAXLEDGER_API_KEY=$$(cat $1/api-key)
  url=$0/v1/ledgers/$2
  call() { curl --silent --cacert "$$PAXLEDGER_CA" -H "Authorization: Bearer $$PAXLEDGER_API_KEY" -H 'Content-Type: application/json' "$$@"; echo; }
  call $$url/accounts/batch -d '{"accounts":[{"id":"alice","asset":"USD/2"},{"id":"shop","asset":"USD/2"}]}'
  call $$url/transfers -d '{"id":"pay-1","debit_account":"alice","credit_account":"shop","amount":"250"}'
  call $$url/transfers -d '{"id":"pay-2","debit_account":"alice","credit_account":"shop","amount":"250"}' -H 'Sandbox-Outcome: in_doubt'
  call $$url/empty -X POST

ledgerctl and the client examples read the same variables. The API reference is at $0/docs.
ready
)text";

/// All that stays from one start to the next. The creation document comes last: where it is, the rest is.
absl::Status MakeCluster(const fs::path& folder) {
  Random random(Checksum64(RandomHex(16)));
  // Nobody dials the only node of a cluster.
  absl::StatusOr<Genesis> genesis =
      CreateGenesis(1, {Member{ReplicaId{}, "try", "try", "127.0.0.1:1"}}, random);
  if (!genesis.ok()) return genesis.status();
  genesis->level = kLevelMax;
  genesis->main_together = true;
  // The key of the authority is kept nowhere, so who trusts it trusts this node alone.
  const std::string authority_key = NewPrivateKey();
  const std::string node_key = NewPrivateKey();
  const absl::StatusOr<std::string> authority =
      NewAuthorityCertificate(authority_key, "ledgerd try", kCertificateDays);
  if (!authority.ok()) return authority.status();
  const absl::StatusOr<std::string> node = IssueCertificate(
      {authority_key, *authority}, node_key,
      {"try." + genesis->cluster_id, {"127.0.0.1", "localhost"}, CertificateUse::kPeer, kCertificateDays});
  if (!node.ok()) return node.status();
  absl::Status status = audit::SigningKey::ReadOrMake(folder / "signing.key").status();
  const auto write = [&](const char* name, const std::string& text) {
    if (status.ok()) status = ReplaceFile(folder / name, text, 0600);
  };
  write("ca.pem", *authority);
  write("node.pem", *node);
  write("node.key", node_key);
  write("door.key", RandomHex(32) + "\n");
  const std::string secret = absl::StrCat(ToAbsl(kTestKeyPrefix), RandomHex(32));
  write("api-key", secret + Sha256(secret).hex().substr(0, 8) + "\n");  // with its checksum, as all keys are
  write("genesis.json", FormatGenesis(*genesis));
  return status;
}

/// Readies the folder, and gives the API key.
absl::StatusOr<std::string> Prepare(const fs::path& folder, uint64_t port) {
  std::error_code error;
  const bool is_ours = fs::exists(folder / kMarker, error);
  if (!is_ours && fs::exists(folder, error) && !fs::is_empty(folder, error))
    return absl::InvalidArgumentError(
        folder.string() + " holds files that ledgerd try did not create: choose a new or empty --folder");
  absl::Status status = MakeFolder(folder, 0700);
  if (status.ok() && !is_ours) status = ReplaceFile(folder / kMarker, "Nothing here is real money.\n", 0600);
  if (status.ok() && !fs::exists(folder / "genesis.json", error)) status = MakeCluster(folder);
  if (!status.ok()) return status;
  std::string key;
  std::ifstream(folder / "api-key") >> key;
  if (key.empty())
    return absl::InvalidArgumentError(
        folder.string() +
        " has no api-key file, or it is empty: remove the folder and run ledgerd try again");
  const std::string configuration =
      absl::Substitute(kConfiguration, port, ToHex(Sha256(key).view()), ToAbsl(kLedgersOfTests));
  status = ReplaceFile(folder / "node.json", configuration, 0600);
  if (!status.ok()) return status;
  return key;
}

/// Asks the node for the sandbox until it has one. A node that ends meanwhile says why itself.
absl::Status MakeSandbox(const std::string& endpoint, const fs::path& folder, const std::string& key,
                         const std::stop_token& stop) {
  const absl::Time until = absl::Now() + kStartPatience;
  const absl::Status made =
      RepeatUntilSuccess({.endpoint = endpoint,
                          .ca_file = folder / "ca.pem",
                          .api_key = key,
                          .path = "/v1/ledgers",
                          .body = absl::StrCat(R"({"id":")", kLedger, R"(","sandbox":true})"),
                          .timeout = absl::Seconds(2),
                          .pause = absl::Milliseconds(20)},
                         [&] { return stop.stop_requested() || absl::Now() >= until; });
  return !made.ok() && stop.stop_requested() ? absl::CancelledError("") : made;
}

NodeExit Refuse(NodeExit code, const absl::Status& why) {
  std::fprintf(stderr, "ledgerd try: %s\n", std::string(why.message()).c_str());
  return code;
}

}  // namespace

NodeExit RunTry(const std::vector<std::string>& words) {
  const absl::StatusOr<Arguments> line =
      Arguments::Parse({{"port", "N", "7100", ""}, {"folder", "FOLDER", "paxledger-try", ""}}, words);
  if (!line.ok()) return Refuse(NodeExit::kUsage, line.status());
  if (!line->positional().empty() || line->Get("folder").empty())
    return Refuse(NodeExit::kUsage,
                  absl::InvalidArgumentError("the only valid arguments are --port N and --folder FOLDER"));
  const absl::StatusOr<uint64_t> port = line->GetNumber("port", 1, UINT16_MAX);
  if (!port.ok()) return Refuse(NodeExit::kUsage, port.status());
  std::error_code error;
  fs::path folder = fs::absolute(line->Get("folder"), error).lexically_normal();
  if (!folder.has_filename()) folder = folder.parent_path();
  const absl::StatusOr<std::string> key = Prepare(folder, *port);
  if (!key.ok())
    return Refuse(absl::IsInvalidArgument(key.status()) ? NodeExit::kConfiguration : NodeExit::kMachine,
                  key.status());

  const std::string endpoint = absl::StrCat("https://127.0.0.1:", *port);
  std::atomic<bool> failed = false;
  // Signals are the node's to hear, and a thread takes over what its maker blocks.
  sigset_t all;
  sigset_t before;
  sigfillset(&all);
  pthread_sigmask(SIG_BLOCK, &all, &before);
  const std::jthread greeter([&](const std::stop_token& stop) {
    const absl::Status made = MakeSandbox(endpoint, folder, *key, stop);
    if (made.ok()) {
      std::fputs(absl::Substitute(kHowToCall, endpoint, ShellWord(folder), kLedger).c_str(), stdout);
      std::fflush(stdout);
    } else if (!absl::IsCancelled(made)) {
      failed = true;
      Refuse(NodeExit::kMachine,
             absl::UnavailableError(absl::StrCat("cannot create the sandbox ledger: ", made.message())));
      ::kill(::getpid(), SIGTERM);
    }
  });
  pthread_sigmask(SIG_SETMASK, &before, nullptr);
  const NodeExit ended = RunNode(Entry::kRun, {"--config", folder / "node.json"});
  return ended == NodeExit::kOk && failed ? NodeExit::kMachine : ended;
}

}  // namespace paxledger
