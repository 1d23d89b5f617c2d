#pragma once

#include <cstddef>
#include <cstdint>

namespace paxledger {

struct WebhookOptions {
  /// Divides the times between tries and probes, and for which an event holds its accounts.
  uint32_t faster_for_tests = 1;
  size_t of_ledger_max = 16;  // that have not ended
  size_t of_cluster_max = 32'768;
  size_t dead_letters_max = 10'000;  // of one webhook
};

}  // namespace paxledger
