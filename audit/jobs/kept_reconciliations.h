#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "audit/jobs/archive.h"
#include "audit/jobs/limits.h"
#include "audit/jobs/upload_cipher.h"
#include "audit/reconcile/worksheet.h"
#include "base/digest.h"

namespace paxledger::audit {

struct KeptJob {
  JobView job;     // without its result
  Digest request;  // that it was begun with
};

/// Reconciliations, and what people decided on their lines, in an archive, which it borrows. A decision is of the account, so it holds in
/// every reconciliation that has its lines.
/// The text of a statement with a retention time, and the reasons for decisions on it, are stored only in encrypted form (ADR 0047).
/// Errors: the archive's and the cipher's
class KeptReconciliations {
 public:
  /// Whether later statements of the account go on from it.
  enum class Chain : uint8_t { kJoins, kAlone };

  KeptReconciliations(Archive& archive, UploadCipher& cipher) : archive_(archive), cipher_(cipher) {}

  /// `sheet`: without decisions.
  [[nodiscard]] absl::Status Keep(const KeptJob& kept, std::string who, const Worksheet& sheet, Chain chain);
  [[nodiscard]] absl::StatusOr<KeptJob> Find(std::string_view id);
  /// The newest limits::kJobsKept.
  [[nodiscard]] absl::StatusOr<std::vector<JobView>> List();
  /// With the decisions. Lines of expired uploads have no text.
  [[nodiscard]] absl::StatusOr<Worksheet> Load(std::string_view id);
  /// The same for showing it to a user.
  /// Errors: kOutOfRange  its own statement has expired
  [[nodiscard]] absl::StatusOr<Worksheet> LoadUnexpired(std::string_view id);
  /// Names the one that `sheet` follows: of those that begin earlier, or end with its opening balance, the one that
  /// reaches furthest. So the same period again replaces the attempt before. It is a finding where that one is out of date.
  [[nodiscard]] absl::Status FindBefore(Worksheet* sheet);
  /// After matching, where a later period was reconciled already: see HoldAgainstNext.
  [[nodiscard]] absl::Status CheckNext(Worksheet* sheet);
  /// The decisions that may concern the sheet's lines, oldest first.
  [[nodiscard]] absl::StatusOr<std::vector<LineDecision>> FindDecisions(const Worksheet& sheet);
  [[nodiscard]] absl::Status AddDecisions(Worksheet* sheet);
  /// All or none. They name their lines as the reconciliation `id` does.
  /// Errors: kInvalidArgument  one does not apply; kAborted  another was made meanwhile; kOutOfRange  it has expired
  [[nodiscard]] absl::Status Decide(std::string_view id, std::vector<LineDecision> decisions);

 private:
  enum class IfExpired : uint8_t { kOmitText, kFail };

  absl::StatusOr<Worksheet> LoadWorksheet(std::string_view id, IfExpired if_expired);
  absl::Status StoreWorksheet(const Worksheet& sheet, Card* card);
  absl::StatusOr<std::vector<LineDecision>> LoadDecisions(const Card& card);
  absl::Status StoreDecisions(const Worksheet& sheet, std::vector<LineDecision> decisions, Card* card);
  /// Sets `upload->document`.
  absl::Status StoreEncrypted(std::string_view document, Upload* upload);
  /// nullopt: the upload has expired.
  absl::StatusOr<std::optional<std::string>> LoadEncrypted(const Upload& upload);

  Archive& archive_;
  UploadCipher& cipher_;
  uint64_t decisions_seen_ = 0;  // the number of the newest, at the last AddDecisions
};

}  // namespace paxledger::audit
