#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "absl/status/statusor.h"
#include "audit/jobs/jobs.h"
#include "audit/jobs/kept_reconciliations.h"
#include "audit/reconcile/balance_proof.h"
#include "audit/reconcile/external_statement.h"
#include "audit/reconcile/reconcile.h"
#include "audit/reconcile/settings.h"
#include "files/cells/mapping.h"
#include "ledger/account.h"
#include "txn/context/ledger_service.h"

namespace paxledger {

struct ReconciliationRequest {
  std::string id;  // of the job; empty: one is made
  LedgerKey account;
  std::string asset;  // the account's
  LogTime from;       // 0: the day of the statement's earliest line
  LogTime until;      // 0: the day of its latest
  uint64_t days_apart_max = 3;
  audit::StatementFormat format;
  std::string csv;                          // or a file of any other format
  std::optional<files::Mapping> mapping{};  // in the place of `format`, but for its perspective
  audit::KeptReconciliations::Chain chain = audit::KeptReconciliations::Chain::kAlone;
  uint64_t retention_s = 0;  // how long the text of the file can be read after it is stored; 0: for ever
  // Kept with the result:
  std::string who{};
  Digest digest{};
  int64_t created_at_us = 0;

  std::string tolerance{};  // in major units
  std::string group_by{};   // a field of the transfers' metadata
  uint64_t transit_days = 0;
  LogTime opened_at{};  // of the account
  bool dry_run = false;

  /// The account's, in which the request's own options have replaced the stored ones. They take precedence over the fields above.
  audit::ReconciliationSettings settings{};
  bool has_file =
      true;  // false: the open items are compared again, by default with the options of the newest run
  std::optional<int64_t> through{};
  std::string replaces{};  // the id of a reconciliation
};

/// A statement and the books beside each other.
struct ReconciledBooks {
  ReconciliationRequest request;
  int64_t first_day = 0;  // the period, since 1970-01-01
  int64_t last_day = 0;
  audit::ExternalStatement there;
  std::vector<audit::MoneyLine> here;
  std::vector<std::string> transfer_ids;  // of `here`
  audit::Reconciliation result;
  audit::Worksheet
      sheet{};  // the rest; its lines are those above, and its groups those that `result` has not

  std::vector<size_t> in_transit{};     // of `here`
  std::vector<size_t> balance_items{};  // of `there`: the open lines that the register made itself
  std::vector<audit::ProofTerm> proof{};
  std::vector<files::CheckResult> checks{};
  std::vector<size_t> dropped{};  // of `there`: those that left the register with a file

  /// What is open, proposed or off.
  size_t open_items() const;
  bool explained() const { return open_items() == 0; }
};
ReconciledBooks BooksOf(std::string id, audit::Worksheet sheet);

/// The job: adds the statement to the account's register, and stores the result if the request has an id and is not a dry run.
/// Threads: the job's.
/// Errors: those of audit::ReadStatementLines and of the archive
///         kFailedPrecondition  the period has more than kReconciliationRowsMax lines here
absl::StatusOr<ReconciledBooks> ReconcileBooks(LedgerService& service, Clock& clock,
                                               audit::UploadCipher& cipher, ReconciliationRequest request,
                                               audit::JobRun& run);

/// The transfer that books the difference of a group with a fee account.
struct SuggestedTransfer {
  std::string id, debit_account, credit_account;
  Uint128 amount = 0;
  int64_t day = 0;
};
SuggestedTransfer SuggestionFor(const ReconciledBooks& books, const audit::LineGroup& group);

std::string RenderReconciliationJson(const ReconciledBooks& books);
/// As JSON, as CSV and as a page.
audit::Documents RenderReconciliation(const ReconciledBooks& books);

/// As JSON: the state of one transfer in the part of a register that would have it.
std::string RenderTransferStatus(const audit::Worksheet& current, std::string_view transfer_id);
/// The bank's side less the ledger's, in major units; empty: they are equal.
std::string DifferenceText(const ReconciledBooks& books, const audit::LineGroup& group);

/// A row of CSV and page. The rows of a group have its number, and one side each.
struct ResultRow {
  std::string_view result, rule;
  std::optional<size_t> there{}, here{};
  const audit::LineGroup* group = nullptr;
  size_t number = 0;
  bool is_of_settings = false;  // a stored rule made this pair
};
/// What needs a person first.
std::vector<ResultRow> RowsOf(const ReconciledBooks& books);
std::string ReconciliationPage(const ReconciledBooks& books);

}  // namespace paxledger
