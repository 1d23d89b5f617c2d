// The steps of an audit that concern the indexes of all shards.
#include <algorithm>
#include <deque>

#include "absl/strings/str_cat.h"
#include "absl/strings/str_format.h"
#include "audit/fold/auditor.h"

namespace paxledger::audit {

namespace {

// The rotation must outrun the growth of the indexes.
constexpr uint64_t kRotatedPerChangedRow = 4;

std::string IndexesOfShard(ShardId shard, absl::string_view why) {
  return absl::StrCat("the indexes of shard ", shard.value, ": ", why);
}

}  // namespace

void Auditor::LeaveOut(const std::string& data_centre) {
  unreachable_.insert(data_centre);
  left_out_.insert(absl::StrCat("the indexes in ", data_centre, ": it did not respond"));
}

bool Auditor::PrepareIndexes() {
  bool is_current = true;
  absl::Status failure = source_.has_indexes() ? absl::OkStatus() : absl::UnimplementedError("");
  for (Lane& lane : lanes_) {
    IndexSums& sums = fold_->Replayed(lane.shard).sums;
    const absl::StatusOr<IndexList> list = failure.ok() ? ListIndexes(source_, lane.shard, "") : failure;
    failure = list.status();
    if (!list.ok()) {
      sums.KeepOnlyDays();
      if (!absl::IsUnimplemented(failure))
        report_.not_checked.push_back(IndexesOfShard(lane.shard, failure.message()));
      continue;
    }
    for (const auto& [name, ledger] : list->ledgers) sums.UseRules(name, ledger.rules);
    is_current = is_current && sums.IsCurrent();
    if (!list->is_current) {
      report_.not_checked.push_back(absl::StrCat("the newest transfers and the indexes of shard ",
                                                 lane.shard.value,
                                                 ": its replica cannot confirm that it is up to date"));
      continue;
    }
    lane.data_centres = {list->head.data_centre};
    for (const auto& [name, is_reachable] : list->reachable) {
      if (checks_others_ && is_reachable) lane.data_centres.insert(name);
      if (checks_others_ && !is_reachable) LeaveOut(name);
      if (!checks_others_ && name != list->head.data_centre)
        left_out_.insert("the indexes of other data centres: this audit is limited to one");
    }
  }
  if (source_.has_indexes() && absl::IsUnimplemented(failure))
    left_out_.insert("the indexes, and transfers that were in flight: this needs format level 13");
  return is_current;
}

std::vector<IndexList> Auditor::ListReplicas(const Lane& lane) {
  std::vector<IndexList> replicas;
  for (const std::string& data_centre : lane.data_centres) {
    if (unreachable_.contains(data_centre)) continue;
    absl::StatusOr<IndexList> list = ListIndexes(source_, lane.shard, data_centre);
    if (list.ok() && list->is_current) {
      if (!list->has_transfers)
        left_out_.insert(absl::StrCat("the transfer index in ", data_centre, ": it is still being upgraded"));
      replicas.push_back(*std::move(list));
    } else if (data_centre == report_.data_centre) {
      report_.not_checked.push_back(
          IndexesOfShard(lane.shard, "its replica did not respond, or is not up to date"));
    } else {
      LeaveOut(data_centre);
    }
  }
  return replicas;
}

void Auditor::CompareIndexes() {
  IndexFacts& facts = report_.indexes;
  std::deque<std::pair<ShardId, IndexCheck>> checks;
  uint64_t changed_rows_min = 0;
  for (const Lane& lane : lanes_) {
    if (lane.lost || lane.data_centres.empty()) continue;
    checks.emplace_back(lane.shard, IndexCheck(source_, fold_->Replayed(lane.shard), ListReplicas(lane)));
    facts.rows += checks.back().second.rows();
    changed_rows_min += fold_->Replayed(lane.shard).sums.new_transfer_rows();
    facts.data_centres.insert(lane.data_centres.begin(), lane.data_centres.end());
  }
  std::erase_if(facts.data_centres, [this](const std::string& name) { return unreachable_.contains(name); });
  // If the rotation would cover all rows anyway, the changed ones need no check of their own.
  const bool may_rotate =
      resumed_ && facts.rows > std::max(rotation_rows_, kRotatedPerChangedRow * changed_rows_min);
  for (auto& [shard, check] : checks) facts.new_rows += may_rotate ? check.CheckChanged() : 0;
  const uint64_t budget = std::max(rotation_rows_, kRotatedPerChangedRow * facts.new_rows);
  const bool rotates = may_rotate && facts.rows > budget;
  for (auto& [shard, check] : checks) {
    facts.scanned_rows +=
        rotates
            ? check.CheckInRotation(1 + static_cast<uint64_t>(Uint128{budget} * check.rows() / facts.rows))
            : check.CheckAll();
    for (const std::string& why : check.not_checked())
      report_.not_checked.push_back(IndexesOfShard(shard, why));
  }
  if (rotates && facts.scanned_rows < facts.rows) {
    const uint64_t basis_points = facts.scanned_rows * 10'000 / facts.rows;
    left_out_.insert(
        absl::StrFormat("older index rows, except a share of %d.%02d%%: later audits check them in rotation",
                        basis_points / 100, basis_points % 100));
  }
}

}  // namespace paxledger::audit
