#pragma once

#include <cstdint>
#include <mutex>
#include <string>
#include <string_view>
#include <vector>

#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "audit/proof/signer.h"
#include "audit/report/report.h"

namespace paxledger::audit {

/// kSignature: 64 bytes, of `SignedText`.
enum class ReportForm : uint8_t { kJson, kCsv, kHtml, kSignature };

/// A report in a listing.
struct StoredReport {
  std::string id;  // SHA-256 of the JSON, in hex
  int64_t made_at_us = 0;
  std::string verdict;  // VerdictName
};

/// What a data centre signs of a report, whose id stands for all of it.
/// Format:  docs/proofs.md
std::string SignedText(std::string_view report_id);

/// Reports as they were made, for ever the same: each is a folder, which comes into being whole. The newest kReportsKept stay,
/// and so does the last full replay that passed.
/// Owns:    the folder. Borrows the signer.
/// Threads: any.
/// Units:   microseconds since the Unix epoch.
/// Format:  docs/formats.md#data-directory, docs/audit-report.schema.json
class ReportStore {
 public:
  /// `signer` may be null: then reports carry no signature.
  ReportStore(std::string folder, const Signer* signer) : folder_(std::move(folder)), signer_(signer) {}

  /// Durable when it returns. The same report again is the same.
  /// Errors: kUnavailable  the disk refuses; nothing was added
  [[nodiscard]] absl::StatusOr<StoredReport> Add(const AuditReport& report);
  /// Newest first.
  std::vector<StoredReport> List() const;
  /// Its id; empty: no report has passed.
  std::string NewestPassed() const;
  /// Errors: kNotFound  there is no such report, or it is not signed
  ///         kDataLoss  it is not any more what it was
  [[nodiscard]] absl::StatusOr<std::string> Read(std::string_view id, ReportForm form) const;

 private:
  std::string PathOf(const StoredReport& report) const;
  bool IsFullReplay(const StoredReport& report) const;
  void ForgetOld(std::string_view except_id);

  std::string folder_;
  const Signer* signer_;
  mutable std::mutex mutex_;  // one writer; what readers meet is whole
};

}  // namespace paxledger::audit
