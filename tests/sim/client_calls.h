#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <type_traits>
#include <utility>
#include <vector>

#include "absl/status/statusor.h"
#include "base/async/task.h"
#include "base/random.h"
#include "tests/sim/door.h"
#include "tests/sim/http_words.h"
#include "tests/sim/plan.h"
#include "tests/sim/sim_cluster.h"

namespace paxledger::sim {

/// What a client can ask of a data centre: as an HTTP request through the production admission and handlers, or, as the plan
/// draws it, of the node itself. An answer that openapi.yaml does not allow is a failure of the run.
/// Errors: as Door::Call, for calls of which nothing was heard.
class ClientCalls {
 public:
  using Fail = std::function<void(std::string what)>;
  ClientCalls(SimCluster& cluster, SimExecutor& strand, const Plan& plan, Fail fail, uint64_t seed)
      : plan_(plan), fail_(std::move(fail)), random_(seed), door_(cluster, strand, plan, random_.Next()) {}

  /// Also what follows up a transfer: the client makes the same body of it as the cluster does.
  Task<absl::StatusOr<TransactionResult>> Execute(uint32_t machine, Transaction transaction);
  /// Of which none follows up a transfer. Always to the node itself.
  Task<absl::StatusOr<std::vector<TransactionResult>>> ExecuteAll(uint32_t machine,
                                                                  std::vector<Transaction> transactions);
  Task<absl::StatusOr<ChangeAnswer>> ChangeSettings(uint32_t machine, LedgerKey key,
                                                    AccountSettings settings);
  Task<absl::StatusOr<std::vector<OpenAccountResult>>> OpenAccounts(uint32_t machine,
                                                                    std::vector<OpenAccountRequest> accounts);
  /// The inner status is the answer's.
  Task<absl::StatusOr<absl::StatusOr<AccountRead>>> ReadAccount(uint32_t machine, LedgerKey key,
                                                                ReadMode mode = ReadMode::kStrong);
  /// `expected`: the body that the client knows.
  Task<absl::StatusOr<absl::StatusOr<TransferRead>>> ReadTransaction(uint32_t machine, Transaction expected,
                                                                     std::string recovery_token);
  Task<absl::StatusOr<absl::StatusOr<AccountPage>>> ListAccounts(uint32_t machine, std::string ledger,
                                                                 size_t limit);
  Task<absl::StatusOr<TrialBalance>> ReadTrialBalance(uint32_t machine, std::string ledger);
  /// Any other call, of the node itself; an error may be its answer.
  template <class Service, class Request, class Answer>
  Task<absl::StatusOr<Answer>> Call(uint32_t machine,
                                    void (Service::*call)(Request, Deadline, DoneOr<Answer>),
                                    std::type_identity_t<Request> request) {
    Door::Send<absl::StatusOr<Answer>> send = [call, request](SimCluster::Gate gate, Deadline deadline,
                                                              auto done) {
      (gate.service.*call)(request, deadline, std::move(done));
    };
    absl::StatusOr<absl::StatusOr<Answer>> answer = co_await door_.Call(machine, std::move(send));
    if (!answer.ok()) co_return answer.status();
    co_return *std::move(answer);
  }

  void OnDeath(uint32_t machine) { door_.OnDeath(machine); }
  void Calm() { door_.Calm(); }
  void KeepResponsesUntil(int64_t until_us) { door_.KeepResponsesUntil(until_us); }
  uint64_t http_requests() const { return http_requests_; }

 private:
  Task<absl::StatusOr<TransactionResult>> FollowUp(uint32_t machine, Transaction transaction);
  bool DrawsHttp() { return random_.Chance(plan_.http_per_thousand, 1000); }
  Task<absl::StatusOr<HttpResponse>> Ask(uint32_t machine, HttpRequest request);
  /// What the answer says; where it says nothing sensible, the run has failed.
  template <class Answer>
  absl::StatusOr<Answer> Understood(absl::StatusOr<Answer> answer) {
    if (!answer.ok()) fail_(answer.status().ToString());
    return answer;
  }

  const Plan& plan_;
  Fail fail_;
  Random random_;
  Door door_;
  uint64_t http_requests_ = 0;
};

}  // namespace paxledger::sim
