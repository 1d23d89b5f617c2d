#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "audit/fold/books.h"
#include "audit/fold/clearing.h"
#include "audit/fold/findings.h"
#include "audit/fold/ids.h"
#include "audit/fold/in_flight.h"
#include "audit/fold/journal_format.h"
#include "audit/fold/rules.h"
#include "base/digest.h"
#include "base/strong_id.h"

namespace paxledger::audit {

/// A shard's part in a try that is in doubt there.
struct OpenTry {
  std::string key;  // of the transaction
  uint64_t attempt = 0;
  bool has_vote = true;  // false: recovery came before the vote, so the try cannot commit
  bool has_author = false;
  bool ignores_expiry = false;
  int64_t voted_at_us = 0;
  ByRules by_rules;
  LogIndex body_at;
  uint32_t command = 0;
  std::vector<ShardId> participants;
  std::string body;  // empty: only its digest was seen
  /// About how much memory it takes.
  size_t Bytes() const { return sizeof(*this) + 100 + key.size() + body.size(); }
};

/// What the shards say of transactions that concern several of them: one outcome, on all of them, once. Keeps what is finished on
/// some participants only; so it needs little memory where the journals are read side by side in the order of time.
class Decisions {
 public:
  Decisions(AssetNames& assets, IdBook& ids, Findings& findings)
      : assets_(assets), ids_(ids), findings_(findings) {}

  /// The transaction has its outcome in `shard` already: whatever comes now changes nothing there.
  bool IsFinishedAt(ShardId shard, std::string_view key, const Digest& digest);
  /// Some shard has executed the transaction, or has finished it as committed.
  bool IsCommitted(std::string_view key) {
    const std::optional<IdFate> fate = ids_.Find(key);
    return fate.has_value() && fate->kind == IdFate::Kind::kCommitted;
  }
  /// Some participant gave the attempt up, or a later one: a vote that comes now is on nothing.
  bool IsAborted(const Digest& digest, uint64_t attempt);
  /// An effect of a transaction that concerns one shard alone.
  void Execute(const Place& place, std::string_view key, const Digest& digest);
  /// Gives an id that has no outcome that of a decline, so that a later commit is found.
  void Cancel(std::string_view key, const Digest& digest);
  /// `open`, a try of `digest`, ends in the shard of `place`.
  void Finish(const Place& place, std::string_view key, const Digest& digest, const OpenTry& open,
              const Decision& decision);
  /// What a shard booked of a transfer whose other side is elsewhere.
  struct HalfBooked {
    uint32_t transfer = 0;
    Side side = Side::kDebit;  // that is here...
    ShardId shard;
    ShardId other;  // ...and the shard of the other side
    uint32_t asset = 0;
    Moved moved;
  };
  /// After `Finish`, in the shard of `place`.
  void Half(const Place& place, const Digest& digest, const HalfBooked& half);
  /// After the halves of an entry: what is finished everywhere is judged and forgotten.
  void EndFinish(const Place& place, const Digest& digest);

  /// Nothing more is heard of the shard: nobody waits for what it says.
  void Lose(ShardId shard);
  const std::set<ShardId>& lost() const { return lost_; }

  /// About how much memory is taken by transactions that are finished on some participants only.
  size_t bytes() const { return pending_.size() * kPendingBytes + halves_ * sizeof(HalfBooked); }
  /// Adds those of them that are committed.
  void AddLeft(InFlightBook* book) const;
  /// Adds what the other sides of transfers will book on their clearing accounts.
  void AddMissing(ClearingPairs* pairs) const;
  void Write(ByteWriter& out) const;
  void Read(ByteReader& in);

 private:
  struct Pending {
    std::string key;
    uint64_t attempt = 0;
    Decision decision;
    std::vector<ShardId> waiting;
    int64_t latest_vote_us = 0;
    bool heard_in_part = false;  // a participant was lost
    std::vector<HalfBooked> halves;
  };
  void Begin(const Place& place, std::string_view key, const Digest& digest, const OpenTry& open,
             const Decision& decision);
  void NoteFate(const Place& place, std::string_view key, const Digest& digest, const Decision& decision);
  void Aborted(const Place& place, std::string_view key, const Digest& digest, uint64_t attempt);
  std::map<Digest, Pending>::iterator Forget(std::map<Digest, Pending>::iterator pending);

  static constexpr size_t kPendingBytes = 400;
  AssetNames& assets_;
  IdBook& ids_;
  Findings& findings_;
  std::map<Digest, Pending> pending_;
  size_t halves_ = 0;  // of all that are pending
  std::set<ShardId> lost_;
};

}  // namespace paxledger::audit
