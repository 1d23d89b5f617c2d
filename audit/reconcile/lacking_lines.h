#pragma once

#include <vector>

#include "audit/reconcile/worksheet.h"

namespace paxledger::audit {

/// A fault for each pair of `added` and an earlier file in which one lacks a line of the other from inside its period.
/// `sheet` has the lines of the days of `added`, with their sources.
std::vector<FileFault> FindLackingLines(const FileRecord& added, const Worksheet& sheet);

}  // namespace paxledger::audit
