#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "audit/reconcile/reconcile.h"

namespace paxledger::audit {

/// Whose credits the other party's are.
enum class Perspective : uint8_t {
  kSame,      // the account's, as on a copy of its statement
  kOpposite,  // theirs: where our account mirrors one that they keep, what they credit is debited here
};

/// How a CSV file tells of movements. The first line names the columns; base/text/column_template.h has the templates.
struct StatementFormat {
  char delimiter = ',';
  std::string reference;  // templates, as "{booking}-{number}"; empty: there is none
  std::string amount;     // in units such as dollars; a credit, or with a minus a debit
  std::string debit;      // where debits have a column of their own
  std::string date;
  std::string date_format = "%Y-%m-%d";  // as of strftime; what follows a date of this form is not minded
  Perspective perspective = Perspective::kSame;
};

struct ExternalStatement {
  std::vector<MoneyLine> lines;
  std::vector<size_t> line_in_file;  // of each, from 1
};

// For programs whose CSV is exactly as `format` says. People's files are read by statement_lines.h.

/// Whether the columns are there, and not too many. Errors: kInvalidArgument
[[nodiscard]] absl::Status CheckStatementFormat(std::string_view csv, const StatementFormat& format);

/// `scale`: decimals of the account's asset.
/// Errors: kInvalidArgument  names the line; or there is more than limits::kReconciliation* allow
[[nodiscard]] absl::StatusOr<ExternalStatement> ReadExternalStatement(std::string_view csv,
                                                                      const StatementFormat& format,
                                                                      uint32_t scale);

}  // namespace paxledger::audit
