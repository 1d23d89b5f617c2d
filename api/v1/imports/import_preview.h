#pragma once

#include <string>

namespace paxledger {

/// Where the archive has the marks of one source's rows.
inline std::string CollectionOfMarks(const std::string& ledger, const std::string& series) {
  return "marks/" + ledger + "/" + series;
}

}  // namespace paxledger
