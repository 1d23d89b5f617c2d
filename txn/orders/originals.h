#pragma once

#include <type_traits>
#include <utility>
#include <vector>

#include "absl/status/statusor.h"
#include "base/async/task.h"
#include "txn/context/event_requests.h"
#include "txn/context/ledger_requests.h"
#include "txn/orders/bulk_reader.h"

namespace paxledger {

/// Gives captures, voids, adjustments and refunds the payment that began their chain. It is looked up at each read, so old data has it too.
/// Threads: the node's strand.
class Originals {
 public:
  explicit Originals(BulkReader& reader) : reader_(reader) {}

  /// Errors: kUnavailable, kDeadlineExceeded
  template <class Result>
  Task<absl::Status> Add(Result* result, Deadline deadline) {
    std::vector<Wanted> wanted;
    Collect(*result, &wanted);
    return Find(std::move(wanted), deadline);
  }

  /// The result of `task`, with its originals. A write keeps its outcome even if they cannot be read.
  template <class Result>
  Task<absl::StatusOr<Result>> With(Task<absl::StatusOr<Result>> task, Deadline deadline) {
    absl::StatusOr<Result> result = co_await std::move(task);
    if (!result.ok()) co_return result;
    const absl::Status added = co_await Add(&*result, deadline);
    if (!added.ok() && !std::is_same_v<Result, FollowUpResult>) co_return added;
    co_return result;
  }

 private:
  struct Wanted {
    LedgerKey followed;  // a transfer
    Original* original;
    TransferType* type = nullptr;  // of a statement line
  };

  static void Collect(const Transaction& transaction, std::vector<Original>& originals,
                      std::vector<Wanted>* wanted);
  static void Collect(TransferRead& read, std::vector<Wanted>* wanted);
  static void Collect(FollowUpResult& result, std::vector<Wanted>* wanted);
  static void Collect(TransferPage& page, std::vector<Wanted>* wanted);
  static void Collect(SearchPage& page, std::vector<Wanted>* wanted);
  static void Collect(std::vector<TransferRead>& reads, std::vector<Wanted>* wanted);
  static void Collect(RelatedPage& page, std::vector<Wanted>* wanted) { Collect(page.transactions, wanted); }
  static void Collect(EventsPage& page, std::vector<Wanted>* wanted);
  static void Collect(StatementPage& page, std::vector<Wanted>* wanted);
  static void Collect(DayLinesPage& lines, std::vector<Wanted>* wanted) { Collect(lines.page, wanted); }
  Task<absl::Status> Find(std::vector<Wanted> wanted, Deadline deadline);

  BulkReader& reader_;
};

}  // namespace paxledger
