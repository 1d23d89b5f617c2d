#include "backup/archive/segment_list.h"

#include <algorithm>
#include <fstream>

#include "absl/strings/escaping.h"
#include "absl/strings/str_cat.h"
#include "base/durable_file.h"
#include "base/json/json_objects.h"
#include "base/limits.h"
#include "clients/cpp/src/answer_status.h"
#include "clients/cpp/src/requests.h"

namespace paxledger::backup {

namespace {

/// Errors: kNotFound  the cluster has no such shard
absl::Status ListSegmentsOfShard(Client& client, ShardId shard, const SegmentQuery& query,
                                 std::vector<ClusterSegment>* segments) {
  constexpr size_t kPageMax = 1000;
  LogIndex after = query.after.contains(shard) ? query.after.at(shard) : LogIndex{};
  for (size_t listed = 0; listed < query.per_shard;) {
    const ClientAnswer answer =
        client.Call({.target = absl::StrCat("/v1/audit/archive/", shard.value, "?after=", after.value,
                                            "&limit=", std::min(kPageMax, query.per_shard - listed),
                                            query.verify ? "&verify=true" : ""),
                     .timeout = absl::Seconds(90),
                     .server_deadline = absl::Seconds(30)});
    if (answer.http_status == 409 || (answer.http_status == 404 && shard == ShardId{}))
      return absl::UnimplementedError("this needs format level 13: finish the upgrade first");
    const absl::StatusOr<boost::json::object> page = ReadObject(answer);
    if (!page.ok()) return page.status();
    const size_t before = listed;
    for (const boost::json::object& item : JsonObjects(*page, "segments")) {
      std::string bytes;
      const std::optional<SegmentRecord> record =
          absl::Base64Unescape(JsonText(item, "record"), &bytes) ? DecodeSegmentRecord(bytes) : std::nullopt;
      if (!record.has_value() || record->through <= after)
        return absl::InternalError("the node returned a malformed list of segments");
      segments->push_back({shard, *record, JsonText(item, "object"), JsonText(item, "error")});
      after = record->through;
      ++listed;
    }
    if (!JsonTrue(*page, "has_more") || listed == before) break;
  }
  return absl::OkStatus();
}

}  // namespace

absl::StatusOr<std::vector<ClusterSegment>> ListClusterSegments(Client& client, const SegmentQuery& query) {
  std::vector<ClusterSegment> segments;
  for (ShardId shard; shard.value < limits::kShardsMax; ++shard.value) {
    absl::Status listed = ListSegmentsOfShard(client, shard, query, &segments);
    if (absl::IsNotFound(listed)) break;
    if (!listed.ok()) return listed;
  }
  return segments;
}

absl::StatusOr<std::vector<ClusterSegment>> VerifyNextSegments(Client& client,
                                                               const std::string& position_path) {
  SegmentQuery query{.verify = true, .per_shard = 64};
  std::ifstream saved(position_path);
  for (ShardId shard; saved >> shard.value;) saved >> query.after[shard].value;
  absl::StatusOr<std::vector<ClusterSegment>> segments = ListClusterSegments(client, query);
  if (!segments.ok()) return segments;
  std::map<ShardId, size_t> counts;
  std::string positions;  // a shard that has reached its end is left out, and so begins again
  for (const ClusterSegment& segment : *segments) {
    if (!segment.error.empty()) return segments;
    if (++counts[segment.shard] == query.per_shard)
      absl::StrAppend(&positions, segment.shard.value, " ", segment.record.through.value, "\n");
  }
  if (positions.empty() && query.after.empty()) return segments;
  if (absl::Status written = ReplaceFile(position_path, positions, 0600); !written.ok()) return written;
  return segments;
}

}  // namespace paxledger::backup
