#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "txn/context/ledger_service.h"

namespace paxledger {

/// The base class for fakes. It has default responses for the methods that most tests do not call.
class StubLedgerService : public LedgerService {
 public:
  void ReadMoment(std::string ledger, std::optional<LogTime> at, Deadline deadline,
                  DoneOr<TrialBalance> done) override {
    ReadTrialBalance(std::move(ledger), at, deadline, std::move(done));
  }
  void ReadFeedStart(std::string ledger, Deadline deadline, DoneOr<TrialBalance> done) override {
    ReadMoment(std::move(ledger), std::nullopt, deadline, std::move(done));
  }
  void EndEventWaits() override {}
  void ReadChanges(ChangesRequest, Deadline, DoneOr<ChangesPage> done) override { done(ChangesPage()); }
  void ReadTransactions(std::vector<LedgerKey> keys, Deadline deadline,
                        DoneOr<std::vector<TransferRead>> done) override {
    ReadTransaction(keys.at(0), {}, deadline,
                    [then = std::move(done)](absl::StatusOr<TransferRead> read) mutable {
                      if (!read.ok()) return then(read.status());
                      then(std::vector{*std::move(read)});
                    });
  }
  void AwaitTime(LogTime, Deadline, DoneOr<bool> done) override { done(false); }
  void ChangeRules(RulesRequest, Deadline, DoneOr<LedgerRules> done) override { done(LedgerRules{}); }
  void ClosePeriod(CloseRequest, Deadline, DoneOr<CloseResult> done) override { done(Unimplemented()); }
  void ListPeriods(PeriodsRequest, Deadline, DoneOr<PeriodsPage> done) override { done(Unimplemented()); }
  void ReadDays(DaysRequest, Deadline, DoneOr<DaysPage> done) override { done(Unimplemented()); }
  void ReadDayLines(DayLinesRequest, Deadline, DoneOr<DayLinesPage> done) override { done(Unimplemented()); }
  void Search(SearchRequest, Deadline, DoneOr<SearchPage> done) override { done(Unimplemented()); }
  void ReadHolds(HoldsRequest, Deadline, DoneOr<HoldsPage> done) override { done(Unimplemented()); }
  void CancelTransaction(LedgerKey, Deadline, DoneOr<TransferRead> done) override { done(Unimplemented()); }
  void ReadOrder(LedgerKey key, Deadline deadline, DoneOr<TransferRead> done) override {
    ReadTransaction(std::move(key), {}, deadline, std::move(done));
  }
  void PreviewFollowUp(FollowUpRequest, Deadline, DoneOr<FollowUpPreview> done) override {
    done(Unimplemented());
  }
  void ReadRelated(RelatedRequest, Deadline, DoneOr<RelatedPage> done) override { done(Unimplemented()); }
  void ResolveHolds(HoldBatchRequest, LogTime, Deadline, DoneOr<HoldBatchResult> done) override {
    done(Unimplemented());
  }
  void DrawFromSources(SourcedRequest, LogTime, Deadline, DoneOr<FollowUpResult> done) override {
    done(Unimplemented());
  }
  void ReadChart(ChartRequest, Deadline, DoneOr<ChartVersion> done) override { done(Unimplemented()); }
  void ReadBalances(BalancesRequest, Deadline, DoneOr<BalancesPage> done) override { done(Unimplemented()); }
  void ListUncleared(UnclearedRequest, Deadline, DoneOr<UnclearedPage> done) override {
    done(Unimplemented());
  }
  void ListSegments(SegmentListQuestion, Deadline, DoneOr<SegmentListAnswer> done) override {
    done(Unimplemented());
  }
  void RepairSegment(SegmentRepairQuestion, Deadline, DoneOr<SegmentRepairAnswer> done) override {
    done(Unimplemented());
  }
  void AcceptClock(std::string, DoneOr<int64_t> done) override { done(Unimplemented()); }
  void AskNeighbours(std::string, std::optional<ReplicaId>, Deadline,
                     Done<std::vector<NeighbourAnswer>> done) override {
    done({});
  }
  void AnswerNeighbours(NeighbourHandler) override {}
  void ListDoubtful(Done<std::vector<DoubtfulTransaction>> done) override { done({}); }
  std::shared_ptr<const FleetView> fleet() const override { return nullptr; }
  LedgerPlacement main_placement() const override { return LedgerPlacement::kSpread; }
  ShardId ShardOf(const LedgerKey& account) const override {
    return ShardOfAccount(account.ledger, account.id, shards());
  }
  Transaction AsRecorded(Transaction transaction) const override { return transaction; }

 private:
  static absl::Status Unimplemented() { return absl::UnimplementedError("this service does not do that"); }
};

}  // namespace paxledger
