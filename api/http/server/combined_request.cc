#include "api/http/server/combined_request.h"

#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "absl/status/statusor.h"
#include "absl/strings/str_cat.h"
#include "api/http/routing/router.h"
#include "api/http/server/request_parser.h"
#include "api/v1/common/routes.h"
#include "base/bytes.h"

namespace paxledger {
namespace {

// All parts are started in one turn of the event loop.
constexpr size_t kCombinedPartsMax = 256;
constexpr size_t kCombinedBytesMax = 1 << 20;

/// A proxy that rewrites the path may also change which characters are percent-encoded.
bool IsSameTarget(std::string_view part, std::string_view outer) {
  if (part == outer) return true;
  std::string decoded_part;
  std::string decoded_outer;
  return PercentDecode(part, &decoded_part) && PercentDecode(outer, &decoded_outer) &&
         decoded_part == decoded_outer;
}

/// A part cannot name another route or caller than the outer request, because a proxy checks only that one.
absl::StatusOr<std::vector<HttpRequest>> ParseParts(const HttpRequest& outer, std::string_view body) {
  if (!outer.idempotency_key.empty() || !outer.consistency_token.empty() || !outer.sandbox_outcome.empty())
    return absl::InvalidArgumentError(
        "Idempotency-Key, Consistency-Token and Sandbox-Outcome belong in the parts");
  std::vector<HttpRequest> parts;
  const auto invalid = [&](std::string_view why) {
    return absl::InvalidArgumentError(absl::StrCat("part ", parts.size(), ": ", ToAbsl(why)));
  };
  for (RequestParser parser; body.find_first_not_of("\r\n") != std::string_view::npos; parser.Reset()) {
    if (parts.size() == kCombinedPartsMax || body.size() > kCombinedBytesMax)
      return absl::OutOfRangeError(absl::StrCat("a combined request can have at most ", kCombinedPartsMax,
                                                " parts and ", kCombinedBytesMax, " bytes"));
    while (!parser.is_done()) {
      const size_t taken = parser.Put(body);
      if (parser.is_refused()) return invalid(parser.reason().empty() ? "it is too large" : parser.reason());
      if (taken == 0) return invalid("it is incomplete");
      body.remove_prefix(taken);
    }
    HttpRequest& part = parser.request();
    if (part.method != outer.method || !IsSameTarget(part.target, outer.target))
      return invalid("its method and URL must be those of the combined request");
    if (!part.authorization.empty()) return invalid("Authorization belongs on the combined request");
    if (IsCombined(part)) return invalid("it cannot be a combined request itself");
    part.target = outer.target;
    part.authorization = outer.authorization;
    part.certificate = outer.certificate;
    part.origin = outer.origin;
    part.client_address = outer.client_address;
    if (!outer.books_id.empty()) part.books_id = outer.books_id;
    if (part.prefer.empty()) part.prefer = outer.prefer;
    if (part.proxy_request_id.empty()) part.proxy_request_id = outer.proxy_request_id;
    parts.push_back(std::move(part));
  }
  if (parts.empty()) return absl::InvalidArgumentError("a combined request needs at least one part");
  return parts;
}

}  // namespace

/// Waits for the next part to end.
struct CombinedRequest::Progress : std::suspend_always {
  CombinedRequest* request;
  void await_suspend(std::coroutine_handle<> waiter) const noexcept { request->waiter_ = waiter; }
};

Task<HttpResponse> CombinedRequest::Start(const HttpRequest& outer, std::string body) {
  absl::StatusOr<std::vector<HttpRequest>> parts = ParseParts(outer, body);
  if (!parts.ok()) {
    co_return ProblemAt(
        absl::IsOutOfRange(parts.status()) ? ApiCode::kBodyTooLarge : ApiCode::kMalformedRequest,
        PathOf(outer), absl::StrCat(parts.status().message(), ". No part was processed"));
  }
  for (size_t number = 0; number < parts->size(); ++number)
    parts_.Spawn(RunPart(std::move((*parts)[number]), number));
  if (ready_.empty()) {
    co_await Progress{{}, this};
  }
  HttpResponse response;
  response.content_type = kCombinedMediaType;
  if (parts_.running() == 0) {
    response.body = std::exchange(ready_, {});
  } else {
    response.AddHeader("X-Accel-Buffering", "no");
    response.stream = shared_from_this();
  }
  co_return response;
}

Task<std::optional<std::string>> CombinedRequest::Next() {
  if (ready_.empty() && parts_.running() > 0) {
    co_await Progress{{}, this};
  }
  if (ready_.empty()) co_return std::nullopt;
  co_return std::exchange(ready_, {});
}

Task<void> CombinedRequest::Join() {
  while (parts_.running() > 0) {
    co_await Progress{{}, this};
  }
}

Task<void> CombinedRequest::RunPart(HttpRequest part, size_t number) {
  Exchange exchange(shared_, part);
  exchange.Open();
  std::variant<Call, HttpResponse> admitted =
      Admit(part, Routes(), shared_.api.authenticator, shared_.api.clock);
  HttpResponse response;
  if (Call* call = std::get_if<Call>(&admitted)) {
    exchange.Attribute(*call);
    call->body = std::move(part.body);
    if (std::optional<HttpResponse> rejected = exchange.Judge(*call, call->body.size())) {
      response = *std::move(rejected);
    } else {
      response = co_await exchange.Answer(std::move(*call));
    }
  } else {
    response = std::get<HttpResponse>(std::move(admitted));
  }
  exchange.Close(&response);
  absl::StrAppend(&ready_, "HTTP/1.1 ", response.status, " ", ToAbsl(StatusReason(response.status)),
                  "\r\nPart: ", number, "\r\nContent-Type: ", ToAbsl(response.content_type),
                  "\r\nContent-Length: ", response.body.size(), "\r\n", response.headers, "\r\n",
                  response.body);
  // It resumes after the other results of this burst, so that they share a write.
  if (waiter_) shared_.api.queue->Post([waiter = std::exchange(waiter_, {})] { waiter.resume(); });
}

}  // namespace paxledger
