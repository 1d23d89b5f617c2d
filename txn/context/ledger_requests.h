#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "ledger/payments/share_payers.h"
#include "ledger/rules.h"
#include "ledger/scaling.h"
#include "txn/context/read_requests.h"
#include "txn/shard/tables/closed_period.h"

/// What a node is asked about the rules of a ledger, its business days and periods, and by search (docs/internals/corrections.md).
namespace paxledger {

/// What it does not name stays. One that names nothing reads.
struct RulesRequest {
  std::string ledger;
  std::optional<Calendar> calendar{};  // days that are closed keep their times
  std::optional<SearchRules> search{};
  bool only_first = false;  // nothing is changed where the ledger has rules already
  std::optional<uint64_t>
      made_of{};  // the version that the change was computed from: with another one it is kAborted
  std::optional<Chart> chart{};
  /// The versions of the chart that `chart` may replace. With another one it is kAlreadyExists, and nothing happened.
  std::optional<std::vector<uint64_t>> replaces{};
};

struct CloseRequest {
  std::string ledger;
  Date through;
  bool dry_run = false;  // nothing is written; a period that would be closed has the state kClosing
};
struct CloseResult {
  enum class State : uint8_t {
    kClosed,
    kClosing,       // not known to be yet; the node goes on with it, and so does a repetition
    kNotOver,       // nothing happened: the day has not ended
    kWithinClosed,  // nothing happened: the day lies in a closed period, and is not its last
  };
  State state = State::kClosing;
  bool replayed = false;
  ClosedPeriod period;  // kClosed; kNotOver: `ends_at`; kWithinClosed: `through` is the last closed day
};

/// Those that end on `through` or before, the newest first.
struct PeriodsRequest {
  std::string ledger;
  Date through = kDateMax;
  size_t limit = 1;
};
struct PeriodsPage {
  std::optional<Date> closing;  // takes no more entries, and has no report yet
  std::vector<ClosedPeriod> periods;
  bool has_more = false;
};

struct PostedSums {
  Amount debits = 0;
  Amount credits = 0;
  friend bool operator==(const PostedSums&, const PostedSums&) = default;
};

/// Posted totals by business day, of what was committed up to one moment.
struct DaysRequest {
  enum class Of : uint8_t { kAccount, kAccounts, kAssets };
  std::string ledger;
  Of of = Of::kAccount;
  Date from = kDateMin;
  Date through;
  LogTime cut{};          // 0: one that holds all that was acknowledged before the call
  std::string account{};  // kAccount: its id; kAccounts: the beginning of theirs...
  std::string after{};    // ...which are above this
  size_t limit = 1;
  uint64_t edition =
      0;  // of the calendar, as the first page named it: with another one it is kAlreadyExists. 0: any
  bool only_moved =
      false;  // kAccounts without a prefix: accounts without a line on these days may be left out
};
struct DatedAccount {
  std::string id;
  std::string asset;  // empty: it was not open at the cut
  Side normal_side = Side::kCredit;
  PostedSums before;   // the days before `from`
  PostedSums through;  // all up to `through`
  friend bool operator==(const DatedAccount&, const DatedAccount&) = default;
};
struct DaysPage {
  LogTime cut;
  bool is_final = false;               // `through` lies in a closed period
  std::vector<DatedAccount> accounts;  // by id; a page may be short though there is more
  std::vector<AssetBalances> assets;
  bool has_more = false;
  std::string next;      // `after` of the next page
  uint64_t edition = 0;  // of the calendar
};

/// A statement by business day: ordered by day, then as one by booking; the totals of a line are those in this order.
struct DayLinesRequest {
  struct Place {
    Date date;
    LineKey key;
    PostedSums totals;
  };
  std::string ledger;
  std::string account;
  Date from = kDateMin;
  Date through = kDateMax;
  LogTime cut{};                 // as in DaysRequest; later pages name that of the first
  std::optional<Place> after{};  // the last line of the page before
  size_t limit = 1;
  uint64_t edition = 0;     // as in DaysRequest
  bool only_lines = false;  // with `cut` and `edition`: saves finding out whether the days are final
};
struct DayLinesPage {
  StatementPage page;  // `closed_until` is the cut
  bool is_final = false;
  uint64_t edition = 0;  // of the calendar
};

/// What is searched among. Part of rows on disk: numbers are stable.
enum class Collection : uint8_t { kTransfers = 0, kRefused = 1, kPlans = 2, kAccounts = 3 };
inline constexpr size_t kCollections = 4;

/// All that is given must hold.
struct SearchFilters {
  std::string account;  // on either side
  std::string code;
  std::string reference;
  std::string reference_prefix;  // each of its words begins a word of the reference
  std::vector<std::pair<std::string, std::string>> metadata;
  std::optional<Amount> amount_min;
  std::optional<Amount> amount_max;
  std::optional<Date> from;
  std::optional<Date> until;
  std::string follows;  // a transfer's id: its parts, refunds, and the payment of a plan
  std::string subject;
  std::string follows_legs_of{};  // as `follows`, for all transfers of a transaction that has several
  std::vector<std::pair<std::string, std::string>> annotations{};  // the current ones of its transaction
};

/// Where a search goes on.
struct SearchPlace {
  uint64_t edition = 0;         // of the index
  std::vector<uint64_t> below;  // see search_merge.h; empty: at the newest
};

struct SearchRequest {
  std::string ledger;
  Collection collection = Collection::kTransfers;
  SearchFilters filters;
  std::optional<FollowUpStatus> status;  // of what is found
  SearchPlace place;
  size_t limit = 1;
};
/// The newest first. It may be empty though there is more.
struct SearchPage {
  std::vector<ListedTransfer> transfers;
  std::vector<AccountRow> accounts;
  bool has_more = false;
  SearchPlace next;
  LogTime searched_to;  // where there is more: all that is newer was looked at
};

/// Asks for all that followed these transactions up, and what followed that.
struct RelatedRequest {
  std::string ledger;
  std::vector<std::string> transactions;
  std::optional<SearchRequest> query{};  // that found them, perhaps in another ledger
  std::string payers_of{};               // a transaction; see RelatedPage::payers
};
struct RelatedPage {
  std::vector<TransferRead> transactions;  // in the order of their commits; without expiries
  std::set<std::string> matches{};         // the ids of their transfers that the query finds itself
  /// The payers of the order with shares that `payers_of` is or follows. An empty page has none.
  std::optional<SharePayers> payers{};
};

struct HoldsRequest {
  std::string ledger;
  std::string account;
  LedgerKey after{};  // the last hold of the page before
  size_t limit = 1;
  ReadMode mode = ReadMode::kStrong;
};
struct OpenHold {
  LedgerKey key;
  FollowUp hold;
};
/// An account and its open holds, of one moment.
struct HoldsPage {
  AccountRead account;
  std::vector<OpenHold> holds;
  bool has_more = false;
};

}  // namespace paxledger
