#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "absl/functional/any_invocable.h"
#include "absl/status/status.h"
#include "absl/status/statusor.h"

namespace paxledger {

/// Who chose an address, and so how far it is trusted.
enum class Reach : uint8_t {
  kOperators,  // it stands in the node's file: any address, and http too
  kGuarded,    // it came through the API: only what services/http_client/guard.h lets pass
};

struct OutboundRequest {
  std::string method = "GET";  // or POST
  std::string url{};
  std::string headers{};  // lines "Name: value\r\n"; Host and Content-Length are added
  std::string body{};
  Reach reach = Reach::kGuarded;
  /// The authorities to trust. Empty: the machine's, and for kGuarded those of OutboundOptions::ca_file too.
  std::string ca_file{};
  int64_t timeout_us = 15'000'000;   // for all of it, from Send on; connecting may take 5 s of it
  size_t answer_bytes_max = 16'384;  // more of a body is not read; the status counts all the same
};

/// Coarse on purpose: who may name an address shall not learn much about a network from it.
enum class OutboundFailure : uint8_t {
  kNone,        // an answer came, with whatever status; redirects are not followed
  kNotAllowed,  // the URL, or an address of its host
  kNoAddress,   // the name was not resolved
  kConnection,  // none was made, or it broke, or what came was no HTTP
  kTls,
  kTimeout,
  kBusy,     // too many requests are under way; nothing was sent
  kStopped,  // the client was stopped
};
/// "none", "not_allowed", "no_address", "connection", "tls", "timeout", "busy", "stopped".
std::string_view FailureName(OutboundFailure failure);

struct OutboundAnswer {
  int status = 0;  // 0: none came
  OutboundFailure failure = OutboundFailure::kNone;
  std::string body{};
  int64_t retry_after_s = 0;  // 0: not said
};

struct OutboundOptions {
  std::vector<std::string>
      allowed_networks{};  // "10.1.0.0/16": open to kGuarded although they are not public
  std::vector<std::string>
      allowed_hosts{};                    // "hooks.corp.example", "*.corp.example": may have such addresses
  std::vector<uint16_t> allowed_ports{};  // beside 443
  /// Opens loopback to kGuarded: with any port, as an address in the URL, and over http too.
  bool loopback_for_tests = false;
  std::string ca_file{};  // authorities for kGuarded, beside the machine's
  /// The hosts of the cluster's nodes, names or addresses, without ports. Called on the client's threads.
  std::function<std::vector<std::string>()> nodes{};
  /// The addresses of a name, as text; in the place of the machine's resolver. Called on the client's threads.
  std::function<std::vector<std::string>(const std::string& host)> resolver_for_tests{};
  size_t under_way_max = 256;  // for each Reach: receivers that hang leave room for key sets
};

/// The node's HTTP(S) client. Keeps connections, follows no redirect, and knows no proxy.
/// Owns:    its threads, and the requests under way.
/// Threads: any.
class Outbound {
 public:
  /// Errors: kInvalidArgument  a network, a host or the file of authorities is wrong
  static absl::StatusOr<std::unique_ptr<Outbound>> Create(OutboundOptions options);
  virtual ~Outbound() = default;

  /// Never waits. `done` is called once, and must not wait either: on the client's thread, or, with kBusy, kStopped
  /// and a URL that is not allowed, before Send returns.
  virtual void Send(OutboundRequest request, absl::AnyInvocable<void(OutboundAnswer)> done) = 0;
  /// Whether kGuarded takes this URL, as far as its text tells: addresses are judged at each Send.
  /// Errors: kInvalidArgument  the message says why not, and may be shown
  [[nodiscard]] virtual absl::Status CheckUrl(std::string_view url) const = 0;
  /// Ends what is under way with kStopped, before it returns. Not from a `done`. The destructor does it too.
  virtual void Stop() {}
  virtual size_t under_way_max() const { return OutboundOptions().under_way_max; }
};

}  // namespace paxledger
