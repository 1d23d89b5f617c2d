#pragma once

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "audit/reconcile/register_update.h"
#include "services/jobs/reconciliation_job.h"

namespace paxledger::audit {

inline constexpr int64_t kMonthStart = 20'513;  // Sunday, 2026-03-01

struct Payment {
  std::string reference;
  int64_t amount = 0;  // minor units
  int64_t day = 0;     // from kMonthStart
  std::vector<std::pair<std::string, std::string>> fields{};
  std::string id{};  // of a transfer; empty: one is made
};

/// An account, its postings and its stored register, in one process.
class ReconciledAccount : public RegisterStore, public AccountPostings {
 public:
  explicit ReconciledAccount(std::string asset = "EUR/2") : asset_(std::move(asset)) {}

  /// Returns the transfer's id.
  std::string Post(const Payment& transfer);
  /// Of every later run. `json` is the body of the route.
  void SetRules(std::string_view json);
  /// Errors: those of the reader; then nothing is stored
  absl::StatusOr<ReconciledBooks> Reconcile(const std::string& file, std::string_view mapping = "");
  ReconciledBooks ReconcileAgain();
  /// Books the fees as `ledgerctl audit decide book --all` does.
  ReconciledBooks BookFees(const ReconciledBooks& result);
  /// `there` has the ids of lines. Returns the account as it is then.
  ReconciledBooks Decide(LineDecision decision);
  ReconciledBooks Withdraw(uint64_t file) { return Decide({"withdraw", {}, {std::to_string(file)}, "", ""}); }
  ReconciledBooks Review(const ReviewOptions& review = {});

  const Worksheet& newest() const { return entries_.back(); }

  absl::Status ForEachEarlier(uint64_t first_entry, DayRange days,
                              absl::FunctionRef<void(const Worksheet&)> visit) override;
  absl::StatusOr<Decisions> ReadDecisions(uint64_t after, DayRange days) override;
  absl::StatusOr<std::string> DescribeReading() override { return ""; }
  absl::StatusOr<End> Read(int64_t from_us, absl::FunctionRef<absl::Status(MoneyLine)> visit) override;

  ReconcileOptions options{.today = kMonthStart + 40};  // `replaces` holds for one run

 private:
  ReconciledBooks Run(Worksheet statement, ReconcileOptions run);

  std::string asset_;
  End end_{.at_us = (kMonthStart + 35) * 86'400'000'000};
  std::vector<MoneyLine> postings_;
  std::vector<Worksheet> entries_;
  std::vector<LineDecision> decisions_;
};

/// All that keeps a result from being clean, such as "bank INV-1" or the message of a finding.
std::vector<std::string> OpenItemsOf(const ReconciledBooks& result);

}  // namespace paxledger::audit
