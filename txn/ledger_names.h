#pragma once

#include <optional>
#include <shared_mutex>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "absl/container/flat_hash_map.h"
#include "absl/functional/any_invocable.h"
#include "absl/status/status.h"
#include "txn/context/ledger_service.h"
#include "txn/shard/placement.h"

namespace paxledger {

/// Stands between clients, who call a ledger by its name, and the books, which keep one that stays together under another (ADR 0021):
/// gives each request the books' names and each answer the clients'. What an audit reads (`ReadAuditPage`) has the books'.
/// A ledger that is met for the first time is looked up in the book of ledgers; one that is not there keeps its name, and has no accounts.
/// A sandbox has other books after each emptying: those of the last read of its entry through here, so its callers read that first.
/// Errors: of each call that names a ledger also those of a read of an account
/// Threads: any. `books` must outlive it, and it all callbacks of `books`.
class LedgerNames : public LedgerService {
 public:
  /// `main`: as the creation document has it.
  LedgerNames(LedgerService& books, LedgerPlacement main);

  void OpenAccounts(std::vector<OpenAccountRequest> requests, Deadline deadline,
                    Done<std::vector<OpenAccountResult>> done) override;
  void Execute(TransactionBatch transactions, LogTime after, Deadline deadline,
               Done<std::vector<TransactionResult>> done) override;
  void ChangeAccount(ChangeAccountRequest request, Deadline deadline,
                     DoneOr<ChangeAccountResult> done) override;
  void ExecuteFollowUp(FollowUpRequest request, LogTime after, Deadline deadline,
                       DoneOr<FollowUpResult> done) override;
  void TryOut(Transaction transaction, Deadline deadline, DoneOr<TransactionResult> done) override;
  void TryOutFollowUp(FollowUpRequest request, Deadline deadline, DoneOr<FollowUpResult> done) override;
  void TryOutChange(ChangeAccountRequest request, Deadline deadline,
                    DoneOr<ChangeAccountResult> done) override;
  void ReadAccount(LedgerKey key, ReadMode mode, LogTime after, Deadline deadline,
                   DoneOr<AccountRead> done) override;
  void ReadBody(LedgerKey key, Deadline deadline, DoneOr<TransferRead> done) override;
  void ReadTransaction(LedgerKey key, std::string recovery_token, Deadline deadline,
                       DoneOr<TransferRead> done) override;
  void ListAccounts(std::string ledger, std::string prefix, std::string after, size_t limit, ReadMode mode,
                    Deadline deadline, DoneOr<AccountPage> done) override;
  void ReadStatement(StatementRequest request, ReadMode mode, LogTime after, Deadline deadline,
                     DoneOr<StatementPage> done) override;
  void ListTransfers(TransferListRequest request, Deadline deadline, DoneOr<TransferPage> done) override;
  void ReadTrialBalance(std::string ledger, std::optional<LogTime> at, Deadline deadline,
                        DoneOr<TrialBalance> done) override;
  void ReadFeedStart(std::string ledger, Deadline deadline, DoneOr<TrialBalance> done) override;
  void EndEventWaits() override;
  void ReadChanges(ChangesRequest request, Deadline deadline, DoneOr<ChangesPage> done) override;
  void ReadTransactions(std::vector<LedgerKey> keys, Deadline deadline,
                        DoneOr<std::vector<TransferRead>> done) override;
  void ReadMoment(std::string ledger, std::optional<LogTime> at, Deadline deadline,
                  DoneOr<TrialBalance> done) override;
  void ReadTree(TreeRequest request, Deadline deadline, DoneOr<TreeRead> done) override;
  void ReadEvents(EventsRequest request, DoneOr<EventsPage> done) override;
  void ChangeRules(RulesRequest request, Deadline deadline, DoneOr<LedgerRules> done) override;
  void ClosePeriod(CloseRequest request, Deadline deadline, DoneOr<CloseResult> done) override;
  void ListPeriods(PeriodsRequest request, Deadline deadline, DoneOr<PeriodsPage> done) override;
  void ReadDays(DaysRequest request, Deadline deadline, DoneOr<DaysPage> done) override;
  void ReadDayLines(DayLinesRequest request, Deadline deadline, DoneOr<DayLinesPage> done) override;
  void Search(SearchRequest request, Deadline deadline, DoneOr<SearchPage> done) override;
  void ReadHolds(HoldsRequest request, Deadline deadline, DoneOr<HoldsPage> done) override;
  void ReadChart(ChartRequest request, Deadline deadline, DoneOr<ChartVersion> done) override;
  void ReadBalances(BalancesRequest request, Deadline deadline, DoneOr<BalancesPage> done) override;
  void ListUncleared(UnclearedRequest request, Deadline deadline, DoneOr<UnclearedPage> done) override;
  void CancelTransaction(LedgerKey key, Deadline deadline, DoneOr<TransferRead> done) override;
  void ReadOrder(LedgerKey key, Deadline deadline, DoneOr<TransferRead> done) override;
  void PreviewFollowUp(FollowUpRequest request, Deadline deadline, DoneOr<FollowUpPreview> done) override;
  void ReadRelated(RelatedRequest request, Deadline deadline, DoneOr<RelatedPage> done) override;
  void ResolveHolds(HoldBatchRequest request, LogTime after, Deadline deadline,
                    DoneOr<HoldBatchResult> done) override;
  void DrawFromSources(SourcedRequest request, LogTime after, Deadline deadline,
                       DoneOr<FollowUpResult> done) override;
  LedgerPlacement main_placement() const override { return main_; }
  ShardId ShardOf(const LedgerKey& account) const override;
  Transaction AsRecorded(Transaction transaction) const override;

  // These name no ledger.
  void AwaitTime(LogTime at, Deadline deadline, DoneOr<bool> done) override {
    books_.AwaitTime(at, deadline, std::move(done));
  }
  void ReadAuditPage(AuditPageRequest request, Deadline deadline, DoneOr<std::string> done) override {
    books_.ReadAuditPage(std::move(request), deadline, std::move(done));
  }
  void Report(std::vector<LogIndex> indexes, Done<NodeReport> done) override {
    books_.Report(std::move(indexes), std::move(done));
  }
  void CompareReplicas(Deadline deadline, Done<std::vector<ShardComparison>> done) override {
    books_.CompareReplicas(deadline, std::move(done));
  }
  void ReadCluster(Done<ClusterReport> done) override { books_.ReadCluster(std::move(done)); }
  void ReadLoad(Done<LoadReport> done) override { books_.ReadLoad(std::move(done)); }
  void ChangeCluster(DirectoryCommand command, Deadline deadline, DoneOr<DirectoryResult> done) override {
    books_.ChangeCluster(std::move(command), deadline, std::move(done));
  }
  void TrustDisk(std::string node, DoneOr<DiskStanding> done) override {
    books_.TrustDisk(std::move(node), std::move(done));
  }
  void AcceptClock(std::string node, DoneOr<int64_t> done) override {
    books_.AcceptClock(std::move(node), std::move(done));
  }
  void AskNeighbours(std::string question, std::optional<ReplicaId> only, Deadline deadline,
                     Done<std::vector<NeighbourAnswer>> done) override {
    books_.AskNeighbours(std::move(question), only, deadline, std::move(done));
  }
  void AnswerNeighbours(NeighbourHandler handler) override { books_.AnswerNeighbours(std::move(handler)); }
  void Ready(Done<absl::Status> done) override { books_.Ready(std::move(done)); }
  void ReadyForSomeShard(Done<absl::Status> done) override { books_.ReadyForSomeShard(std::move(done)); }
  void ListSegments(SegmentListQuestion question, Deadline deadline,
                    DoneOr<SegmentListAnswer> done) override {
    books_.ListSegments(question, deadline, std::move(done));
  }
  void RepairSegment(SegmentRepairQuestion question, Deadline deadline,
                     DoneOr<SegmentRepairAnswer> done) override {
    books_.RepairSegment(std::move(question), deadline, std::move(done));
  }
  void ListDoubtful(Done<std::vector<DoubtfulTransaction>> done) override {
    books_.ListDoubtful(std::move(done));
  }
  std::shared_ptr<const FleetView> fleet() const override { return books_.fleet(); }
  uint32_t shards() const override { return books_.shards(); }

 private:
  class View;
  struct ToClientNames;
  /// What a caller gets if the lookup of a ledger fails: that error itself, or kUnavailable, which promises that nothing happened.
  enum class LookupError : uint8_t { kAsItIs, kUnavailable };
  struct Books {
    std::string name;
    uint64_t generation = 0;  // of a sandbox; 0: it is none
  };

  /// Calls `then` when all `unknown` ledgers were looked up; at once where there is none.
  void LookUp(std::vector<std::string> unknown, Deadline deadline,
              absl::AnyInvocable<void(absl::Status)> then);
  /// Replaces each ledger name in `request` with its stored name, and calls `then(status of the lookups, request)`.
  template <class Request, class Then>
  void Resolve(Request request, Deadline deadline, Then then);
  /// Resolves `request`, calls `method(request, rest..., deadline, done)` of the node, and puts the clients' names into the result.
  template <class Method, class Result, class Request, class... Rest>
  void Forward(Method method, LookupError error, Deadline deadline, DoneOr<Result> done, Request request,
               Rest... rest);
  template <class Result>
  DoneOr<Result> WithClientNames(DoneOr<Result> done);
  void Learn(std::string_view ledger, const Account& entry);
  /// Of a sandbox: hands a page that was read of the books `name` to `done` if they are still its books, and else reads again.
  DoneOr<EventsPage> UnlessEmptied(EventsRequest request, std::string name, DoneOr<EventsPage> done);

  LedgerService& books_;
  const LedgerPlacement main_;
  mutable std::shared_mutex mutex_;
  absl::flat_hash_map<std::string, Books> names_;  // by the clients' name; guarded by mutex_
};

}  // namespace paxledger
