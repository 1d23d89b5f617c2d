#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "absl/container/flat_hash_map.h"
#include "base/digest.h"
#include "base/strong_id.h"
#include "txn/context/wakeup.h"
#include "txn/shard/shard_machine.h"
#include "txn/shard/tally.h"

namespace paxledger {

class VoteSource;

/// Hears of every vote of the shards that are hosted here, for the gateways of other nodes or for convoys.
class VoteRelay {
 public:
  virtual ~VoteRelay() = default;
  /// Inside Apply, as ShardObserver::OnVote.
  virtual void OnVote(ShardId shard, const Vote& vote) = 0;
  virtual bool Awaits(const Digest& digest) const = 0;
  /// All votes of an entry were given to `OnVote`.
  virtual void OnApplied() {}
  /// See VoteBoard::Forget: whoever waits for votes of `shard` must ask another host.
  virtual void OnDistrusted(ShardId shard) = 0;
};

/// Where the tasks of a node learn what shards did: of those that are hosted here by watching the local state
/// machines, of others through `VoteSource`. Costs a look at an empty map where nobody waits.
/// Owns:    nothing; watches stand in the frames of their tasks and leave when destroyed. Must outlive them.
/// Threads: the node's strand.
class VoteBoard : public ShardObserver {
 public:
  class TallyWatch;
  class OpenWatch;
  class ChangeWatch;
  class ClockWatch;
  class EntryWatch;
  class AccountWatch;

  /// `trusts` says whether what the machine of a shard votes counts.
  VoteBoard(uint32_t shards, VoteSource& source, std::function<bool(ShardId)> trusts)
      : source_(source), trusts_(std::move(trusts)), clock_watches_(shards) {}
  /// Null: nobody.
  void set_relay(VoteRelay* relay) { relay_ = relay; }
  void set_convoys(VoteRelay* convoys) { convoys_ = convoys; }

  /// The state of the machine of `shard` was found to be wrong: what it voted on tries that are open is forgotten. Its clock follows from
  /// the journal alone, and is still right.
  void Forget(ShardId shard);

  // ShardObserver
  void OnVote(ShardId shard, const Vote& vote) override;
  bool Awaits(const Digest& digest) const override;
  void OnPosted(std::string_view account, const Digest& transaction) override;
  void OnFenced(std::string_view account, LogTime at) override;
  void OnOpened(ShardId shard, const LedgerKey& key, const AccountSpec& asked, OpenStatus status) override;
  void OnChanged(ShardId shard, const LedgerKey& key, uint64_t version, const ChangeResult& result) override;
  void OnApplied(ShardId shard, LogIndex index, LogTime at) override;

 private:
  VoteSource& source_;
  VoteRelay* relay_ = nullptr;
  VoteRelay* convoys_ = nullptr;
  std::function<bool(ShardId)> trusts_;
  absl::flat_hash_map<Digest, TallyWatch*> tallies_;  // the digest holds the id (transactions.md, Words)
  absl::flat_hash_map<LedgerKey, OpenWatch*> opens_;
  absl::flat_hash_map<std::string, AccountWatch*> accounts_;  // by ledger key
  ChangeWatch* changes_ = nullptr;                            // few at a time
  std::vector<ClockWatch*> clock_watches_;
  EntryWatch* entry_watches_ = nullptr;
};

/// The votes of shards that are hosted on other nodes only.
class VoteSource {
 public:
  virtual ~VoteSource() = default;
  virtual bool Hosts(ShardId shard) const = 0;
  /// Has a host of `shard` tell `watch` the vote on its try, now and whenever it changes: another
  /// host in another `round`.
  virtual uint64_t Watch(VoteBoard::TallyWatch& watch, ShardId shard, uint32_t round) = 0;
  virtual void EndWatch(uint64_t id) = 0;
  /// Where the host has not said anything yet: others are asked before it for a while.
  virtual void DoubtUnheard(uint64_t id) = 0;
};

/// Keeps a tally up to date while it stands, and wakes its task when the standing changes, when all have
/// finished, or when the last host that was asked has answered.
class VoteBoard::TallyWatch {
 public:
  TallyWatch(VoteBoard& board, WakeQueue& wakes, Try of, std::vector<ShardId> participants);
  TallyWatch(const TallyWatch&) = delete;
  TallyWatch& operator=(const TallyWatch&) = delete;
  ~TallyWatch();

  Tally& tally() { return tally_; }
  /// The shard of the id.
  ShardId home() const { return home_; }
  Wakeup& wakeup() { return wakeup_; }
  /// The gateway whose command the id's home voted on in the attempt that is decided; of another participant, where
  /// the home was not heard; 0: not known. Of several that sent the same, it is the one that had it done.
  ReplicaId made_by() const;
  /// For votes that were seen before the watch began.
  void set_made_by(uint32_t attempt, ReplicaId coordinator) {
    if (coordinator != ReplicaId{}) maker_ = {attempt, coordinator};
  }

  /// Asks hosts of the participants that are not hosted here, for the attempt that the tally is of: once, and
  /// again after `Tally::Restart`, or where what was asked may be lost, which is better asked elsewhere.
  enum class Whom : uint8_t { kSame, kOthers };
  void AskHosts(Whom whom);
  /// Some participants are not hosted here.
  bool asks_hosts() const { return !remote_.empty(); }
  /// Hosts that were asked and have not answered yet.
  size_t unheard() const { return unheard_; }
  /// They keep everybody waiting: for a while others are asked first.
  void DoubtUnheard();
  /// What a host said.
  enum class Hearing : uint8_t { kFirst, kLater };
  void Hear(ShardId shard, const std::optional<Vote>& vote, Hearing hearing);
  /// What was said of `shard` may be wrong; another host is asked.
  void Forget(ShardId shard) { tally_.Forget(shard); }
  /// It is told each vote before the tally is.
  void set_listener(std::function<void(ShardId, const Vote&)> listener) { listener_ = std::move(listener); }

 private:
  friend class VoteBoard;
  void See(ShardId shard, const Vote& vote);
  void EndRemote();

  VoteBoard& board_;
  Tally tally_;
  Wakeup wakeup_;
  ShardId home_;
  struct Maker {
    uint32_t attempt = 0;
    ReplicaId gateway;
  };
  Maker maker_;
  std::function<void(ShardId, const Vote&)> listener_;
  std::vector<uint64_t> remote_;  // watches at hosts
  size_t unheard_ = 0;
  uint32_t round_ = 0;
  TallyWatch* next_ = nullptr;
};

/// Waits for one account to be opened with these fields.
class VoteBoard::OpenWatch {
 public:
  /// `open_count` is lowered, and at 0 `wakeup` set, when the answer is there.
  OpenWatch(VoteBoard& board, const LedgerKey& key, const AccountSpec& spec, size_t& open_count,
            Wakeup& wakeup);
  OpenWatch(const OpenWatch&) = delete;
  OpenWatch& operator=(const OpenWatch&) = delete;
  ~OpenWatch();

  const std::optional<OpenStatus>& status() const { return status_; }

 private:
  friend class VoteBoard;
  VoteBoard& board_;
  const LedgerKey& key_;
  const AccountSpec& spec_;
  size_t& open_count_;
  Wakeup& wakeup_;
  std::optional<OpenStatus> status_;
  OpenWatch* next_ = nullptr;
};

/// Waits for what comes of a change of an account that was made for `version`.
class VoteBoard::ChangeWatch {
 public:
  ChangeWatch(VoteBoard& board, const LedgerKey& key, uint64_t version, Wakeup& wakeup)
      : board_(board), key_(key), version_(version), wakeup_(wakeup), next_(board.changes_) {
    board.changes_ = this;
  }
  ChangeWatch(const ChangeWatch&) = delete;
  ChangeWatch& operator=(const ChangeWatch&) = delete;
  ~ChangeWatch();

  /// Of the last command that was applied since the call before; nullopt: none was.
  std::optional<ChangeResult> Take() { return std::exchange(result_, std::nullopt); }

 private:
  friend class VoteBoard;
  VoteBoard& board_;
  const LedgerKey& key_;
  uint64_t version_;
  Wakeup& wakeup_;
  std::optional<ChangeResult> result_;
  ChangeWatch* next_;
};

/// Wakes when the clock of `shard` reaches `at`.
class VoteBoard::ClockWatch {
 public:
  ClockWatch(VoteBoard& board, ShardId shard, LogTime at, Wakeup& wakeup);
  ClockWatch(const ClockWatch&) = delete;
  ClockWatch& operator=(const ClockWatch&) = delete;
  ~ClockWatch();

 private:
  friend class VoteBoard;
  VoteBoard& board_;
  ShardId shard_;
  LogTime at_;
  Wakeup& wakeup_;
  ClockWatch* next_ = nullptr;
};

/// Wakes when an entry was applied, of whatever shard.
class VoteBoard::EntryWatch {
 public:
  /// The shard of each entry is added to `shards`, if that is not null.
  EntryWatch(VoteBoard& board, Wakeup& wakeup, std::set<ShardId>* shards = nullptr)
      : board_(board), wakeup_(wakeup), shards_(shards), next_(board.entry_watches_) {
    board.entry_watches_ = this;
  }
  EntryWatch(const EntryWatch&) = delete;
  EntryWatch& operator=(const EntryWatch&) = delete;
  ~EntryWatch();

 private:
  friend class VoteBoard;
  VoteBoard& board_;
  Wakeup& wakeup_;
  std::set<ShardId>* shards_;
  EntryWatch* next_;
};

/// Notes what the log does to one account while it stands.
class VoteBoard::AccountWatch {
 public:
  AccountWatch(VoteBoard& board, WakeQueue& wakes, const LedgerKey& account);
  AccountWatch(const AccountWatch&) = delete;
  AccountWatch& operator=(const AccountWatch&) = delete;
  ~AccountWatch();

  /// The transactions that changed its totals.
  const std::vector<Digest>& posted() const { return posted_; }
  /// The times that the FenceCommands named. Each sets `wakeup`.
  const std::vector<LogTime>& fenced() const { return fenced_; }
  Wakeup& wakeup() { return wakeup_; }

 private:
  friend class VoteBoard;
  VoteBoard& board_;
  std::string account_;
  Wakeup wakeup_;
  std::vector<Digest> posted_;
  std::vector<LogTime> fenced_;
  AccountWatch* next_ = nullptr;
};

}  // namespace paxledger
