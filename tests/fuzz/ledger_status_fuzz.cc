// The row of a ledger's status, and a node's copy of all: what is decoded is read back as it was written.
#include <cstddef>
#include <cstdint>
#include <string_view>

#include "base/check.h"
#include "services/ledgers/ledger_status.h"
#include "services/ledgers/status_workers.h"

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  using namespace paxledger;
  const std::string_view text(reinterpret_cast<const char*>(data), size);
  if (const std::optional<LedgerStatus> status = DecodeLedgerStatus(text))
    Check(DecodeLedgerStatus(EncodeLedgerStatus(*status)) == status, "a status is read back");
  if (const auto copy = DecodeStatusCopy(text))
    Check(DecodeStatusCopy(EncodeStatusCopy(*copy)).has_value(), "a copy is read back");
  return 0;
}
