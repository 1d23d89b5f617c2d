#pragma once

#include <string>
#include <vector>

#include "ops/ledgerctl/cluster/archive_progress.h"

/// The output of `ledgerctl archive`.
namespace paxledger {

void PrintArchiveProgress(const std::vector<NodeArchiveProgress>& nodes);
std::string ArchiveProgressJson(const std::vector<NodeArchiveProgress>& nodes);

}  // namespace paxledger
