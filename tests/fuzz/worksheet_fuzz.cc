// A reconciliation and its decisions, as the archive gives them back.
#include "audit/reconcile/worksheet.h"
#include "base/check.h"

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  using namespace paxledger::audit;
  const std::string_view bytes(reinterpret_cast<const char*>(data), size);
  if (const auto decisions = DecodeDecisions(bytes))
    paxledger::Check(DecodeDecisions(EncodeDecisions(*decisions)).has_value(), "what was read can be kept");
  if (const std::optional<Worksheet> sheet = DecodeWorksheet(bytes))
    paxledger::Check(sheet->Summary().missing_here.size() <= sheet->there.size(),
                     "groups name lines that are there");
  return 0;
}
