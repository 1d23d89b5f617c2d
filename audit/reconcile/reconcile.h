#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "base/bytes.h"

namespace paxledger::audit {

/// To an account: a credit adds to what it has.
enum class Flow : uint8_t { kCredit, kDebit };

/// What an account's register knows of a line.
struct RegisteredLine {
  /// The register makes all lines but payments itself, so that a person can explain them. Their text is the message. A failed check has
  /// no amount, and the name of the check as its reference.
  enum class Kind : uint8_t { kPayment = 0, kMissingStatement = 1, kBalanceDifference = 2, kFailedCheck = 3 };
  Kind kind = Kind::kPayment;
  uint64_t import_key = 0;  // a hash of the day and the text, which an import keeps; 0: there is no text
  // Of a transfer:
  int64_t committed_at_us = 0;  // 0: not known
  bool is_always_due = false;
  bool was_settled = false;
  bool is_offered =
      false;  // it is from before the first statement, and has the amount of an open line; not stored
  // Of the bank's line:
  uint64_t file = 0;     // that first had it
  uint64_t balance = 0;  // a hash of the balance after it there
  bool is_in_other_files = false;
  // Transfers that a person separated from it. An empty id is a suggested transfer. Of a dropped line: those that it was matched with.
  std::vector<std::string> rejected{};
  // In the claims part of a worksheet:
  std::vector<std::pair<std::string, std::string>> fields{};  // that only stored rules read
  uint64_t fields_key = 0;  // of a transfer: a hash of the names that were read
  std::vector<uint64_t>
      sources{};       // the tokens of the files that have it; empty: an earlier release stored it
  uint64_t chain = 0;  // see KnownAccount
};

/// One movement on an account, as one of two parties tells it.
struct MoneyLine {
  std::string reference;  // empty: none
  Flow flow = Flow::kCredit;
  Uint128 amount = 0;  // minor units
  int64_t day = 0;     // since 1970-01-01, in UTC

  std::string id{};      // ours: the transfer's. Theirs: made of what it says, so the same in every download
  bool carried = false;  // an earlier statement left it open
  // Of theirs alone:
  int64_t value_day = day;
  uint64_t line = 0;
  std::string name{};  // by which a person decides on it
  std::string end_to_end_id{}, bank_id{}, batch_id{}, text{};
  // Of theirs, if its file has a retention time (retention.h):
  size_t upload = 0;         // which of the worksheet's uploads, from 1
  size_t upload_line = 0;    // its place among the lines of that file
  bool text_erased = false;  // not stored
  RegisteredLine registered{};

  bool is_payment() const { return registered.kind == RegisteredLine::Kind::kPayment; }
};

enum class MatchedBy : uint8_t { kReference, kAmount };

/// Two lines, by their numbers, that tell of the same movement.
struct LinePair {
  size_t here = 0;
  size_t there = 0;
  MatchedBy by = MatchedBy::kReference;
  std::string rule{};  // of `Match`
  uint64_t settings_version = 0;
  friend bool operator==(const LinePair&, const LinePair&) = default;
};

/// Every line of either side stands in exactly one of these.
struct Reconciliation {
  std::vector<LinePair> matched;      // same flow and amount, and days close enough
  std::vector<LinePair> differing;    // same reference, but not all of that
  std::vector<size_t> missing_here;   // lines that only the other party has
  std::vector<size_t> missing_there;  // lines that only we have
};

/// The pairing that `Match` (matching.h) builds on. Matches one to one. A reference goes before an amount: first lines with the same reference, flow and amount; then what is left of the
/// same reference, which differs; then what is left of the same flow and amount, whatever the references, for the other party
/// may use its own. Of several that would do, the earliest are matched. Lines that match are up to `days_apart_max` apart.
/// Time: O(n log n). The result follows from the input alone.
Reconciliation Reconcile(std::span<const MoneyLine> here, std::span<const MoneyLine> there,
                         int64_t days_apart_max);

}  // namespace paxledger::audit
