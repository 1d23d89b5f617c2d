#include "replication/net/guest.h"

#include <algorithm>
#include <boost/asio/as_tuple.hpp>
#include <boost/asio/awaitable.hpp>
#include <boost/asio/co_spawn.hpp>
#include <boost/asio/detached.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/read.hpp>
#include <boost/asio/ssl.hpp>
#include <boost/asio/use_awaitable.hpp>
#include <boost/asio/write.hpp>
#include <chrono>
#include <deque>
#include <exception>
#include <memory>
#include <optional>
#include <utility>
#include <variant>

#include "absl/status/status.h"
#include "absl/strings/str_cat.h"
#include "base/bytes.h"
#include "base/host_port.h"
#include "replication/net/find_addresses.h"
#include "replication/net/message_rules.h"
#include "replication/net/peer_codec.h"

namespace paxledger {
namespace {

namespace asio = boost::asio;
using tcp = asio::ip::tcp;
using ErrorCode = boost::system::error_code;
using Stream = asio::ssl::stream<tcp::socket>;
using Steady = std::chrono::steady_clock;

constexpr auto kTuple = asio::as_tuple(asio::use_awaitable);
constexpr size_t kAnswerBytesMax = size_t{1} << 20;
constexpr std::chrono::seconds kAddressMax{1};  // to connect, where there are others to try

struct Visit {
  Visit(asio::io_context& context, asio::ssl::context& tls) : stream(context, tls) {}
  Stream stream;
  FrameWriter frames;
  FrameReader reader;
  std::string in;
  PeerFrame frame;
  bool connected = false;
  std::string why;  // it failed
  std::optional<PeerReject> reject;
  std::optional<std::string> answer;
};

asio::awaitable<bool> SendFrames(Visit& visit) {
  std::string out;
  visit.frames.Exchange(&out);
  auto [error, bytes] = co_await asio::async_write(visit.stream, asio::buffer(out), kTuple);
  if (error) visit.why = error.message();
  co_return !error;
}

/// The next frame, in `visit.frame`.
asio::awaitable<bool> ReadFrame(Visit& visit) {
  visit.in.resize(kFrameHeadBytes);
  auto [failed, head_bytes] = co_await asio::async_read(visit.stream, asio::buffer(visit.in), kTuple);
  if (failed) {
    visit.why = failed.message();
    co_return false;
  }
  size_t length = FrameLength(visit.in);
  if (length > kAnswerBytesMax) {
    visit.why = "the response is not in the protocol that nodes use";
    co_return false;
  }
  visit.in.resize(length);
  auto [error, bytes] = co_await asio::async_read(visit.stream, asio::buffer(visit.in), kTuple);
  if (error) {
    visit.why = error.message();
    co_return false;
  }
  absl::Status decoded = visit.reader.Decode(visit.in, &visit.frame);
  if (decoded.ok()) decoded = CheckPeerFrame(visit.frame);
  if (!decoded.ok()) {
    visit.why = std::string(decoded.message());
    co_return false;
  }
  visit.reject = visit.frame.reject;
  co_return !visit.reject.has_value();
}

asio::awaitable<ErrorCode> Reach(Visit& visit, tcp::endpoint at) {
  auto [refused] = co_await visit.stream.next_layer().async_connect(at, kTuple);
  if (refused) co_return refused;
  visit.connected = true;
  auto [error] = co_await visit.stream.async_handshake(asio::ssl::stream_base::client, kTuple);
  co_return error;
}

asio::awaitable<void> Ask(Visit& visit, const GuestOptions& options, tcp::endpoint at, AppMessage question) {
  ErrorCode error = co_await Reach(visit, at);
  if (error) {
    visit.why = error.message();
    co_return;
  }
  PeerHello hello;
  hello.cluster_id = options.cluster_id;
  hello.name = options.name;
  hello.lineage.levels.max = kLevelMax;
  visit.frames.AddHello(hello);
  visit.frames.EndFrame(FrameTimes{});
  bool sent = co_await SendFrames(visit);
  if (!sent) co_return;
  bool greeted = co_await ReadFrame(visit);
  if (!greeted) co_return;
  std::unique_ptr<X509, decltype(&X509_free)> certificate(
      SSL_get1_peer_certificate(visit.stream.native_handle()), &X509_free);
  bool known =
      visit.frame.hello.has_value() && visit.frame.hello->cluster_id == options.cluster_id &&
      CertificateCarries(certificate.get(), PeerCertificateName(visit.frame.hello->name, options.cluster_id));
  if (!known) {
    visit.why = "the server at that address is not a node of this cluster";
    co_return;
  }
  if (!visit.frames.Add(std::move(question))) co_return;
  visit.frames.EndFrame(FrameTimes{});
  bool asked = co_await SendFrames(visit);
  while (asked && !visit.answer.has_value()) {
    asked = co_await ReadFrame(visit);
    if (!asked) co_return;
    for (PeerMessage& message : visit.frame.messages) {
      if (auto* app = std::get_if<AppMessage>(&message)) visit.answer = std::move(app->bytes);
    }
  }
}

/// Runs what is under way until it is over or `until`; then it is given up.
void RunVisit(asio::io_context& context, Visit& visit, Steady::time_point until) {
  context.restart();
  context.run_until(until);
  if (context.stopped()) return;
  if (visit.why.empty()) visit.why = "no response in time";
  ErrorCode ignored;
  visit.stream.next_layer().close(ignored);
  context.run_for(std::chrono::seconds(1));  // what is under way ends with an error
}

FoundAddresses Find(asio::io_context& context, const GuestOptions& options, const std::string& host,
                    uint16_t port, Steady::time_point until) {
  // The machine's resolver may come back after this has given up.
  auto found = std::make_shared<FoundAddresses>();
  found->error = asio::error::timed_out;
  asio::co_spawn(context, FindAddresses(options.find_addresses, host, port),
                 [found](const std::exception_ptr&, FoundAddresses result) { *found = std::move(result); });
  context.run_until(until);
  return *found;
}

}  // namespace

absl::StatusOr<std::string> AskAsGuest(const GuestOptions& options, const std::string& host, uint16_t port,
                                       AppMessage question) {
  absl::StatusOr<TlsContext> made =
      MakePeerTlsContext(options.files, PeerCertificateName(options.name, options.cluster_id));
  if (!made.ok()) return made.status();
  asio::ssl::context tls(made->release());
  asio::io_context context{1};
  const Steady::time_point until = Steady::now() + absl::ToChronoMilliseconds(options.timeout);
  const std::string where = absl::StrCat(HostPort{host, port}.Format(), ": ");
  FoundAddresses found = Find(context, options, host, port, until);
  std::string why = found.at.empty() ? found.error.message() : "";
  std::deque<Visit> visits;  // what is under way may outlast its turn
  for (size_t i = 0; i < found.at.size() && Steady::now() < until; ++i) {
    Visit& visit = visits.emplace_back(context, tls);
    asio::co_spawn(context, Ask(visit, options, found.at[i], question), asio::detached);
    if (i + 1 < found.at.size()) {
      context.restart();
      context.run_until(std::min(until, Steady::now() + kAddressMax));
    }
    // Who took the connection gets the time that is left; who did not leaves it to the next address.
    bool next = i + 1 < found.at.size() && !visit.connected;
    RunVisit(context, visit, next ? Steady::now() : until);
    if (visit.reject.has_value()) return absl::PermissionDeniedError(where + visit.reject->reason);
    if (visit.answer.has_value()) return *std::move(visit.answer);
    why = visit.why;
  }
  return absl::UnavailableError(where + why);
}

}  // namespace paxledger
