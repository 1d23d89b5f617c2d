#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "api/http/wire/message.h"
#include "api/v1/common/books_reader.h"
#include "api/v1/common/handlers.h"
#include "audit/export/journal.h"
#include "base/async/task.h"

namespace paxledger {

/// An export that is made while it is sent, and never silent for long. Memory: a page of the books at a time. Where the books cannot
/// be read any further the connection is cut, so that no client takes a part for the whole. Its slot is for reading the books: while a
/// client takes long to read what was made, another export has it.
class ExportStream : public BodyStream {
 public:
  ExportStream(ApiContext& context, Slots::Slot slot)
      : context_(context), claimant_(Slots::HolderOf(slot)), slot_(std::move(slot)) {}

  /// Makes the first piece before the response begins, while a failure can still change its status. Call it at most once, before `Next`.
  Task<absl::Status> Prefetch();

  Task<std::optional<std::string>> Next() final;
  bool whole() const final { return state_ == State::kWhole; }
  void Rest() final { slot_.reset(); }

 protected:
  enum class Step : uint8_t { kMore, kLast };
  /// Appends what comes next, if only a little or nothing; first of all the head, for which nothing is read. Ends at the end of a line.
  virtual Task<absl::StatusOr<Step>> Continue(std::string* out) = 0;
  /// Appends a comment that says why the export ends here.
  virtual void ExplainFailure(std::string_view cause, std::string* out) const;
  /// Called when half a second of reading gave nothing to send. Appends something that shows the client that the export goes on, or nothing.
  virtual void ShowProgress(std::string* out) { out->push_back('\n'); }

 private:
  enum class State : uint8_t { kGoesOn, kWhole, kBroken };
  /// Where others wait, after them. False: the server stops.
  Task<bool> TakeTurn();
  /// Continues the export into `piece_` at least once, and for up to `span_us`.
  Task<absl::Status> Fill(int64_t span_us);

  ApiContext& context_;
  const Claimant claimant_;
  Slots::Slot slot_;
  State state_ = State::kGoesOn;
  bool begun_ = false;
  std::string piece_;  // made, and not sent yet
};

/// An account of the exported ledger, with its type. Borrows `id` and `books`.
audit::AccountName ExportedAccount(const BooksReader& books, std::string_view id);
/// The transfer of a line of `account`'s statement. Borrows all that it is given.
audit::ExportedTransfer ExportedLine(const BooksReader& books, const StatementLine& line,
                                     std::string_view account, std::string_view asset);
/// Whether the journal of a whole ledger has the line's transfer under its other account: the one that it debits, unless that is in
/// another ledger.
bool IsToldByOtherAccount(const StatementLine& line);
/// `account`: empty for the whole ledger.
void BeginJournal(const BooksReader& books, std::string_view account, const audit::JournalWriter& writer,
                  std::string* out);
/// Not every reader learns that a connection broke; a file without this line is a part.
inline constexpr std::string_view kEndOfJournal = "; end of the export\n";

/// What a journal is made of: a ledger or one account of it.
struct JournalRequest {
  audit::JournalFormat format = audit::JournalFormat::kHledger;
  LogTime from;                       // transfers committed at this time or later
  std::optional<AccountRow> account;  // nullopt: all
};

/// The books as a journal of plain text: all accounts, then transfers by account, each with its balance, which for some formats comes
/// last. A transfer is found in the statement of the account that it debits.
class JournalExport : public ExportStream {
 public:
  JournalExport(ApiContext& context, Slots::Slot slot, BooksReader books, JournalRequest request)
      : ExportStream(context, std::move(slot)),
        books_(std::move(books)),
        request_(std::move(request)),
        writer_(request_.format) {}

 protected:
  Task<absl::StatusOr<Step>> Continue(std::string* out) override;

 private:
  enum class Part : uint8_t { kHead, kAccounts, kTransfers, kBalances, kEnd };

  /// Goes to the next account; `account_` is none behind the last.
  Task<absl::Status> NextAccount();
  Task<absl::Status> WriteAccount(std::string* out);
  Task<absl::Status> WriteTransfers(std::string* out);
  void WriteBalance(const audit::PostedSums& sums, std::string* out) const;
  void NextPart();

  BooksReader books_;
  const JournalRequest request_;
  const audit::JournalWriter writer_;
  Part part_ = Part::kHead;
  std::vector<AccountRow> accounts_;  // a page of them
  size_t next_account_ = 0;
  bool more_accounts_ = true;
  std::optional<AccountRow> account_;  // that is being written
  std::optional<LineKey> after_;       // of its statement, what was written...
  audit::PostedSums sums_;             // ...and what that comes to
};

}  // namespace paxledger
