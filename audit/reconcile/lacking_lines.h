#pragma once

#include <cstdint>
#include <vector>

#include "audit/reconcile/worksheet.h"

namespace paxledger::audit {

/// Whether a new file gives the lines that the register already has the same running balances.
enum class KnownBalances : uint8_t { kAgree, kDiffer };

/// A fault for each pair of `added` and an earlier file in which one lacks a line of the other from inside its period.
/// `sheet` has the lines of the days of `added`, with their sources.
std::vector<FileFault> FindLackingLines(const FileRecord& added, KnownBalances balances,
                                        const Worksheet& sheet);

}  // namespace paxledger::audit
