#pragma once

#include <cstdint>
#include <string_view>

#include "base/wide_amount.h"
#include "ledger/account.h"
#include "ledger/outcome.h"
#include "ledger/transfer.h"

namespace paxledger {

/// What the transfers of one transaction, up to the one that is judged and with it, do to one account (rule
/// 8).
struct OwnLegs {
  WideAmount debits;  // posted
  WideAmount credits;
  WideAmount held_debits;  // made pending
  WideAmount held_credits;
};

/// The interval judgement of transactions.md rule 6.
enum class Judgement : uint8_t {
  kHolds,    // even in the worst case
  kInDoubt,  // only in the best case
  kFails,    // even in the best case
};

/// Whether `limit` holds back that side of an account.
bool Limits(LimitRule limit, Side side);
/// The limit of `account` as a debit or credit (`side`) meets it.
Judgement JudgeLimit(const Account& account, const OwnLegs& own, Side side);
/// That the totals of `account` stay below 2^128.
Judgement JudgeOverflow(const Account& account, const OwnLegs& own, Side side);

/// The most that the limit of `account` lets `side` take besides `own`, in the best case.
Amount RoomAtBest(const Account& account, const OwnLegs& own, Side side);

/// Whether transfers are kept from this side of the account.
bool IsFrozen(const Account& account, Side side);

/// The functions below need exact values: nothing may be in doubt on the account (rule 6).
/// The most of `wanted` that `account` bears on `side`.
Amount RoomFor(const Account& account, Side side, Amount wanted);
/// Posted credits less posted and pending debits, or 0 if that is negative.
Amount AvailableToDebit(const Account& account);
/// How much must be credited before anything is available to debit.
Amount DeficitOf(const Account& account);
/// How far its limit lets the account be debited below zero. It is 0 if no limit applies to debits.
Amount DebitOverdraftOf(const Account& account);
/// `own`: of the transaction's earlier transfers.
bool HoldsOf(const Account& account, const OwnLegs& own, BalanceKind figure, Comparison comparison,
             Amount amount);

/// Its balance is below the threshold that it has.
bool IsLow(const Account& account);
/// Whether the balance can be on either side of its threshold, depending on which of `own` and of the postings in doubt come first.
/// False if no posting is in doubt or `own` has none, since there is then only one order.
bool LowBalanceDependsOnOrder(const Account& account, const OwnLegs& own);

/// Whether `account` may get `settings`: kCommitted, or the rule that would be broken. Exact, as above.
Outcome JudgeSettings(const Account& account, const AccountSettings& settings,
                      NewLimit new_limit = NewLimit::kMustHold);

/// One side of a transfer as one shard sees it.
struct LocalSide {
  bool here = false;                 // the account's shard is this one
  const Account* account = nullptr;  // nullptr, and `here`: not found
  OwnLegs own;
  bool kept = false;           // something in doubt needs the account as it is: nothing new holds meanwhile
  bool passes_on_net = false;  // the account's limit allows the transaction as a whole (rule 8)
};

/// One transfer as one shard sees it.
struct LocalTransfer {
  bool same_account = false;  // debit and credit account are one
  LocalSide debit;
  LocalSide credit;
  std::string_view asset;                    // empty: not known to this shard
  Judgement conditions = Judgement::kHolds;  // of those on accounts that are here
  bool skips_limits = false;    // it is forced, or the limits are checked on its transaction's nets
  bool passes_freezes = false;  // it is an advice
};

struct TransferJudgement {
  Judgement judgement = Judgement::kHolds;
  Outcome refusal = Outcome::kCommitted;  // where it fails: the lowest rule broken
  // Where in doubt: the accounts whose reservations stand in the way; none where the asset is not known.
  bool debit_in_doubt = false;
  bool credit_in_doubt = false;
};

/// All rules in their fixed order (ledger/outcome.h), each over the accounts that are here.
TransferJudgement JudgeTransfer(const LocalTransfer& transfer);

}  // namespace paxledger
