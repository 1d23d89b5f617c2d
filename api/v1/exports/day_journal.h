#pragma once

#include <cstddef>
#include <map>
#include <optional>
#include <string>
#include <utility>

#include "api/v1/common/books_reader.h"
#include "api/v1/exports/export_stream.h"
#include "audit/export/journal.h"

namespace paxledger {

/// Where a statement by business day goes on.
DayLinesRequest::Place PlaceAfter(const StatementLine& line);

/// A journal of plain text whose entries are selected and dated by business day. It goes through the accounts once to declare them, once
/// for their transfers, and once for their balances.
class DayJournalExport : public ExportStream {
 public:
  /// `accounts`: what to read of them. `first_page` is its result.
  DayJournalExport(ApiContext& context, Slots::Slot slot, BooksReader books, audit::JournalFormat format,
                   DaysRequest accounts, DaysPage first_page)
      : ExportStream(context, std::move(slot)),
        books_(std::move(books)),
        writer_(format, audit::ExportedDays{accounts.from.value, accounts.through.value}),
        accounts_(std::move(accounts)),
        first_page_(first_page),
        page_(std::move(first_page)) {}

 protected:
  Task<absl::StatusOr<Step>> Continue(std::string* out) override;

 private:
  enum class Part : uint8_t { kHead, kAccounts, kTransfers, kBalances };

  bool is_whole_ledger() const { return accounts_.of != DaysRequest::Of::kAccount; }
  /// What the journal brings forward of the account.
  audit::PostedSums OpeningOf(const DatedAccount& account) const;
  /// One page of the account's lines. True: that was the last.
  Task<absl::StatusOr<bool>> WriteTransfers(const DatedAccount* account, std::string* out);
  /// Takes what was owed to other ledgers before the first day out of what was brought forward, which is equity.
  void WriteOwedToOtherLedgers(std::string* out) const;

  BooksReader books_;
  const audit::JournalWriter writer_;
  DaysRequest accounts_;
  const DaysPage first_page_;
  DaysPage page_;
  size_t next_ = 0;  // in `page_`
  Part part_ = Part::kHead;
  std::optional<DayLinesRequest::Place> after_;
  std::map<std::string, WideAmount> opening_debits_;  // less credits, by asset
};

}  // namespace paxledger
