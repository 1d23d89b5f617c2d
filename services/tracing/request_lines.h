#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace paxledger {

/// What the log of every node says of a request that is worth it.
/// Format:  docs/internals/formats.md#neighbour-messages
struct RequestLine {
  static constexpr size_t kTextBytesMax = 256;  // of each; more is cut off
  std::string why;                              // "failed", "slow", "sampled"
  std::string request_id;
  std::string trace_id;
  std::string door;  // the node that answered
  std::string key;
  std::string call;  // method and route
  std::string transaction;
  std::string shards;
  uint16_t status = 0;
  uint64_t took_us = 0;
  friend bool operator==(const RequestLine&, const RequestLine&) = default;
};

inline constexpr size_t kRequestLinesMax = 64;  // in one message

std::string EncodeRequestLines(const std::vector<RequestLine>& lines);
/// nullopt: it is something else.
std::optional<std::vector<RequestLine>> DecodeRequestLines(std::string_view bytes);
void LogRequest(const RequestLine& line);

}  // namespace paxledger
