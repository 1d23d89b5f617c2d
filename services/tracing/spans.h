#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <vector>

#include "services/tracing/trace.h"
#include "services/tracing/tracer.h"

/// Traces in the JSON encoding of OTLP. Pure.
/// Source:  OpenTelemetry Protocol 1.x, "JSON Protobuf Encoding"
namespace paxledger {

/// One moment on both clocks.
struct EndTime {
  int64_t monotonic_us = 0;
  int64_t wall_us = 0;
};

/// The spans of a request, its own first, each a JSON object.
std::vector<std::string> RenderSpans(const Trace& trace, const RequestEnd& end, EndTime at);
/// What a collector did not accept although it responded with a 2xx.
struct RejectedSpans {
  uint64_t count = 0;
  std::string message{};
};
RejectedSpans ReadRejectedSpans(std::string_view response);
/// The body of a request to a collector.
std::string RenderExport(const TracerOptions& options, std::span<const std::string> spans);

}  // namespace paxledger
