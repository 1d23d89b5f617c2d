#pragma once

#include <gtest/gtest.h>

#include <algorithm>
#include <cstdint>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "audit/report/report.h"
#include "tests/unit/audit/audit_books.h"
#include "tests/unit/txn/shard/test_shard.h"

namespace paxledger {

inline constexpr uint32_t kShards = 2;
inline constexpr ShardId kOne{0};
inline constexpr ShardId kTwo{1};

/// Two shards with a gateway that never fails. "alice" is on one, "bob" on the other; both must not be overdrawn.
class World {
 public:
  World() {
    for (uint32_t i = 0; i < kShards; ++i)
      shards.push_back(std::make_unique<TestShard>(ShardId{i}, kShards, 8));
    Open(kOne, alice, Limited());
    Open(kTwo, bob, Limited());
    Open(kOne, world, Unlimited());
    Run(Pay("fund-alice", world, alice, 1000));
    Run(Pay("fund-bob", world, bob, 1000));
  }
  void Open(ShardId shard, const std::string& id, AccountSpec spec) {
    shards[shard.value]->Apply({paxledger::Open(id, std::move(spec))}, Now());
  }
  int64_t Now() { return now_us_ += 1000; }

  Decision Run(const Transaction& body) {
    const std::vector<ShardId> participants = Participants(body, kShards);
    if (participants.size() == 1) return shards[participants[0].value]->Say(Execute(body), Now()).finished;
    const Decision decision = VoteOn(body);
    for (ShardId shard : participants) shards[shard.value]->Say(FinishCommand{TryOf(body), decision}, Now());
    return decision;
  }
  /// What comes of the votes, which nobody carries out.
  Decision VoteOn(const Transaction& body) {
    std::vector<ShardVote> votes;
    for (ShardId shard : Participants(body, kShards))
      votes.push_back({shard, shards[shard.value]->Say(Prepare(body, kShards), Now())});
    return Decide(votes);
  }
  /// The same Prepare is delivered once more, too late.
  void PrepareAgain(const Transaction& body) {
    for (ShardId shard : Participants(body, kShards)) shards[shard.value]->Say(Prepare(body, kShards), Now());
  }
  void PassAnHour(ShardId shard) {
    now_us_ += 3'600'000'000;
    shards[shard.value]->Apply({}, Now());
  }
  void MustCommit(const Transaction& body) { ASSERT_EQ(Run(body).kind, DecisionKind::kCommitted) << body.id; }

  const std::string alice = AccountOn(kOne, kShards, "alice-");
  const std::string bob = AccountOn(kTwo, kShards, "bob-");
  const std::string world = AccountOn(kOne, kShards, "world-");
  std::vector<std::unique_ptr<TestShard>> shards;

 private:
  int64_t now_us_ = 1'000'000;
};

inline std::string Text(const audit::AuditReport& report) {
  std::string text(VerdictName(report.verdict));
  for (const audit::Finding& finding : report.findings) {
    text += "\n" + std::string(CheckName(finding.check)) + ": " + finding.text + " [" + finding.expected +
            " | " + finding.found + "]";
  }
  for (const std::string& note : report.not_checked) text += "\nnot checked: " + note;
  return text;
}

inline bool Names(const audit::AuditReport& report, audit::Check check) {
  return std::any_of(report.findings.begin(), report.findings.end(),
                     [check](const audit::Finding& finding) { return finding.check == check; });
}

}  // namespace paxledger
