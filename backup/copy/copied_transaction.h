#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "backup/resend/recorded_amounts.h"
#include "clients/cpp/client.h"
#include "ledger/calendar.h"

/// The rules by which the transactions of a ledger become those of its copy (ADR 0080). Nothing here does I/O.
namespace paxledger::backup {

/// A transaction that concerns the source, which may belong to another ledger.
struct SourceTransaction {
  struct Leg {
    Amount posted = 0;
    std::string asset{};  // empty: the leg was not read, because it is between other ledgers
    /// If it lowers the balance of an account with a daily or monthly spending limit: when the longer of those began. Otherwise 0.
    int64_t counts_since_us = 0;
  };
  RecordedTransaction recorded{};
  std::vector<Leg> legs{};     // one for each transfer
  int64_t expires_at_us = 0;   // of an open hold; 0: never
  bool has_open_hold = false;  // at the end of the backup
};

/// The accounts and ids that only the copy has begin with this.
inline constexpr std::string_view kCopiedPrefix = "copied:";

/// `copied:LEDGER:ASSET`, of an account that the copy has in place of another ledger.
std::string_view GroupOfStandIn(std::string_view account);

/// Makes a refund name the payment `from` as `to`.
void RenameOriginal(const std::string& from, const std::string& to, RecordedTransaction* refund);

/// Adds a result of `CopyOfOpen` to an earlier one with the same id. They are legs of another ledger's order, so an account holds only their net.
void JoinHeldLeg(RecordedTransaction leg, RecordedTransaction* order);

/// The same refund on the next business day.
RecordedTransaction OneDayLater(RecordedTransaction refund, const Calendar& calendar);

/// A change of a ledger's settings, after which `day` ends when it does in `calendar`.
std::string SettingsWithEndOf(Date day, const Calendar& calendar);

/// Gives each transaction the number of its wave. Those of one wave can take effect in any order, once all earlier waves have.
std::vector<uint32_t> WavesOf(const std::vector<RecordedTransaction>& in_order);

class CopyRules {
 public:
  enum class Times : uint8_t {
    kKeep,
    kToDates,  // `effective_at` becomes a date, because the copy's calendar could give it another day
  };
  CopyRules(std::string source, std::string copy, Calendar calendar, Times times)
      : source_(std::move(source)), copy_(std::move(copy)), calendar_(std::move(calendar)), times_(times) {}

  /// It moves the same amounts on the same business days, only in the copy, and whatever the balances are. No hold of it expires.
  /// What the source's spending limits no longer count becomes an advice where a request can say so, because the copy commits it today.
  /// Of another ledger's transaction, only what it posted to the source remains. nullopt: nothing does.
  std::optional<RecordedTransaction> CopyOf(SourceTransaction source);
  /// For an open transfer that `CopyOf` has left out: a scheduled transfer, or a hold of another ledger. nullopt: it is neither, or its last
  /// day is before that of `now`.
  std::optional<RecordedTransaction> CopyOfOpen(SourceTransaction open, LogTime now);
  /// Gives an open hold of the copy the time that it had left at `end_us`. nullopt: it does not expire.
  std::optional<ClientRequest> TimeoutRequest(const SourceTransaction& open, int64_t end_us) const;

  /// The accounts that the results since the last call have in place of other ledgers, with their assets.
  std::map<std::string, std::string> TakeStandIns() { return std::exchange(stand_ins_, {}); }

 private:
  /// What replaces the accounts of other ledgers.
  enum class Accounts : uint8_t {
    kMerged,      // one for each ledger and asset
    kApart,       // one for each account: an order's totals depend on who pays whom
    kOfOriginal,  // just `kCopiedPrefix`: the request names no account
  };
  void Localize(const std::string& owner, const std::string& asset, Accounts accounts, Transfer* transfer);
  void FixDay(int64_t committed_at_us, Transfer* transfer) const;
  void CopyRequest(const SourceTransaction& source, Transaction* transaction);
  Transfer EffectOf(const SourceTransaction& source, size_t position, Amount amount);

  const std::string source_;
  const std::string copy_;
  const Calendar calendar_;
  const Times times_;
  std::map<std::string, std::string> stand_ins_;
};

}  // namespace paxledger::backup
