// The headers traceparent and Sandbox-Outcome, and what one API server tells another of requests: what is taken is taken again as it is written.
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

#include "api/middleware/sandbox/sandbox_outcome.h"
#include "base/check.h"
#include "services/tracing/collector_headers.h"
#include "services/tracing/request_lines.h"
#include "services/tracing/spans.h"
#include "services/tracing/trace.h"

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  using namespace paxledger;
  const std::string_view text(reinterpret_cast<const char*>(data), size);
  if (const auto parent = TraceParent::Parse(text))
    Check(TraceParent::Parse(parent->Text()) == parent, "a traceparent is read as it was written");
  if (const auto lines = DecodeRequestLines(text))
    Check(DecodeRequestLines(EncodeRequestLines(*lines)) == lines, "lines are read as they were written");
  if (const auto request = ParseSandboxOutcome(text))
    Check(request->late_ms <= SandboxOutcome::kLateMsMax && request->refusal != Outcome::kCommitted,
          "a wish is within bounds");
  const std::string state = CleanTracestate(text);
  Check(state.size() <= 512 && CleanTracestate(state) == state, "a clean tracestate stays as it is");
  if (const absl::StatusOr<std::string> headers = ParseCollectorHeaders(text);
      headers.ok() && headers->size() < 8192)
    Check(ParseCollectorHeaders(*headers) == headers, "clean headers stay as they are");
  Check(ReadRejectedSpans(text).message.size() <= size, "a collector's message is a part of its response");
  return 0;
}
