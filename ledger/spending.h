#pragma once

#include "base/strong_id.h"
#include "ledger/account.h"
#include "ledger/calendar.h"
#include "ledger/checks.h"
#include "ledger/refusal.h"

/// Limits on what an account spends: corrections.md rules 10 to 12.
namespace paxledger {

/// The side that lowers its balance.
inline Side SpendingSide(const Account& account) {
  return account.spec.normal_side == Side::kCredit ? Side::kDebit : Side::kCredit;
}

/// As they stand for a vote at `at`: one that is over has made room for the next.
SpendingWindows WindowsAt(SpendingWindows windows, const Calendar& calendar, LogTime at);

/// The windows of an account that gets limits at `at`, while nothing is in doubt on it; nullopt: `base` is of other ones.
std::optional<SpendingWindows> FirstWindows(const Account& account, const SpendingOrigin& base,
                                            const Calendar& calendar, LogTime at);

struct SpendingJudgement {
  Judgement judgement = Judgement::kHolds;
  RefusalFigures figures;  // where it fails: bound, limit, what is left, and until when
};
/// `earlier`: what the transfers of the transaction before this one spend.
SpendingJudgement JudgeSpending(const SpendingLimits& limits, const SpendingWindows& windows,
                                WideAmount earlier, Amount amount);

/// The most of `wanted` that may be spent while nothing is in doubt.
Amount SpendingRoom(const SpendingLimits& limits, const SpendingWindows& windows, Amount wanted);

}  // namespace paxledger
