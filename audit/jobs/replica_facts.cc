#include "audit/jobs/replica_facts.h"

#include <algorithm>
#include <map>
#include <string>
#include <utility>

#include "absl/strings/str_cat.h"

namespace paxledger::audit {
namespace {

constexpr int64_t kHealedToldUs = int64_t{86'400} * 1'000'000;

// As the journals say: where no replica answered, their comparison knows nothing.
bool HasEntries(const AuditReport& report, size_t shard) {
  return shard < report.shards.size() && report.shards[shard].until > LogIndex{};
}

std::string NameOf(const ReplicaComparison& replica) {
  return replica.data_centre.empty() ? absl::StrCat("replica ", replica.replica.value) : replica.data_centre;
}

std::string NamesOf(const std::vector<ReplicaId>& odd, const ShardComparison& comparison) {
  std::string names;
  for (ReplicaId id : odd) {
    std::string name = absl::StrCat("replica ", id.value);
    for (const ReplicaComparison& replica : comparison.replicas) {
      if (replica.replica == id) name = NameOf(replica);
    }
    absl::StrAppend(&names, names.empty() ? "" : ", ", name);
  }
  return names;
}

void Add(Finding finding, AuditReport* report) {
  finding.check = Check::kReplicasAgree;
  ++report->findings_total;
  report->findings.push_back(std::move(finding));
  report->verdict = Verdict::kFail;
}

/// What a node of the data centre found out about a difference.
void AddDivergence(ShardId shard, const Divergence& divergence, const ShardComparison& comparison,
                   AuditReport* report) {
  Finding finding;
  finding.shard = shard;
  finding.index = divergence.first;
  for (const DifferingKey& key : divergence.keys) {
    finding.ids.push_back(key.key);
    if (!finding.found.empty() || key.here.empty()) continue;
    finding.found = key.here;
    finding.expected = key.there;
  }
  finding.data_centre = NamesOf(divergence.odd, comparison);
  finding.text = absl::StrCat("Since entry ", divergence.first.value, " the state in ", finding.data_centre,
                              divergence.over ? " differed from the other replicas; it has been repaired"
                                              : " differs from the other replicas");
  Add(std::move(finding), report);
}

void AddDifference(ShardId shard, const ShardComparison& comparison, AuditReport* report) {
  std::vector<ReplicaId> odd;
  for (const ReplicaComparison& replica : comparison.replicas) {
    if (!replica.agrees) odd.push_back(replica.replica);
  }
  if (odd.empty()) return;
  Finding finding;
  finding.shard = shard;
  finding.index = comparison.at;
  finding.data_centre = NamesOf(odd, comparison);
  finding.text = absl::StrCat("At entry ", comparison.at.value, " the state in ", finding.data_centre,
                              " differs from the other replicas");
  Add(std::move(finding), report);
}

}  // namespace

bool IsWhole(const std::vector<ShardComparison>& comparisons, const AuditReport& report) {
  for (size_t i = 0; i < comparisons.size(); ++i) {
    const std::vector<ReplicaComparison>& replicas = comparisons[i].replicas;
    const bool compared = std::all_of(replicas.begin(), replicas.end(), [](const ReplicaComparison& replica) {
      return replica.compared_at > LogIndex{};
    });
    if (!compared && HasEntries(report, i)) return false;
  }
  return true;
}

void AddReplicas(const std::vector<ShardComparison>& comparisons, const NodeReport& node, int64_t now_us,
                 AuditReport* report) {
  for (const TrustedDisk& disk : node.trusted_disks)
    report->trusted_disks.push_back({disk.node, disk.write, disk.at_us});
  std::map<std::string, size_t> left_out;  // shards, by data centre
  for (uint32_t i = 0; i < comparisons.size(); ++i) {
    const ShardId shard{i};
    const ShardComparison& comparison = comparisons[i];
    const std::optional<Divergence>& divergence =
        i < node.shards.size() ? node.shards[i].comparison.divergence : std::nullopt;
    if (divergence.has_value() && (!divergence->over || now_us - divergence->noticed_at_us < kHealedToldUs)) {
      AddDivergence(shard, *divergence, comparison, report);
    } else {
      AddDifference(shard, comparison, report);
    }
    LogTime newest;
    for (const ReplicaComparison& replica : comparison.replicas) newest = std::max(newest, replica.clock);
    for (const ReplicaComparison& replica : comparison.replicas) {
      if (replica.compared_at == LogIndex{} && HasEntries(*report, i)) ++left_out[NameOf(replica)];
      if (replica.applied == LogIndex{}) continue;
      report->replicas.push_back({NameOf(replica), shard, replica.applied, replica.compared_at,
                                  replica.agrees, newest.value - replica.clock.value});
    }
  }
  for (const auto& [data_centre, shards] : left_out) {
    report->not_checked.push_back(absl::StrCat("whether ", data_centre, " has the same data: for ", shards,
                                               " shards, its replicas did not respond or are behind"));
  }
  if (!left_out.empty() && report->verdict == Verdict::kPass) report->verdict = Verdict::kIncomplete;
}

}  // namespace paxledger::audit
