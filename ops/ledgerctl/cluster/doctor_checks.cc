#include "ops/ledgerctl/cluster/doctor_checks.h"

#include <algorithm>
#include <utility>

#include "absl/strings/numbers.h"
#include "absl/strings/str_cat.h"
#include "absl/strings/str_replace.h"
#include "absl/strings/str_split.h"
#include "base/bytes.h"

namespace paxledger::doctor {
namespace {

constexpr int64_t kTwoWeeksS = int64_t{14} * 86'400;
constexpr int64_t kFirstBackupReportS = 10;

/// In `problem`, {value} stands for the metric's value, and {label} for that of its label.
struct ThresholdCheck {
  const char* name;
  const char* metric;
  int64_t least;
  int64_t most;
  const char* problem;
  const char* fix;
};

constexpr ThresholdCheck kThresholdChecks[] = {
    {"backup_missing", "backup_unreported_seconds", 0, 0,
     "no backup writer has reported in the {value} s since the node started",
     "run `ledgerctl backup run` as a service, with this node among its endpoints and a key that has the "
     "scope audit:run"},
    {"backup_old", "backup_newest_age_seconds", 0, 30, "the newest backup is {value} s old",
     "read the backup writer's log, and restart it"},
    {"backup_history_changed", "backup_history_changed", 0, 0,
     "the cluster no longer has entries that are in the backup",
     "stop payments, and follow BackupHistoryChanged in docs/operating/runbook.md"},
    {"key_mirror_failing", "key_mirror_failing", 0, 0,
     "the mirror of personal-data keys cannot be updated, so no erasure can finish",
     "read the node's log; mount the mirror and its key file, and let the node write to both"},
    {"key_mirror_behind", "key_mirror_age_seconds", 0, 30,
     "the mirror of personal-data keys was last complete {value} s ago",
     "check the volume that key_mirror_dir names"},
    {"certificate_unread", "certificates_unread", 0, 0,
     "a certificate file was changed, but the node cannot load it",
     "correct the file that the node's log names; the node would not start with it"},
    {"configuration_unread", "api_keys_unread", 0, 0,
     "the configuration file was changed, but the node cannot load it",
     "correct the line that the node's log names; removed API keys work until then"},
    {"secret_file_exposed", "secret_file_exposed", 0, 0,
     "other users can read or write the file that {label} names",
     "run `chmod o-rwx` on it, and replace the secret if they may have seen it"},
    {"signing_secret_differs", "signing_secret_mismatches", 0, 0,
     "the signing secret differs from that of {value} of the other nodes",
     "give every node the same signing_secret_file, and restart the nodes that you change"},
    {"api_key_expires", "api_keys_ending", 0, 0, "{value} of the API keys will expire within 14 days",
     "find them with `ledgerctl keys list`, and rotate them"},
    {"disk_low", "disk_days_left", 14, INT64_MAX,
     "at the rate of the last 24 hours, the disk will be full in {value} days",
     "enlarge the volume of the data directory"},
    {"disk_almost_full", "disk_reserves_free", 4, INT64_MAX,
     "the free disk space is only {value} times min_free_mib",
     "enlarge the volume of the data directory now"},
    {"archive_behind", "archive_overdue_seconds", 0, 3600,
     "history has been due to be archived, or to be removed from the node, for {value} s",
     "read the cause with `ledgerctl archive status`"},
    {"archive_unreadable", "archive_reads_failing", 0, 0,
     "a read of archived history failed in the last minute",
     "read the cause with `ledgerctl archive status`"},
    {"cluster_closed", "access_closed", 0, 0, "the cluster is closed, so the node rejects clients",
     "when the restore is finished, run `ledgerctl cluster set access.closed= --at-once`"},
    {"clock_off", "clock_alarm", 0, 0, "the clock differs from the other nodes by more than 500 ms",
     "correct it, for example with `chronyc makestep`"},
    {"spans_rejected", R"(spans_total{end="refused"})", 0, 0,
     "the trace collector has rejected {value} spans since the node started",
     "read the reason in the node's log; if the collector needs an API key, set traces.headers_file"},
};

/// The series of one metric, as the value of the first label and the value. A metric without labels has an empty one.
std::vector<std::pair<std::string, int64_t>> SeriesOf(const NodeMetrics& node, std::string_view metric) {
  const std::string name = absl::StrCat("paxledger_", ToAbsl(metric));
  std::vector<std::pair<std::string, int64_t>> series;
  if (const auto plain = node.values.find(name); plain != node.values.end())
    series.emplace_back("", plain->second);
  const std::string labelled = name + "{";
  for (auto at = node.values.lower_bound(labelled);
       at != node.values.end() && at->first.starts_with(labelled); ++at) {
    const std::vector<std::string> parts = absl::StrSplit(at->first, '"');
    series.emplace_back(parts.size() > 1 ? parts[1] : "", at->second);
  }
  return series;
}

void CheckThresholds(const NodeMetrics& node, std::vector<Finding>* findings) {
  for (const ThresholdCheck& check : kThresholdChecks) {
    for (const auto& [label, value] : SeriesOf(node, check.metric)) {
      if (value >= check.least && value <= check.most) continue;
      findings->push_back(
          {check.name, node.node,
           absl::StrReplaceAll(check.problem, {{"{value}", absl::StrCat(value)}, {"{label}", label}}),
           check.fix});
    }
  }
}

void CheckExpiries(const NodeMetrics& node, std::vector<Finding>* findings) {
  auto expiries = SeriesOf(node, "certificate_expires_timestamp_seconds");
  std::erase_if(expiries, [](const auto& expiry) { return expiry.second <= 0; });
  const auto left = SeriesOf(node, "certificate_left_seconds");
  if (expiries.empty() || left.empty()) return;
  // By the node's clock: the time left is that of the first expiry.
  const int64_t first =
      std::ranges::min(expiries, {}, [](const auto& expiry) { return expiry.second; }).second;
  const int64_t first_left = std::clamp(left.front().second, -kTwoWeeksS, kTwoWeeksS);
  for (const auto& [file, at] : expiries) {
    if (at - first >= kTwoWeeksS - first_left) continue;
    const int64_t left_s = at - first + first_left;
    findings->push_back({"certificate_expires", node.node,
                         absl::StrCat("a certificate in the file for ", file,
                                      left_s <= 0 ? " has expired" : " expires within 14 days"),
                         "renew it, or replace the CA; see docs/operating/certificates.md"});
  }
}

void CheckTzdata(const std::vector<NodeMetrics>& nodes, std::vector<Finding>* findings) {
  std::string newest;
  for (const NodeMetrics& node : nodes) {
    for (const auto& [version, one] : SeriesOf(node, "tzdata_info")) newest = std::max(newest, version);
  }
  for (const NodeMetrics& node : nodes) {
    for (const auto& [version, one] : SeriesOf(node, "tzdata_info")) {
      if (version == newest) continue;
      findings->push_back(
          {"tzdata_old", node.node,
           absl::StrCat("the node has tzdata ", version.empty() ? "of an unknown version" : version,
                        ", but another has ", newest),
           "update the package tzdata, and restart the node"});
    }
  }
}

}  // namespace

NodeMetrics ParseMetrics(std::string node, std::string_view text) {
  NodeMetrics metrics{std::move(node), {}};
  for (const absl::string_view line : absl::StrSplit(ToAbsl(text), '\n', absl::SkipEmpty())) {
    const size_t space = line.rfind(' ');
    int64_t value = 0;
    if (line.front() != '#' && space != absl::string_view::npos &&
        absl::SimpleAtoi(line.substr(space + 1), &value))
      metrics.values.emplace(std::string(line.substr(0, space)), value);
  }
  return metrics;
}

bool AwaitsFirstBackupReport(const NodeMetrics& node) {
  const auto unreported = SeriesOf(node, "backup_unreported_seconds");
  return !unreported.empty() && unreported.front().second > 0 &&
         unreported.front().second <= kFirstBackupReportS;
}

std::vector<Finding> Diagnose(const std::vector<NodeMetrics>& nodes) {
  std::vector<Finding> findings;
  for (const NodeMetrics& node : nodes) {
    CheckThresholds(node, &findings);
    CheckExpiries(node, &findings);
  }
  CheckTzdata(nodes, &findings);
  return findings;
}

}  // namespace paxledger::doctor
