#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "absl/status/status.h"
#include "clients/cpp/client.h"
#include "ops/ledgerctl/import/batch_sender.h"
#include "ops/ledgerctl/import/import_plan.h"

namespace paxledger {

/// How an import ended.
struct ImportResult {
  uint64_t rows = 0;
  uint64_t accepted = 0;
  uint64_t replayed =
      0;  // of the accepted and refused: the outcome was there before, where the server says so
  std::map<std::string, uint64_t> refused;  // by code
  uint64_t failed = 0;                      // without a known outcome
  uint64_t accounts_opened = 0;
  uint64_t accounts_existing = 0;
  uint64_t accounts_kept =
      0;  // of the existing ones: they have other settings than the import would give them
  uint64_t funded = 0;
  uint64_t retried = 0;
  double seconds = 0;  // of the transfers

  uint64_t refused_total() const;
};

/// Opens the accounts and funds them, in this order.
/// Owns:  nothing; borrows client, options and plan.
class Import {
 public:
  Import(Client& client, std::string ledger_path, const ImportOptions& options, const ImportPlan& plan,
         BatchLimits limits)
      : client_(client), path_(std::move(ledger_path)), options_(options), plan_(plan), limits_(limits) {}

  /// kFailedPrecondition: an account exists in another asset, or was funded otherwise; no row was posted.
  /// Else as BatchSender::Run. The rows' own refusals are no error.
  [[nodiscard]] absl::Status OpenAccounts();
  [[nodiscard]] absl::Status Fund();

  const ImportResult& result() const { return result_; }

 private:
  enum class Effect : uint8_t { kBook, kTry };

  absl::Status RunSetup(std::string what, BatchWork work, Effect effect = Effect::kBook);
  /// Why an account that exists with other settings cannot be used as it is. Empty: it can.
  absl::StatusOr<std::string> ObstacleToKeeping(const std::string& id);
  TransferFields TransferOf(const ImportPlan::Funding& funding, std::string_view day) const;
  /// The day of the fundings, or the first open day if a closed period has it.
  std::string OpenFundingDay();
  /// Empty: it has none, or the key may not read it.
  std::string BookedDayOf(const ImportPlan::Funding& funding);
  /// `unfunded`: positions in the plan. Those whose ids belong to other transfers remain.
  absl::Status SendFundings(const std::string& day, Effect effect, std::vector<uint32_t>* unfunded);

  Client& client_;
  const std::string path_;
  const ImportOptions& options_;
  const ImportPlan& plan_;
  const BatchLimits limits_;
  ImportResult result_;
};

}  // namespace paxledger
