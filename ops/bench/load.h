#pragma once

#include <cstdint>
#include <deque>
#include <functional>
#include <initializer_list>
#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "absl/functional/function_ref.h"
#include "absl/status/status.h"
#include "absl/time/time.h"
#include "base/random.h"
#include "clients/cpp/client.h"
#include "clients/cpp/src/requests.h"
#include "ops/bench/event_log.h"
#include "ops/bench/histogram.h"
#include "ops/ledgerctl/cli/transfer_ids.h"

namespace paxledger {

enum class IdKind : uint8_t { kPlaced, kArbitrary, kUuid };

/// What one payment of a load is. Each counts as one transfer in the results.
enum class PaymentKind : uint8_t {
  kTransfers,
  kHolds,   // a hold with a timeout, and later its capture
  kOrders,  // a price, and two shares of it that the seller pays to a third account
};

struct LoadOptions {
  std::string ledger;
  std::string books_ledger;  // what the books call it (txn/shard/placement.h)
  std::string ledger_path;
  std::string asset = "USD/2";
  std::string prefix = "bench:";  // accounts are prefix + number
  uint32_t accounts = 10'000;
  uint32_t hot =
      0;  // accounts without a limit, beside the others, one of which every transfer credits; 0: uniform
  bool hot_limited =
      false;  // the hot ones have limits as well, and every transfer goes to or from one of them
  uint32_t shards = 1;
  IdKind ids = IdKind::kPlaced;
  PaymentKind kind = PaymentKind::kTransfers;  // kOrders: `batch` is 1, and there are at least three accounts
  uint64_t open_holds = 0;                     // kHolds: so many stay open, and the oldest is captured next
  bool details = false;                        // every transfer has a code, a reference and metadata
  size_t batch = 1;                            // transfers in one request; 1: the single call
  size_t connections = 64;
  double rate = 0;  // requests a second in the open loop; 0: closed loop, one request per connection
  /// In the open loop: what is shed is not sent again, and what is due while all connections are busy is not sent.
  bool impatient = false;
  absl::Duration warmup = absl::Seconds(3);
  absl::Duration duration = absl::Seconds(15);
  uint64_t transfers_max = 0;  // answered, warm-up included: then it ends before its time; 0: no bound
  uint64_t seed = 1;
  EventLog* events = nullptr;  // outlives the load; only where `batch` is 1
  uint64_t read_every = 0;  // so many transfers, an account is read too; only `events` hears of it. 0: never
  std::function<bool()> interrupted = [] { return false; };
};

struct LoadResult {
  Histogram latency_us;  // of requests
  double seconds = 0;    // measured
  uint64_t requests = 0;
  uint64_t accepted = 0;
  std::map<std::string, uint64_t> refused;
  uint64_t failed = 0;   // transfers that were neither accepted nor declined
  uint64_t unknown = 0;  // of those: they may be booked
  uint64_t shed = 0;     // requests of an impatient load, as the next; they are in no other count
  uint64_t unsent = 0;
  uint64_t late = 0;           // of those that were answered: after more than a second
  uint64_t transfers = 0;      // of answered requests
  uint64_t transfers_all = 0;  // with the warm-up and the end
  uint64_t crossing = 0;       // with more than one participant
  uint64_t three = 0;          // with three
  std::string first_failure;
  double cpu_seconds = 0;  // of this process, while measured
};

/// Posts transfers between accounts drawn uniformly. In the closed loop every connection sends its next
/// request when the last is answered; in the open loop requests are due at a fixed rate, and their latency
/// counts from when they were due, so that a stalled server is charged for the requests that it held up. What
/// counts is what was due (open) or sent (closed) between the end of the warm-up and the end of the run.
/// Threads: the client's.
class Load {
 public:
  Load(Client& client, LoadOptions options);

  /// Opens the accounts with limits on and funds each; again: no change.
  /// Errors: as BatchSender::Run, kFailedPrecondition
  [[nodiscard]] absl::Status Prepare();
  /// Places `open_holds` holds. Errors: kFailedPrecondition  one was not placed
  [[nodiscard]] absl::Status PlaceFirstHolds();
  LoadResult Run();

 private:
  struct Hold {
    std::string id;
    uint32_t debit = 0;
    uint32_t credit = 0;
  };
  struct Shape {
    uint32_t transfers = 0;
    uint32_t crossing = 0;
    uint32_t three = 0;
    uint32_t debit = 0;  // of the last transfer
    uint32_t credit = 0;
    uint64_t amount = 0;
    std::string id;
    std::vector<Hold> holds;  // that the request places; it then completes no payment
  };
  bool Over(int64_t now_us) const {
    return now_us >= end_us_ ||
           (options_.transfers_max > 0 && result_.transfers_all >= options_.transfers_max);
  }
  void SendOne(int64_t due_us, size_t loop);
  void SendRead(int64_t due_us, size_t loop, uint32_t account);
  void SendDue();
  bool Counts(int64_t at_us) const { return at_us >= measure_us_ && at_us < end_us_; }
  void StopIfDone(int64_t now_us);
  ClientRequest NextRequest(Shape* shape);
  /// `append` adds one item to the body.
  ClientRequest BatchOf(std::string_view array, size_t count,
                        absl::FunctionRef<void(std::string*)> append) const;
  /// The id of a transaction between these accounts, of which the first is debited. Counts it in `shape`.
  std::string NewId(std::initializer_list<uint32_t> accounts, Shape* shape);
  std::pair<uint32_t, uint32_t> DrawAccounts();
  void AppendTransfer(std::string* out, Shape* shape);
  void AppendOrder(std::string* out, Shape* shape);
  ClientRequest CaptureOldest(Shape* shape);
  void KeepPlacedHolds(Shape shape, const std::vector<ItemResult>& results);
  void OnAnswer(int64_t due_us, size_t loop, Shape shape, const ClientAnswer& answer);
  void Count(const Shape& shape, const ClientAnswer& answer);
  void CountItem(const ItemResult& item);
  void Note(int64_t due_us, int64_t now_us, size_t loop, const Shape& shape, const ClientAnswer& answer);

  Client& client_;
  const LoadOptions options_;
  Random random_;
  TransferIds ids_;
  Random uuids_;  // differs between runs with the same seed
  std::vector<std::string> accounts_;
  std::vector<uint32_t> shard_of_;
  std::deque<Hold> open_holds_;  // oldest first
  LoadResult result_;
  int64_t now_ms_ = 0;  // wall clock, for ids
  int64_t started_us_ = 0;
  int64_t measure_us_ = 0;
  int64_t end_us_ = 0;
  double cpu_before_ = -1;
  bool pacing_ = false;  // the open loop may send more
  uint64_t due_ = 0;     // requests sent in the open loop
  uint64_t under_way_ = 0;
  uint64_t sent_ = 0;
};

}  // namespace paxledger
