#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "absl/status/statusor.h"
#include "services/approvals/approval_store.h"
#include "services/auth/access_store.h"
#include "services/ledgers/ledger_catalog.h"

namespace paxledger {

class WriteGate;

/// Whether a call waits for a second person.
struct ApprovalJudgement {
  std::vector<std::string> ledgers{};  // whose rules say so; empty: it does not. The first keeps the approval
  std::string reason{};
  std::optional<uint64_t>
      version{};  // of the account or the rules that it was judged on: no other may be changed
  std::optional<MovedAmounts>
      moves{};              // what it would book: it may move no more. nullopt: no rule depends on that
  bool is_running = false;  // an earlier attempt under its id may still be booked
};

/// Decides whether a request needs approval, by the rules as they are now. A request that will be rejected anyway does not.
/// Errors:  kNotFound  its subject does not exist. The request must not run then, because the subject may appear meanwhile
///          those of `ApprovalStore`
/// Threads: that of the client.
class ApprovalPolicy {
 public:
  using Result = Task<absl::StatusOr<ApprovalJudgement>>;
  enum class Purpose : uint8_t {
    kRequest,
    kTrial,     // a small refund is not counted
    kApproved,  // likewise, and the result has `moves` whatever the rules are by now
  };
  struct Requester {
    Permit permit;
    Deadline deadline;
    Purpose purpose = Purpose::kRequest;
  };
  /// The settings that a request would give an account. nullopt: the request will be rejected.
  using NewSettings = std::function<std::optional<AccountSettings>(const Account&)>;

  ApprovalPolicy(NodeClient& node, ApprovalStore& store, AccessStore& keys, const LedgerCatalog& ledgers,
                 const WriteGate& gate)
      : node_(node), store_(store), keys_(keys), ledgers_(ledgers), gate_(gate) {}

  /// Of a refund or a forced capture. A refund that needs no approval is counted.
  Result OfFollowUp(FollowUpRequest request, Requester by);
  /// Of a new transaction with forced transfers.
  Result OfForce(Transaction transaction, Requester by);
  /// Of a new transaction from a caller that may only propose. It always needs approval, unless its id already has an outcome.
  Result OfProposal(Transaction transaction, Requester by);
  /// The lowest threshold that these ledgers have for any asset; nullopt: they have none.
  Task<absl::StatusOr<std::optional<Amount>>> LowestThreshold(std::set<std::string> ledgers,
                                                              Deadline deadline);
  Result OfLimits(LedgerKey account, NewSettings change, LogTime after, Deadline deadline);
  Result OfRules(FourEyes rules, Requester by);
  Result OfPeriodClose(std::string ledger, Deadline deadline);
  /// `replaces`: the versions that the request may replace; nullopt: any.
  Result OfChart(std::string ledger, Chart chart, std::optional<std::vector<uint64_t>> replaces,
                 Deadline deadline);
  Result OfNewKey(KeyRecord key, Requester by);
  Result OfKeyRotation(std::string name, Requester by);

 private:
  /// A deleted ledger has no checker who could approve anything, so its rules are left out.
  Task<absl::StatusOr<std::vector<FourEyes>>> ListRules(Deadline deadline);

  NodeClient& node_;
  ApprovalStore& store_;
  AccessStore& keys_;
  const LedgerCatalog& ledgers_;
  const WriteGate& gate_;
};

}  // namespace paxledger
