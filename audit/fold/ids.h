#pragma once

#include <cstdint>
#include <cstring>
#include <optional>
#include <string>
#include <string_view>

#include "audit/fold/state/row_store.h"
#include "base/bytes.h"
#include "base/digest.h"

namespace paxledger::audit {

/// What became of an id, for ever.
struct IdFate {
  enum class Kind : uint8_t {
    kCommitted = 1,  // a transaction
    kRefused = 2,    // a transaction
    kReversed = 3,   // a transfer
    kPosted = 4,     // a transfer, which may be reversed
    kAborted = 5,    // a try
    kRefunded = 6,   // a transfer, in part
    kPlanned = 7,    // a plan, and how it ended
    kCarriedOut = 8,
    kVoided = 9,
  };
  Kind kind = Kind::kCommitted;
  uint64_t body =
      0;  // HeadOf: of a transaction its body, of a transfer what it moved. Of a try: the latest attempt that was given up
  int64_t at_us = 0;   // when it was committed; kPlanned: when it is due
  Uint128 figure = 0;  // kRefunded: all parts so far; kPlanned: see Plans::Made
  friend bool operator==(const IdFate&, const IdFate&) = default;
};

/// Enough of a digest to tell one from another where nobody chooses them.
inline uint64_t HeadOf(const Digest& digest) {
  uint64_t head;
  std::memcpy(&head, digest.bytes.data(), sizeof(head));
  return head;
}

/// From `debit` to `credit`, ledger keys both.
struct Movement {
  std::string_view debit;
  std::string_view credit;
  Uint128 amount = 0;
};

inline uint64_t HeadOf(const Movement& moved) {
  std::string bytes;
  ByteWriter out(&bytes);
  out.Bytes(moved.debit);
  out.Bytes(moved.credit);
  out.U128(moved.amount);
  return HeadOf(Sha256(bytes));
}

/// The ids that a fold has met: too many for memory. Transactions, transfers and tries have different keys. What a saved audit put is
/// lost where a later one puts the same key and is not saved: so a sum that grows takes a new key each time.
/// Errors: none here; who keeps them on a disk says at the end whether they were kept.
/// Format: docs/formats.md#audit-checkpoint
class IdBook {
 public:
  virtual ~IdBook() = default;
  virtual std::optional<IdFate> Find(std::string_view key) = 0;
  virtual void Put(std::string_view key, const IdFate& fate) = 0;
  /// The rest of what is too much for memory.
  virtual RowStore& rows() { return memory_rows_; }
  /// Forgets everything, also what was saved. False: it cannot.
  virtual bool Clear() { return false; }

 private:
  MemoryRows memory_rows_;
};

}  // namespace paxledger::audit
