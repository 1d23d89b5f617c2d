#include "tests/sim/refund_fold.h"

#include <algorithm>

#include "absl/strings/str_cat.h"
#include "tests/sim/amounts.h"

namespace paxledger::sim {

std::string RefundFold::Add(const Carried& refund) {
  const Transfer& transfer = refund.transfer();
  const Amount left = Left(transfer, refund.shard, INT64_MAX);
  const Amount amount = refund.moved.posted;
  parts_[{transfer.of, refund.shard}].push_back({refund.done, amount});
  const bool rest = transfer.amount == 0;
  if (rest ? amount == left : amount <= left) return "";
  return absl::StrCat("refund ", refund.id,
                      rest ? " is not the rest of " : " gives back more than was paid by ", transfer.of, ": ",
                      ShowAmount(amount), ", and left were ", ShowAmount(left));
}

Amount RefundFold::Left(const Transfer& refund, ShardId shard, int64_t position) const {
  Amount left = Paid(refund);
  const auto known = parts_.find({refund.of, shard});
  if (known == parts_.end()) return left;
  for (const Part& part : known->second) {
    if (part.done < position) left -= std::min(left, part.amount);
  }
  return left;
}

}  // namespace paxledger::sim
