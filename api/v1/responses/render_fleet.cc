#include "api/v1/responses/render_fleet.h"

#include <ranges>

#include "api/v1/responses/render.h"
#include "cluster/rollout/release_judge.h"
#include "cluster/rollout/release_plan.h"

namespace paxledger {
namespace {

/// `add(item, to)` gives the object of an item its members, `more(to)` the answer those beside `node` and `data`.
template <class Items, class Add, class More = void (*)(JsonFields&)>
HttpResponse Listed(const FleetView& fleet, const Items& items, Add add, More more = [](JsonFields&) {}) {
  HttpResponse response;
  {
    JsonFields to(&response.body);
    more(to.Text("node", fleet.self.name));
    to.List("data", items, [&](const auto& item, std::string* out) {
      JsonFields one(out);
      add(item, one);
    });
  }
  return response;
}

void AddKey(const SettingKey& key, JsonFields& to) {
  to.Text("name", key.name)
      .TextIfAny("ledger", key.ledger)
      .TextIfAny("data_centre", key.data_centre)
      .TextIfAny("node", key.node);
}

void AddChange(const SettingChange& change, JsonFields& to) {
  static constexpr std::string_view kStates[] = {"", "under_way", "done", "taken_back"};
  AddKey(change.key, to.Number("version", change.version));
  to.Text("old_value", change.old_value)
      .Text("value", change.value)
      .Text("by", change.by.who)
      .Text("why", change.by.why);
  AddTime(to, "at", change.by.at_us);
  to.Text("state", kStates[static_cast<size_t>(change.state)]).Text("verdict", change.verdict);
  to.TextList("steps", change.steps | std::views::transform(DescribeGroup));
  to.Number("step", change.step).Number("step_seconds", change.step_s);
  AddTime(to, "decided_at", change.decided_at_us);
}

void AppendShardArchive(const ShardArchiveReport& archive, std::string* out) {
  JsonFields to(out);
  AddTime(to.Number("archived_through", archive.archived_through.value), "archived_until",
          archive.archived_until.value);
  to.Number("pruned_through", archive.pruned_through.value).Number("segments", archive.segments);
  to.Number("bytes", archive.bytes).Flag("due", archive.due);
}

}  // namespace

HttpResponse RenderEndpoints(const FleetView& fleet) {
  std::vector<NodeEntry> nodes = fleet.directory.nodes;
  std::erase_if(nodes, [](const NodeEntry& node) { return node.state == NodeState::kGone; });
  const std::set<ReplicaId> cordoned = CordonedNodes(fleet.directory);
  const auto add = [&](const NodeEntry& node, JsonFields& to) {
    to.Text("node", node.name).Number("number", node.number.value).Text("data_centre", node.data_centre);
    to.Text("state", cordoned.contains(node.number) ? "resting" : NodeStateName(node.state));
    if (!node.https_address.empty()) to.Text("url", "https://" + node.https_address);
  };
  return Listed(fleet, nodes, add, [&](JsonFields& to) {
    to.Text("books", fleet.books).Number("version", fleet.doors_version);
  });
}

HttpResponse RenderSettings(const FleetView& fleet) {
  const auto add = [](const SettingSpec& spec, JsonFields& to) {
    to.Text("name", spec.name).Text("help", spec.help).Text("unit", spec.unit).Number("default", spec.preset);
    to.Number("least", spec.least)
        .Number("most", spec.most)
        .Text("acts_on", spec.of_requests ? "requests" : "nodes");
  };
  return Listed(fleet, SettingSpecs(), add, [&](JsonFields& to) {
    to.Number("version", fleet.directory.version).TextList("ignored", fleet.settings.ignored());
    to.List("values", fleet.directory.settings.values, [](const SettingValue& value, std::string* out) {
      JsonFields one(out);
      AddKey(value.key, one);
      one.Text("value", value.text);
    });
  });
}

HttpResponse RenderChanges(const FleetView& fleet) {
  const std::vector<SettingChange>& changes = fleet.directory.settings.changes;
  return Listed(fleet, std::ranges::subrange(changes.rbegin(), changes.rend()), AddChange,
                [&](JsonFields& to) { to.Number("version", fleet.directory.version); });
}

HttpResponse RenderDrills(const FleetView& fleet) {
  const std::vector<DrillRecord>& drills = fleet.directory.drills;
  return Listed(fleet, std::ranges::subrange(drills.rbegin(), drills.rend()),
                [](const DrillRecord& drill, JsonFields& to) {
                  AddTime(
                      to.Flag("passed", drill.passed).Text("summary", drill.by.why).Text("by", drill.by.who),
                      "at", drill.by.at_us);
                });
}

HttpResponse RenderAlerts(const FleetView& fleet, const Monitor& monitor) {
  return Listed(fleet, monitor.alerts(), [](const OpenAlert& alert, JsonFields& to) {
    to.Text("name", alert.rule->name)
        .Text("severity", alert.rule->severity)
        .Text("summary", alert.rule->summary);
    to.Text("state", alert.firing ? "firing" : "pending")
        .Text("metric", alert.rule->metric)
        .Number("value", alert.value);
    AddTime(to, "since", alert.since_us);
  });
}

HttpResponse RenderFigures(const FleetView& fleet, const Monitor& monitor) {
  return Listed(fleet, monitor.minutes(), [](const MinuteFigures& minute, JsonFields& to) {
    AddTime(to, "from", minute.from_us);
    to.Number("payments", minute.payments.answered).Number("over_100_ms", minute.payments.over_100_ms);
    to.Number("over_1_s", minute.payments.over_1_s).Number("failed", minute.payments.failed);
    to.Number("unknown", minute.payments.unknown).Number("seconds", minute.seconds);
    if (const int64_t half_us = minute.payments.WithinUs(50); half_us != 0)
      to.Number("p50_us", half_us).Number("p99_us", minute.payments.WithinUs(99));
    to.Number("transactions", minute.transactions)
        .Number("seconds_without_quorum", minute.seconds_without_quorum);
    to.Number("lag_entries", minute.lag_entries).Number("disk_free_bytes", minute.disk_free_bytes);
  });
}

HttpResponse RenderNodeStatus(const FleetView& fleet, const NodeReport& report,
                              const std::vector<LedgerLoad>& busiest) {
  HttpResponse response;
  {
    JsonFields to(&response.body);
    to.Text("cluster_id", report.cluster_id).Text("data_centre", report.data_centre);
    to.Number("replica", report.self.value).Flag("has_quorum", report.has_quorum);
    to.Number("clock_offset_us", report.clock_offset_us).IdList("peers_up", report.peers_up);
    to.Text("disk_standing", DiskStandingName(report.disk_standing));
    to.TextList("disk_waits_for", report.disk_waits_for);
    JsonFields(to.Value("disk_bytes")).Number("total", report.disk.total());
    to.Text("node", fleet.self.name).Number("format_level", fleet.directory.level);
    JsonFields(to.Value("archive"))
        .Flag("configured", report.archive.configured)
        .TextOrNull("last_error", report.archive.last_error);
    to.List("shards", report.shards, [](const ShardReport& shard, std::string* out) {
      JsonFields one(out);
      one.Number("shard", shard.shard.value).Flag("hosted", shard.hosted);
      if (!shard.hosted) return;
      one.Number("applied", shard.applied.value).Number("in_doubt", shard.in_doubt);
      AppendShardArchive(shard.archive, one.Value("archive"));
    });
    to.List("busiest_ledgers", busiest, [](const LedgerLoad& load, std::string* out) {
      JsonFields(out)
          .Text("ledger", load.ledger)
          .Number("requests", load.requests)
          .Number("rejected", load.rejected);
    });
  }
  return response;
}

HttpResponse RenderBackups(const FleetView& fleet, const Monitor& monitor) {
  return Listed(fleet, monitor.backups(), [](const auto& told, JsonFields& to) {
    to.Text("writer", told.first).Text("trouble", told.second.trouble);
    to.Flag("history_changed", told.second.history_changed);
    AddTime(to, "complete_at", told.second.complete_at_us);
    AddTime(to, "told_at", told.second.told_at_us);
  });
}

HttpResponse RenderDoubtful(const FleetView& fleet, const std::vector<DoubtfulTransaction>& doubtful) {
  return Listed(fleet, doubtful, [](const DoubtfulTransaction& one, JsonFields& to) {
    to.Text("ledger", one.key.ledger).Text("id", one.key.id).IdList("shards", one.participants);
    if (one.due_us > 0) AddTime(to, "due_at", one.due_us);
  });
}

}  // namespace paxledger
