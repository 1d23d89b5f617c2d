#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "absl/functional/any_invocable.h"
#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "absl/time/time.h"

namespace paxledger {

struct ClientOptions {
  std::vector<std::string> endpoints;  // "https://127.0.0.1:7101"; at least one, and see `discover`
  std::string ca_file;                 // PEM; who may sign the servers' certificates
  std::string api_key;                 // sent as `Authorization: Bearer`; empty: none
  size_t connections_per_endpoint_max = 64;
  absl::Duration connect_timeout = absl::Seconds(2);  // with the TLS handshake
  absl::Duration answer_grace =
      absl::Seconds(1);             // an answer is given up this long after the server's own deadline
  double retries_burst = 500;       // the retry budget: how many at once...
  double retries_per_second = 50;   // ...how fast they come back...
  double retries_per_answer = 0.1;  // ...and what every answer adds
  /// Where no door was ever reached, a call is given up once all have refused connections for so long: a cluster that starts opens
  /// its ports sooner.
  absl::Duration absence_patience = absl::Seconds(2);
  /// Called now and then while a call is tried again and has taken longer than that, with what went wrong last.
  std::function<void(std::string_view why)> on_waiting{};
  /// Takes `endpoints` as seeds, and follows the cluster's list of the nodes that announce an address. They are added at the end of
  /// `Client::endpoints`. A cluster with other books than the first that answered gets no request through. False: behind a load balancer.
  bool discover = true;
  /// Its nodes are used while they serve. Empty: those that answer soonest.
  std::string data_centre{};
  /// A payment or a read that takes far longer than usual is sent to a second endpoint too (docs/reference/client-failover.md). As after
  /// any retry, its answer may say `replayed`.
  bool hedge = true;
  std::string proxy{};    // a forward proxy, as "http://USER:PASSWORD@HOST:PORT"; empty: none
  std::string program{};  // its name, for `User-Agent`
  /// Payments that are sent in the same turn of `Run` share an HTTP request. Each keeps its own response, deadline and retries.
  bool combine = false;
};

enum class HttpMethod : uint8_t { kGet, kPost, kPut, kPatch, kDelete };

/// Whether a request may be sent again when its first sending may have had an effect. Everything that carries
/// its own id may (openapi.yaml, Idempotency), and so may reads and changes of accounts.
enum class Repeat : uint8_t { kSafe, kNever };

/// What becomes of a request that is refused for overload or a quota, or would be (docs/overload.md).
enum class WhenShed : uint8_t { kWait, kGiveUp };

struct ClientRequest {
  HttpMethod method = HttpMethod::kGet;
  std::string target{};    // path and query
  std::string body{};      // JSON
  std::string accept{};    // the media type that is wanted; empty: JSON
  std::string if_match{};  // the ETag that the resource must still have; empty: any
  Repeat repeat = Repeat::kSafe;
  absl::Duration timeout = absl::Seconds(30);  // for all attempts together
  absl::Duration server_deadline =
      absl::Seconds(5);            // of one attempt, told to the server (`Request-Timeout-Ms`)
  std::optional<size_t> prefer{};  // the endpoint to try first; nullopt: the nearest take turns
  std::optional<size_t>
      only{};  // this endpoint and no other, one attempt: for what is asked of a data centre
  /// Takes the body of a 200 piece by piece as it comes, instead of `ClientAnswer::body`. Each piece may take `server_deadline`. Goes with
  /// Repeat::kNever, since what was taken cannot be taken back.
  std::function<void(std::string_view)> on_piece{};
  std::string content_type{};  // of a body that is no JSON
  WhenShed when_shed = WhenShed::kWait;
  /// Set this when you send a write again after a call that ended with an unknown outcome. The call then starts as unsure (see `Client`).
  bool unsure = false;
};

struct ClientAnswer {
  /// Check this first. If it is not OK, the call has no outcome:
  ///   kUnavailable       nothing happened: no server was reached, or each one said so
  ///   kDeadlineExceeded  outcome UNKNOWN: an attempt may have had an effect. Send the request again with the same id, or cancel the id
  absl::Status failure;
  int http_status = 0;  // with a `failure`: 0, or the 5xx that ended the call
  std::string body;
  bool replayed = false;  // the id had its outcome before (`Idempotent-Replayed`)
  uint32_t attempts = 0;
  size_t endpoint = 0;  // which one answered last
  bool shed = false;    // it failed for overload or a quota, and nothing happened
  /// The request is a write, and an attempt of it may have had an effect that no response reported. With a `failure`, the outcome is unknown.
  bool unsure = false;
  int last_http_status = 0;  // of the last response to the request, also with a `failure`; 0: there was none
};

/// The outcomes of a call, as separate types. See docs/guides/clients.md for what to do after each.
namespace outcome {
struct Done {};
/// A rule of the ledger does not allow it (422). A new payment needs a new id.
struct Declined {
  std::string code;
};
/// Any other error response. `code` is empty if something else responded, such as a proxy.
struct Rejected {
  std::string code;
};
/// It may have been booked. Send it again with the same id and `ClientRequest::unsure`.
struct Unknown {};
/// No endpoint processed it.
struct NotDone {};
}  // namespace outcome
using CallOutcome =
    std::variant<outcome::Done, outcome::Declined, outcome::Rejected, outcome::Unknown, outcome::NotDone>;
CallOutcome CallOutcomeOf(const ClientAnswer& answer);

struct ClientCounters {
  uint64_t answers = 0;
  uint64_t retries = 0;      // attempts after a request that may have been seen
  uint64_t failovers = 0;    // attempts moved to another endpoint
  uint64_t connections = 0;  // opened
  uint64_t held_back = 0;    // attempts that were not sent, since their door had said that it would shed them
};

/// A client of the cluster's HTTPS door: keep-alive connections to every data centre, deadlines, retries
/// within a budget and failover. A refused connection moves a request to the next data centre at once, a lost
/// or late answer and a 503 or 429 that says `retryable` do after a pause; of a 202 the Location is read
/// (which drives recovery, transactions.md rule 18) and the request then sent again under its id. A write that meets
/// any other 5xx is sent twice more; where that stays, its outcome is unknown. An empty
/// budget delays retries, so that a cluster in trouble is not hit harder. What waiting does not mend ends a call at once, with
/// kUnavailable and what to do: at every door a certificate that does not fit, another protocol, or (`absence_patience`) nobody.
/// While a door sheds load, what lies above its `Admission-Level` waits here.
///
/// A write is *unsure* once an attempt got no response, a 202, a 5xx without `retryable` or a 2xx that is not from the API, and while a
/// second attempt is in flight. An unsure write ends only with a recorded outcome: a 200 or 201, or a 409 or 422 that the ledger stores
/// under the id. After any other response it is sent twice more, and then fails with kDeadlineExceeded. In the response to an unsure batch,
/// items that the server called `aborted` or `invalid` have the status `in_doubt`.
///
/// Owns:    its sockets and its event loop.
/// Threads: one. `Send` only notes the request; all happens, callbacks too, inside `Run` and `Call`.
/// Fork:    a child process gets connections of its own. Requests and timers of the parent do not continue in it.
class Client {
 public:
  /// Errors: kInvalidArgument  an endpoint is no https URL, or the CA file cannot be read
  [[nodiscard]] static absl::StatusOr<std::unique_ptr<Client>> Create(ClientOptions options);
  ~Client();
  Client(const Client&) = delete;
  Client& operator=(const Client&) = delete;

  /// `done` is called once, unless the client is destroyed before. It may send more and may call `Stop`.
  void Send(ClientRequest request, absl::AnyInvocable<void(ClientAnswer)> done);
  /// Sends and runs the loop until the answer is there. Not from inside a callback.
  ClientAnswer Call(ClientRequest request);
  /// Runs the loop until `count` connections to each endpoint that answers are open, so that the first requests wait for no handshake.
  /// Not from inside a callback.
  void Connect(size_t count);
  /// `then` is called once, about `delay` from now (a millisecond or so late).
  void After(absl::Duration delay, absl::AnyInvocable<void()> then);
  /// Runs the loop until `Stop`.
  void Run();
  void Stop();

  size_t endpoints() const;
  const std::string& endpoint(size_t i) const;
  const ClientCounters& counters() const;

 private:
  class Pool;
  explicit Client(std::unique_ptr<Pool> pool);
  Pool& OwnPool();
  std::unique_ptr<Pool> pool_;
};

/// Reads the audit or reconciliation at `target` until it is done, and returns its JSON.
/// Errors: kFailedPrecondition  the job has failed, or the read was rejected; kDeadlineExceeded  it did not end in time; those of the read
[[nodiscard]] absl::StatusOr<std::string> WaitForJob(Client& client, const std::string& target,
                                                     absl::Duration timeout = absl::Hours(1));

}  // namespace paxledger
