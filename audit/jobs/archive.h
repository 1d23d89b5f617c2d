#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "absl/functional/function_ref.h"
#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "audit/jobs/jobs.h"
#include "txn/context/services/account_service.h"

namespace paxledger::audit {

/// What is known of a document without reading it.
struct Card {
  std::string who{};
  int64_t first_day = 0, last_day = 0;  // that it concerns
  std::string note{};                   // up to 2 KiB
  // Given by the archive:
  int64_t at_us = 0;
  std::string digest{};
  uint64_t parts = 0;
  uint64_t number = 0;  // on its collection, from 1
};

/// Errors: kResourceExhausted
[[nodiscard]] absl::StatusOr<std::string> CompressDocument(std::string_view document);
/// Errors: kDataLoss
[[nodiscard]] absl::StatusOr<std::string> DecompressDocument(std::string_view packed);

/// Documents that outlive a node. They are accounts of a book that no client can name, so they are written once, replicated, backed up and
/// restored as the books are (ADR 0028).
/// Threads: the job's; every call waits.
/// Errors:  kUnavailable, kDeadlineExceeded (of a write: unknown), kResourceExhausted, kCancelled, kDataLoss
/// Format:  docs/internals/formats.md#records
class Archive {
 public:
  Archive(AccountService& service, Clock& clock, JobRun& run) : service_(service), clock_(clock), run_(run) {}

  JobRun& run() const { return run_; }

  /// Nobody finds it before its card has a name or a place on a collection.
  [[nodiscard]] absl::Status Store(std::string_view document, Card* card);
  [[nodiscard]] absl::StatusOr<std::string> Load(const Card& card);

  /// Errors: kAlreadyExists  another card has the name
  [[nodiscard]] absl::Status Name(std::string_view name, const Card& card);
  /// Errors: kNotFound
  [[nodiscard]] absl::StatusOr<Card> Find(std::string_view name);

  /// Unless the newest there is the same. With `behind`, only if the newest has that number.
  /// Errors: kAborted  somebody else was faster
  [[nodiscard]] absl::Status Append(std::string_view collection, const Card& card,
                                    std::optional<uint64_t> behind = {});
  /// Newest first, from below a number, until `each` says false.
  [[nodiscard]] absl::Status Walk(std::string_view collection, absl::FunctionRef<bool(const Card&)> each,
                                  uint64_t below = UINT64_MAX);

 private:
  absl::Status Write(const std::vector<OpenAccountRequest>& rows);
  absl::Status List(const std::string& prefix, std::string after,
                    absl::FunctionRef<bool(const AccountRow&)> each);
  Deadline Soon() const;

  AccountService& service_;
  Clock& clock_;
  JobRun& run_;
};

}  // namespace paxledger::audit
