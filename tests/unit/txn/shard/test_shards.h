#pragma once

#include <memory>
#include <string>
#include <vector>

#include "tests/unit/txn/shard/test_shard.h"

namespace paxledger {

/// All shards of a cluster, and a gateway that never fails: each transaction is finished before the next one begins.
class TestShards {
 public:
  explicit TestShards(uint32_t shards, uint32_t checkpoint_commands = 1'000'000,
                      size_t cached_accounts_max = 1000) {
    for (uint32_t i = 0; i < shards; ++i) {
      shards_.push_back(
          std::make_unique<TestShard>(ShardId{i}, shards, checkpoint_commands, cached_accounts_max));
    }
  }

  uint32_t count() const { return static_cast<uint32_t>(shards_.size()); }
  TestShard& At(ShardId shard) { return *shards_[shard.value]; }
  /// Where the account lives, or would.
  TestShard& Of(const std::string& account) { return At(ShardOfAccount("main", account, count())); }
  /// nullptr: there is none.
  const Account* Find(const std::string& account) {
    return Of(account).machine->FindAccount({"main", account});
  }

  /// kAborted: a shard blocked it. Entries are stamped with `now_us`.
  Decision Run(const Transaction& body, int64_t now_us) {
    const std::vector<ShardId> participants = Participants(body, count());
    if (participants.size() == 1) {
      TestShard& shard = At(participants.front());
      const Vote vote = shard.Say(Execute(body), now_us);
      if (vote.kind != VoteKind::kBlocked) return vote.finished;
      shard.Say(Finish(body, DecisionKind::kAborted), now_us + 1);
      return {};
    }
    PrepareCommand prepare = Prepare(body, count());
    for (size_t i = 0; i < body.transfers.size(); ++i) {
      const Account* debit = Find(body.transfers[i].debit_account);
      prepare.assets[i] = debit == nullptr ? "" : debit->spec.asset;
    }
    std::vector<ShardVote> votes;
    for (ShardId shard : participants) votes.push_back({shard, At(shard).Say(prepare, now_us)});
    const Decision decision = Decide(votes);
    for (ShardId shard : participants) At(shard).Say(FinishCommand{TryOf(body), decision}, now_us + 1);
    return decision;
  }

 private:
  std::vector<std::unique_ptr<TestShard>> shards_;
};

}  // namespace paxledger
