#pragma once

#include <cstdint>
#include <map>
#include <string>

#include "absl/status/status.h"
#include "files/rows/balances.h"
#include "files/rows/footer.h"

namespace paxledger::files {

/// Errors: kInvalidArgument  the option `closing-balance` has the wrong form
[[nodiscard]] absl::Status CheckClosingBalanceOption(File* file);

/// Collects the claims of a file while its rows are read, and checks them. Borrows both arguments.
class FileClaims {
 public:
  FileClaims(const File& file, const RowReader& reader);

  /// In the order of the file. A repeated row becomes doubtful, and the row of a statement gets its balance.
  void See(Row* row);
  Balances End();

 private:
  Balances OfTable();
  Balances OfStatements() const;

  const File& file_;
  RunningBalance heading_;                          // has seen only the lines above the header
  std::map<std::string, RunningBalance> accounts_;  // of a table
  std::string account_;                             // of the last row, or that a line above the header names
  StatedTotals totals_;
  uint64_t statement_ = 0;
  Number moved_;  // within that statement
};

}  // namespace paxledger::files
