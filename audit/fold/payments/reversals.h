#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "audit/fold/findings.h"
#include "audit/fold/ids.h"
#include "audit/fold/journal_format.h"

namespace paxledger::audit {

/// Transfers that may be taken back: once in full, or in parts up to what was paid unless a forced part says otherwise, and for the same accounts. What is said here of a transfer comes in the order
/// of one journal, that of the account which it debited.
class Reversals {
 public:
  Reversals(IdBook& ids, Findings& findings) : ids_(ids), findings_(findings) {}

  /// `transfer`: its ledger key.
  void Posted(const Place& place, std::string_view transfer, const Movement& moved);
  /// The transaction `by` takes `moved` back.
  void Reversed(const Place& place, std::string_view by, std::string_view transfer, const Movement& moved);
  struct Part {
    Movement payment;  // as the part says that it was
    Amount amount = 0;
    bool rest = false;  // it was to be all that is left
    bool undoes =
        false;  // the transfer is a refund, which checkpoints before version 5 do not know as posted
    bool may_exceed = false;  // it is forced, and says that it may be more than is left
  };
  void Refunded(const Place& place, std::string_view by, std::string_view transfer, const Part& part);
  /// The part becomes refundable again: a pending refund is released, or a refund is undone.
  void Restored(const Place& place, std::string_view by, std::string_view transfer, const Part& part);
  /// What was taken back and should have been posted long since. `clocks`: of the shards.
  void FindUnposted(const std::vector<int64_t>& clocks);
  void Write(ByteWriter& out) const;
  void Read(ByteReader& in);

 private:
  struct Early {
    std::string by;
    Place place;
  };
  /// The first that takes anything of the transfer back says that it moved `head`.
  void CompareWithPosted(const Place& place, std::string_view by, std::string_view transfer, uint64_t head);
  uint64_t PartsOf(std::string_view transfer);
  void ReportBoth(const Place& place, std::string_view by, std::string_view transfer);
  void ReportOther(const Place& place, std::string_view by, std::string_view transfer);

  IdBook& ids_;
  Findings& findings_;
  // By transfer. A transfer that is committed is finished in each shard when its turn comes, and may be reversed before.
  std::map<std::string, Early, std::less<>> early_;
};

}  // namespace paxledger::audit
