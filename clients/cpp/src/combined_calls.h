#pragma once

#include <cstddef>
#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "absl/functional/function_ref.h"
#include "base/https/response_parser.h"
#include "clients/cpp/src/call.h"

namespace paxledger {

/// The calls that travel in one combined request (docs/reference/combined-requests.md), and the parser of their responses.
class CombinedCalls {
 public:
  using CallPtr = std::shared_ptr<ClientCall>;
  static constexpr size_t kPartsMax = 64;

  static bool Fits(const ClientCall& call) {
    constexpr size_t kBodyBytesMax = 8 << 10;
    const ClientRequest& request = call.request;
    return request.method == HttpMethod::kPost && request.body.size() <= kBodyBytesMax && !request.on_piece &&
           (request.target.ends_with("/transfers") || request.target.ends_with("/transactions")) &&
           request.content_type.empty() && call.location.empty() && !call.over;
  }

  /// Passes on each response that `piece` completes. After anything that is not HTTP, the remaining calls stay in `parts`.
  void Feed(std::string_view piece, absl::FunctionRef<void(CallPtr, ClientResponse)> on_response) {
    std::string_view rest = unparsed_.append(piece);
    while (true) {
      rest.remove_prefix(parser_.Put(rest));
      if (!parser_.is_done()) break;
      ClientResponse response = parser_.Release();
      const uint64_t number = response.part.value_or(parts.size());
      if (number < parts.size() && parts[number] != nullptr)
        on_response(std::move(parts[number]), std::move(response));
    }
    unparsed_.erase(0, parser_.error().empty() ? unparsed_.size() - rest.size() : unparsed_.size());
  }

  std::vector<CallPtr> parts;  // null once a call has left

 private:
  std::string unparsed_;
  ResponseParser parser_;
};

/// The calls that wait for the request `sent`, which may be null.
inline std::vector<std::shared_ptr<ClientCall>> CallsIn(const std::shared_ptr<ClientCall>& sent) {
  std::vector calls =
      sent != nullptr && sent->combined != nullptr ? sent->combined->parts : std::vector{sent};
  std::erase_if(calls, [](const auto& call) { return call == nullptr || call->over; });
  return calls;
}

}  // namespace paxledger
