#include "services/privacy/key_repair.h"

#include "absl/status/status.h"
#include "base/log.h"
#include "services/privacy/key_coordinator.h"

namespace paxledger {

Task<int64_t> KeyRepair::RunOnce() {
  constexpr int64_t kRoundsApartUs = 2'000'000;
  constexpr int64_t kRoundUsMax = 30'000'000;
  if (draining_) co_return kRoundsApartUs;
  KeyCoordinator key_coordinator(node_.service(), vault_, node_.clock(), node_.queue(),
                                 Deadline{node_.clock().MonotonicMicros() + kRoundUsMax});
  const absl::Status repaired = co_await key_coordinator.Repair(&erasures_read_to_);
  if (!repaired.ok())
    Log(LogLevel::kDebug, "keys", "a key repair round did not finish").With("why", ToStd(repaired.message()));
  co_return kRoundsApartUs;
}

}  // namespace paxledger
