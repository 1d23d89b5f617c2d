#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "absl/status/status.h"
#include "base/strong_id.h"
#include "replication/store/engine.h"
#include "txn/context/ledger_requests.h"
#include "txn/index/index_view.h"

namespace paxledger {

// Checksums of ranges of an index, which an auditor compares with its own.
// Format: docs/internals/formats.md#index-probes

struct IndexProbe {
  std::string begin;
  std::string end;
  uint64_t from = 0;
  uint64_t to = 0;
};

struct IndexProbes {
  uint32_t index = 0;
  std::string ledger;
  LogIndex as_of;
  LogTime since;
  LogTime cut;
  std::string resume;
  std::vector<IndexProbe> probes;
};

std::optional<IndexProbes> DecodeIndexProbes(std::string_view bytes);

struct ProbeSum {
  uint64_t rows = 0;
  uint64_t checksum = 0;
  PostedSums opening;
  PostedSums closing;
  std::string resume;  // where the probe goes on; empty: at its start, or it is done
};

/// Adds a few more rows of the probe to `sum`. For the transfer index, the head has only the shard's position and time.
/// Errors: kDataLoss  a row is damaged
[[nodiscard]] absl::Status StepProbe(const IndexView& index, const IndexProbes& request,
                                     const IndexProbe& probe, ProbeSum* sum);

}  // namespace paxledger
