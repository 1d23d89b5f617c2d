#include "ops/ledgerctl/backup/https_journal_source.h"

#include <utility>

#include "absl/strings/str_cat.h"
#include "absl/time/time.h"
#include "base/status/cause.h"
#include "clients/cpp/src/requests.h"
#include "ops/ledgerctl/cli/connection.h"
#include "ops/ledgerctl/cli/json_read.h"
#include "ops/ledgerctl/cli/node_status.h"

namespace paxledger {
namespace {

constexpr int kPageEntries = 1000;

}  // namespace

absl::Status HttpsJournalSource::FindEndpoints() {
  if (data_centre_.empty()) {
    for (size_t i = 0; i < client_->endpoints(); ++i) endpoints_.push_back(i);
    return absl::OkStatus();
  }
  const std::vector<NodeStatus> nodes = ReadNodeStatuses(*client_, {});
  absl::Status failure = absl::OkStatus();
  for (size_t i = 0; i < nodes.size(); ++i) {
    if (!nodes[i].failure.ok()) failure = nodes[i].failure;
    if (nodes[i].failure.ok() && nodes[i].data_centre == data_centre_) endpoints_.push_back(i);
  }
  if (!endpoints_.empty()) return absl::OkStatus();
  if (!failure.ok())
    return absl::UnavailableError(
        absl::StrCat("no node in data centre ", data_centre_, " responds: ", failure.message()));
  return absl::InvalidArgumentError(absl::StrCat("none of the endpoints is in data centre ", data_centre_));
}

absl::StatusOr<std::string> HttpsJournalSource::Get(const std::string& target) {
  if (endpoints_.empty()) {
    if (absl::Status found = FindEndpoints(); !found.ok()) return found;
  }
  const ClientAnswer answer = client_->Call({.target = target,
                                             .timeout = absl::Seconds(30),
                                             .server_deadline = absl::Seconds(20),
                                             .only = endpoints_[next_ % endpoints_.size()]});
  if (absl::Status status = AnswerStatus(answer); !status.ok())
    return ProblemCode(answer.body) == "archive_unavailable" ? WithCause(status, Cause::kArchiveUnavailable)
                                                             : status;
  return answer.body;
}

absl::StatusOr<std::string> HttpsJournalSource::ReadPage(ShardId shard, LogIndex from) {
  return Get(absl::StrCat("/v1/audit/journal/", shard.value, "?from=", from.value, "&limit=", kPageEntries));
}

absl::StatusOr<std::string> HttpsJournalSource::ReadTreeHeads() { return Get("/v1/audit/tree-heads"); }

// An older release does not have this operation. The copier then reads a page of every shard.
std::map<ShardId, LogIndex> HttpsJournalSource::ReadJournalEnds() {
  const absl::StatusOr<boost::json::object> body = ParseJsonObject(Get("/v1/audit/journal").value_or(""));
  std::map<ShardId, LogIndex> ends;
  if (!body.ok()) return ends;
  for (const boost::json::value& end : JsonArray(*body, "data")) {
    if (!end.is_object()) continue;
    ends.emplace(ShardId{static_cast<uint32_t>(JsonInteger(end.get_object(), "shard"))},
                 LogIndex{static_cast<uint64_t>(JsonInteger(end.get_object(), "applied"))});
  }
  return ends;
}

absl::StatusOr<BooksId> HttpsJournalSource::ReadBooks() {
  absl::Status failure = absl::UnavailableError("no data centre responds");
  for (const NodeStatus& node : ReadNodeStatuses(*client_, {})) {
    if (!node.failure.ok()) failure = node.failure;
    if (node.failure.ok()) return node.books.id.empty() ? BooksId{node.cluster_id, 0} : node.books;
  }
  return failure;
}

void HttpsJournalSource::TakeAnother() { ++next_; }

std::optional<backup::JournalSource::Hearsay> HttpsJournalSource::AskAll(ShardId shard,
                                                                         const backup::Mark& last) {
  std::vector<uint64_t> indexes(shard.value + 1, 0);
  indexes.back() = last.index.value;
  std::optional<Hearsay> hearsay;
  for (const NodeStatus& node : ReadNodeStatuses(*client_, indexes)) {
    if (!node.failure.ok() || !node.has_quorum || shard.value >= node.shards.size()) continue;
    const NodeStatus::Shard& said = node.shards[shard.value];
    if (!said.hosted) continue;
    if (!hearsay.has_value()) hearsay.emplace();
    hearsay->heard |= said.highest_seen >= last.index.value;
    hearsay->same |= said.digests_at.has_value() && said.digests_at->journal_hash == last.chain.hex();
  }
  return hearsay;
}

}  // namespace paxledger
