// The body of a combined request: the server processes all of its parts or none, and each part gets the status that it gets alone.
#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "absl/strings/str_cat.h"
#include "api/http/routing/router.h"
#include "api/http/server/combined_request.h"
#include "api/http/server/request_parser.h"
#include "base/bytes.h"
#include "base/check.h"
#include "base/system_clock.h"
#include "base/text/fields.h"
#include "tests/fuzz/words.h"
#include "tests/integration/fake_ledger_service.h"
#include "tests/unit/api/handler_door.h"

namespace paxledger {
namespace {

constexpr char kTransfersPath[] = "/v1/ledgers/main/transfers";
constexpr char kPaymentBody[] = R"({"id":"t1","debit_account":"a","credit_account":"b","amount":"5"})";
constexpr size_t kPartsLimit = 256;
constexpr size_t kBytesLimit = 1 << 20;

std::string PartHead(std::string_view target = kTransfersPath) {
  return absl::StrCat("POST ", ToAbsl(target), " HTTP/1.1\r\nHost: part\r\n");
}

std::string JsonContent(std::string_view body) {
  return absl::StrCat("Content-Type: application/json\r\nContent-Length: ", body.size(), "\r\n\r\n",
                      ToAbsl(body));
}

/// The seed inputs, and pieces of them.
const std::vector<std::string>& Words() {
  static const std::vector<std::string> words = {
      PartHead() + JsonContent(kPaymentBody),
      PartHead() + JsonContent("{}"),
      PartHead("/v1/ledgers/m%61in/transfers") +
          JsonContent(R"({"id":"t2","debit_account":"b","credit_account":"a","amount":"7"})"),
      PartHead() + "Content-Type: application/json\r\nTransfer-Encoding: chunked\r\n\r\n2\r\n{}\r\n0\r\n\r\n",
      PartHead(),
      PartHead("/v1/ledgers/other/transfers"),
      JsonContent(kPaymentBody),
      "Authorization: Bearer other\r\n",
      "Content-Type: application/http\r\n",
      "Idempotency-Key: t1\r\n",
      "Request-Id: ",
      "Content-Length: ",
      "\r\n",
  };
  return words;
}

/// The parts by the rules of docs/reference/combined-requests.md. Empty: the server must reject the request.
std::vector<HttpRequest> ExpectedParts(std::string_view body) {
  if (body.size() > kBytesLimit) return {};
  std::vector<HttpRequest> parts;
  while (body.find_first_not_of("\r\n") != std::string_view::npos) {
    RequestParser parser;  // the server reuses one, which must make no difference
    while (!parser.is_done()) {
      const size_t taken = parser.Put(body);
      if (taken == 0 || parser.is_refused()) return {};
      body.remove_prefix(taken);
    }
    HttpRequest& part = parser.request();
    std::string target;
    if (part.method != "POST" || !PercentDecode(part.target, &target) || target != kTransfersPath ||
        !part.authorization.empty() || IsCombined(part) || parts.size() == kPartsLimit)
      return {};
    parts.push_back(std::move(part));
  }
  return parts;
}

/// Runs a combined request as a connection does. It is a stream with one piece, so that `HandlerDoor::Next` can wait for it.
class WholeResponse : public BodyStream {
 public:
  WholeResponse(ConnectionShared& shared, HttpRequest request)
      : shared_(shared), request_(std::move(request)) {}

  Task<std::optional<std::string>> Next() override {
    const auto combined = std::make_shared<CombinedRequest>(shared_);
    HttpResponse response = co_await combined->Start(request_, request_.body);
    status_ = response.status;
    while (response.stream != nullptr) {
      const std::optional<std::string> piece = co_await response.stream->Next();
      if (!piece.has_value()) break;
      response.body += *piece;
    }
    co_await combined->Join();
    co_return std::move(response.body);
  }
  int status() const { return status_; }

 private:
  ConnectionShared& shared_;
  HttpRequest request_;
  int status_ = 0;
};

uint64_t NumberAfter(std::string_view head, std::string_view prefix) {
  const size_t at = head.find(prefix);
  Check(at != std::string_view::npos, "a response has a status, a part number and a length");
  head.remove_prefix(at + prefix.size());
  const std::optional<uint64_t> number = ParseUint64(head.substr(0, head.find_first_of(" \r")));
  Check(number.has_value(), "the status, the part number and the length are numbers");
  return number.value_or(0);
}

/// By part number.
std::map<uint64_t, uint64_t> StatusesIn(std::string_view body) {
  std::map<uint64_t, uint64_t> statuses;
  while (!body.empty()) {
    const size_t head_size = body.find("\r\n\r\n");
    Check(body.starts_with("HTTP/1.1 ") && head_size != std::string_view::npos, "a response has a head");
    const std::string_view head = body.substr(0, head_size);
    Check(statuses.emplace(NumberAfter(head, "\r\nPart: "), NumberAfter(head, "HTTP/1.1 ")).second,
          "no part has two responses");
    const uint64_t size = head_size + 4 + NumberAfter(head, "\r\nContent-Length: ");
    Check(size <= body.size(), "a response is complete");
    body.remove_prefix(size);
  }
  return statuses;
}

/// Returns the number of transfers that the combined request executed.
size_t CheckCombined(const std::string& body) {
  SystemClock clock;
  FakeService service;
  Metrics metrics;
  HttpMetrics http_metrics(metrics, 0);
  OverloadGate gate(clock, metrics);
  const ApiServerOptions options{};
  const ClientAuthorities authorities{};
  HandlerDoor door(service, clock);
  ConnectionShared shared{ApiContext(door.context(), door.context().queue, 1), options, http_metrics, gate,
                          authorities};
  shared.requests.set_limit(kPartsLimit);

  HttpRequest outer = HandlerDoor::Request("POST", kTransfersPath, body);
  outer.content_type = kCombinedMediaType;
  WholeResponse response(shared, outer);
  const std::string responses = door.Next(response).value_or("");
  const size_t executed = service.executed();
  std::vector<HttpRequest> parts = ExpectedParts(body);
  if (parts.empty()) {
    Check(response.status() == 400 || response.status() == 413, "a malformed combined request is rejected");
    Check(executed == 0, "a rejected request has no effect");
    return 0;
  }
  Check(response.status() == 200, "a well-formed combined request is accepted");
  const std::map<uint64_t, uint64_t> statuses = StatusesIn(responses);
  Check(statuses.size() == parts.size() && statuses.rbegin()->first == parts.size() - 1,
        "each part has a response");
  for (const auto& [number, status] : statuses) {
    HttpRequest& part = parts[number];
    if (!part.request_timeout_ms.empty()) continue;  // its status may depend on the machine's speed
    part.target = outer.target;
    part.origin = outer.origin;
    part.authorization = outer.authorization;
    Check(std::cmp_equal(door.Ask(std::move(part)).status, status),
          "a part has the status that it has alone");
  }
  return executed;
}

}  // namespace
}  // namespace paxledger

extern "C" int LLVMFuzzerInitialize(int*, char***) {
  using namespace paxledger;
  Check(CheckCombined(ExpandWords("\x80\x81\x82\x83", Words())) == 2, "the seed inputs reach the ledger");
  return 0;
}

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  using namespace paxledger;
  const std::string bytes = ExpandWords({reinterpret_cast<const char*>(data), size}, Words());
  CheckCombined(bytes);
  // A round trip: inside a part, the same bytes are only a body, even if they look like parts.
  const std::string wrapped = PartHead() + JsonContent(bytes) + Words()[0];
  if (wrapped.size() > kBytesLimit) return 0;
  const std::vector<HttpRequest> parts = ExpectedParts(wrapped);
  Check(parts.size() == 2 && parts[0].body == bytes, "a part keeps its body");
  Check(CheckCombined(wrapped) >= 1, "no part keeps the next one from being processed");
  return 0;
}
