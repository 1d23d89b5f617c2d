#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "audit/export/names.h"
#include "audit/export/records.h"
#include "base/bytes.h"

namespace paxledger::audit {

/// Writes books as a journal of plain text, piece by piece: nothing is kept between two calls. Debits are positive, as in all of
/// these programs, so what a customer has is negative. The order is: Begin; all accounts; transfers, each once and in any order. The
/// program checks the balances, which are of the beginning of the next day.
/// Threads: any, one at a time.
class JournalWriter {
 public:
  /// With `days`, everything is dated by business day, and the times that the functions are given do not count.
  explicit JournalWriter(JournalFormat format, std::optional<ExportedDays> days = std::nullopt)
      : format_(format), days_(days) {}

  /// `title`: one line. The books are those of `at_us`.
  void Begin(std::string_view title, int64_t at_us, std::string* out) const;
  void DeclareAccount(AccountName account, int64_t opened_at_us, std::string* out) const;
  /// For a ledger with a chart: declares the roots of the account types.
  void DeclareTypes(std::string* out) const;
  /// What the account had when the export begins, where that is not the beginning of the books.
  void BringForward(AccountName account, std::string_view asset, const PostedSums& sums, int64_t from_us,
                    std::string* out) const;
  void AddTransfer(const ExportedTransfer& transfer, std::string* out) const;
  /// Whether a balance may stand before transfers that it counts; else all balances come last.
  bool ChecksByDate() const { return format_ != JournalFormat::kLedger; }
  void AssertBalance(AccountName account, std::string_view asset, const PostedSums& sums, int64_t at_us,
                     std::string* out) const;

 private:
  enum class Sign : uint8_t { kPlus, kMinus };
  std::string FirstDate(int64_t at_us) const;
  void AppendAmount(Sign sign, Uint128 amount, std::string_view asset, std::string* out) const;
  void AppendBalance(const PostedSums& sums, std::string_view asset, std::string* out) const;
  void AppendTag(std::string_view name, std::string_view text, std::string* out) const;

  JournalFormat format_;
  std::optional<ExportedDays> days_;
};

}  // namespace paxledger::audit
