#pragma once

#include <cstdint>

namespace paxledger {

/// Bytes of memory that the machine has, or fewer where this process is held to less (a container, a service's MemoryMax).
/// `sharers` processes divide the machine's memory equally. A container's limit is already a share, so it is not divided.
uint64_t MemoryLimit(uint32_t sharers = 1);

}  // namespace paxledger
