#include "api/http/server/response_writer.h"

#include <array>
#include <boost/beast/http/chunk_encode.hpp>
#include <boost/beast/http/fields.hpp>
#include <boost/beast/http/message.hpp>
#include <cstddef>
#include <memory_resource>

#include "absl/strings/match.h"

namespace paxledger {

namespace http = boost::beast::http;

namespace {

using ResponseFields = http::basic_fields<std::pmr::polymorphic_allocator<char>>;
using BeastHead = http::response_header<ResponseFields>;

constexpr size_t kHeadArenaBytes = 1024;  // a head that needs more uses the heap

template <class Buffers>
void AppendBuffers(const Buffers& buffers, std::string* out) {
  for (const boost::asio::const_buffer buffer : buffers)
    out->append(static_cast<const char*>(buffer.data()), buffer.size());
}

void AppendBeastHead(const BeastHead& head, int status, std::string* out) {
  AppendBuffers(ResponseFields::writer(head, head.version(), static_cast<unsigned>(status)).get(), out);
}

}  // namespace

void AppendResponseHead(const HttpResponse& response, const ResponseFraming& framing, std::string* out) {
  std::array<std::byte, kHeadArenaBytes> stack;
  std::pmr::monotonic_buffer_resource arena(stack.data(), stack.size());
  const ResponseFields::allocator_type allocator(&arena);

  BeastHead head(allocator);
  head.reason(StatusReason(response.status));
  head.insert(http::field::date, framing.date);
  if (!response.content_type.empty()) head.insert(http::field::content_type, response.content_type);
  if (response.stream == nullptr) {
    head.insert(http::field::content_length, std::to_string(response.body.size()));
  } else if (framing.is_http_1_1) {
    head.insert(http::field::transfer_encoding, "chunked");
  }
  if (!absl::StrContains(response.headers, "Cache-Control: "))
    head.insert(http::field::cache_control, "no-store");
  AppendBeastHead(head, response.status, out);

  // The handler's headers are already lines of text. They replace the empty line, and the last fields bring a new one.
  out->resize(out->size() - 2);
  out->append(response.headers);

  ResponseFields last(allocator);
  if (!framing.keep_alive) {
    last.insert(http::field::connection, "close");
  } else if (!framing.is_http_1_1) {
    last.insert(http::field::connection, "keep-alive");
  }
  AppendBuffers(ResponseFields::writer(last).get(), out);
}

void AppendBodyChunk(std::string_view bytes, std::string* out) {
  AppendBuffers(http::chunk_header(bytes.size()), out);
  out->append(bytes);
  AppendBuffers(http::chunk_crlf(), out);
}

void AppendLastBodyChunk(std::string* out) { AppendBuffers(http::make_chunk_last(), out); }

std::string ContinueResponse() {
  std::string out;
  AppendBeastHead(BeastHead(), 100, &out);
  return out;
}

std::string HttpsRequiredResponse() {
  constexpr std::string_view kBody =
      "This port speaks HTTPS. Send the request again, with https:// for its http://\n";
  BeastHead head;
  head.insert(http::field::content_type, "text/plain; charset=utf-8");
  head.insert(http::field::content_length, std::to_string(kBody.size()));
  head.insert(http::field::connection, "close");
  std::string out;
  AppendBeastHead(head, 400, &out);
  out.append(kBody);
  return out;
}

}  // namespace paxledger
