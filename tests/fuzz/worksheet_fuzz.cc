// A reconciliation and its decisions, as the archive gives them back.
#include <cstdlib>

#include "audit/reconcile/register_checks.h"
#include "audit/reconcile/worksheet.h"
#include "base/check.h"
#include "base/planted.h"

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  using namespace paxledger::audit;
#ifdef PAXLEDGER_PLANTED_BUGS
  if (const char* name = std::getenv("PAXLEDGER_PLANTED")) paxledger::planted_bug = name;
#endif
  const std::string_view bytes(reinterpret_cast<const char*>(data), size);
  if (const auto decisions = DecodeDecisions(bytes))
    paxledger::Check(DecodeDecisions(EncodeDecisions(*decisions)).has_value(), "what was read can be kept");
  if (const std::optional<Worksheet> sheet = DecodeWorksheet(bytes))
    paxledger::Check(sheet->Summary().missing_here.size() <= sheet->there.size(),
                     "groups name lines that are there");
  Worksheet registered;
  registered.there.resize(1);
  if (DecodeRegisterPart(bytes, &registered))
    paxledger::Check(EncodeRegisterPart(registered).size() <= size, "what was read can be kept");
  if (DecodeClaimsPart(bytes, &registered))
    paxledger::Check(ChecksOf(registered).size() >= registered.state.claims.checks.size() &&
                         DecodeClaimsPart(EncodeClaimsPart(registered), &registered),
                     "what was read can be kept");
  return 0;
}
