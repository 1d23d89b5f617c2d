// What an auditor asks about an index, and what a replica responds.
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string_view>

#include "audit/fold/indexes/index_pages.h"
#include "base/check.h"
#include "txn/index/index_probes.h"

namespace paxledger {
namespace {

void ReadAsProbesAndPages(std::string_view bytes) {
  audit::ReadIndexList(bytes).IgnoreError();
  audit::ReadProbePage(audit::AuditedIndex::kDays, bytes).IgnoreError();
  audit::ReadProbePage(audit::AuditedIndex::kSearch, bytes).IgnoreError();
  const std::optional<IndexProbes> read = DecodeIndexProbes(bytes);
  if (!read.has_value()) return;
  audit::ProbeRequest request{static_cast<audit::AuditedIndex>(read->index),
                              read->ledger,
                              read->as_of,
                              read->since.value,
                              read->cut.value,
                              read->resume};
  for (const IndexProbe& probe : read->probes)
    request.probes.push_back({probe.begin, probe.end, probe.from, probe.to});
  const std::optional<IndexProbes> again = DecodeIndexProbes(audit::EncodeProbeRequest(request));
  Check(again.has_value() && again->cut == read->cut && again->probes.back().to == read->probes.back().to,
        "a replica reads what an auditor writes");
}

}  // namespace
}  // namespace paxledger

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  paxledger::ReadAsProbesAndPages({reinterpret_cast<const char*>(data), size});
  return 0;
}
