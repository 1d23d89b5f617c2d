#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "audit/fold/books.h"
#include "audit/fold/calendar.h"
#include "audit/fold/findings.h"
#include "audit/fold/journal_format.h"
#include "base/digest.h"

namespace paxledger::audit {

/// What the accounts of one shard that have limits on spending spent, by the day and the month of the shard's vote (corrections.md rules 10
/// to 12). No journal says which votes reserved something, so not when a replica began a new window: where that matters, which is after a
/// change of calendar, less is counted here than there, and never more.
/// State:   for each such account, the windows that are not over or have a vote in doubt.
class Spending {
 public:
  Spending(ShardId shard, Findings& findings, TableCache& cache)
      : findings_(findings),
        accounts_(cache, TablePrefix(StateTable::kSpending, shard.value)),
        refunds_(cache, TablePrefix(StateTable::kPendingRefunds, shard.value)),
        advices_(cache, TablePrefix(StateTable::kAdvices, shard.value)) {}

  /// The account was opened or changed, and has its settings now. `key`: its ledger key.
  void Settle(const Place& place, std::string_view key, const FoldedAccount& account,
              const BusinessDays& days, const std::optional<PostedBefore>& before);
  void ChangeCalendar(const Place& place, std::string_view ledger, const BusinessDays& before,
                      const BusinessDays& now);

  /// A move, a new hold, or the increase of a hold or capture, on the side that lowers the balance.
  struct Payment {
    std::string_view account;
    std::string_view transaction;
    Digest digest;
    Amount amount = 0;
    int64_t voted_at_us = 0;
    bool forced = false;  // it counts, but may exceed the limits
  };
  /// True: it began a window, so that older ones may be done with.
  [[nodiscard]] bool Spend(const Place& place, const Payment& payment, const Thresholds& limits,
                           const BusinessDays& days);
  /// So much of a hold that was voted on then is given up.
  void Free(std::string_view account, int64_t voted_at_us, Amount amount);
  /// A pending refund or an advice hold that the account pays has changed. The account need not have limits yet.
  void ChangeUncountedHolds(std::string_view account, const Moved& moved);
  /// Likewise, an advice posted `amount`.
  void AddAdvice(std::string_view account, Amount amount, int64_t committed_at_us);
  /// No vote from before `oldest_vote_us` is in doubt.
  void Forget(std::string_view account, int64_t oldest_vote_us);
  /// From a checkpoint that has the accounts in it.
  void Read(ByteReader& in);

 private:
  struct Window {
    Span span;
    Amount spent = 0;
  };
  /// The days of an account, or its months.
  struct Series {
    int64_t counts_from_us = 0;  // an earlier vote begins no window: it may be in one of another calendar
    std::vector<Window> windows;
    Window* Find(int64_t at_us);
  };
  struct Spender {
    std::array<Series, 2> series;
    Digest paying;    // the transaction that spent last...
    Amount paid = 0;  // ...and how much

    void Write(ByteWriter& out) const;
    void Read(ByteReader& in);
  };
  struct PendingRefunds {
    Amount held = 0;

    void Write(ByteWriter& out) const { out.U128(held); }
    void Read(ByteReader& in) { held = in.U128(); }
  };
  struct Advices {
    Amount posted = 0;
    int64_t latest_us = 0;

    void Write(ByteWriter& out) const {
      out.U128(posted);
      out.I64(latest_us);
    }
    void Read(ByteReader& in) { *this = {in.U128(), in.I64()}; }
  };
  /// A row with this key says that the audit began from a checkpoint without pending refunds, so any hold may be one.
  static constexpr std::string_view kRefundsUnknown = "?";

  void Judge(const Place& place, const Payment& payment, std::string_view of, std::optional<Amount> limit,
             Amount spent);

  Findings& findings_;
  StoredTable<Spender> accounts_;
  StoredTable<PendingRefunds> refunds_;  // and advice holds
  StoredTable<Advices> advices_;
};

}  // namespace paxledger::audit
