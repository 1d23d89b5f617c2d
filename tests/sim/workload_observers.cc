// Clients that watch or interrupt the others: lists, trial balances and cancellations.
#include <utility>

#include "tests/sim/workload.h"

namespace paxledger::sim {

Task<void> Workload::ReadAnOverview(uint32_t machine) {
  const int64_t began_us = cluster_.scheduler().now_us();
  if (random_.Chance(1, 2)) {
    const absl::StatusOr<TrialBalance> balance = co_await calls_.ReadTrialBalance(machine, ledger());
    if (balance.ok()) history_.ReadTrialBalance(began_us, *balance);
    co_return;
  }
  const ReadMode at_first = Promised(ReadMode::kStrong);
  const absl::StatusOr<absl::StatusOr<AccountPage>> page =
      co_await calls_.ListAccounts(machine, ledger(), accounts_.size());
  if (!page.ok() || !page->ok()) co_return;
  for (const AccountRow& row : (*page)->accounts) {
    AccountRead read;
    read.account = row.account;
    history_.Read(row.key.id, began_us, cluster_.scheduler().now_us(), read, Promised(at_first));
  }
}

Task<void> Workload::Cancel(History::BodyId body) {
  const int64_t race_us = random_.Chance(1, 4) ? plan_.client_timeout_us : 4 * plan_.network.delay_us_max;
  if (random_.Chance(2, 3)) co_await SleepFor(strand_, absl::Microseconds(random_.Between(0, race_us)));
  history_.Cancelling(body);
  const LedgerKey key{ledger(), history_.BodyOf(body).id};
  for (;;) {
    ++requests_;
    const absl::StatusOr<TransferRead> read =
        co_await calls_.Call(OtherMachine(0), &PaymentService::CancelTransaction, key);
    const TransactionState state = read.ok() ? read->result.state : TransactionState::kInDoubt;
    if (state == TransactionState::kCancelled || state == TransactionState::kCommitted ||
        state == TransactionState::kRefused) {
      history_.Cancelled(body, state);
      co_return;
    }
    co_await SleepFor(strand_, absl::Microseconds(random_.Between(1'000, 300'000)));
  }
}

}  // namespace paxledger::sim
