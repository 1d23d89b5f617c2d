#pragma once

#include <cstdint>
#include <vector>

#include "cluster/directory.h"

namespace paxledger {

/// What clients must be told of books that come from a backup. All empty where they do not.
struct BooksOrigin {
  uint32_t era = 0;         // of these books (EraOf)...
  uint32_t era_before = 0;  // ...and of those from which they were taken over
  std::vector<BooksCut> cuts;
  bool drill = false;  // see BooksId
};

}  // namespace paxledger
