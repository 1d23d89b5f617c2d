#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>

#include "replication/store/open_files.h"

namespace paxledger {

/// How the descriptors of a node are shared out, so that clients can take none that the engine, the peers or the reports need.
struct DescriptorPlan {
  size_t connections = 0;  // of clients
  size_t refusals = 0;     // clients beyond them, while they are told so

  /// Requests to webhook receivers. Those beyond the first 256 are taken from a generous limit only.
  static constexpr size_t OutgoingMax(uint64_t limit) { return limit >= 65'536 ? 4096 : 256; }
  /// `limit`: all that this process may have. `wanted`: connections at most. `nodes`: of the cluster, which may grow.
  static constexpr DescriptorPlan Of(uint64_t limit, size_t wanted, size_t nodes) {
    // Each peer is dialled and dials, and doubles while it comes back; 80 more may be greeting or asking as guests.
    const size_t peers = 80 + 4 * std::max<size_t>(nodes, 8);
    const size_t rest = 64;  // ports, threads' event queues, logs, reports and audits
    const size_t kept = EngineFilesMax(limit) + kEngineFilesBeside + peers + rest;
    const size_t left = limit > kept ? static_cast<size_t>(limit - kept) : 0;
    const size_t refusals = std::clamp<size_t>(left / 8, 4, 256);
    const size_t room = left > refusals ? left - refusals : 0;
    return {.connections = std::clamp<size_t>(room, kConnectionsMin, std::max(wanted, kConnectionsMin)),
            .refusals = refusals};
  }
  /// Where the limit leaves no more than this, it is kept to and the rest goes short.
  static constexpr size_t kConnectionsMin = 32;
};

/// Raises what this process may have open to what its user may raise it to, and returns that. Shells and service managers give 1,024
/// for the sake of programs that use select(), which this one does not.
uint64_t RaiseDescriptorLimit();

/// Opens /dev/null for each of the three standard streams that is closed. Else a file of the engine would get its number, and the
/// log would be written into it.
void OpenStandardStreams();

}  // namespace paxledger
