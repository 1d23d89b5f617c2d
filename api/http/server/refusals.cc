#include "api/http/server/refusals.h"

#include <array>
#include <boost/asio/buffer.hpp>
#include <boost/asio/ssl/stream.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/asio/write.hpp>
#include <chrono>
#include <string>
#include <utility>

#include "absl/strings/str_cat.h"
#include "api/http/server/response_writer.h"
#include "api/http/wire/limits.h"
#include "api/http/wire/message.h"
#include "api/http/wire/problem.h"

namespace paxledger {

namespace asio = boost::asio;
using asio::ip::tcp;
using ErrorCode = boost::system::error_code;

namespace {

constexpr auto kPatience = std::chrono::seconds(3);  // for all of it
constexpr std::string_view kHeadEnd = "\r\n\r\n";

/// A whole response that ends the connection.
std::string NoRoom(size_t places, std::string_view date, std::string_view request_id) {
  Problem problem;
  problem.kind = KindOf(ApiCode::kOverloaded);
  problem.kind.status = 503;  // it is this node that has no room: another may have
  problem.detail = absl::StrCat("all ", places,
                                " client connections of this server are in use; this attempt had no effect. "
                                "Retry at another data centre, or retry later");
  HttpResponse response = RenderProblem(problem);
  const std::string problem_headers = std::exchange(response.headers, {});
  response.AddHeader("Request-Id", request_id);
  response.AddHeader("Cache-Control", "no-store");
  response.headers.append(problem_headers);
  std::string out;
  AppendResponseHead(response, {.date = date}, &out);
  out.append(response.body);
  return out;
}

}  // namespace

class ConnectionRejections::Client : public std::enable_shared_from_this<Client> {
 public:
  Client(tcp::socket socket, asio::ssl::context& tls, std::string answer)
      : stream_(std::move(socket), tls), deadline_(stream_.get_executor()), answer_(std::move(answer)) {}

  void Start();
  void Cut();

 private:
  void ReadHead();
  void Answer();
  /// A socket closed over unread input resets the connection, and the client may lose the answer: so what it still sends is read.
  void AwaitEnd();

  asio::ssl::stream<tcp::socket> stream_;
  asio::steady_timer deadline_;
  std::string answer_;
  std::array<char, 4096> in_{};
  size_t head_bytes_ = 0;
  std::string tail_;  // of what was read, where the end of the head may have begun
};

void ConnectionRejections::Client::Start() {
  deadline_.expires_after(kPatience);
  deadline_.async_wait([self = shared_from_this()](ErrorCode error) {
    if (!error) self->Cut();
  });
  stream_.async_handshake(asio::ssl::stream_base::server, [self = shared_from_this()](ErrorCode error) {
    if (error) return self->Cut();
    self->ReadHead();
  });
}

void ConnectionRejections::Client::Cut() {
  ErrorCode ignored;
  deadline_.cancel();
  stream_.next_layer().close(ignored);
}

void ConnectionRejections::Client::ReadHead() {
  stream_.async_read_some(asio::buffer(in_), [self = shared_from_this()](ErrorCode error, size_t bytes) {
    if (error) return self->Cut();
    self->head_bytes_ += bytes;
    self->tail_.append(self->in_.data(), bytes);
    const bool whole = self->tail_.find(kHeadEnd) != std::string::npos;
    if (whole || self->head_bytes_ >= limits::kHeaderBytesMax) return self->Answer();
    if (self->tail_.size() >= kHeadEnd.size()) self->tail_.erase(0, self->tail_.size() - kHeadEnd.size() + 1);
    self->ReadHead();
  });
}

void ConnectionRejections::Client::Answer() {
  asio::async_write(stream_, asio::buffer(answer_), [self = shared_from_this()](ErrorCode written, size_t) {
    if (written) return self->Cut();
    self->stream_.async_shutdown([self](ErrorCode) {
      ErrorCode ignored;
      self->stream_.next_layer().shutdown(tcp::socket::shutdown_send, ignored);
      self->AwaitEnd();
    });
  });
}

void ConnectionRejections::Client::AwaitEnd() {
  stream_.next_layer().async_read_some(asio::buffer(in_),
                                       [self = shared_from_this()](ErrorCode error, size_t) {
                                         if (error) return self->Cut();
                                         self->AwaitEnd();
                                       });
}

void ConnectionRejections::Refuse(tcp::socket socket, std::string_view date, std::string_view request_id) {
  std::erase_if(told_, [](const std::weak_ptr<Client>& client) { return client.expired(); });
  if (told_.size() >= told_max_) return;  // closes the socket
  auto client = std::make_shared<Client>(std::move(socket), tls_, NoRoom(places_, date, request_id));
  told_.push_back(client);
  client->Start();
}

void ConnectionRejections::CutAll() {
  for (const std::weak_ptr<Client>& client : told_) {
    if (std::shared_ptr<Client> there = client.lock()) there->Cut();
  }
}

}  // namespace paxledger
