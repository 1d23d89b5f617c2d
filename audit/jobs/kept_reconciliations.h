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
#include "audit/reconcile/register_update.h"
#include "audit/reconcile/worksheet.h"
#include "base/digest.h"
#include "ledger/account.h"

namespace paxledger::audit {

struct KeptJob {
  JobView job;     // without its result
  Digest request;  // that it was begun with
  DayRange period{};
  std::optional<uint64_t> open_items{};  // when it was stored
  uint64_t number = 0;                   // among those of its account
  uint64_t decisions_seen = 0;           // as in RegisterState
};

/// Reconciliations, and what people decided on their lines, in an archive, which it borrows. A decision is of the account, so it holds in
/// every reconciliation that has its lines.
/// The text of a statement with a retention time, and the reasons for decisions on it, are stored only in encrypted form (ADR 0047).
/// Errors: the archive's and the cipher's
class KeptReconciliations {
 public:
  /// Whether it becomes part of the account's register.
  enum class Chain : uint8_t { kJoins, kAlone };

  KeptReconciliations(Archive& archive, UploadCipher& cipher) : archive_(archive), cipher_(cipher) {}

  struct Current {
    std::string id;  // of the newest reconciliation
    Worksheet sheet;
  };

  /// The stored register of one account.
  class OfAccount : public RegisterStore {
   public:
    OfAccount(KeptReconciliations& all, LedgerKey account) : all_(all), account_(std::move(account)) {}
    /// Call it first. An empty worksheet: there is none. Its `follows` is its own id.
    [[nodiscard]] absl::StatusOr<Worksheet> LoadNewest();
    uint64_t size() const { return cards_.empty() ? 0 : cards_.front().number; }
    absl::Status ForEachEarlier(uint64_t first_entry, DayRange days,
                                absl::FunctionRef<void(const Worksheet&)> visit) override;
    absl::StatusOr<Decisions> ReadDecisions(uint64_t after, DayRange days) override;
    /// The open items, and the settled groups of these days, with all decisions.
    [[nodiscard]] absl::StatusOr<Worksheet> LoadCurrent(DayRange days);
    /// The newest result with all later decisions (see ReviewRegister).
    /// Errors: kNotFound  the account has no register
    [[nodiscard]] absl::StatusOr<Current> Review(const ReviewOptions& options);
    /// Whether somebody has decided something since that reconciliation.
    [[nodiscard]] absl::StatusOr<bool> HasDecisionsAfter(const KeptJob& kept);

   private:
    absl::Status RecoverClaims(Worksheet* newest);

    KeptReconciliations& all_;
    LedgerKey account_;
    std::vector<Card> cards_;  // newest first
  };

  /// `behind`: the size of the register that it continues; nullopt: it stands alone.
  /// Errors: kAborted  the register has grown meanwhile, and nothing was stored
  [[nodiscard]] absl::Status Keep(const KeptJob& kept, std::string who, const Worksheet& sheet,
                                  std::optional<uint64_t> behind);
  [[nodiscard]] absl::StatusOr<KeptJob> Find(std::string_view id);
  /// The newest limits::kJobsKept.
  [[nodiscard]] absl::StatusOr<std::vector<JobView>> List();
  /// Of the account's register, newest first, with numbers below `below`.
  [[nodiscard]] absl::StatusOr<std::vector<KeptJob>> ListOf(const LedgerKey& account, uint64_t below,
                                                            size_t limit);
  /// The ledger's statements whose retention time has not ended. It reads the cards of all ledgers.
  [[nodiscard]] absl::StatusOr<std::vector<Upload>> ListUploads(std::string_view ledger);
  /// From now on, the reconciliations of other ledgers are not found. Empty: all are.
  void LimitTo(std::string ledger) { only_ledger_ = std::move(ledger); }
  /// With the decisions. The newest of a register shows the account as it is now. Lines of expired uploads have no text.
  /// Errors: kOutOfRange  its own statement has expired
  [[nodiscard]] absl::StatusOr<Worksheet> LoadUnexpired(std::string_view id);
  /// The hash of the file that a reconciliation added to the account's register.
  /// Errors: kInvalidArgument  there is no such reconciliation
  [[nodiscard]] absl::StatusOr<uint64_t> FileOf(std::string_view id, const LedgerKey& account);
  [[nodiscard]] absl::Status AddDecisions(Worksheet* sheet);
  /// All or none. They name their lines as the reconciliation `id` does.
  /// Errors: kInvalidArgument  one does not apply; kAborted  another was made meanwhile; kOutOfRange  it has expired
  [[nodiscard]] absl::Status Decide(std::string_view id, std::vector<LineDecision> decisions);

 private:
  enum class IfExpired : uint8_t { kOmitText, kFail };

  /// Without the decisions.
  absl::StatusOr<Worksheet> LoadWorksheet(const Card& card, IfExpired if_expired);
  /// Errors: kInvalidArgument  the lines have changed since the reconciliation that the decisions were made in
  absl::Status CheckAgainstRegister(const Worksheet& sheet, const std::vector<LineDecision>& decisions,
                                    DayRange days);
  absl::Status StoreWorksheet(const Worksheet& sheet, Card* card);
  absl::StatusOr<std::vector<LineDecision>> LoadDecisions(const Card& card);
  absl::Status StoreDecisions(const Worksheet& sheet, std::vector<LineDecision> decisions, Card* card);
  /// Sets `upload->document`.
  absl::Status StoreEncrypted(std::string_view document, Upload* upload);
  /// nullopt: the upload has expired.
  absl::StatusOr<std::optional<std::string>> LoadEncrypted(const Upload& upload);

  Archive& archive_;
  UploadCipher& cipher_;
  std::string only_ledger_;
  uint64_t decisions_seen_ = 0;  // the number of the newest, at the last AddDecisions
};

}  // namespace paxledger::audit
