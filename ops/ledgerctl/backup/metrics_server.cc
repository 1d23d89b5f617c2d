#include "ops/ledgerctl/backup/metrics_server.h"

#include <boost/asio.hpp>
#include <boost/beast/core.hpp>
#include <boost/beast/http.hpp>
#include <chrono>
#include <thread>
#include <utility>

#include "absl/strings/str_cat.h"
#include "base/host_port.h"

namespace paxledger {
namespace asio = boost::asio;
namespace beast = boost::beast;
namespace http = boost::beast::http;

struct MetricsServer::Listener {
  Listener(const Metrics& m, std::function<void()> r) : metrics(m), refresh(std::move(r)) {}

  /// One after the other: who asks is a machine that comes every few seconds.
  void Accept() {
    acceptor.async_accept([this](const boost::system::error_code& error, asio::ip::tcp::socket socket) {
      if (error == asio::error::operation_aborted) return;
      if (!error) Answer(std::make_shared<Visit>(std::move(socket)));
      Accept();
    });
  }

 private:
  struct Visit {
    explicit Visit(asio::ip::tcp::socket socket) : stream(std::move(socket)) {}
    beast::tcp_stream stream;
    beast::flat_buffer buffer;
    http::request<http::empty_body> request;
    http::response<http::string_body> response;
  };

  void Answer(const std::shared_ptr<Visit>& visit) {
    visit->stream.expires_after(std::chrono::seconds(5));
    http::async_read(
        visit->stream, visit->buffer, visit->request, [this, visit](const beast::error_code& error, size_t) {
          if (error) return;
          visit->response.set(http::field::content_type, "text/plain; version=0.0.4");
          visit->response.keep_alive(false);
          refresh();
          visit->response.body() = metrics.Render();
          visit->response.prepare_payload();
          http::async_write(visit->stream, visit->response, [visit](const beast::error_code&, size_t) {});
        });
  }

 public:
  const Metrics& metrics;
  std::function<void()> refresh;
  asio::io_context context;
  asio::ip::tcp::acceptor acceptor{context};
  std::thread thread;
};

MetricsServer::MetricsServer(std::unique_ptr<Listener> listener) : listener_(std::move(listener)) {
  listener_->Accept();
  listener_->thread = std::thread([this] { listener_->context.run(); });
}

MetricsServer::~MetricsServer() {
  listener_->context.stop();
  listener_->thread.join();
}

absl::StatusOr<std::unique_ptr<MetricsServer>> MetricsServer::Open(const std::string& address,
                                                                   const Metrics& metrics,
                                                                   std::function<void()> refresh) {
  const absl::StatusOr<HostPort> place = HostPort::Parse(address);
  if (!place.ok()) return place.status();
  auto listener = std::make_unique<Listener>(metrics, std::move(refresh));
  boost::system::error_code error;
  asio::ip::tcp::resolver resolver(listener->context);
  const auto found =
      resolver.resolve(place->host, std::to_string(place->port), asio::ip::tcp::resolver::passive, error);
  if (!error) {
    const asio::ip::tcp::endpoint endpoint = found.begin()->endpoint();
    listener->acceptor.open(endpoint.protocol(), error);
    if (!error) listener->acceptor.set_option(asio::socket_base::reuse_address(true), error);
    if (!error) listener->acceptor.bind(endpoint, error);
    if (!error) listener->acceptor.listen(asio::socket_base::max_listen_connections, error);
  }
  if (error)
    return absl::InvalidArgumentError(absl::StrCat("cannot listen at ", address, ": ", error.message()));
  return std::unique_ptr<MetricsServer>(new MetricsServer(std::move(listener)));
}

}  // namespace paxledger
