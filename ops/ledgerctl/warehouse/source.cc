#include "ops/ledgerctl/warehouse/source.h"

#include "absl/strings/str_cat.h"
#include "base/text/fields.h"
#include "ops/ledgerctl/cli/connection.h"
#include "ops/ledgerctl/cli/json_read.h"
#include "ops/ledgerctl/cli/node_status.h"
#include "ops/ledgerctl/warehouse/journal_page.h"
#include "txn/shard/ledger_entry.h"
#include "txn/shard/placement.h"

namespace paxledger::warehouse {
namespace {

std::string StoredName(const boost::json::object& ledger, uint32_t shards) {
  std::string name = JsonText(ledger, "id");
  if (JsonText(ledger, "placement") != "together") return name;
  const ShardId shard = ledger.contains("shard")
                            ? ShardId{static_cast<uint32_t>(JsonInteger(ledger, "shard"))}
                            : HashedShardOfLedger(name, shards);
  if (JsonTrue(ledger, "sandbox")) absl::StrAppend(&name, "!", JsonInteger(ledger, "generation"));
  return NameOnShard(name, shard);
}

}  // namespace

ClientAnswer Source::Get(std::string target) {
  ClientAnswer answer =
      client_.Call({.target = std::move(target), .server_deadline = absl::Seconds(10), .prefer = endpoint_});
  if (answer.failure.ok()) endpoint_ = answer.endpoint;
  return answer;
}

absl::StatusOr<std::string> Source::GetBody(std::string target) {
  ClientAnswer answer = Get(std::move(target));
  absl::Status status = AnswerStatus(answer);
  if (answer.http_status == 429 || answer.http_status >= 500) return absl::UnavailableError(status.message());
  if (answer.http_status == 403) {
    return absl::PermissionDeniedError(absl::StrCat(
        status.message(), ". An export needs a key with the role auditor and access to all ledgers"));
  }
  if (!status.ok()) return status;
  return std::move(answer.body);
}

absl::StatusOr<boost::json::object> Source::GetObject(std::string target) {
  const absl::StatusOr<std::string> body = GetBody(std::move(target));
  if (!body.ok()) return body.status();
  return ParseJsonObject(*body);
}

absl::StatusOr<Origin> Source::ReadOrigin() {
  const absl::StatusOr<std::string> body = GetBody("/v1/audit/status");
  if (!body.ok()) return body.status();
  const absl::StatusOr<NodeStatus> status = ParseNodeStatus(*body);
  if (!status.ok()) return status.status();
  if (status->shards.empty()) return absl::UnavailableError("the node has no shards yet");
  const absl::StatusOr<boost::json::object> ledger = GetObject("/v1/ledgers/" + UrlEncode(ledger_));
  if (absl::IsNotFound(ledger.status()))
    return absl::NotFoundError(absl::StrCat("there is no ledger named ", ledger_));
  if (!ledger.ok()) return ledger.status();
  Origin origin;
  origin.books = status->books.id.empty() ? BooksId{status->cluster_id} : status->books;
  origin.shard_count = static_cast<uint32_t>(status->shards.size());
  origin.stored_ledger = StoredName(*ledger, origin.shard_count);
  origin.shards = ShardsOfLedger(origin.stored_ledger, origin.shard_count);
  return origin;
}

absl::StatusOr<LogTime> Source::ReadMoment() {
  const absl::StatusOr<boost::json::object> page =
      GetObject(absl::StrCat("/v1/ledgers/", UrlEncode(ledger_), "/trial-balance/accounts?limit=1"));
  if (!page.ok()) return page.status();
  return LogTime{ParseTime(JsonText(*page, "at")).value_or(0)};
}

absl::StatusOr<std::string> Source::ReadJournal(ShardId shard, LogIndex from, size_t entries) {
  return GetBody(absl::StrCat("/v1/audit/journal/", shard.value, "?from=", from.value, "&limit=", entries));
}

absl::StatusOr<std::string> Source::ReadEntry(ShardId shard, LogIndex index) {
  const absl::StatusOr<std::string> bytes = ReadJournal(shard, index, 1);
  if (!bytes.ok()) return bytes.status();
  const absl::StatusOr<JournalPage> page = ParseJournalPage(*bytes);
  if (!page.ok()) return page.status();
  if (!page->entries.empty()) return std::string(page->entries.front().value);
  endpoint_ = (endpoint_ + 1) % client_.endpoints();
  return absl::UnavailableError(absl::StrCat("the export needs entry ", index.value, " of shard ",
                                             shard.value, ", but the node's journal ends at ",
                                             page->applied.value));
}

absl::StatusOr<std::string> Source::ReadAccounts(ShardId shard, std::string_view after) {
  return GetBody(absl::StrCat("/v1/audit/accounts/", shard.value, "?limit=1000",
                              after.empty() ? "" : "&after=", UrlEncode(after)));
}

absl::StatusOr<TransactionFate> Source::ReadFate(const LedgerKey& key) {
  using enum TransactionFate::Kind;
  // The cluster's own transactions, such as expiries, cannot be read. They post no statement lines.
  if (key.id.starts_with('!')) return TransactionFate{kNotFound, {}};
  const absl::StatusOr<boost::json::object> read = GetObject(
      absl::StrCat("/v1/ledgers/", UrlEncode(ClientsName(key.ledger)), "/transactions/", UrlEncode(key.id)));
  if (absl::IsNotFound(read.status())) return TransactionFate{kNotFound, {}};
  if (!read.ok()) return read.status();
  if (const std::optional<int64_t> at = ParseTime(JsonText(*read, "committed_at")))
    return TransactionFate{kCommitted, LogTime{*at}};
  return TransactionFate{JsonText(*read, "status") == "in_doubt" ? kInDoubt : kNotCommitted, {}};
}

absl::StatusOr<boost::json::object> Source::ReadTreeProof(ShardId shard, uint64_t size) {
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
