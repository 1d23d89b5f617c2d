#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>

#include "absl/functional/function_ref.h"
#include "files/cells/text.h"
#include "files/payments/buckets.h"
#include "files/payments/import_claims.h"
#include "files/payments/lacking_rows.h"
#include "files/payments/payment.h"
#include "files/rows/balances.h"

namespace paxledger::files {

/// The rows of a file, each payment with its id, and once. Without ids of its own the n-th equal row is the n-th payment, in every download. Marks of
/// earlier imports show where that fails: a bank changed a text, or a download begins within a day. Borrows the file.
///     PaymentList list(file);  list.Recall(earlier marks);  list.Settle(...);  keep list.ForNewMarks(...);  post list.ForEach(...)
/// Memory: that of a 128th of the rows.
/// Format:  docs/internals/formats.md#imported-ids
class PaymentList {
 public:
  enum class Doubts : uint8_t { kLeave, kTake };
  enum class Order : uint8_t { kOfFile, kOldestFirst };  // sorting takes 16 bytes a row

  explicit PaymentList(const File& file);

  /// Names the imports that are downloads of the same account.
  std::string series() const;
  /// The series that imports into the same accounts have with another `source`.
  std::string SeriesOf(std::string_view source) const;
  /// Of its counted rows, in any order.
  std::string digest() const { return Cat(sum_); }
  /// Of these; nullopt: there are none.
  const std::optional<std::pair<Day, Day>>& days() const { return days_; }
  const Balances& balances() const { return balances_; }
  uint64_t size() const { return size_; }

  /// False: these are no marks.
  bool Recall(std::string_view marks);
  /// What was recalled so far.
  void Forget();
  void Settle(Doubts doubts);
  /// After Settle.
  const ImportChecks& checks() const { return checks_; }
  /// In parts of about 1 MiB, until `each` says false.
  void ForNewMarks(absl::FunctionRef<bool(std::string_view)> each) const;
  void ForEach(Order order, absl::FunctionRef<bool(Payment)> each) const;

 private:
  struct Verdict;
  void Judge(size_t bucket, Buckets* verdicts);
  void Count(const Verdict& verdict, Doubts doubts, Payment* payment);

  const File& file_;
  Spool payments_;
  Buckets rows_, recalled_;
  Spool new_marks_;
  Balances balances_;
  ImportedClaims earlier_;
  LackingRows lacking_;
  ImportChecks checks_;
  uint64_t size_ = 0, sum_ = 0;
  std::optional<std::pair<Day, Day>> days_;
  std::set<Day> short_days_;  // of which an earlier import had a row that this file has not
};

}  // namespace paxledger::files
