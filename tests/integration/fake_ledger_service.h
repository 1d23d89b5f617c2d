#pragma once

#include <algorithm>
#include <atomic>
#include <condition_variable>
#include <deque>
#include <functional>
#include <map>
#include <mutex>
#include <optional>
#include <string>
#include <thread>
#include <utility>
#include <vector>

#include "absl/functional/any_invocable.h"
#include "absl/strings/str_cat.h"
#include "base/bytes.h"
#include "base/digest.h"
#include "ledger/checks.h"
#include "ledger/settings.h"
#include "tests/integration/stub_ledger_service.h"

namespace paxledger {

inline Transfer TransferOf(std::string id, std::string debit_account) {
  Transfer transfer;
  transfer.id = std::move(id);
  transfer.debit_account = std::move(debit_account);
  transfer.credit_account = "c";
  transfer.amount = 5;
  return transfer;
}

/// Of a data centre whose two shards have no entries (docs/formats.md#audit-pages).
inline absl::StatusOr<std::string> EmptyAuditPage(const AuditPageRequest& request) {
  if (request.part >= AuditPageRequest::Part::kIndexList) return absl::UnimplementedError("no indexes");
  std::string page;
  ByteWriter out(&page);
  out.U8(1);
  out.U8(static_cast<uint8_t>(request.part));
  out.Bytes("c-1");
  out.Bytes("dc1");
  out.Varint(2);
  out.Varint(request.shard.value);
  out.Varint(0);
  out.Varint(0);
  out.Raw(Digest{}.view());
  out.Raw(Digest{}.view());
  if (request.part == AuditPageRequest::Part::kAccounts) {
    out.U8(0);
  } else {
    out.Varint(request.from.value);
  }
  return page;
}

/// Answers from a thread of its own, as a node's strand does. Holds answers back while told to. There are the account "alice", the
/// transaction "pay-1" of two transfers, the hold "hold-1", and "back-1", which was reversed.
class FakeService : public StubLedgerService {
 public:
  FakeService() : thread_([this] { Run(); }) {}
  ~FakeService() override {
    {
      std::lock_guard lock(mutex_);
      stop_ = true;
      held_ = false;
    }
    changed_.notify_all();
    thread_.join();
  }

  void Hold() {
    std::lock_guard lock(mutex_);
    held_ = true;
  }
  void Release() {
    {
      std::lock_guard lock(mutex_);
      held_ = false;
    }
    changed_.notify_all();
  }
  void AwaitCalls(size_t n) {
    std::unique_lock lock(mutex_);
    changed_.wait(lock, [&] { return calls_ >= n; });
  }
  size_t calls() {
    std::lock_guard lock(mutex_);
    return calls_;
  }
  size_t executed() {
    std::lock_guard lock(mutex_);
    return executed_.size();
  }
  std::vector<Transaction> executed_transactions() {
    std::lock_guard lock(mutex_);
    return executed_;
  }
  void set_state(TransactionState state) { state_ = state; }
  void set_ready(absl::Status ready) { ready_ = std::move(ready); }
  /// Pages of accounts are never longer.
  void set_list_max(size_t accounts) { list_max_ = accounts; }
  /// So many changes of alice find that somebody else was faster.
  void set_rivals(int rivals) { rivals_ = rivals; }
  /// What the next changes of accounts fail with.
  void set_change_failure(absl::Status failure) {
    std::lock_guard lock(mutex_);
    change_failure_ = std::move(failure);
  }
  std::vector<FollowUpRequest> follow_ups() {
    std::lock_guard lock(mutex_);
    return follow_ups_;
  }

  void OpenAccounts(std::vector<OpenAccountRequest> requests, Deadline,
                    absl::AnyInvocable<void(std::vector<OpenAccountResult>)> done) override {
    Post([requests = std::move(requests), done = std::move(done)]() mutable {
      std::vector<OpenAccountResult> results(requests.size());
      for (size_t i = 0; i < requests.size(); ++i) {
        results[i].account.spec = requests[i].spec;
        results[i].account.opened_at = LogTime{1'767'225'600'000'000};
        if (requests[i].key.id == "exists") results[i].status = OpenStatus::kExists;
        if (requests[i].key.id == "unknown") results[i].failure = absl::DeadlineExceededError("too late");
        if (requests[i].key.id == "other") {
          results[i].status = OpenStatus::kExistsWithOtherFields;
          results[i].account.spec.asset = "OTHER/0";
          results[i].account.spec.metadata = R"({"other":true})";
        }
      }
      done(std::move(results));
    });
  }
  void Execute(TransactionBatch transactions, LogTime, Deadline,
               absl::AnyInvocable<void(std::vector<TransactionResult>)> done) override {
    Post([this, transactions = transactions.Own(), done = std::move(done)]() mutable {
      std::vector<TransactionResult> results;
      for (const Transaction& transaction : transactions) results.push_back(ResultOf(transaction));
      {
        std::lock_guard lock(mutex_);
        executed_.insert(executed_.end(), transactions.begin(), transactions.end());
      }
      done(std::move(results));
    });
  }
  void TryOut(Transaction transaction, Deadline,
              absl::AnyInvocable<void(absl::StatusOr<TransactionResult>)> done) override {
    Post([this, transaction, done = std::move(done)]() mutable {
      TransactionResult result = ResultOf(transaction);
      result.committed_at = LogTime{};
      done(std::move(result));
    });
  }
  /// "hold-1" would be resolved.
  void TryOutFollowUp(FollowUpRequest request, Deadline,
                      absl::AnyInvocable<void(absl::StatusOr<FollowUpResult>)> done) override {
    Post([this, request, done = std::move(done)]() mutable {
      if (request.of != "hold-1") return done(absl::NotFoundError("none"));
      FollowUpResult answer;
      answer.transaction = {request.ledger, "try-1", {TransferOf("try-1", "a")}};
      answer.transaction.transfers.front().kind = request.kind;
      answer.transaction.transfers.front().of = request.of;
      answer.result = ResultOf(answer.transaction);
      answer.result.committed_at = LogTime{};
      done(std::move(answer));
    });
  }
  void TryOutChange(ChangeAccountRequest request, Deadline,
                    absl::AnyInvocable<void(absl::StatusOr<ChangeAccountResult>)> done) override {
    Post([this, request, done = std::move(done)]() mutable {
      std::unique_lock lock(mutex_);
      ChangeAccountResult result = JudgeChange(request);
      lock.unlock();
      done(std::move(result));
    });
  }
  /// "hold-1" is resolved once, "pay-1~0" reversed once; doing the same again is a replay.
  void ExecuteFollowUp(FollowUpRequest request, LogTime, Deadline,
                       absl::AnyInvocable<void(absl::StatusOr<FollowUpResult>)> done) override {
    Post([this, request, done = std::move(done)]() mutable {
      if (request.of != "hold-1" && request.of != "pay-1~0") return done(absl::NotFoundError("none"));
      const std::string id = request.id.empty() ? absl::StrCat(request.of.substr(0, 4), "-made") : request.id;
      FollowUpResult answer;
      Transfer transfer = TransferOf(id, "a");
      transfer.kind = request.kind;
      transfer.amount = request.amount;
      transfer.of = request.of;
      transfer.keeps_rest = request.keeps_rest;
      answer.transaction = {request.ledger, id, {transfer}};
      answer.result = ResultOf(answer.transaction);
      if (request.kind == TransferKind::kPost && request.amount == 0) answer.result.moved = 5;
      {
        std::lock_guard lock(mutex_);
        follow_ups_.push_back(request);
        const auto [first, is_first] = resolved_.emplace(request.of, std::pair(request.kind, id));
        answer.result.replayed = !is_first && first->second == std::pair(request.kind, id);
        if (!is_first && !answer.result.replayed) {
          answer.result.state = TransactionState::kRefused;
          answer.result.refusal =
              request.kind == TransferKind::kReverse ? Outcome::kAlreadyReversed : Outcome::kAlreadyResolved;
        }
      }
      done(std::move(answer));
    });
  }
  void ChangeAccount(ChangeAccountRequest request, Deadline,
                     absl::AnyInvocable<void(absl::StatusOr<ChangeAccountResult>)> done) override {
    Post([this, request, done = std::move(done)]() mutable {
      std::unique_lock lock(mutex_);
      if (absl::Status failure = change_failure_; !failure.ok()) {
        lock.unlock();
        return done(failure);
      }
      if (rivals_ > 0) {
        --rivals_;
        ++alice_.version;
      }
      ChangeAccountResult result = JudgeChange(request);
      if (result.status == ChangeStatus::kDone) PutInForce(request.settings, &alice_);
      result.account = alice_;
      lock.unlock();
      done(std::move(result));
    });
  }
  void ReadAccount(LedgerKey key, ReadMode, LogTime, Deadline,
                   absl::AnyInvocable<void(absl::StatusOr<AccountRead>)> done) override {
    Post([this, key, done = std::move(done)]() mutable {
      AccountRead read;
      read.at = LogTime{1'767'225'600'000'000};
      read.staleness_us = 1500;
      if (key.id == "alice") {
        std::lock_guard lock(mutex_);
        read.account = alice_;
      }
      done(std::move(read));
    });
  }
  /// Every cancellation comes too late.
  void CancelTransaction(LedgerKey key, Deadline deadline, DoneOr<TransferRead> done) override {
    ReadTransaction(std::move(key), "", deadline, std::move(done));
  }
  void ReadTransaction(LedgerKey key, std::string token, Deadline,
                       absl::AnyInvocable<void(absl::StatusOr<TransferRead>)> done) override {
    Post([key, token, done = std::move(done)]() mutable {
      if (token == "bad") return done(absl::InvalidArgumentError("token"));
      std::optional<TransferRead> known = Recorded(key);
      if (!known.has_value() && token.empty()) return done(absl::NotFoundError("none"));
      TransferRead read;
      read.result.state = token == "taken" ? TransactionState::kConflict : TransactionState::kContended;
      done(known.has_value() ? *known : read);
    });
  }
  void ListAccounts(std::string ledger, std::string prefix, std::string after, size_t limit, ReadMode,
                    Deadline, absl::AnyInvocable<void(absl::StatusOr<AccountPage>)> done) override {
    Post([=, this, done = std::move(done)]() mutable {
      AccountPage page;
      limit = std::min(limit, list_max_.load());
      for (int i = 0; i < 10; ++i) {
        std::string id = absl::StrCat("acct:", i);
        if (!id.starts_with(prefix) || id <= after) continue;
        if (page.accounts.size() == limit) {
          page.has_more = true;
          break;
        }
        page.accounts.push_back({LedgerKey{ledger, id}, Account{}});
        page.accounts.back().account.spec.asset = "USD/2";
      }
      done(std::move(page));
    });
  }
  /// What auditors read, instead of what they asked for.
  void set_audit_page(std::function<absl::StatusOr<std::string>(const AuditPageRequest&)> page) {
    std::lock_guard lock(mutex_);
    audit_page_ = std::move(page);
  }
  /// Says what it was asked for.
  void ReadAuditPage(AuditPageRequest request, Deadline,
                     absl::AnyInvocable<void(absl::StatusOr<std::string>)> done) override {
    Post([this, request = std::move(request), done = std::move(done)]() mutable {
      std::unique_lock lock(mutex_);
      if (audit_page_) {
        absl::StatusOr<std::string> page = audit_page_(request);
        lock.unlock();
        return done(std::move(page));
      }
      lock.unlock();
      done(absl::StrCat(static_cast<int>(request.part), " ", request.shard.value, " ", request.from.value,
                        " ", request.after, " ", request.limit));
    });
  }
  void ReadTrialBalance(std::string, std::optional<LogTime> at, Deadline,
                        absl::AnyInvocable<void(absl::StatusOr<TrialBalance>)> done) override {
    Post([at, done = std::move(done)]() mutable {
      done(TrialBalance{at.value_or(LogTime{1'767'225'600'000'000}), {{"USD/2", 3, 70, 70, 20, 20}}});
    });
  }
  /// A tree of one leaf, which is no transfer's.
  void ReadTree(TreeRequest request, Deadline,
                absl::AnyInvocable<void(absl::StatusOr<TreeRead>)> done) override {
    Post([request, done = std::move(done)]() mutable {
      if (request.from > 1) return done(absl::OutOfRangeError("the tree has 1 transfers"));
      done(TreeRead{{1, Sha256("leaf")}, LogIndex{7}, LogTime{1'767'225'600'000'000}, 0, {}});
    });
  }
  /// "pay-1" and "pay-2" have reference "inv-1", and come on a page each where one is asked for.
  void ListTransfers(TransferListRequest request, Deadline,
                     absl::AnyInvocable<void(absl::StatusOr<TransferPage>)> done) override {
    Post([request, done = std::move(done)]() mutable {
      TransferPage page;
      for (std::string id : {"pay-1", "pay-2"}) {
        if (request.reference != "inv-1" || id <= request.after.transaction) continue;
        if (page.transfers.size() == request.limit) {
          page.has_more = true;
          break;
        }
        TransferRead read;
        read.transaction = {request.ledger, id, {TransferOf(id, "a")}};
        read.result.state = TransactionState::kCommitted;
        read.result.committed_at = LogTime{1'767'225'600'000'000};
        page.next = {read.result.committed_at, id, 0};
        page.transfers.push_back({std::make_shared<TransferRead>(std::move(read)), 0});
      }
      done(std::move(page));
    });
  }
  /// Account "alice" has 10 lines, committed at 1000, 2000, …
  void ReadStatement(StatementRequest request, ReadMode, LogTime, Deadline,
                     absl::AnyInvocable<void(absl::StatusOr<StatementPage>)> done) override {
    Post([request, done = std::move(done)]() mutable {
      if (request.account.id != "alice") return done(absl::NotFoundError("none"));
      StatementPage page;
      page.spec.asset = "USD/2";
      page.closed_until = LogTime{1'767'225'600'000'000};
      for (int i = 1; i <= 10; ++i) {
        int n = request.order == LineOrder::kOldestFirst ? i : 11 - i;
        StatementLine line;
        line.line.key = {LogTime{n * 1000}, absl::StrCat("t", n), 0};
        line.line.amount = 5;
        line.line.side = Side::kCredit;
        line.line.credits_after = static_cast<Amount>(5 * n);
        line.transfer_id = line.line.key.transaction;
        line.counterpart = "bob";
        const LineKey& key = line.line.key;
        if (key.committed_at < request.from || key.committed_at > request.until) continue;
        bool newest_first = request.order == LineOrder::kNewestFirst;
        if (request.after.has_value() && (newest_first ? key >= *request.after : key <= *request.after))
          continue;
        if (page.lines.size() == request.limit) {
          page.has_more = true;
          break;
        }
        page.lines.push_back(std::move(line));
      }
      done(std::move(page));
    });
  }
  /// Shard 1 commits "e1", "e2", … as `Commit` is called; what lies before batch 1 is gone.
  void Commit(size_t n) {
    std::lock_guard lock(mutex_);
    committed_ += n;
  }
  void ReadEvents(EventsRequest request, absl::AnyInvocable<void(absl::StatusOr<EventsPage>)> done) override {
    Post([this, request, done = std::move(done)]() mutable {
      std::unique_lock lock(mutex_);
      EventsPage page;
      page.from = {{LogIndex{1}, 0}, {LogIndex{1}, 0}};
      if (request.start == EventsRequest::Start::kNewest)
        page.from[1].item = static_cast<uint32_t>(committed_);
      if (request.start == EventsRequest::Start::kPositions) page.from = request.from;
      if (page.from[1].batch.value == 0) {
        lock.unlock();
        return done(absl::OutOfRangeError("trimmed"));
      }
      page.next = page.from;
      while (page.next[1].item < committed_ && page.events.size() < request.limit) {
        CommittedEvent event;
        event.shard = ShardId{1};
        event.at = page.next[1];
        std::string id = absl::StrCat("e", ++page.next[1].item);
        event.transaction = {request.ledger, id, {TransferOf(id, "a")}};
        event.committed_at = LogTime{1'767'225'600'000'000};
        page.events.push_back(std::move(event));
      }
      page.has_more = page.next[1].item < committed_;
      lock.unlock();
      done(std::move(page));
    });
  }
  void CompareReplicas(Deadline, absl::AnyInvocable<void(std::vector<ShardComparison>)> done) override {
    Post([done = std::move(done)]() mutable { done(std::vector<ShardComparison>(2)); });
  }
  void Report(std::vector<LogIndex> indexes, absl::AnyInvocable<void(NodeReport)> done) override {
    Post([indexes, done = std::move(done)]() mutable {
      NodeReport report;
      report.cluster_id = "c-1";
      report.data_centre = "dc1";
      report.shards.resize(2);
      if (!indexes.empty()) report.shards[0].digests_at = DigestsAtIndex{indexes[0], {}, {}};
      done(std::move(report));
    });
  }
  void ReadCluster(absl::AnyInvocable<void(ClusterReport)> done) override {
    Post([done = std::move(done)]() mutable {
      ClusterReport report;
      report.cluster_id = "c-1";
      report.data_centre = report.node = "dc1";
      report.self = ReplicaId{1};
      report.directory.nodes.push_back(
          NodeEntry{.number = ReplicaId{1}, .name = "dc1", .data_centre = "dc1"});
      report.shards.resize(2);
      done(std::move(report));
    });
  }
  void ReadLoad(absl::AnyInvocable<void(LoadReport)> done) override {
    Post([done = std::move(done)]() mutable {
      LoadReport report{.directory = {}, .loads = {0, 0}, .has_disk_space = {{ReplicaId{1}, true}}};
      report.directory.nodes.push_back(
          NodeEntry{.number = ReplicaId{1}, .name = "dc1", .data_centre = "dc1"});
      done(std::move(report));
    });
  }
  void ChangeCluster(DirectoryCommand command, Deadline,
                     absl::AnyInvocable<void(absl::StatusOr<DirectoryResult>)> done) override {
    Post([command = std::move(command), done = std::move(done)]() mutable {
      Directory directory;
      directory.nodes.push_back(NodeEntry{.number = ReplicaId{1}, .name = "dc1", .data_centre = "dc1"});
      directory.next_number = 2;
      done(ApplyDirectoryCommand(command, 2, directory));
    });
  }
  void TrustDisk(std::string node, absl::AnyInvocable<void(absl::StatusOr<DiskStanding>)> done) override {
    Post([node = std::move(node), done = std::move(done)]() mutable {
      if (node != "dc1") return done(absl::FailedPreconditionError("ask it itself"));
      done(DiskStanding::kSure);
    });
  }
  void Ready(absl::AnyInvocable<void(absl::Status)> done) override {
    Post([this, done = std::move(done)]() mutable { done(ready_); });
  }
  uint32_t shards() const override { return 2; }

 private:
  TransactionResult ResultOf(const Transaction& transaction) {
    TransactionResult result;
    result.state = state_;
    result.refusal = Outcome::kInsufficientFunds;
    result.transfer = transaction.transfers.size() > 1 ? 1 : 0;
    result.committed_at = LogTime{1'767'225'600'000'000};
    result.shards = {ShardId{1}};
    if (transaction.transfers.front().amount_mode == AmountMode::kUpTo) result.moved = 3;
    if (state_ == TransactionState::kInDoubt) result.recovery_token = "tok-1";
    return result;
  }

  static std::optional<TransferRead> Recorded(const LedgerKey& key) {
    TransferRead read;
    read.result.state = TransactionState::kCommitted;
    read.result.committed_at = LogTime{1'767'225'600'000'000};
    if (key.id == "pay-1") {
      read.transaction = {key.ledger, key.id, {TransferOf("pay-1~0", "a"), TransferOf("pay-1~1", "b")}};
      return read;
    }
    read.transaction = {key.ledger, key.id, {TransferOf(key.id, "a")}};
    FollowUp& follow_up = read.follow_ups.emplace_back().emplace();
    if (key.id == "hold-1") {
      read.transaction.transfers[0].kind = TransferKind::kHold;
      follow_up = {FollowUpStatus::kHeld, 5, 3, 2, LogTime{1'767'225'660'000'000}, "", "", "part-1"};
    } else if (key.id == "back-1") {
      follow_up.status = FollowUpStatus::kReversed;
      follow_up.last = "rev-1";
    } else {
      return std::nullopt;
    }
    return read;
  }

  static Account Alice() {
    Account alice;
    alice.spec.asset = "USD/2";
    alice.totals.credits_posted = 1050;
    alice.version = 7;
    return alice;
  }

  void Post(absl::AnyInvocable<void()> work) {
    {
      std::lock_guard lock(mutex_);
      ++calls_;
      work_.push_back(std::move(work));
    }
    changed_.notify_all();
  }
  void Run() {
    std::unique_lock lock(mutex_);
    while (true) {
      changed_.wait(lock, [&] { return stop_ || (!held_ && !work_.empty()); });
      if (work_.empty() || held_) {
        if (stop_) return;
        continue;
      }
      absl::AnyInvocable<void()> work = std::move(work_.front());
      work_.pop_front();
      lock.unlock();
      work();
      lock.lock();
    }
  }

  /// Under the lock.
  ChangeAccountResult JudgeChange(const ChangeAccountRequest& request) const {
    ChangeAccountResult result;
    result.status = ChangeStatus::kOtherVersion;
    if (request.version != alice_.version) return result;
    result.refusal = JudgeSettings(alice_, request.settings);
    result.status = result.refusal == Outcome::kCommitted ? ChangeStatus::kDone : ChangeStatus::kRefused;
    return result;
  }

  std::mutex mutex_;
  std::condition_variable changed_;
  std::deque<absl::AnyInvocable<void()>> work_;
  std::vector<Transaction> executed_;
  std::vector<FollowUpRequest> follow_ups_;
  std::map<std::string, std::pair<TransferKind, std::string>> resolved_;
  std::function<absl::StatusOr<std::string>(const AuditPageRequest&)> audit_page_;
  Account alice_ = Alice();
  absl::Status change_failure_;
  std::atomic<int> rivals_{0};
  std::atomic<size_t> list_max_{SIZE_MAX};
  size_t calls_ = 0;
  size_t committed_ = 0;
  bool held_ = false;
  bool stop_ = false;
  std::atomic<TransactionState> state_{TransactionState::kCommitted};
  absl::Status ready_;
  std::thread thread_;
};

}  // namespace paxledger
