#include "ops/ledgerctl/cli/connection.h"

#include <boost/json.hpp>
#include <cstdlib>
#include <utility>

#include "absl/status/status.h"
#include "absl/strings/ascii.h"
#include "absl/strings/str_cat.h"
#include "absl/strings/str_split.h"
#include "base/bytes.h"
#include "base/json/exact_json.h"
#include "base/limits.h"
#include "clients/cpp/src/requests.h"
#include "ops/ledgerctl/cli/read_file.h"
#include "ops/ledgerctl/cli/terminal.h"

namespace paxledger {
namespace {

/// Lives as long as the process, so that a Flag may point to it.
std::string_view FromEnvironment(const char* name, std::string_view otherwise) {
  const char* value = std::getenv(name);
  return value != nullptr && *value != '\0' ? std::string_view(value) : otherwise;
}

/// "https://127.0.0.1:7101,7102": a bare port takes the host of the one before.
absl::StatusOr<std::vector<std::string>> SplitEndpoints(const std::string& text) {
  std::vector<std::string> out;
  for (absl::string_view piece : absl::StrSplit(text, ',', absl::SkipWhitespace())) {
    piece = absl::StripAsciiWhitespace(piece);
    while (absl::EndsWith(piece, "/")) piece.remove_suffix(1);
    const bool bare_port = piece.find_first_not_of("0123456789") == absl::string_view::npos;
    if (!bare_port) {
      out.emplace_back(absl::StrContains(piece, "://") ? std::string(piece)
                                                       : absl::StrCat("https://", piece));
    } else if (!out.empty()) {
      const std::string& last = out.back();
      const size_t path = std::min(last.find('/', last.find("://") + 3), last.size());
      out.push_back(absl::StrCat(last.substr(0, last.rfind(':', path) + 1), piece, last.substr(path)));
    } else {
      return absl::InvalidArgumentError(
          absl::StrCat("--endpoints must start with a host, not with a port alone: '", text, "'"));
    }
  }
  return out;
}

/// A key is ASCII, so this also reads UTF-16, with or without a byte order mark.
std::string KeyInFile(std::string bytes) {
  std::erase(bytes, '\0');
  bytes.erase(0, bytes.find_first_not_of("\xef\xbb\xbf\xfe\xff"));
  return std::string(absl::StripAsciiWhitespace(bytes));
}

absl::StatusOr<uint32_t> ShardCountAt(Client& client, const std::string& target) {
  const ClientAnswer answer = client.Call({.target = target, .timeout = absl::Seconds(10)});
  if (absl::Status status = AnswerStatus(answer); !status.ok()) return status;
  const boost::json::value document = ParseExactJson(answer.body);
  const boost::json::object* cluster = document.if_object();
  const boost::json::value* shards = cluster == nullptr ? nullptr : cluster->if_contains("shards");
  int64_t count = 0;
  if (shards != nullptr && shards->is_int64()) count = shards->get_int64();
  if (shards != nullptr && shards->is_array()) count = static_cast<int64_t>(shards->get_array().size());
  if (count < 1 || count > static_cast<int64_t>(limits::kShardsMax)) {
    return absl::InternalError(
        absl::StrCat("the response to GET ", target, " has no valid number of shards"));
  }
  return static_cast<uint32_t>(count);
}

}  // namespace

ExitCode ReportFailure(std::string_view name, const absl::Status& status) {
  Complain("%s: %s\n", name, status.message());
  if (absl::IsUnknown(status)) return ExitCode::kUnfinished;
  const bool unreachable = absl::IsUnavailable(status) || absl::IsDeadlineExceeded(status);
  return unreachable ? ExitCode::kUnreachable : ExitCode::kRefused;
}

ExitCode ReportUsage(std::string_view name, const absl::Status& status) {
  Complain("%s: %s (see --help)\n", name, status.message());
  return ExitCode::kUsage;
}

std::vector<Flag> WithConnectionFlags(std::vector<Flag> own) {
  own.push_back({"endpoints", "URL,...",
                 FromEnvironment("PAXLEDGER_ENDPOINTS",
                                 "https://127.0.0.1:7101,https://127.0.0.1:7102,https://127.0.0.1:7103"),
                 "HTTPS addresses of the nodes; a port alone reuses the previous host"});
  own.push_back({"ca", "FILE", FromEnvironment("PAXLEDGER_CA", "var/dev/ca.pem"),
                 "the CA certificate that signed the nodes' certificates"});
  own.push_back({"api-key-file", "FILE", FromEnvironment("PAXLEDGER_API_KEY_FILE", "var/dev/api-key"),
                 "the file with your API key; or put the key in PAXLEDGER_API_KEY"});
  own.push_back({"proxy", "PROXY", "",
                 "a forward proxy, as http://HOST:PORT; with a password, put the URL in PAXLEDGER_PROXY"});
  own.push_back({"ledger", "NAME", FromEnvironment("PAXLEDGER_LEDGER", "main"), "the ledger to use"});
  own.push_back({"json", "", "", "print JSON instead of text"});
  own.push_back({"help", "", "", "show the help of a command"});
  return own;
}

absl::StatusOr<std::unique_ptr<Client>> Connect(const Arguments& arguments, size_t connections_max) {
  absl::StatusOr<ClientOptions> options = ReadClientOptions(arguments, connections_max);
  if (!options.ok()) return options.status();
  return Client::Create(*std::move(options));
}

absl::StatusOr<ClientOptions> ReadClientOptions(const Arguments& arguments, size_t connections_max) {
  absl::StatusOr<std::vector<std::string>> endpoints = SplitEndpoints(arguments.Get("endpoints"));
  if (!endpoints.ok()) return endpoints.status();
  ClientOptions options;
  options.endpoints = *std::move(endpoints);
  options.ca_file = arguments.Get("ca");
  options.connections_per_endpoint_max = connections_max;
  // Who sends more at once shows how far it is.
  if (connections_max == 1) {
    options.on_waiting = [](std::string_view why) { Complain("still trying: %s\n", why); };
  }
  options.api_key = KeyInFile(std::string(FromEnvironment("PAXLEDGER_API_KEY", "")));
  if (options.api_key.empty() || arguments.Given("api-key-file")) {
    const absl::StatusOr<std::string> key = ReadFile(arguments.Get("api-key-file"));
    if (!key.ok()) return absl::InvalidArgumentError(key.status().message());
    options.api_key = KeyInFile(*key);
  }
  options.proxy = arguments.Given("proxy") ? arguments.Get("proxy") : FromEnvironment("PAXLEDGER_PROXY", "");
  options.program = "ledgerctl";
  options.discover = false;
  options.hedge = false;
  return options;
}

absl::StatusOr<std::unique_ptr<Client>> ConnectToOther(const Arguments& arguments,
                                                       const std::string& prefix) {
  absl::StatusOr<ClientOptions> options = ReadClientOptions(arguments, 1);
  if (!options.ok()) return options.status();
  absl::StatusOr<std::vector<std::string>> endpoints = SplitEndpoints(arguments.Get(prefix + "endpoints"));
  if (!endpoints.ok()) return endpoints.status();
  options->endpoints = *std::move(endpoints);
  if (arguments.Given(prefix + "ca")) options->ca_file = arguments.Get(prefix + "ca");
  const absl::StatusOr<std::string> key = ReadFile(arguments.Get(prefix + "api-key-file"));
  if (!key.ok()) return absl::InvalidArgumentError(key.status().message());
  options->api_key = KeyInFile(*key);
  return Client::Create(*std::move(options));
}

std::string LedgerPath(const Arguments& arguments) {
  return absl::StrCat("/v1/ledgers/", UrlEncode(arguments.Get("ledger")));
}

absl::StatusOr<uint32_t> ReadShardCount(Client& client, std::string_view ledger) {
  absl::StatusOr<uint32_t> count = ShardCountAt(client, "/v1/ledgers/" + UrlEncode(ledger));
  if (count.ok() || absl::IsUnavailable(count.status()) || absl::IsDeadlineExceeded(count.status()))
    return count;
  absl::StatusOr<uint32_t> of_cluster = ShardCountAt(client, "/v1/cluster");
  return absl::IsPermissionDenied(of_cluster.status()) ? count : of_cluster;
}

ClientAnswer CallAtLiveEndpoint(Client& client, ClientRequest request) {
  if (request.repeat == Repeat::kNever && client.endpoints() > 1) {
    const ClientAnswer found = client.Call({.target = "/v1/doors", .timeout = absl::Seconds(5)});
    if (found.failure.ok()) request.prefer = found.endpoint;
  }
  return client.Call(std::move(request));
}

absl::Status UnreadAfterWrite(const absl::Status& read) {
  return absl::UnknownError(
      absl::StrCat("the change was accepted, but its result could not be read: ", read.message()));
}

}  // namespace paxledger
