#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "absl/functional/function_ref.h"
#include "txn/shard/pending/due_queue.h"

namespace paxledger {

/// Hands out what is due in one shard's queue, taking ledgers in turn. A transfer that stays due, as while the archive is down, delays no
/// other, and is handed out again after a pause.
/// Units:   `now_us` is monotonic.
class DueScan {
 public:
  /// Whether this replica should work on the queue. It leaves that to an earlier one while the head changes within `delay_us`.
  bool ShouldStart(const std::optional<DueQueue::Head>& head, int64_t now_us, int64_t delay_us);
  /// The ledger keys of up to `limit` transfers. Empty: nothing more is due for now.
  /// It leaves out the ledgers whose stored names `skips` is true of.
  std::vector<std::string> Next(
      const DueQueue& queue, LogTime now, int64_t now_us, size_t limit,
      absl::FunctionRef<bool(std::string_view)> skips = [](std::string_view) { return false; });

 private:
  struct Cursor {
    std::string place;
    int64_t taken = 0;
    int64_t restart_us = INT64_MAX;  // set when it first reaches the end
  };

  std::string head_;
  int64_t head_since_us_ = 0;
  std::vector<std::string> round_;  // the ledgers that have not had their turn
  std::map<std::string, Cursor> cursors_;
};

}  // namespace paxledger
