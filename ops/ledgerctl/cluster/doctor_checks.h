#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

/// What `ledgerctl doctor` concludes from the metrics of a cluster's nodes. Pure.
namespace paxledger::doctor {

struct NodeMetrics {
  std::string node;
  /// By series, such as `paxledger_tzdata_info{version="2025b"}`.
  std::map<std::string, int64_t, std::less<>> values;
};

/// Reads the text of GET /metrics. Leaves out comments, and values that are not whole numbers.
NodeMetrics ParseMetrics(std::string node, std::string_view text);

/// Whether the node started so recently that a running backup writer may not have reported to it yet.
bool AwaitsFirstBackupReport(const NodeMetrics& node);

struct Finding {
  std::string check;  // a stable name for scripts
  std::string node;   // empty: the whole cluster
  std::string problem;
  std::string fix;
};

/// A metric that a node does not have, as in an older release, gives no finding.
std::vector<Finding> Diagnose(const std::vector<NodeMetrics>& nodes);

}  // namespace paxledger::doctor
