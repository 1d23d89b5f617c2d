#include "services/tracing/request_lines.h"

#include <array>

#include "base/bytes.h"
#include "base/log.h"

namespace paxledger {
namespace {

constexpr uint8_t kAboutRequests = 3;
constexpr std::array kTexts = {&RequestLine::why,         &RequestLine::request_id, &RequestLine::trace_id,
                               &RequestLine::door,        &RequestLine::key,        &RequestLine::call,
                               &RequestLine::transaction, &RequestLine::shards};

}  // namespace

std::string EncodeRequestLines(const std::vector<RequestLine>& lines) {
  std::string bytes;
  ByteWriter out(&bytes);
  out.U8(kAboutRequests);
  for (const RequestLine& line : lines) {
    for (const auto text : kTexts)
      out.Bytes(std::string_view(line.*text).substr(0, RequestLine::kTextBytesMax));
    out.U16(line.status);
    out.Varint(line.took_us);
  }
  return bytes;
}

std::optional<std::vector<RequestLine>> DecodeRequestLines(std::string_view bytes) {
  ByteReader in(bytes);
  if (in.U8() != kAboutRequests) return std::nullopt;
  std::vector<RequestLine> lines;
  while (in.ok() && in.remaining() > 0 && lines.size() < kRequestLinesMax) {
    RequestLine& line = lines.emplace_back();
    for (const auto text : kTexts) {
      line.*text = in.Bytes();
      if ((line.*text).size() > RequestLine::kTextBytesMax) in.Fail();
    }
    line.status = in.U16();
    line.took_us = in.Varint();
  }
  if (!in.AtEnd()) return std::nullopt;
  return lines;
}

void LogRequest(const RequestLine& line) {
  Log to(LogLevel::kInfo, "trace", "request");
  to.With("why", line.why).With("request_id", line.request_id).With("door", line.door);
  to.With("key", line.key).With("call", line.call).With("status", line.status).With("took_us", line.took_us);
  if (!line.transaction.empty()) to.With("transaction", line.transaction).With("shards", line.shards);
  if (!line.trace_id.empty()) to.With("trace_id", line.trace_id);
}

}  // namespace paxledger
