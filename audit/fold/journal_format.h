#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "absl/status/statusor.h"
#include "audit/fold/calendar.h"
#include "base/boxed.h"
#include "base/bytes.h"
#include "base/digest.h"
#include "base/strong_id.h"
#include "base/wide_amount.h"

// The auditor's own reader of what nodes store and hash. It is made from docs/formats.md and shares nothing with the code that
// writes these bytes, so that a mistake there is not made again here. Everything points into the bytes that it was read from.
namespace paxledger::audit {

using Amount = Uint128;

enum class Side : uint8_t { kDebit = 0, kCredit = 1 };
constexpr Side Other(Side side) { return side == Side::kDebit ? Side::kCredit : Side::kDebit; }

struct Totals {
  Amount debits_posted = 0;
  Amount credits_posted = 0;
  Amount debits_pending = 0;
  Amount credits_pending = 0;
  friend bool operator==(const Totals&, const Totals&) = default;
};

enum class LimitRule : uint8_t {
  kNone = 0,
  kDebitsMustNotExceedCredits = 1,
  kCreditsMustNotExceedDebits = 2,
};

/// Settings that few accounts have. What is personal is sealed, and no auditor's to judge.
struct Thresholds {
  std::optional<Amount> payment;  // the most that may be spent in one transaction...
  std::optional<Amount> day;
  std::optional<Amount> month;
  std::optional<Amount> low_balance;
  bool LimitSpending() const { return payment.has_value() || day.has_value() || month.has_value(); }
  friend bool operator==(const Thresholds&, const Thresholds&) = default;
};

struct Settings {
  LimitRule limit = LimitRule::kNone;
  Amount overdraft = 0;
  uint8_t frozen = 0;  // 1 debits, 2 credits, 3 both
  bool closed = false;
  Boxed<Thresholds> thresholds{};
  friend bool operator==(const Settings&, const Settings&) = default;
};

// --- pages (docs/formats.md#audit-pages) ----------------------------------------------------------------------------

enum class PagePart : uint8_t {
  kJournal = 0,
  kAccounts = 1,
  kClassTotals = 2,
  kClassDays = 3,
  kIndexList = 4,
  kIndexProbes = 5
};

/// Who answered, and where its replica of the shard stood.
struct PageHead {
  PagePart part = PagePart::kJournal;
  std::string cluster_id;
  std::string data_centre;
  uint32_t shards = 0;
  ShardId shard;
  LogIndex applied;
  int64_t clock_us = 0;
  Digest journal;
  Digest state;
};

struct JournalEntry {
  std::string_view value;  // as it is hashed
  std::string_view row;    // what the replica says that it did; empty: nothing
};

struct JournalPage {
  PageHead head;
  LogIndex first;
  std::vector<JournalEntry> entries;
};

struct AccountRow {
  std::string_view key;  // ledger, a zero byte, id
  std::string_view asset;
  Side normal_side = Side::kCredit;
  std::string_view metadata;
  Settings settings;
  Totals totals;
  uint64_t version = 0;
  int64_t opened_at_us = 0;
};

struct AccountsPage {
  PageHead head;
  bool more = false;
  std::vector<AccountRow> accounts;
};

/// The accounts of one class and asset, summed.
struct ClassSum {
  uint64_t accounts = 0;
  WideAmount debits_posted;
  WideAmount credits_posted;
  WideAmount debits_pending;
  WideAmount credits_pending;
  WideAmount debit_balances;
  // Each posted amount times the number of its business day, modulo 2^64.
  uint64_t weighted_debits = 0;
  uint64_t weighted_credits = 0;
  friend bool operator==(const ClassSum&, const ClassSum&) = default;
};
/// By the pattern of the class, which is empty for accounts without one, and the asset.
using ClassSums = std::map<std::pair<std::string, std::string>, ClassSum>;

/// One ledger's sums. kClassTotals has no weighted sums, and kClassDays has no accounts and nothing pending.
struct ClassSumsPage {
  PageHead head;
  LogIndex index;  // that the sums are of
  uint64_t rules_version = 0;
  ClassSums sums;
};

PageHead ReadPageHead(ByteReader& in, PagePart part);
/// Errors: kDataLoss  not a page of a known version
absl::StatusOr<JournalPage> ReadJournalPage(std::string_view bytes);
absl::StatusOr<AccountsPage> ReadAccountsPage(std::string_view bytes);
absl::StatusOr<ClassSumsPage> ReadClassSumsPage(PagePart part, std::string_view bytes);

// --- entries (docs/formats.md#envelope, #commands, #canonical-encoding) ---------------------------------------------

enum class TransferKind : uint8_t {
  kMove = 0,
  kHold = 1,
  kPost = 2,
  kVoid = 3,
  kExpire = 4,
  kReverse = 5,
  kPlan = 6,
  kCancel = 7,
  kAdjust = 8,
};

/// By id, how much of each came back.
using FailedSettlements = std::vector<std::pair<std::string, Amount>>;

struct SettledFigures {
  std::string previous;
  int64_t after_us = 0;
  WideAmount brought_forward;  // may be negative
  Amount credits = 0;
  Amount debits = 0;
  Amount reserved = 0;
  FailedSettlements failed;
  Amount fee = 0;
  friend bool operator==(const SettledFigures&, const SettledFigures&) = default;
};

/// How an amount follows from another one.
struct BodyRate {
  Amount numerator = 0;
  Amount denominator = 1;
  Amount fixed = 0;
  Amount min = 0;
  Amount max = 0;
  std::string round;
  friend bool operator==(const BodyRate&, const BodyRate&) = default;
};

struct BodySettlement {
  int64_t until_us = 0;
  uint64_t reserve_numerator = 0;
  uint64_t reserve_denominator = 0;  // 0: there is no reserve
  int64_t reserve_window_us = 0;
  Amount max_amount = 0;  // of the request. The transfer has the amount that is paid
  std::optional<Amount> recorded_amount;
  SettledFigures figures;
  bool reserves_net = false;
  Amount min_amount = 0;
  std::string_view fee_account{};  // empty: there is no fee
  BodyRate fee{};
  Amount recorded_fee = 0;
  friend bool operator==(const BodySettlement&, const BodySettlement&) = default;
};

struct BodyTransfer {
  std::string_view debit_ledger;  // never empty
  std::string_view debit_account;
  std::string_view credit_ledger;
  std::string_view credit_account;
  Amount amount = 0;
  std::string_view asset;  // empty: the accounts' own
  int64_t timeout_us = 0;
  std::string_view of;                               // the transfer that is followed up
  std::vector<std::string_view> condition_accounts;  // in the transaction's ledger
  int64_t effective_at_us = 0;                       // 0: none
  std::optional<Day> effective_on;
  Amount paid = 0;     // of a refund in part: what its payment moved
  Day execute_on = 0;  // kPlan
  std::optional<Day> retry_until;
  std::string_view plan;  // that it carries out...
  uint64_t plan_try = 0;  // ...and in which hour since that was due, from 1
  std::string_view reference{};
  std::string_view code{};
  std::string_view metadata{};
  std::string_view subject{};
  std::string_view name{};  // of a leg of an order, and of what follows it
  bool force = false;
  bool advice = false;
  bool of_advice = false;  // it changes a hold that is an advice
  bool over_capture = false;
  bool as_one = false;  // it is held as one with other legs, or changes such a hold
  TransferKind kind = TransferKind::kMove;
  bool up_to = false;
  bool keeps_rest = false;
  bool over_refund = false;
  Side settled_side = Side::kDebit;         // where it has the account of `of_settlement`
  std::optional<Amount> expected{};         // kAdjust
  std::optional<int64_t> new_timeout_us{};  // kAdjust
  std::string_view payment{};  // of a pending refund, of what resolves one, and of what undoes a refund
  Amount payment_amount = 0;
  std::optional<int64_t>
      reopens_until_us{};               // it raises a leg that holds nothing, which then expires at this time
  std::string_view paid_for_account{};  // that would have paid the refund which this is or follows
  std::string_view paid_for_ledger{};   // empty: that of the transaction
  Amount paid_for_held = 0;             // by the pending refund
  bool is_payer_replaced = false;       // false: `paid_for_account` pays the refund itself
  std::string_view received_for_account{};  // that would have received the refund
  std::string_view received_for_ledger{};
  bool is_declared = false;  // it is a leg of an order that declares its customer, or follows one
  int customer_sign = 0;     // 1: the customer pays that leg; -1: the customer receives it
  Boxed<BodySettlement> settlement{};
  std::string_view of_settlement{};  // that it follows

  /// It gives back what is left of a payment, and does not say how much that is.
  bool TakesRest() const { return kind == TransferKind::kReverse && amount == 0; }
  bool IsAboutPlan() const { return kind == TransferKind::kPlan || kind == TransferKind::kCancel; }
};

/// A follow-up row as a derived transaction expects it. Its shard votes for the transaction only while that is so.
struct RowGuard {
  std::string_view id;
  Amount held = 0;
  Amount captured = 0;
  uint64_t shard = 0;
  bool has_expired = false;
};

struct Body {
  std::string_view bytes;
  std::string_view
      digested;  // whose SHA-256 is the digest: all of them, or the head of a derived transaction
  std::string_view ledger;
  std::string_view id;
  std::vector<BodyTransfer> transfers;
  bool has_author = false;      // only a coordinator at level 13 or later names one
  bool ignores_expiry = false;  // expiries were paused
  std::string_view request{};   // of a derived transaction, as JSON
  std::vector<RowGuard> guards{};
  std::vector<RowGuard> set_shares{};  // `held` is the amount that an adjustment set for the share
};

enum class DecisionKind : uint8_t { kCommitted = 1, kRefused = 2, kConflict = 3, kAborted = 4 };

struct Decision {
  DecisionKind kind = DecisionKind::kAborted;
  int64_t committed_at_us = 0;
  Amount amount = 0;  // where the body does not say it
  uint8_t refusal = 0;
  uint64_t transfer = 0;
  friend bool operator==(const Decision&, const Decision&) = default;
};

enum class CommandKind : uint8_t {
  kExecute = 1,
  kPrepare = 2,
  kResolve = 3,
  kFinish = 4,
  kClose = 5,
  kOpenAccount = 6,
  kChangeAccount = 7,
  kSetRules = 8,
  kFence = 9,
};

/// The attempt of a Resolve that cancels an id (transactions.md rule 22).
inline constexpr uint64_t kCancellationAttempt = UINT32_MAX - 1;

/// An account as a chart opens it.
struct FirstCredit {
  std::string asset;
  Side normal_side = Side::kCredit;
  Settings settings;
};

struct ChartClass {
  std::string match;
  uint8_t type = 0;  // 1 asset, 2 liability, 3 equity, 4 revenue, 5 expense
  std::string name;
  std::optional<FirstCredit> opens;
  std::optional<uint64_t> clears_within_hours;
  bool pays_refunds = false;
  // Of every new account. An empty one is free.
  std::string required_asset{};
  std::optional<LimitRule> required_limit{};
  std::optional<Side> required_side{};
};

struct ChartOfAccounts {
  std::vector<ChartClass> classes;
  std::string bytes;  // that it was read from; empty: the ledger has never had a chart
};
/// From all that is left of `in`, which ends where `whole` does.
ChartOfAccounts ReadChartOfAccounts(ByteReader& in, std::string_view whole);

struct SearchSettings {
  bool reference = false;
  bool amount = false;
  bool declined = false;
  std::vector<std::string> metadata;

  bool any() const { return reference || amount || declined || !metadata.empty(); }
  friend bool operator==(const SearchSettings&, const SearchSettings&) = default;
};

/// Of a ledger (docs/formats.md#ledger-rules).
struct Rules {
  uint64_t version = 0;
  std::optional<Day> closed_through;
  BusinessDays days;
  ChartOfAccounts chart{};
  SearchSettings search{};
};
/// From all that is left of `in`, which ends where `whole` does.
Rules ReadRules(ByteReader& in, std::string_view whole);

/// The posted total of the side that an account spends on, when its first day and month with limits began.
struct PostedBefore {
  Amount day = 0;
  Amount month = 0;
};

struct Command {
  CommandKind kind = CommandKind::kClose;
  uint32_t number = 0;        // in its entry
  int64_t not_before_us = 0;  // the entry's time is this at least
  std::string_view ledger;
  std::string_view id;  // of the transaction, or of the account
  Digest digest;
  uint64_t attempt = 0;
  std::vector<ShardId> participants;
  Body body;                                  // Execute, Prepare
  Decision decision;                          // Finish
  std::string_view asset;                     // OpenAccount
  Settings settings;                          // OpenAccount, ChangeAccount
  uint64_t version = 0;                       // ChangeAccount
  Side normal_side = Side::kCredit;           // OpenAccount
  std::string_view metadata;                  // OpenAccount, ChangeAccount
  std::string_view subject;                   // likewise
  std::optional<PostedBefore> posted_before;  // ChangeAccount
  bool forces_limit = false;                  // ChangeAccount
  Rules rules;                                // SetRules
};

struct JournalValue {
  int64_t stamp_us = 0;
  uint64_t level = 1;
  std::vector<Command> commands;  // about transactions and accounts; what cannot be read counts as nothing
};

/// A transaction as its digest is taken. False: not one.
bool ReadBody(std::string_view bytes, Body* body);
/// False: not an entry of a known version.
bool ReadJournalValue(std::string_view bytes, JournalValue* value);

/// The latest time that a log may have.
inline constexpr int64_t kTimeMaxUs = 253'402'300'799'000'000;
/// Of an entry that follows one of the time `before_us` in its shard (transactions.md rule 9).
int64_t TimeOfEntry(const JournalValue& value, int64_t before_us);

// --- what a replica says that an entry did (docs/formats.md#statement-rows) -----------------------------------------

struct RowPosting {
  uint64_t transfer = 0;
  Side side = Side::kDebit;
  Amount amount = 0;
  Amount debits_posted = 0;  // the account's totals with it
  Amount credits_posted = 0;
  Amount exempt = 0;  // of `amount`, what no spending limit counts because of an advice
};

struct RowTransaction {
  std::string_view id;
  int64_t committed_at_us = 0;
  LogIndex body_at;
  uint64_t command = 0;
  size_t first_posting = 0;
  size_t postings_end = 0;
  Amount held = 0;  // by a hold with `up_to`
};

struct EntryRow {
  std::vector<RowTransaction> transactions;
  std::vector<RowPosting> postings;
  std::vector<uint64_t>
      changes;  // numbers of the ChangeAccounts that took effect, and OpenAccounts that did not
};

bool ReadEntryRow(LogIndex index, std::string_view bytes, EntryRow* row);

// --- closed periods (docs/formats.md#closed-periods) ----------------------------------------------------------------

/// The ledger whose accounts say which periods were closed; all are on shard 0.
inline constexpr std::string_view kPeriodsLedger = "!periods!0000";

struct PeriodRecord {
  std::string ledger;
  Day from = kFirstDay;
  Day through = 0;
  int64_t ends_at_us = 0;
  int64_t cut_us = 0;
  Digest report;
  friend bool operator==(const PeriodRecord&, const PeriodRecord&) = default;
};

/// nullopt: `metadata` is not one of a known version.
std::optional<PeriodRecord> ReadPeriodRecord(std::string_view metadata);

// --- the access journal (docs/formats.md#access-journal) ------------------------------------------------------------

/// The ledger whose transfers are notes and no money. Each credits 1 to this account.
inline constexpr std::string_view kNotesLedger = "!notes!0000";
inline constexpr std::string_view kNotesAccount = "journal";

// --- placement (docs/formats.md#placement) --------------------------------------------------------------------------

/// What clients call a ledger, of its name in the journal.
std::string_view ClientsName(std::string_view ledger);
/// `key`: ledger, a zero byte, id.
ShardId ShardOfAccount(std::string_view key, uint32_t shards);
/// The home of a transaction.
ShardId ShardOfTransaction(std::string_view ledger, std::string_view id, uint32_t shards);
std::string KeyOf(std::string_view ledger, std::string_view id);

}  // namespace paxledger::audit
