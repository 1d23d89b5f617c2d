#pragma once

#include <cstddef>

namespace paxledger::limits {

inline constexpr size_t kReportsKept = 100;  // of audits, on the disk of one node

}  // namespace paxledger::limits
