#pragma once

#include <cstdint>
#include <string>

#include "absl/functional/function_ref.h"
#include "absl/status/status.h"
#include "ops/ledgerctl/import/import_report.h"

namespace paxledger {

/// Brings the payments of a file to a ledger, some batches at a time. Borrows all.
/// Errors: those of BatchSender::Run and AnswerStatus
struct ImportRun {
  Client& client;
  std::string ledger_path;
  BatchLimits limits;
  ImportOptions setup;        // what it says of opening and funding
  bool names_funder = false;  // else `world` is opened only to fund, and for a second asset as `world:CODE`
  std::string
      ordered_accounts{};  // the pattern of the accounts whose rows are booked one after another; empty: none
  files::PaymentList::Order sequence = files::PaymentList::Order::kOfFile;
  const files::File& file;
  files::PaymentList& list;
  bool has_own_days = false;  // the ledger's are not those of UTC: a day without a time is sent as a day

  /// Finds that out, where the key may read the ledger.
  [[nodiscard]] absl::Status ReadCalendar();

  /// Gives the list the marks of the imports before this file's first, so that running it again decides the same.
  [[nodiscard]] absl::Status Recall() const;
  /// See files::AskAboutImportWithoutProfile.
  [[nodiscard]] absl::StatusOr<bool> OverlapsImportWithoutProfile() const;
  /// Before anything is posted: a mark too many only raises a doubt.
  [[nodiscard]] absl::Status KeepMarks() const;

  /// Opens and funds the accounts of the payments, and those of `accounts`, which may be null.
  /// Errors: kFailedPrecondition  as Import::OpenAccounts
  [[nodiscard]] absl::Status SetUp(const files::File* accounts, ImportResult* result) const;

  /// A trial changes nothing, and judges each row alone, as the books stand. Where outcomes stay unknown the rest is not sent. A fee follows
  /// its payment.
  enum class Effect : uint8_t { kTrial, kReal };
  using OnRow = absl::FunctionRef<bool(const files::Payment&, const RowOutcome&)>;  // false: enough
  [[nodiscard]] absl::Status Send(Effect effect, ImportResult* result, OnRow each) const;
};

}  // namespace paxledger
