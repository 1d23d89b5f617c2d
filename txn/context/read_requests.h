#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "base/strong_id.h"
#include "base/wide_amount.h"
#include "ledger/account.h"
#include "ledger/transfer_type.h"
#include "txn/context/write_requests.h"
#include "txn/shard/state/shard_values.h"

/// Reads of accounts, statements, lists of transfers and trial balances.
namespace paxledger {

/// How a read is ordered (api/openapi.yaml, `consistency`).
enum class ReadMode : uint8_t {
  kStrong,
  kLocal,
  kSnapshot,  // has all that was acknowledged before it began, and never delays a payment
};

struct AccountRead {
  std::optional<Account> account;  // nullopt: not found
  LogTime at;                      // it answers at this timestamp; 0 for a local read of an empty shard
  int64_t staleness_us = 0;        // of a local read: age of the newest entry's stamp at most
};

struct AccountPage {
  std::vector<AccountRow> accounts;  // in order of id
  bool has_more = false;
  int64_t staleness_us = 0;  // of a local list: the age of the oldest shard's newest entry
};

/// Which lines of an account's statement are wanted.
struct StatementRequest {
  LedgerKey account;
  LogTime from;              // committed at this time or later...
  LogTime until{INT64_MAX};  // ...and at this time or before
  LineOrder order = LineOrder::kOldestFirst;
  std::optional<LineKey> after;  // go on behind this line
  size_t limit = 1;
  bool with_metadata = false;
};

struct StatementLine {
  LedgerLine line;
  std::string transfer_id;
  std::string counterpart;         // the transfer's other account...
  std::string counterpart_ledger;  // ...which is there; empty: in the account's own
  int64_t effective_at_us = 0;
  std::string code;
  std::string reference;
  std::optional<Date> effective_on{};
  std::optional<Date> date{};  // in a statement by business day
  std::string ledger{};   // that owns `transfer_id`; empty: a host of a release before level 7 did not say
  std::string follows{};  // see FollowedId
  Boxed<Original> original{};
  TransferType type = TransferType::kPayment;  // set together with `original`
  std::optional<Date> concerns{};
  std::string metadata{};       // only if it was asked for
  std::string settlement{};     // that covers it
  std::string of_settlement{};  // of this account, which it pays or returns
  std::string name{};           // of the order's leg
};

/// Nothing will ever be inserted before a line that was served.
struct StatementPage {
  AccountSpec spec;
  std::vector<StatementLine> lines;
  bool has_more = false;
  LogTime closed_until;      // no line up to here will be added
  int64_t staleness_us = 0;  // of a local read
};

/// Which transfers are wanted: those that fit all that is given, of which there is at least one.
struct TransferListRequest {
  std::string ledger;
  std::string account;  // on either side
  std::string code;
  std::string reference;
  std::optional<FollowUpStatus> status;  // kHeld lists open holds; the others are looked for among the rest
  LineKey after;                         // where the page before ended; only with the same filters
  size_t limit = 1;
};

struct ListedTransfer {
  std::shared_ptr<TransferRead> of;  // its transaction, which the page's other legs share
  size_t transfer = 0;
};

/// Each transaction of a page once.
inline std::vector<TransferRead*> TransactionsOf(const std::vector<ListedTransfer>& page) {
  std::set<const TransferRead*> seen;
  std::vector<TransferRead*> reads;
  for (const ListedTransfer& listed : page) {
    if (seen.insert(listed.of.get()).second) reads.push_back(listed.of.get());
  }
  return reads;
}

/// Ordered by commit time; where only open holds are wanted, by id. What does not fit is left out behind the index, so a page may be
/// short though there is more.
struct TransferPage {
  std::vector<ListedTransfer> transfers;
  bool has_more = false;
  LineKey next;
};

/// The accounts of one asset, summed.
struct AssetBalances {
  std::string asset;
  uint64_t accounts = 0;
  WideAmount debits_posted{};
  WideAmount credits_posted{};
  WideAmount debit_balances{};   // of accounts with more debits than credits, what they have more
  WideAmount credit_balances{};  // of the others
};

/// A ledger at one moment. Debits and credits are equal but for what crossed its border.
struct TrialBalance {
  LogTime at;
  std::vector<AssetBalances> assets;  // by name
};

}  // namespace paxledger
