#pragma once

#include <algorithm>
#include <cstdint>
#include <utility>

#include "replication/store/engine.h"

namespace paxledger {

/// Rows that a turn of the strand gathers for one write, and how far the writes before it are durable. Batches are numbered from 1.
/// Threads: the node's strand.
class GroupCommit {
 public:
  EngineBatch& rows() { return rows_; }
  /// Of what is gathered now.
  uint64_t number() const { return written_ + 1; }
  /// The last batch that was handed to the disk...
  uint64_t written() const { return written_; }
  /// ...and the last one that is durable and readable.
  uint64_t done() const { return done_; }
  /// Where a row stands that is in `batch` or before: where nothing is gathered, it was there already.
  uint64_t Last(uint64_t batch) const { return rows_.empty() ? std::min(batch, written_) : batch; }

  EngineBatch Take() {
    ++written_;
    return std::exchange(rows_, EngineBatch());
  }
  void NoteDone(uint64_t batch) { done_ = batch; }

 private:
  EngineBatch rows_;
  uint64_t written_ = 0;
  uint64_t done_ = 0;
};

}  // namespace paxledger
