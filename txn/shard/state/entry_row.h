#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "absl/status/statusor.h"
#include "base/bytes.h"
#include "base/strong_id.h"
#include "ledger/account.h"
#include "txn/shard/state/shard_values.h"

namespace paxledger {

/// A transaction that an entry committed in its shard, and where its body is: command `command` of the entry at `body_at`.
struct PostedTransaction {
  std::string id;
  LogTime committed_at;
  LogIndex body_at;
  uint32_t command = 0;
  Amount held = 0;  // by a hold with `up_to`, whose body does not say it
  friend bool operator==(const PostedTransaction&, const PostedTransaction&) = default;
};

/// One line on one account.
struct Posting {
  uint32_t transaction = 0;  // number among the entry's
  uint32_t transfer = 0;     // number in the body
  Side side = Side::kDebit;
  Amount amount = 0;
  /// All older lines of the account were committed at this time at the latest; exact only where it is not below the line's own
  /// time. 0: there are none.
  LogTime older_until;
  PostingPlace previous;     // the account's line before this one, in the order of the log
  Amount debits_posted = 0;  // the account's totals with it, in the order of the log
  Amount credits_posted = 0;
  bool deferred =
      false;  // the statement lists it after the account's other lines of the transaction (transactions.md rule 20)
  Amount exempt = 0;  // see Leg. Only DecodeEntryRow sets it
  friend bool operator==(const Posting&, const Posting&) = default;
};

/// What one entry did to the accounts of its shard, but for clearing accounts: one row, whatever it holds. Amounts and places,
/// no more; the rest of a line is in the journal. With the journal it says all that an auditor must know to fold it: which
/// transactions and which changes of accounts came into force.
/// Format:  docs/formats.md#statement-rows
struct EntryRow {
  std::vector<PostedTransaction> transactions;  // also those that post nothing: holds, and what gives them up
  std::vector<Posting> postings;  // by transaction, in the order of their transfers, debit before credit
  /// Numbers of the ChangeAccount commands that took effect, and of the OpenAccount commands that were put off.
  std::vector<uint32_t> changes;
  uint64_t transfers = 0;  // how many debit accounts of the shard, up to this entry: see TransferTree

  bool empty() const { return transactions.empty() && changes.empty(); }
  /// The number in the shard's tree of the transfer that the posting at `slot`, a debit, belongs to.
  uint64_t LeafOf(uint32_t slot) const;

  void Clear() {
    transactions.clear();
    postings.clear();
    changes.clear();
  }
};

/// `index`: of the entry, which the row does not repeat.
std::string EncodeEntryRow(LogIndex index, const EntryRow& row);
/// Errors: kDataLoss  it is damaged
absl::StatusOr<EntryRow> DecodeEntryRow(LogIndex index, std::string_view bytes);

void WritePostingChain(ByteWriter& out, const PostingChain& chain);
PostingChain ReadPostingChain(ByteReader& in);

}  // namespace paxledger
