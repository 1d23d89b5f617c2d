#include "backup/verify/replay_check.h"

#include "absl/strings/str_cat.h"
#include "base/json/json_objects.h"
#include "base/text/hex.h"

namespace paxledger::backup {
namespace {

constexpr size_t kFindingsMax = 100;

}  // namespace

absl::Status ReplayCheck::ReadHeads(const Slice& slice) {
  if (slice.tree_heads.empty()) return absl::OkStatus();
  const absl::StatusOr<boost::json::object> heads = ParseJsonObject(slice.tree_heads);
  if (!heads.ok()) return absl::DataLossError("its tree heads cannot be read");
  for (const boost::json::value& value : JsonArray(*heads, "data")) {
    if (!value.is_object()) continue;
    const boost::json::object& head = value.get_object();
    const ShardId shard{static_cast<uint32_t>(JsonInteger(head, "shard"))};
    if (shard.value >= replayer_->shards()) continue;
    const LogIndex index{static_cast<uint64_t>(JsonInteger(head, "log_index"))};
    const merkle::Tree tree{static_cast<uint64_t>(JsonInteger(head, "tree_size")),
                            Digest::FromRaw(FromHex(JsonText(head, "root")))};
    heads_[shard][index] = tree;
    CompareHeads(shard);
  }
  return absl::OkStatus();
}

ReplayHooks ReplayCheck::HooksFor(Replayer& replayer) {
  replayer_ = &replayer;
  return {.before_slice = [this](const Slice& slice) { return ReadHeads(slice); },
          .after_entry = [this](const CopiedEntry& entry) { AfterEntry(entry); },
          .on_difference =
              [this](const CopiedEntry& entry) {
                AddDifference(entry.shard, "the restored accounts",
                              "those of the replica that was backed up");
              }};
}

void ReplayCheck::AfterEntry(const CopiedEntry& entry) {
  if (!entry.state.none()) ++result_.states;
  if (heads_.contains(entry.shard)) CompareHeads(entry.shard);
  ++result_.entries;
  ++progress_.done;
  progress_.problems = result_.findings.size();
  workspace_.show_progress(progress_);
}

void ReplayCheck::CompareHeads(ShardId shard) {
  std::map<LogIndex, merkle::Tree>& heads = heads_[shard];
  const LogIndex applied = replayer_->machine(shard).applied();
  while (!heads.empty() && heads.begin()->first <= applied) {
    if (heads.begin()->first == applied) {
      ShardMachine& machine = replayer_->machine(shard);
      const absl::StatusOr<Digest> root =
          merkle::Root([&machine](uint32_t level, uint64_t number) { return machine.Subtree(level, number); },
                       machine.tree_size());
      ++result_.heads;
      if (!root.ok() || merkle::Tree{machine.tree_size(), *root} != heads.begin()->second)
        AddDifference(shard, "the restored transfers", "those that the data centre signed");
    }
    heads.erase(heads.begin());
  }
  if (heads.empty()) heads_.erase(shard);
}

void ReplayCheck::AddDifference(ShardId shard, const char* what, const char* who) {
  result_.verdict = "fail";
  // What went wrong once goes on being wrong.
  if (result_.findings.size() >= kFindingsMax) return;
  result_.findings.push_back(absl::StrCat("shard ", shard.value, ", entry ",
                                          replayer_->machine(shard).applied().value, ": ", what,
                                          " differ from ", who));
}

}  // namespace paxledger::backup
