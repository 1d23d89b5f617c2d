#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>

#include "base/clock.h"
#include "base/metrics/metrics.h"
#include "services/tracing/trace.h"

namespace paxledger {

class Outbound;

struct TracerOptions {
  std::string
      endpoint{};  // the URL that takes OTLP/HTTP; empty: there is no collector, and only log lines are written
  std::string ca_file{};
  std::string node{};
  std::string data_centre{};
  uint32_t one_in = 1000;  // 0: none but those that a client asks for, and the slow and the failed
  std::string headers{};   // sent to the collector: lines "Name: value\r\n"
};

/// How a request ended.
struct RequestEnd {
  std::string_view method{};
  std::string_view route{};  // its pattern; empty: it has none
  std::string_view request_id{};
  int status = 0;
  std::string_view
      key{};  // the caller's name, for log lines alone; empty: a stranger, of whom nothing is kept
};

/// Keeps some requests, and of the slow and the failed as many as a bound allows: as spans for a collector, and as a line in the log of
/// every node (docs/operating/traces.md). Never waits, and drops what finds no room.
/// Owns:    a bounded queue of spans. Borrows the client, the clock and the metrics, which must outlive it; the metrics must outlive the client too.
/// Threads: any.
class Tracer {
 public:
  Tracer(TracerOptions options, Outbound& outbound, Clock& clock, Metrics& metrics);
  ~Tracer();
  Tracer(const Tracer&) = delete;
  Tracer& operator=(const Tracer&) = delete;

  /// The two headers, whatever they hold.
  Trace Begin(std::string_view traceparent, std::string_view tracestate = {});
  void End(const Trace& trace, const RequestEnd& end);
  /// Sends the spans that wait, where it is time to. Gives what the API servers of the other nodes are to be told; empty: nothing.
  std::string Flush();

 private:
  class Parts;
  std::unique_ptr<Parts> parts_;
};

/// Writes the lines that `Flush` of another node gave into this one's log. False: `news` is something else.
/// Format:  docs/internals/formats.md#neighbour-messages
bool LogRequestsOfNeighbour(std::string_view news);

}  // namespace paxledger
