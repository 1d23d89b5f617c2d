#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <utility>

#include "base/strong_id.h"
#include "ledger/transfer.h"

namespace paxledger::sim {

/// What a transfer did to the debits of its debit account, and likewise to the credits of the other.
struct Moved {
  Amount posted = 0;
  Amount held = 0;      // became pending
  Amount released = 0;  // is pending no more
  friend bool operator==(const Moved&, const Moved&) = default;
};

/// The checker's own account of holds and reversals, as the shards of both accounts tell it (transactions.md rules 12 and 13):
///   - a hold is posted, voided or expires while something is held, at most in full, and both shards say the same of it
///   - it is posted or voided before its time is over, and expires after it, by the clock of the debit account's shard
///   - a transfer is reversed at most once
class HoldFold {
 public:
  using Fail = std::function<void(std::string what)>;
  explicit HoldFold(Fail fail) : fail_(std::move(fail)) {}

  /// A hold as one shard knows it.
  struct Hold {
    Amount remaining = 0;
    LogTime expires_at;                   // on the arbiter's shard; 0: never
    int64_t timeout_us = 0;               // as its body says
    std::optional<TransferKind> ended{};  // once nothing is held
    std::string debit_account{};
  };
  /// Where the votes on a follow-up are about: the arbiter's shard, and its clock at the vote.
  struct Place {
    ShardId shard;
    bool arbiter = false;
    LogTime voted_at;
    bool timers_paused = false;  // as the request says
  };

  void Open(const Place& place, const std::string& id, const Transfer& hold);
  /// `by` names the transaction.
  Moved Resolve(const Place& place, const std::string& by, const Transfer& transfer);
  void Reverse(const std::string& by, const std::string& of);

  /// nullptr: not known there.
  const Hold* Find(ShardId shard, const std::string& id) const;
  /// A hold whose timeout is at most `timeout_us` and that is open somewhere; empty: there is none.
  std::string AnyOpen(int64_t timeout_us) const;
  /// Whether an open hold that debits the account had timed out at that time.
  bool IsOverdue(const std::string& account, LogTime at) const;

 private:
  Fail fail_;
  std::map<std::pair<std::string, ShardId>, Hold> holds_;
  std::map<std::string, Moved> resolutions_;  // by transaction
  std::map<std::string, std::string> reversed_;
};

}  // namespace paxledger::sim
