#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/boxed.h"
#include "base/clock.h"
#include "base/strong_id.h"
#include "ledger/payments/try_times.h"

namespace paxledger {

struct TransactionResult;

/// What the header `traceparent` says (W3C Trace Context).
struct TraceParent {
  static constexpr size_t kBytes = 55;
  uint64_t trace_high = 0;
  uint64_t trace_low = 0;
  uint64_t span = 0;
  uint8_t flags = 0;

  bool sampled() const { return (flags & 1) != 0; }
  std::string trace_id() const;
  /// Of version 00.
  std::string Text() const;
  /// nullopt: it is to be ignored.
  static std::optional<TraceParent> Parse(std::string_view text);
  friend bool operator==(const TraceParent&, const TraceParent&) = default;
};

/// What is known of one request while it runs. Whether it is kept is decided at its end (`Tracer`).
class Trace {
 public:
  static constexpr int64_t kSlowUs = 1'000'000;

  /// What the answer carries; empty: nothing. Without a collector that is what came.
  std::string traceparent() const { return own.span == 0 ? std::string() : own.Text(); }

  Clock* clock = nullptr;
  bool exports = false;  // there is a collector
  TraceParent own{};
  uint64_t parent_span = 0;  // the client's; 0: the trace begins here
  int64_t began_us = 0;      // monotonic, as the next
  int64_t handed_us = 0;     // to the node's strand; 0: it was not
  std::string transaction{};
  std::string_view outcome{};
  std::vector<ShardId> shards{};
  size_t items = 0;  // of a batch
  bool in_doubt = false;
  Boxed<TryTimes> times{};
  std::string tracestate{};  // the caller's; empty unless it sent a valid traceparent too
};

/// The header `tracestate` (W3C Trace Context) as spans carry it: at most 32 whole members and 512 characters. Empty if it is malformed.
std::string CleanTracestate(std::string_view header);

/// Sixteen hexadecimal digits.
std::string SpanIdText(uint64_t span);
/// "3,7"
std::string ShardsText(const std::vector<ShardId>& shards);
/// Spreads numbers that count up over all 64 bits; never 0.
uint64_t MixedId(uint64_t number);

// Each does nothing where there is no trace.

/// Its transactions go to the node's strand now.
void NoteHandover(Trace* trace);
void NoteTries(Trace* trace, std::string_view transaction_id, const TransactionResult& result);
void NoteBatch(Trace* trace, const std::vector<TransactionResult>& results);

}  // namespace paxledger
