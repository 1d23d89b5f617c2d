#include "txn/shard/tables/fence_table.h"

#include <algorithm>

#include "base/mark.h"
#include "txn/shard/command_view.h"

namespace paxledger {

void FenceTable::Apply(std::string_view account, FenceAction action, LogTime named, LogTime now) {
  Fences& fences = fences_[std::string(account)];
  switch (action) {
    case FenceAction::kBlockWrites:
      if (now < fences.NextReadFence() || named <= now) return;
      Mark("txn.read_fence_set");
      fences.writes_since = now;
      fences.writes_until = std::min(named, LogTime{now.value + kReadFenceUs});
      return;
    case FenceAction::kLift:
      if (named == fences.writes_since) fences.writes_until = std::min(fences.writes_until, now);
      return;
    case FenceAction::kBlockPlans:
      fences.plans_until = std::max(fences.plans_until, named);
      return;
  }
}

void FenceTable::LiftPlanFence(std::string_view account) {
  if (const auto found = fences_.find(account); found != fences_.end()) found->second.plans_until = LogTime{};
}

void FenceTable::Forget(LogTime now) {
  std::erase_if(fences_, [now](const auto& row) {
    return now >= std::max(row.second.NextReadFence(), row.second.plans_until);
  });
}

void FenceTable::Write(ByteWriter& out) const {
  out.Varint(fences_.size());
  for (const auto& [account, fences] : fences_) {
    out.Bytes(account);
    for (const LogTime at : {fences.writes_since, fences.writes_until, fences.plans_until})
      out.Varint(static_cast<uint64_t>(at.value));
  }
}

void FenceTable::Read(ByteReader& in) {
  for (uint64_t left = in.Varint(); left > 0 && in.ok(); --left) {
    Fences& fences = fences_[std::string(in.Bytes())];
    for (LogTime* at : {&fences.writes_since, &fences.writes_until, &fences.plans_until})
      *at = LogTime{ReadTime(in)};
  }
}

}  // namespace paxledger
