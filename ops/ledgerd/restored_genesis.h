#pragma once

#include <string>

#include "absl/status/statusor.h"
#include "cluster/genesis.h"

namespace paxledger {

struct RestoreRequest {
  std::string from;      // URL of the backup
  std::string identity;  // file with the private key
  std::string at;        // see ChooseRecoveryPoint
  std::string cluster;   // whose books, where the store has several
  bool drill = false;
  bool pause = false;
  bool closed = false;
};

struct BooksFound {
  RestoredBooks books;
  bool main_together = true;
  int64_t at_us = 0;          // nothing is missing that was confirmed until then
  int64_t last_entry_us = 0;  // time of the newest entry that is taken over; may be after `at_us`
  uint64_t entries_left = 0;  // in the backup, and not taken over
};

/// Finds where the books in a backup are to be cut for a new cluster.
/// Errors: kInvalidArgument, kNotFound  what was typed
///         others                       as of backup/replay/recovery_point.h
[[nodiscard]] absl::StatusOr<BooksFound> FindBooks(const RestoreRequest& request);

}  // namespace paxledger
