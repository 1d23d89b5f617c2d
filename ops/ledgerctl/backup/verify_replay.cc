#include "ops/ledgerctl/backup/verify_replay.h"

#include "absl/strings/str_cat.h"
#include "base/text/hex.h"
#include "ops/ledgerctl/cli/json_read.h"

namespace paxledger {
namespace {

constexpr size_t kFindingsMax = 100;

}  // namespace

absl::Status ComparingReplay::Begin(const backup::Slice& slice) {
  if (slice.tree_heads.empty()) return absl::OkStatus();
  const absl::StatusOr<boost::json::object> heads = ParseJsonObject(slice.tree_heads);
  if (!heads.ok()) return absl::DataLossError("its tree heads cannot be read");
  for (const boost::json::value& value : JsonArray(*heads, "data")) {
    if (!value.is_object()) continue;
    const boost::json::object& head = value.get_object();
    const ShardId shard{static_cast<uint32_t>(JsonInteger(head, "shard"))};
    if (shard.value >= shards_) continue;
    const LogIndex index{static_cast<uint64_t>(JsonInteger(head, "log_index"))};
    const merkle::Tree tree{static_cast<uint64_t>(JsonInteger(head, "tree_size")),
                            Digest::FromRaw(FromHex(JsonText(head, "root")))};
    heads_[shard][index] = tree;
    CompareHeads(shard);
  }
  return absl::OkStatus();
}

absl::Status ComparingReplay::Take(const backup::CopiedEntry& entry) {
  if (absl::Status added = books_->Add(entry.shard, entry.value); !added.ok()) return added;
  if (!entry.state.none()) {
    ++result_.states;
    if (entry.state != books_->StateOf(entry.shard))
      AddDifference(entry.shard, "the restored accounts", "those of the replica that was backed up");
  }
  if (heads_.contains(entry.shard)) CompareHeads(entry.shard);
  ++result_.entries;
  progress_.Show({++replayed_, result_.findings.size(), 0});
  return absl::OkStatus();
}

void ComparingReplay::CompareHeads(ShardId shard) {
  std::map<LogIndex, merkle::Tree>& heads = heads_[shard];
  const LogIndex applied = books_->applied(shard);
  while (!heads.empty() && heads.begin()->first <= applied) {
    if (heads.begin()->first == applied) {
      const absl::StatusOr<merkle::Tree> tree = books_->TreeOf(shard);
      ++result_.heads;
      if (!tree.ok() || *tree != heads.begin()->second)
        AddDifference(shard, "the restored transfers", "those that the data centre signed");
    }
    heads.erase(heads.begin());
  }
  if (heads.empty()) heads_.erase(shard);
}

void ComparingReplay::AddDifference(ShardId shard, const char* what, const char* who) {
  result_.verdict = "fail";
  // What went wrong once goes on being wrong.
  if (result_.findings.size() >= kFindingsMax) return;
  result_.findings.push_back(absl::StrCat("shard ", shard.value, ", entry ", books_->applied(shard).value,
                                          ": ", what, " differ from ", who));
}

}  // namespace paxledger
