#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "absl/status/status.h"
#include "base/json/json_fields.h"
#include "files/payments/payment_list.h"
#include "ops/ledgerctl/import/import.h"

namespace paxledger {

/// What became of a row.
struct RowOutcome {
  enum class Kind : uint8_t { kAccepted, kAlreadyThere, kSkipped, kRefused, kInDoubt, kUnknown };
  Kind kind = Kind::kAccepted;
  std::string code{}, why{};
  bool replayed = false;
  bool of_fee = false;    // the payment itself is in the books
  bool id_spent = false;  // the books keep the refusal under its id, for ever
};

/// Counts the rows of an import, and writes down what became of each, in constant memory. Borrows the file.
class ImportReport {
 public:
  /// Where a path is not empty, `Write` makes that file.
  ImportReport(const files::File& file, std::string rejects_path, std::string report_path);

  void Add(const files::Payment& payment, const RowOutcome& outcome);
  [[nodiscard]] absl::Status Write() const;
  void AddTo(JsonFields& to) const;
  /// The first rows that were not posted, of each kind, on standard error.
  void TellRows() const;
  void PrintTable() const;

  uint64_t count(RowOutcome::Kind kind) const { return counts_[static_cast<size_t>(kind)]; }
  ImportResult& result() { return result_; }

 private:
  void Reject(const files::Payment& payment, const RowOutcome& outcome);

  const files::File& file_;
  std::string rejects_path_, report_path_;
  files::Spool rejects_, report_;
  ImportResult result_;
  std::array<uint64_t, 6> counts_{};
  std::vector<std::pair<files::Payment, RowOutcome>> first_;  // that were not posted
};

/// How the file is read, on standard error.
void TellReading(const files::File& file);
/// The first transfers, the sums by account, and what the balances say.
/// Errors: kInvalidArgument  there are fees, and no account for them
[[nodiscard]] absl::Status Preview(const files::File& file, const files::PaymentList& list);

}  // namespace paxledger
