#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "absl/functional/any_invocable.h"
#include "services/http_client/address.h"
#include "services/http_client/outbound.h"
#include "services/http_client/url.h"

namespace paxledger {

/// A request on its way.
struct OutboundCall {
  OutboundRequest request;
  HttpUrl url;
  int64_t begin_us = 0;
  absl::AnyInvocable<void(OutboundAnswer)> done;
};

/// HTTP/1.1 with given addresses, by libcurl. It resolves no name, and uses a connection again only for the same addresses.
/// Threads: one; Wake on any.
class OutboundTransport {
 public:
  /// `guarded_ca_file`: OutboundOptions::ca_file.
  explicit OutboundTransport(std::string guarded_ca_file);
  ~OutboundTransport();
  OutboundTransport(const OutboundTransport&) = delete;
  OutboundTransport& operator=(const OutboundTransport&) = delete;

  void Begin(OutboundCall call, std::vector<IpAddress> addresses, int64_t timeout_us);
  /// Moves all calls on and ends those that are over; then waits for the network, for Wake, or for `wait_ms_max`.
  void Work(int wait_ms_max);
  void Wake();
  /// Ends all calls with kStopped.
  void Abandon();

 private:
  class Exchange;
  void End(void* handle, OutboundAnswer answer);

  std::string guarded_ca_file_;
  void* multi_;
  std::map<void*, std::unique_ptr<Exchange>> exchanges_;  // by libcurl's handle
};

}  // namespace paxledger
