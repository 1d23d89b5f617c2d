#include "warehouse/follower/source.h"

#include <utility>

#include "absl/strings/str_cat.h"
#include "base/digest.h"
#include "base/json/json_objects.h"
#include "txn/shard/journal/pages.h"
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

Origin OriginOf(BooksId books, uint32_t shard_count, const boost::json::object& ledger) {
  const std::string stored = StoredName(ledger, shard_count);
  return {std::move(books), stored, shard_count, ShardsOfLedger(stored, shard_count)};
}

absl::StatusOr<bool> JournalSource::HasEntry(ShardId shard, LogIndex index, std::string_view sha256,
                                             const BooksCut* restore) {
  if (index == LogIndex{}) return true;
  if (restore != nullptr && index > restore->last.at(shard.value)) return false;
  const absl::StatusOr<std::string> entry = ReadEntry(shard, index);
  if (!entry.ok()) return entry.status();
  return Sha256(*entry).hex() == sha256;
}

absl::StatusOr<std::string> JournalSource::ReadEntry(ShardId shard, LogIndex index) {
  const absl::StatusOr<std::string> bytes = ReadJournal(shard, index, 1);
  if (!bytes.ok()) return bytes.status();
  const absl::StatusOr<JournalPage> page = ParseJournalPage(*bytes);
  if (!page.ok()) return page.status();
  if (!page->entries.empty()) return std::string(page->entries.front().value);
  UseAnotherNode();
  return absl::UnavailableError(absl::StrCat("the command needs entry ", index.value, " of shard ",
                                             shard.value, ", but the node's journal ends at ",
                                             page->head.applied.value));
}

}  // namespace paxledger::warehouse
