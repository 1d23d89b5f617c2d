#include "base/memory_limit.h"

#include <unistd.h>

#include <algorithm>
#include <fstream>
#include <string>

#include "absl/strings/numbers.h"

namespace paxledger {
namespace {

constexpr char kGroups[] = "/sys/fs/cgroup";

/// Of the control group of this process; empty: there is none of version 2.
std::string OwnGroup() {
  std::ifstream groups("/proc/self/cgroup");
  for (std::string line; std::getline(groups, line);) {
    if (line.starts_with("0::")) return line.substr(3);
  }
  return {};
}

}  // namespace

uint64_t MemoryLimit(uint32_t sharers) {
  const auto pages = static_cast<uint64_t>(std::max<long>(::sysconf(_SC_PHYS_PAGES), 0));
  uint64_t limit = pages * static_cast<uint64_t>(::sysconf(_SC_PAGESIZE)) / sharers;
  // Each group is held to what those above it may use. In a container the outermost that is seen is its own.
  for (std::string group = OwnGroup(); !group.empty(); group.resize(group.rfind('/'))) {
    const std::string folder = group == "/" ? "" : group;
    std::ifstream file(kGroups + folder + "/memory.max");
    std::string text;
    uint64_t bytes = 0;
    if (file >> text && absl::SimpleAtoi(text, &bytes)) limit = std::min(limit, bytes);  // or "max"
    if (group.find('/') == std::string::npos) break;
  }
  return limit;
}

}  // namespace paxledger
