#pragma once

#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "absl/status/statusor.h"
#include "base/text/arguments.h"
#include "base/text/url_encode.h"
#include "clients/cpp/client.h"
#include "clients/cpp/src/answer_status.h"

namespace paxledger {

/// How the tools end. Documented in their help text; scripts rely on it.
enum class ExitCode : int {
  kOk = 0,
  kRefused = 1,      // the cluster refused the request, or a file could not be read or written
  kUsage = 2,        // the command line is wrong
  kUnfinished = 3,   // rows without a known outcome; an audit that could not compare everything
  kUnreachable = 4,  // no data centre answers
  kDifference = 5,   // an audit found a difference
};

/// Prints "name: message" and gives the exit code that fits the status. kUnknown is a write whose outcome is unknown.
ExitCode ReportFailure(std::string_view name, const absl::Status& status);
ExitCode ReportUsage(std::string_view name, const absl::Status& status);

/// --endpoints, --ca, --api-key-file, --proxy, --ledger, --json and --help, with defaults from the environment:
/// PAXLEDGER_ENDPOINTS, PAXLEDGER_CA, PAXLEDGER_API_KEY_FILE; PAXLEDGER_API_KEY is the key itself. `own`
/// comes first.
std::vector<Flag> WithConnectionFlags(std::vector<Flag> own);

/// `connections_max` is per endpoint.
/// Errors: kInvalidArgument  flags, files
[[nodiscard]] absl::StatusOr<std::unique_ptr<Client>> Connect(const Arguments& arguments,
                                                              size_t connections_max);

/// To a second cluster, whose flags `endpoints`, `api-key-file` and `ca` begin with `prefix`. The last defaults to --ca.
[[nodiscard]] absl::StatusOr<std::unique_ptr<Client>> ConnectToOther(const Arguments& arguments,
                                                                     const std::string& prefix);

/// What `Connect` would use: just the endpoints that were named, since most commands ask each of them.
[[nodiscard]] absl::StatusOr<ClientOptions> ReadClientOptions(const Arguments& arguments,
                                                              size_t connections_max);

/// "/v1/ledgers/main" for the --ledger of the command line.
std::string LedgerPath(const Arguments& arguments);

/// The number of shards of the cluster, which placement needs: from the ledger's document, which every role may read; of an older release
/// from the cluster's.
/// Errors: kUnavailable, kDeadlineExceeded  no data centre answers; kPermissionDenied; kInternal
[[nodiscard]] absl::StatusOr<uint32_t> ReadShardCount(Client& client, std::string_view ledger = "main");

/// Like `Client::Call`. For a request that cannot be repeated, it first finds an endpoint whose node responds. Otherwise every run would
/// fail at a proxy whose node is down.
ClientAnswer CallAtLiveEndpoint(Client& client, ClientRequest request);

/// For a read that failed after the command's write succeeded. It is kUnknown, so that the exit code does not say "nothing was changed".
absl::Status UnreadAfterWrite(const absl::Status& read);

}  // namespace paxledger
