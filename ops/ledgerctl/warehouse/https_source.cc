#include "ops/ledgerctl/warehouse/https_source.h"

#include <algorithm>
#include <vector>

#include "absl/strings/str_cat.h"
#include "base/json/json_member.h"
#include "base/text/fields.h"
#include "base/text/url_encode.h"
#include "ops/ledgerctl/cli/connection.h"
#include "ops/ledgerctl/cli/json_read.h"
#include "ops/ledgerctl/cli/node_status.h"

namespace paxledger::warehouse {

ClientAnswer HttpsSource::Get(std::string target) {
  ClientAnswer answer =
      client_.Call({.target = std::move(target), .server_deadline = absl::Seconds(10), .prefer = endpoint_});
  if (answer.failure.ok()) endpoint_ = answer.endpoint;
  return answer;
}

absl::StatusOr<std::string> HttpsSource::BodyOf(ClientAnswer answer) {
  absl::Status status = AnswerStatus(answer);
  if (answer.http_status == 429 || answer.http_status >= 500) return absl::UnavailableError(status.message());
  if (answer.http_status == 403) {
    return absl::PermissionDeniedError(absl::StrCat(
        status.message(), ". This command needs a key with the role auditor and access to all ledgers"));
  }
  if (!status.ok()) return status;
  return std::move(answer.body);
}

absl::StatusOr<boost::json::object> HttpsSource::GetObject(std::string target) {
  const absl::StatusOr<std::string> body = GetBody(std::move(target));
  if (!body.ok()) return body.status();
  return ParseJsonObject(*body);
}

absl::StatusOr<JournalSource::Cluster> HttpsSource::ReadCluster() {
  const absl::StatusOr<std::string> body = GetBody("/v1/audit/status");
  if (!body.ok()) return body.status();
  const absl::StatusOr<NodeStatus> status = ParseNodeStatus(*body);
  if (!status.ok()) return status.status();
  if (status->shards.empty()) return absl::UnavailableError("the node has no shards yet");
  return Cluster{status->cluster_id, status->books.id.empty() ? BooksId{status->cluster_id} : status->books,
                 static_cast<uint32_t>(status->shards.size())};
}

// Before a node proves that its tree extends another, it catches up with a majority. Unlike a snapshot read, that writes nothing.
absl::StatusOr<LogIndex> HttpsSource::CatchUp(ShardId shard) {
  const absl::StatusOr<boost::json::object> heads =
      GetObject(absl::StrCat("/v1/audit/tree-heads?shard=", shard.value));
  if (!heads.ok()) return heads.status();
  const std::vector<boost::json::object> data = JsonObjects(*heads, "data");
  if (data.empty())
    return absl::UnavailableError(absl::StrCat("the node shows no tree head of shard ", shard.value));
  ClientAnswer answer =
      Get(absl::StrCat("/v1/audit/tree-heads/consistency?shard=", shard.value,
                       "&from=", std::max<int64_t>(JsonInteger(data.front(), "tree_size"), 1)));
  // The tree is still empty.
  if (answer.http_status == 400)
    return LogIndex{static_cast<uint64_t>(JsonInteger(data.front(), "log_index"))};
  const absl::StatusOr<std::string> body = BodyOf(std::move(answer));
  if (!body.ok()) return body.status();
  const absl::StatusOr<boost::json::object> proof = ParseJsonObject(*body);
  if (!proof.ok()) return proof.status();
  return LogIndex{static_cast<uint64_t>(JsonInteger(JsonObject(*proof, "head"), "log_index"))};
}

absl::StatusOr<Origin> HttpsSource::ReadOrigin() {
  absl::StatusOr<Cluster> cluster = ReadCluster();
  if (!cluster.ok()) return cluster.status();
  const absl::StatusOr<boost::json::object> ledger = GetObject("/v1/ledgers/" + UrlEncode(ledger_));
  if (absl::IsNotFound(ledger.status()))
    return absl::NotFoundError(absl::StrCat("there is no ledger named ", ledger_));
  if (!ledger.ok()) return ledger.status();
  return OriginOf(std::move(cluster->books), cluster->shard_count, *ledger);
}

absl::StatusOr<LogTime> HttpsSource::ReadMoment() {
  const absl::StatusOr<boost::json::object> page =
      GetObject(absl::StrCat("/v1/ledgers/", UrlEncode(ledger_), "/trial-balance/accounts?limit=1"));
  if (!page.ok()) return page.status();
  return LogTime{ParseTime(JsonText(*page, "at")).value_or(0)};
}

absl::StatusOr<std::string> HttpsSource::ReadJournal(ShardId shard, LogIndex from, size_t entries) {
  return GetBody(absl::StrCat("/v1/audit/journal/", shard.value, "?from=", from.value, "&limit=", entries));
}

void HttpsSource::UseAnotherNode() { endpoint_ = (endpoint_ + 1) % client_.endpoints(); }

absl::StatusOr<std::string> HttpsSource::ReadAccounts(ShardId shard, std::string_view after) {
  return GetBody(absl::StrCat("/v1/audit/accounts/", shard.value, "?limit=1000",
                              after.empty() ? "" : "&after=", UrlEncode(after)));
}

absl::StatusOr<TransactionFate> HttpsSource::ReadFate(const LedgerKey& key) {
  using enum TransactionFate::Kind;
  // The cluster's own transactions, such as expiries, cannot be read. They post no statement lines.
  if (key.id.starts_with('!')) return TransactionFate{kNotFound, {}};
  const absl::StatusOr<boost::json::object> read =
      GetObject(absl::StrCat("/v1/ledgers/", UrlEncode(key.ledger), "/transactions/", UrlEncode(key.id)));
  if (absl::IsNotFound(read.status())) return TransactionFate{kNotFound, {}};
  if (!read.ok()) return read.status();
  if (const std::optional<int64_t> at = ParseTime(JsonText(*read, "committed_at")))
    return TransactionFate{kCommitted, LogTime{*at}};
  return TransactionFate{JsonText(*read, "status") == "in_doubt" ? kInDoubt : kNotCommitted, {}};
}

absl::StatusOr<std::map<std::string, std::string>> HttpsSource::ReadOriginals(const LedgerKey& key) {
  const absl::StatusOr<std::string> body =
      GetBody(absl::StrCat("/v1/ledgers/", UrlEncode(key.ledger), "/transactions/", UrlEncode(key.id)));
  std::map<std::string, std::string> originals;
  if (absl::IsNotFound(body.status())) return originals;
  if (!body.ok()) return body.status();
  JsonDocument document;  // it keeps the numbers in metadata exact
  if (absl::Status parsed = document.ParseRecord(*body); !parsed.ok()) return parsed;
  const std::optional<JsonValue> transfers = JsonMember(document.root(), "transfers");
  if (!transfers.has_value()) return originals;
  for (const JsonValue transfer : *transfers) {
    if (const std::optional<JsonValue> original = JsonMember(transfer, "original"))
      originals.emplace(JsonMemberText(transfer, "id"), original->raw());
  }
  return originals;
}

absl::StatusOr<boost::json::object> HttpsSource::ReadTreeProof(ShardId shard, uint64_t size) {
  absl::StatusOr<boost::json::object> read = GetObject(
      size == 0 ? absl::StrCat("/v1/audit/tree-heads?shard=", shard.value)
                : absl::StrCat("/v1/audit/tree-heads/consistency?shard=", shard.value, "&from=", size));
  // After a failover, the next node's tree may still be smaller.
  if (absl::IsFailedPrecondition(read.status())) return absl::UnavailableError(read.status().message());
  if (!read.ok()) return read.status();
  const boost::json::array& heads = JsonArray(*read, "data");
  return boost::json::object{{"shard", shard.value},
                             {"size", size},
                             {"path", JsonArray(*read, "path")},
                             {"head", heads.empty() ? (*read)["head"] : heads.front()},
                             {"public_key", JsonText(*read, "public_key")}};
}

}  // namespace paxledger::warehouse
