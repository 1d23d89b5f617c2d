#pragma once

#include <atomic>
#include <cstdint>
#include <deque>
#include <map>
#include <memory>
#include <mutex>
#include <string>
#include <string_view>
#include <vector>

#include "replication/core/command_lifetime.h"
#include "txn/shard/limits.h"

namespace paxledger {

enum class LedgerState : uint8_t { kActive, kSuspended, kDeleted };

/// Who may write to a ledger.
struct WriteAccess {
  LedgerState state = LedgerState::kActive;
  std::string writer{};  // kSuspended: the one caller who still may; empty: nobody

  /// An empty `caller` is the cluster itself, which pays scheduled transfers.
  bool Allows(std::string_view caller) const {
    return state == LedgerState::kActive ||
           (state == LedgerState::kSuspended && !writer.empty() && writer == caller);
  }
  friend bool operator==(const WriteAccess&, const WriteAccess&) = default;
};

/// A node starts writes for this long after it began a successful read of the statuses.
inline constexpr int64_t kStatusLeaseUs = 10'000'000;
/// After its deadline, a write's command can still wait at the node that made it, and then at the one that it is forwarded to.
inline constexpr int64_t kLateCommandUs = 2 * kCommandLifetimeUs;
/// After this time, a node that never learned of a suspension can propose no write any more.
inline constexpr int64_t kSilentNodeWaitUs = kStatusLeaseUs + limits::kRequestTimeoutMaxUs + kLateCommandUs;

/// A node's copy of the ledgers' statuses, and a count of the writes that began under each earlier copy (ADR 0078).
/// Units:   times are monotonic. Ledgers have their clients' names.
/// Threads: any.
class WriteGate {
  struct Epoch;

 public:
  /// Without a lease, the copy always counts as current. That is for a service that has no other nodes.
  enum class Lease : uint8_t { kNone, kRequired };
  explicit WriteGate(Lease lease);

  /// Counts as one write in flight while it exists. Take it before you look at a status.
  class Pass {
   public:
    explicit Pass(WriteGate& gate);
    ~Pass();
    Pass(const Pass&) = delete;
    Pass& operator=(const Pass&) = delete;

    /// The write ended with an unknown outcome, and nothing of it is sent after `deadline_us`.
    void NoteUnknownOutcome(int64_t deadline_us);

   private:
    WriteGate& gate_;
    Epoch* epoch_;
  };

  struct Change {
    std::string ledger;
    uint64_t version = 0;  // of its stored status
    WriteAccess access;
  };
  /// Ignores a change that is not newer than the copy, so readers may race.
  void Install(std::vector<Change> changes);
  /// The copy lacked nothing at `asked_at_us`.
  void Renew(int64_t asked_at_us);
  /// Otherwise no write may start.
  bool IsCurrent(int64_t now_us) const { return now_us < lease_until_us_.load(); }

  WriteAccess AccessOf(std::string_view ledger) const;
  /// Whether any ledger is not active. It takes no lock.
  bool has_stopped_ledgers() const { return stopped_.load() != 0; }
  /// 0: the ledger never had a status.
  uint64_t VersionOf(std::string_view ledger) const;
  /// The whole copy, which another node can install.
  std::vector<Change> List() const;
  /// Equal on two nodes if their copies are.
  uint64_t fingerprint() const;
  /// Whether all writes have ended that began before the ledger's access last changed here.
  bool IsDrained(std::string_view ledger, int64_t now_us) const;

 private:
  struct Epoch {
    uint64_t number = 0;
    size_t writes = 0;
    int64_t unknown_until_us = INT64_MIN;
  };
  struct Known {
    uint64_t version = 0;
    WriteAccess access{};
    uint64_t since_epoch = 0;
  };

  std::atomic<int64_t> lease_until_us_;
  std::atomic<size_t> stopped_ = 0;
  mutable std::mutex mutex_;  // guards the rest
  std::map<std::string, Known, std::less<>> ledgers_;
  uint64_t fingerprint_ = 0;
  std::deque<Epoch> epochs_ = std::deque<Epoch>(1);  // the oldest first; the last is the current one
};

}  // namespace paxledger
