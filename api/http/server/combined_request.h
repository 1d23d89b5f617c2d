#pragma once

#include <coroutine>
#include <cstddef>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "api/http/server/exchange.h"
#include "base/async/task.h"

namespace paxledger {

/// A request whose body holds several HTTP requests, its *parts* (docs/reference/combined-requests.md). Each part is admitted, handled and
/// counted as if it had come alone. The responses are streamed as they become ready.
/// Borrows: `shared`. After `Start`, the owner must await `Join`, even if the client has gone.
/// Threads: the thread of `shared`.
class CombinedRequest : public BodyStream, public std::enable_shared_from_this<CombinedRequest> {
 public:
  explicit CombinedRequest(ConnectionShared& shared) : shared_(shared) {}

  /// Returns when the first responses are ready. With any status other than 200, no part was started.
  Task<HttpResponse> Start(const HttpRequest& outer, std::string body);
  Task<std::optional<std::string>> Next() override;
  Task<void> Join();

 private:
  struct Progress;

  Task<void> RunPart(HttpRequest part, size_t number);

  ConnectionShared& shared_;
  TaskGroup parts_;
  std::string ready_;  // responses that were not sent yet
  std::coroutine_handle<> waiter_;
};

}  // namespace paxledger
