#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "absl/status/status.h"
#include "audit/export/records.h"

namespace paxledger::audit {

/// What an account's statement is of.
struct Camt053Head {
  std::string ledger;
  std::string account;
  std::string asset;
  int64_t from_us = 0;
  int64_t until_us = 0;
  PostedSums opening;  // before `from_us`
  PostedSums closing;  // at `until_us`
  // Of a statement by business day, whose days begin at `from_us` and end at `until_us`.
  std::optional<ExportedDays> days{};
  int64_t as_of_us = 0;
};

/// Writes an account's statement as ISO 20022 camt.053.001.08, piece by piece: Begin, the entries in their order, End. Credit and
/// debit are the account holder's: what is credited to the account is CRDT.
/// Format:  docs/exports.md says how our ids, which may be longer than the schema's, are told
class Camt053Writer {
 public:
  explicit Camt053Writer(Camt053Head head) : head_(std::move(head)) {}

  /// Whether the schema can hold it.
  /// Errors: kInvalidArgument  the asset's code is not of three letters, it has more than 5 decimals, or a sum has more than 18 digits
  [[nodiscard]] absl::Status Fits() const;

  const Camt053Head& head() const { return head_; }
  void Begin(std::string* out) const;
  /// One of its accounts is this one.
  void AddEntry(const ExportedTransfer& transfer, std::string* out) const;
  void End(std::string* out) const;

 private:
  void AppendAmount(Uint128 amount, std::string* out) const;
  void AppendBalance(std::string_view type, const PostedSums& sums, const std::string& date,
                     std::string* out) const;

  Camt053Head head_;
};

/// `text` where it has up to `bytes_max`; else its beginning, `~`, and 16 hexadecimal digits of its SHA-256.
std::string Shortened(std::string_view text, size_t bytes_max);

}  // namespace paxledger::audit
