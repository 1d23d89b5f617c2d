#include "txn/index/posted_lines.h"

#include <optional>
#include <utility>

#include "base/check.h"

namespace paxledger {
namespace {

constexpr size_t kPostedLinesPerTurn = 128;
constexpr int64_t kFetchBodyUs = 5'000'000;

absl::Status StateReplaced() { return absl::UnavailableError("the shard moved to another node meanwhile"); }

}  // namespace

bool PostedLines::IsSameState() const {
  return generation_ != 0 && node_.Hosts(shard_) && node_.machine(shard_).generation() == generation_;
}

Task<absl::Status> PostedLines::Fetch(LogIndex index) {
  const absl::Status fetched = co_await bodies_.Fetch(index, Deadline{node_.now_us() + kFetchBodyUs});
  co_return IsSameState() ? fetched : StateReplaced();
}

Task<absl::StatusOr<size_t>> PostedLines::Read(LogIndex index,
                                               const std::function<void(const PostedLine&)>& take) {
  if (!IsSameState()) co_return StateReplaced();
  const absl::StatusOr<std::string> bytes =
      co_await node_.history().ReadEntryRow(shard_, index, Deadline{node_.now_us() + kFetchBodyUs});
  if (!bytes.ok()) co_return bytes.status();
  if (bytes->empty()) co_return size_t{0};
  const absl::StatusOr<EntryRow> row = DecodeEntryRow(index, *bytes);
  if (!row.ok()) co_return row.status();
  const TransactionView* body = nullptr;
  for (uint32_t slot = 0; slot < row->postings.size(); ++slot) {
    if (++lines_ >= kPostedLinesPerTurn) {
      lines_ = 0;
      co_await LetOthersRun(*node_.ports().executor);
      if (!IsSameState()) co_return StateReplaced();
    }
    const Posting& posting = row->postings[slot];
    const PostedTransaction& of = row->transactions[posting.transaction];
    const bool is_new = slot == 0 || row->postings[slot - 1].transaction != posting.transaction;
    if (is_new || row->postings[slot - 1].transfer != posting.transfer) asset_.clear();
    if (is_new) {
      absl::StatusOr<const TransactionView*> read = bodies_.Read(of.body_at, of.command);
      if (!read.ok()) {
        const absl::Status fetched = co_await Fetch(of.body_at);
        read = fetched.ok() ? bodies_.Read(of.body_at, of.command) : fetched;
      }
      if (!read.ok()) co_return read.status();
      body = *read;
    }
    if (posting.transfer >= body->transfers.size())
      co_return absl::DataLossError("a line names a transfer that its body does not hold");
    const TransferView& transfer = body->transfers[posting.transfer];
    const bool debit = posting.side == Side::kDebit;
    take({{index, slot},
          posting,
          of,
          transfer,
          debit ? DebitLedger(transfer, body->ledger) : CreditLedger(transfer, body->ledger),
          debit ? transfer.debit_account : transfer.credit_account});
  }
  co_return row->postings.size();
}

ClassLine PostedLines::ForClasses(BusinessDayCache& days, const PostedLine& line) {
  if (asset_.empty()) asset_ = line.transfer.asset;
  if (asset_.empty()) {
    account_.ledger = line.ledger;
    account_.id = line.account;
    const Account* account = node_.machine(shard_).FindAccount(account_);
    Check(account != nullptr, "an account that has a line exists");
    asset_ = account->spec.asset;
  }
  const LogTime at = line.transaction.committed_at;
  return {line.account, asset_, days.DateOf(line.transfer, at), days.DayOf(at), at, line.place, line.posting};
}

}  // namespace paxledger
