#include "api/v1/responses/render.h"
#include "base/json/json_string.h"

namespace paxledger {

namespace {

void AddDigests(JsonFields& to, const DigestsAtIndex& digests) {
  to.Text("journal_hash", digests.journal.hex()).Text("state_digest", digests.state.hex());
}

std::string_view AgreementName(Agreement agreement) {
  switch (agreement) {
    case Agreement::kUnknown:
      return "unknown";
    case Agreement::kAgree:
      return "agree";
    case Agreement::kOthersDiffer:
      return "others_differ";
    case Agreement::kHereDiffers:
      return "here_differs";
    case Agreement::kSplit:
      return "split";
    case Agreement::kJournalsDiffer:
      return "journals_differ";
  }
  return "";
}

void AppendDivergence(std::string* out, const Divergence& divergence) {
  JsonFields to(out);
  to.Number("index", divergence.first.value);
  AddTime(to, "noticed_at", divergence.noticed_at_us);
  to.Flag("over", divergence.over).Number("times", divergence.times).IdList("replicas", divergence.odd);
  to.List("keys", divergence.keys, [](const auto& key, std::string* one) {
    JsonFields(one).Text("key", key.key).TextOrNull("here", key.here).TextOrNull("elsewhere", key.there);
  });
}

void AppendReplica(const ReplicaComparison& replica, std::string* out) {
  JsonFields to(out);
  to.Number("replica", replica.replica.value).TextOrNull("data_centre", replica.data_centre);
  to.Number("applied", replica.applied.value);
  AddTime(to, "clock", replica.clock.value);
  to.Number("compared_at", replica.compared_at.value).Flag("agrees", replica.agrees);
}

/// How the other members' states compare with this one's.
void AddComparison(JsonFields& to, const ShardComparison& comparison) {
  to.Text("agreement", AgreementName(comparison.agreement)).Number("agreed_at", comparison.at.value);
  to.List("replicas", comparison.replicas, AppendReplica);
  if (comparison.divergence.has_value()) {
    AppendDivergence(to.Value("divergence"), *comparison.divergence);
  } else {
    to.Json("divergence", "null");
  }
}

void AppendShard(const ShardReport& shard, std::string* out) {
  JsonFields to(out);
  to.Number("shard", shard.shard.value).Flag("hosted", shard.hosted).Number("owner", shard.owner.value);
  to.IdList("members", shard.members);
  AddComparison(to, shard.comparison);
  if (!shard.hosted) return;
  to.Number("applied", shard.applied.value).Number("highest_seen", shard.highest_seen.value);
  to.Flag("voting", shard.voting);
  AddTime(to, "clock", shard.clock.value);
  AddDigests(to, shard.digests);
  if (shard.digests_at.has_value()) {
    JsonFields at(to.Value("digests_at"));
    at.Number("index", shard.digests_at->index.value);
    AddDigests(at, *shard.digests_at);
  } else {
    to.Json("digests_at", "null");
  }
  // The access journal counts its notes in an asset that no client can name.
  std::vector<AssetTotals> of_clients = shard.totals;
  std::erase_if(of_clients, [](const AssetTotals& one) { return one.asset.starts_with('!'); });
  to.List("totals", of_clients, [](const AssetTotals& totals, std::string* one) {
    JsonFields asset(one);
    AddTotals(asset.Text("asset", totals.asset), totals.totals);
  });
  to.List("clearing", shard.clearing, [](const ClearingTotals& totals, std::string* one) {
    JsonFields pair(one);
    pair.Number("counterpart", totals.counterpart.value);
    AddTotals(pair.Text("asset", totals.asset), totals.totals);
  });
  to.Number("in_doubt", shard.in_doubt);
}

void AppendDiskUse(std::string* out, const DiskUse& disk) {
  JsonFields to(out);
  to.Number("total", disk.total()).Number("write_ahead", disk.write_ahead);
  for (size_t i = 0; i < disk.tables.size(); ++i) {
    JsonFields(to.Value(TableName(static_cast<Table>(i))))
        .Number("rows", disk.tables[i].rows)
        .Number("blobs", disk.tables[i].blobs);
  }
}

}  // namespace

HttpResponse RenderAuditStatus(const NodeReport& report) {
  HttpResponse response;
  {
    JsonFields to(&response.body);
    to.Text("cluster_id", report.cluster_id).Text("data_centre", report.data_centre);
    JsonFields(to.Value("books"))
        .Text("id", report.books.id)
        .Number("generation", report.books.generation)
        .Flag("drill", report.books.drill)
        .List("restores", report.books.cuts, [](const BooksCut& cut, std::string* out) {
          JsonFields one(out);
          AddTime(one.Number("generation", cut.generation).IdList("log_indexes", cut.last), "complete_until",
                  cut.complete_until_us);
          if (cut.tag != 0) one.Number("tag", cut.tag);
        });
    to.Number("replica", report.self.value).Flag("has_quorum", report.has_quorum);
    to.Text("disk_standing", DiskStandingName(report.disk_standing));
    to.List("disk_waits_for", report.disk_waits_for,
            [](const std::string& node, std::string* out) { AppendJsonString(out, node); });
    AddTrustedDisks(to, report.trusted_disks);
    to.Number("clock_offset_us", report.clock_offset_us);
    to.Number("clock_withheld_us", report.clock_withheld_us);
    AppendDiskUse(to.Value("disk_bytes"), report.disk);
    to.IdList("peers_up", report.peers_up).List("shards", report.shards, AppendShard);
  }
  return response;
}

}  // namespace paxledger
