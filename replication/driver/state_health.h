#pragma once

#include <cstdint>

#include "base/strong_id.h"

namespace paxledger {

/// What is known of the state of one shard here. Whether clients are answered out of it, whether peers may have it and whether it counts as a
/// witness of its own all follow from this, and are asked here alone (ADR 0018).
/// Pure.
class StateHealth {
 public:
  /// Where the rows are.
  enum class Rows : uint8_t {
    kHere,
    kDamaged,    // some cannot be read: a peer's are to take their place, and these serve until they do
    kGone,       // a peer's are on their way
    kReplaying,  // gone, and made anew from the journal
  };
  /// How they compare with those of the other replicas.
  enum class Standing : uint8_t {
    kSound,    // nothing speaks against them
    kInDoubt,  // replicas differ, and nobody knows whose are wrong: no peer gets them
    kResting,  // as most replicas', but they went wrong here again and again: nobody is answered for a while
    kOnTrial,  // they took the place of wrong ones: nobody is answered and no peer gets them until they were compared
    kWrong,  // most replicas have others
  };
  /// What a restart must not forget.
  /// Format:  docs/internals/formats.md#log-rows
  enum class Record : uint8_t { kOwn = 0, kInstalling = 1, kCopied = 2, kWrong = 3 };

  StateHealth() = default;
  explicit StateHealth(Record record);

  Rows rows() const { return rows_; }
  Standing standing() const { return standing_; }
  /// They came from a peer, and were not found to be as most replicas' since: they are no second witness to that peer's.
  bool copied() const { return copied_; }
  bool wrong() const { return standing_ == Standing::kWrong; }

  /// There is something to apply entries to.
  bool HasRows() const { return rows_ == Rows::kHere || rows_ == Rows::kDamaged; }
  bool WantsRows() const { return rows_ != Rows::kHere; }
  /// Nothing says that they are wrong.
  bool IsTrusted() const { return standing_ == Standing::kSound || standing_ == Standing::kInDoubt; }
  /// A peer may have them.
  bool MayLeave() const {
    return HasRows() && (standing_ == Standing::kSound || standing_ == Standing::kResting);
  }
  /// The rows hold all that was chosen while they were not here: entries up to `applied` are in them, those up to `stored` are to be.
  bool IsWhole(LogIndex applied, LogIndex stored) const { return HasRows() && applied >= stored; }
  /// They can be held against the others'.
  bool CanCompare(LogIndex applied, LogIndex stored) const { return caught_up_ && IsWhole(applied, stored); }
  /// Clients and other nodes may be answered out of them.
  bool CanAnswer(LogIndex applied, LogIndex stored) const {
    return IsTrusted() && CanCompare(applied, stored);
  }

  // The replica and its peers.
  /// The replica was put here while others went on without it.
  void Join() { caught_up_ = false; }
  void CatchUp() { caught_up_ = true; }

  // The rows.
  /// False: that was known, or they are gone anyway.
  [[nodiscard]] bool Damage();
  void Remove();
  void Replay();
  /// A peer's are in.
  void Receive();
  /// The journal's first entry is the next to be applied.
  void Remake();

  // The comparison, of rows that are here. Each says whether it changed anything.
  bool Doubt();
  bool FindWrong();
  /// They are as most replicas', each by itself.
  bool Confirm();
  /// They are as those of all who are left, or have rested: from now on they answer.
  bool Trust();

 private:
  bool Stand(Standing standing);

  Rows rows_ = Rows::kHere;
  Standing standing_ = Standing::kSound;
  bool copied_ = false;
  bool caught_up_ = true;
};

}  // namespace paxledger
