#include "ops/ledgerd/repeat_request.h"

#include <boost/asio/steady_timer.hpp>
#include <memory>
#include <string_view>

#include "absl/strings/str_cat.h"
#include "base/host_port.h"
#include "base/https/connection.h"

namespace paxledger {
namespace {

std::string RequestText(const RepeatedRequest& request, const ClientEndpointAddress& address) {
  std::string text =
      absl::StrCat(request.body.empty() ? "GET " : "POST ", request.path,
                   " HTTP/1.1\r\nHost: ", HostPort{address.host, address.port}.Format(),
                   "\r\nRequest-Timeout-Ms: ", absl::ToInt64Milliseconds(request.timeout), "\r\n");
  if (!request.api_key.empty()) absl::StrAppend(&text, "Authorization: Bearer ", request.api_key, "\r\n");
  if (!request.body.empty())
    absl::StrAppend(&text, "Content-Type: application/json\r\nContent-Length: ", request.body.size(), "\r\n");
  return absl::StrCat(text, "\r\n", request.body);
}

/// One request on a connection of its own.
class RequestAttempt final : public ClientConnection::Owner {
 public:
  RequestAttempt(const RepeatedRequest& request, ClientEndpointAddress& address)
      : request_(request), address_(address) {}

  absl::Status Run(boost::asio::ssl::context& tls) {
    boost::asio::io_context io;
    const auto connection = std::make_shared<ClientConnection>(io, tls, address_, *this, 0);
    connection->Open();
    io.run_for(absl::ToChronoMilliseconds(request_.timeout));
    connection->Lose(connection->Slowness());  // does nothing if the attempt has ended
    return result_;
  }

 private:
  void OnReady(ClientConnection& connection) override {
    connection.Exchange(RequestText(request_, address_));
  }
  void OnPiece(ClientConnection& /*connection*/, std::string_view /*piece*/) override {}
  void OnResponse(ClientConnection& connection, ClientResponse response) override {
    connection.Close();
    if (response.status != 200 && response.status != 201) result_ = absl::UnavailableError(response.body);
  }
  void OnLost(ClientConnection& /*connection*/, DoorTrouble why) override {
    result_ = absl::UnavailableError(absl::StrCat(address_.url, ": ", why.text));
  }

  const RepeatedRequest& request_;
  ClientEndpointAddress& address_;
  absl::Status result_;
};

}  // namespace

absl::Status RepeatUntilSuccess(const RepeatedRequest& request, absl::FunctionRef<bool()> give_up) {
  boost::asio::ssl::context tls(boost::asio::ssl::context::tls_client);
  if (absl::Status trusted = TrustOnly(request.ca_file, tls); !trusted.ok()) return trusted;
  absl::StatusOr<ClientEndpointAddress> address = ParseEndpoint(request.endpoint);
  if (!address.ok()) return address.status();
  address->ca_file = request.ca_file;
  boost::asio::io_context io;
  while (true) {
    absl::Status result = RequestAttempt(request, *address).Run(tls);
    if (result.ok() || give_up()) return result;
    boost::system::error_code ignored;
    boost::asio::steady_timer(io, absl::ToChronoMilliseconds(request.pause)).wait(ignored);
  }
}

}  // namespace paxledger
