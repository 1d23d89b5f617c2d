#pragma once

#include <optional>
#include <string>
#include <vector>

#include "absl/time/time.h"
#include "audit/jobs/jobs.h"
#include "audit/reconcile/ledger_lines.h"
#include "txn/context/ledger_service.h"

namespace paxledger {

/// Reads an account's postings for a reconciliation. A transfer without a reference is known by its id.
/// Threads: the job's; every call waits.
class StatementPostings : public audit::AccountPostings {
 public:
  /// `statement` has the account and the time zone. `group_by` names a field of the metadata, or is empty.
  /// `fields`: see audit::TransferFieldsOf.
  StatementPostings(LedgerService& service, Clock& clock, audit::JobRun& run,
                    const audit::Worksheet& statement, std::string group_by,
                    std::vector<std::string> fields = {});

  absl::StatusOr<std::string> DescribeReading() override;
  absl::StatusOr<End> Read(int64_t from_us, absl::FunctionRef<absl::Status(audit::MoneyLine)> visit) override;
  /// Whether the account's ledger has recorded that it will never book this transfer.
  absl::StatusOr<bool> IsDeclined(const std::string& id);

 private:
  absl::StatusOr<End> FindEnd();
  audit::MoneyLine ToMoneyLine(const StatementLine& line) const;

  std::optional<End> end_;
  LedgerService& service_;
  Clock& clock_;
  audit::JobRun& run_;
  const LedgerKey account_;
  const std::string group_by_;
  const std::vector<std::string> fields_;
  absl::TimeZone zone_;
  Calendar calendar_;
};

}  // namespace paxledger
