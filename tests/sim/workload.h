#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "base/async/task.h"
#include "base/random.h"
#include "tests/sim/amounts.h"
#include "tests/sim/business_days.h"
#include "tests/sim/client_calls.h"
#include "tests/sim/days_checker.h"
#include "tests/sim/history.h"
#include "tests/sim/plan.h"
#include "tests/sim/sim_cluster.h"

namespace paxledger::sim {

/// The clients: payment services in front of the data centres. Each has one request under way at a time, asks again with the
/// same id in another data centre when it hears nothing, and sometimes dies, repeats itself, or reuses an id.
/// Owns:    the clients' tasks.
class Workload {
 public:
  Workload(SimCluster& cluster, const Plan& plan, History& history, ClientCalls::Fail fail, uint64_t seed);
  ~Workload();

  /// Opens the accounts and puts money on them; `ready()` when done. Nothing fails meanwhile.
  void StartSetup();
  bool ready() const { return ready_; }
  /// Clients begin, so that about `transfers` are begun within `duration_us`; they go on until `Finish`.
  void StartClients(uint64_t transfers, int64_t duration_us);
  /// For so long one account is paid without pause, and read by others as often, both through all data centres.
  void StartBusyAccount(int64_t duration_us);
  /// Strong reads of it that were answered.
  uint64_t busy_reads() const { return busy_reads_; }
  /// Transfers of bodies that were sent since then, each body counted once.
  uint64_t transfers() const { return transfers_; }
  /// No new operations; what is under way is driven to its end.
  void Finish();
  bool finished() const { return tasks_.running() == 0; }
  size_t running() const { return tasks_.running(); }
  /// A barrier on every shard of the data centre, as an operator's listing makes one; then `looked()` counts up.
  void Look(uint32_t machine);
  uint64_t looked() const { return looked_; }
  /// Once no money moves any more: sums by date and searches through every machine.
  void LookAtDays(const JournalFold& fold);
  const DaysHeard& heard() const { return heard_; }
  void OnDeath(uint32_t machine) { calls_.OnDeath(machine); }
  uint64_t requests() const { return requests_; }
  uint64_t http_requests() const { return calls_.http_requests(); }
  /// Told of each request to change something. True: the client dies with its gateway.
  std::function<bool(uint32_t machine)> on_request = [](uint32_t) { return false; };

 private:
  enum class Fate : uint8_t { kEnded, kUndecided, kClientDied };

  Task<void> Setup();
  Task<void> OpenAll();
  Task<void> Client(uint32_t home, int64_t think_us);
  Task<void> OneOperation(uint32_t home);
  Task<void> Drive(uint32_t home, History::BodyId body);
  Task<Fate> OneTry(uint32_t machine, History::BodyId body, std::string* token);
  Task<void> SendBatch(uint32_t home);
  Task<void> DenseReader();
  /// Whether it was answered.
  Task<bool> ReadAnAccount(uint32_t machine, std::string account);
  Task<void> PayWithoutPause(uint32_t home, int64_t until_us);
  Task<void> ReadWithoutPause(uint32_t home, int64_t until_us);
  Task<void> ReadSomeTransaction(uint32_t home);
  Task<void> LookAt(uint32_t machine);

  // tests/sim/workload_observers.cc
  /// Draws nothing at a rate of 0, so that seeds of lower levels keep their course.
  bool Sometimes(uint32_t per_thousand) { return per_thousand > 0 && random_.Chance(per_thousand, 1000); }
  /// What a read in this mode may be held to at the moment.
  ReadMode Promised(ReadMode mode) { return cluster_.MayReadByOldRules() ? ReadMode::kSnapshot : mode; }
  /// The list of accounts, or the trial balance.
  Task<void> ReadAnOverview(uint32_t machine);
  /// Races with the requests for the body.
  Task<void> Cancel(History::BodyId body);

  // tests/sim/workload_follow_ups.cc
  enum class Rest : uint8_t { kReleased, kHeld };
  Task<void> RicherOperation(uint32_t home);
  Task<void> Hold(uint32_t home);
  Task<void> Resolve(uint32_t home, History::BodyId hold);
  Task<void> Reverse(uint32_t home);
  Task<void> FreezeAndThaw(uint32_t home, std::string account);
  Task<void> CloseAndOpen(uint32_t home, OpenAccountRequest account);
  Task<void> Change(uint32_t machine, std::string account, AccountSettings settings);
  Transaction Resolution(History::BodyId hold, Rest rest);
  /// With an id of its own; its amount is still to be said.
  Transaction FollowUp(const Transfer& original, TransferKind kind);
  Transaction TransferUpTo();
  Transaction ConditionalTransaction();
  AccountSettings UsualSettings(const std::string& account) const;

  // tests/sim/workload_days.cc
  Task<void> DaysOperation(uint32_t home);
  Task<void> SetCalendar();
  Task<void> ChangeRules(uint32_t machine, RulesRequest request, int64_t after_us);
  /// Through any machine.
  void SendLater(Transaction body, int64_t after_us);
  Task<void> DriveLater(Transaction body, int64_t after_us);
  Task<void> RefundInParts(uint32_t home);
  Task<void> RefundTransaction(uint32_t home);
  Task<void> MakePlan(uint32_t home);
  Task<void> ChangeLimits(uint32_t machine, std::string account);
  Task<void> SpendAroundMidnight(uint32_t home);
  void CloseInARace(uint32_t home);
  Task<void> Close(uint32_t machine, Date through, int64_t after_us);
  Date Today() const;
  void DateOn(Date date, Transfer* transfer);
  void DateSometimes(Transfer* transfer);
  Transaction Payment(const std::string& from, Amount amount);
  /// Of all that was paid.
  Transaction Refund(const Transfer& payment, Amount paid);
  SearchRules AnySearchRules();
  SpendingLimits AnyLimits();

  // tests/sim/workload_days_reads.cc; true: all pages were answered
  Task<void> ReadByDate(uint32_t machine);
  Task<bool> ReadSums(uint32_t machine, DaysRequest request);
  Task<bool> ReadLines(uint32_t machine, DayLinesRequest request);
  Task<bool> Search(uint32_t machine, DaysHeard::Found found);
  Task<void> LookAtDaysEverywhere();
  Task<void> LookAtSums(uint32_t machine);
  Task<void> SearchAtRest(uint32_t machine, uint64_t kind);
  SearchRequest AnySearch(uint64_t kind);

  const std::string& ledger() const { return accounts_.front().key.ledger; }
  void BuildAccounts();
  /// Counts the transfers of a body that is about to be sent.
  History::BodyId Begin(Transaction body);
  Transaction NewTransaction();
  Transfer NewTransfer();
  const std::string& AnyAccount();
  const std::string& HotAccount() { return accounts_[1 + random_.Below(plan_.hot_accounts)].key.id; }
  Amount NewAmount();
  Amount Units(uint64_t units) const { return plan_.tagged_amounts ? units * kTaggedUnit : Amount{units}; }
  History::BodyId AnyKnownBody();
  uint32_t OtherMachine(uint32_t home);
  Fate NoteResult(History::BodyId body, const TransactionResult& result, std::string* token);

  SimCluster& cluster_;
  const Plan& plan_;
  History& history_;
  Random random_;
  SimExecutor strand_;
  ClientCalls calls_;
  TaskGroup tasks_;
  std::vector<OpenAccountRequest> accounts_;
  BusinessDays days_{Calendar{}};
  Date closed_ = kDateMin;  // as far as a closer has heard
  DaysHeard heard_;
  bool ready_ = false;
  bool finishing_ = false;
  uint64_t names_ = 0;
  uint64_t requests_ = 0;
  uint64_t transfers_ = 0;
  uint64_t looked_ = 0;
  uint64_t busy_reads_ = 0;
};

}  // namespace paxledger::sim
