#pragma once

#include <algorithm>
#include <cstdint>
#include <memory>
#include <string>
#include <string_view>

#include "absl/strings/str_cat.h"
#include "base/bytes.h"
#include "base/limits.h"
#include "clients/cpp/client.h"
#include "clients/cpp/src/outcome.h"
#include "clients/cpp/src/upload_time.h"

/// Part of client.cc, as connection.h: one call, and its words on the wire.
namespace paxledger {

class CombinedCalls;

/// A request on its way through its attempts. Where a door falls silent it goes on through another, while the first may
/// still answer: so one call may be in several places (queues, connections, `later_`), and the first final answer counts.
struct ClientCall {
  ClientRequest request;
  absl::AnyInvocable<void(ClientAnswer)> done;
  int64_t sent_us = 0;
  int64_t deadline_us = 0;
  size_t endpoint = 0;  // of the next attempt, or the last one
  uint32_t attempts = 0;
  uint32_t places = 1;
  uint32_t faults = 0;      // answers of a server or a proxy that broke off
  uint32_t rejections = 0;  // responses that were no recorded outcome, while the call was unsure
  int last_http_status = 0;
  WriteKind kind = WriteKind::kNone;
  bool over = false;
  bool own = false;  // the client's, not its user's
  bool may_have_had_effect = false;
  bool overlapped = false;  // two of its attempts were in flight at the same time
  bool hedges = false;
  bool shed = false;              // overload or a quota stood against it last
  std::optional<size_t> late_at;  // the door that had it when a second one was asked
  std::string location;           // of a 202: to be read before the request is sent again
  std::string doubt;              // what had gone wrong last when the first rejection of an unsure call came
  std::string trouble;            // what went wrong last
  std::shared_ptr<CombinedCalls> combined;  // not null: it only carries these calls, for one attempt

  /// It is a write, and an attempt other than the one that is being judged may have had an effect, or may still have one.
  bool unsure() const { return kind != WriteKind::kNone && (may_have_had_effect || places > 1); }
};

inline std::string_view MethodName(HttpMethod method) {
  switch (method) {
    case HttpMethod::kGet:
      return "GET";
    case HttpMethod::kPost:
      return "POST";
    case HttpMethod::kPut:
      return "PUT";
    case HttpMethod::kPatch:
      return "PATCH";
    case HttpMethod::kDelete:
      return "DELETE";
  }
  return "";
}

/// The next attempt. `header`: the fields that are the same in every request.
inline std::string WriteRequest(const ClientCall& call, const std::string& prefix, const std::string& header,
                                const std::string& books, int64_t now_us) {
  const ClientRequest& request = call.request;
  constexpr int64_t kServerDeadlineUsMax = 60'000'000;  // of Request-Timeout-Ms
  const bool reads_location = !call.location.empty();
  const bool sends = request.method != HttpMethod::kGet && !reads_location;
  const std::string_view method = MethodName(sends ? request.method : HttpMethod::kGet);
  const std::string& target = reads_location ? call.location : request.target;
  std::string out;
  out.reserve(header.size() + target.size() + request.body.size() + 160);
  absl::StrAppend(&out, ToAbsl(method), " ", prefix, target, " HTTP/1.1\r\n", header);
  if (!books.empty()) absl::StrAppend(&out, "Books-Id: ", books, "\r\n");
  // No server works on for a caller who has given up. What comes in pieces has time for each.
  const int64_t left_us =
      request.on_piece ? INT64_MAX : std::max(call.deadline_us - now_us, limits::kRequestTimeoutMinUs);
  // The server counts from the header, so its time includes the upload.
  const absl::Duration limit = request.server_deadline + UploadTime(sends ? request.body.size() : 0);
  const int64_t within_us = std::min({absl::ToInt64Microseconds(limit), left_us, kServerDeadlineUsMax});
  absl::StrAppend(&out, "Request-Timeout-Ms: ", (within_us + 999) / 1000, "\r\n");
  if (!request.accept.empty()) absl::StrAppend(&out, "Accept: ", request.accept, "\r\n");
  if (sends && !request.if_match.empty()) absl::StrAppend(&out, "If-Match: ", request.if_match, "\r\n");
  if (sends) {
    absl::StrAppend(&out, "Content-Type: ",
                    request.content_type.empty() ? "application/json" : request.content_type.c_str(),
                    "\r\nContent-Length: ", request.body.size(), "\r\n\r\n", request.body);
  } else {
    out += "\r\n";
  }
  return out;
}

}  // namespace paxledger
