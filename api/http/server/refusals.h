#pragma once

#include <atomic>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/ssl/context.hpp>
#include <cstddef>
#include <memory>
#include <string_view>
#include <vector>

namespace paxledger {

/// Clients for whom there is no room. The first request of each is answered 503 whatever it asks, so that it learns why and when to come
/// again; then it is left. One that says nothing is left after a moment.
/// Owns:    their sockets. Borrows the TLS context.
/// Threads: the one that runs the sockets' context.
class ConnectionRejections {
 public:
  /// `places`: of clients who are served. Of the others `told_max` at a time are answered, and the rest closed at once.
  ConnectionRejections(boost::asio::ssl::context& tls, const std::atomic<size_t>& places, size_t told_max)
      : tls_(tls), places_(places), told_max_(told_max) {}

  /// `date` and `request_id` are for the answer's head.
  void Refuse(boost::asio::ip::tcp::socket socket, std::string_view date, std::string_view request_id);
  /// Ends all of it at once.
  void CutAll();

 private:
  class Client;

  boost::asio::ssl::context& tls_;
  const std::atomic<size_t>& places_;
  const size_t told_max_;
  std::vector<std::weak_ptr<Client>> told_;  // each lives as long as an operation of it is under way
};

}  // namespace paxledger
