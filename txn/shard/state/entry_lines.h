#pragma once

#include <cstdint>
#include <string_view>
#include <vector>

#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "base/strong_id.h"
#include "txn/shard/state/entry_row.h"

namespace paxledger {

/// Reads single lines of an encoded EntryRow. It only skips the other lines, which is much cheaper than DecodeEntryRow for the row of a
/// batch. It does not validate what it skips. entry_row.cc implements it, beside the rest of the format.
/// Owns:    the offsets of the lines. Borrows the bytes, until the next `Open`.
class EntryLines {
 public:
  struct Line {
    Posting posting;
    LogTime committed_at;
  };

  /// Finds the lines up to `last_slot` in the row of the entry at `index`.
  /// Errors: kDataLoss  the row is damaged, or has fewer lines
  absl::Status Open(LogIndex index, std::string_view bytes, uint32_t last_slot);
  /// Errors: kDataLoss  the line is damaged, or comes after `last_slot`
  absl::StatusOr<Line> At(uint32_t slot) const;

 private:
  struct Offsets {
    uint32_t transaction = 0;  // its number
    uint32_t committed_at = 0;
    uint32_t posting = 0;
  };

  LogIndex index_;
  std::string_view bytes_;
  std::vector<Offsets> lines_;
};

}  // namespace paxledger
