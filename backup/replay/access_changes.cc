#include "backup/replay/access_changes.h"

#include <memory>
#include <optional>
#include <utility>

#include "absl/strings/str_cat.h"
#include "backup/replay/replayed_ledgers.h"
#include "backup/replay/replayer.h"
#include "services/auth/access_list.h"

namespace paxledger::backup {

namespace {

constexpr ShardId kAccessShard{0};

AccessList ReadAccessList(Replayer& replayed) {
  AccessList list;
  for (const AccountLine& row : AccountsOf(replayed, "!access")) {
    if (row.id != "head" && !row.id.starts_with(kRowsOfKeys) && !row.id.starts_with(kRowsOfRefusals))
      continue;
    if (std::optional<AccessChange> change = DecodeAccessChange(row.account.spec.metadata))
      list.Take(*std::move(change));
  }
  return list;
}

std::vector<LostChange> CompareAccess(const AccessList& restored, const AccessList& latest) {
  std::vector<LostChange> lost;
  for (const auto& [name, key] : latest.keys) {
    const auto found = restored.keys.find(name);
    const KeyRecord* earlier =
        found == restored.keys.end() || found->second.revoked_at_us != 0 ? nullptr : &found->second;
    if (earlier == nullptr) {
      if (key.revoked_at_us == 0) lost.push_back({"created", name, "the key is missing: create it again"});
    } else if (key.revoked_at_us != 0 || key.made_at_us != earlier->made_at_us) {
      lost.push_back({"revoked", name, "the key works again: revoke it"});
      if (key.revoked_at_us == 0)
        lost.push_back({"created", name, "a new key had this name: create it again"});
    } else if (key != *earlier) {
      lost.push_back({"rotated", name, "only the old secret works: rotate the key"});
    }
  }
  for (const auto& [name, block] : latest.refusals) {
    const auto found = restored.refusals.find(name);
    if (found != restored.refusals.end() && found->second == block) continue;
    lost.push_back({"token_block", absl::StrCat(block.issuer, " ", block.claim, "=", block.value),
                    "the block was added or changed: repeat that"});
  }
  return lost;
}

}  // namespace

absl::StatusOr<std::vector<LostChange>> FindLostAccessChanges(const BackupSource& source,
                                                              const BackupListing& listing, int64_t after_us,
                                                              const Workspace& workspace) {
  const absl::StatusOr<Cut> cut = NewestCut(*source.store, listing, source.identities);
  if (!cut.ok()) return cut.status();
  ReplayerOptions options = ToolOptions(listing, workspace.data_dir(), workspace);
  options.hosted = {kAccessShard};
  const absl::StatusOr<std::unique_ptr<Replayer>> replayer = Replayer::Open(std::move(options));
  if (!replayer.ok()) return replayer.status();
  std::optional<AccessList> restored;
  const auto note = [&](const CopiedEntry& entry) {
    if (entry.shard == kAccessShard && !restored.has_value() && entry.mark.clock_us > after_us)
      restored = ReadAccessList(**replayer);
  };
  absl::Status replayed =
      (*replayer)->Replay({source, listing, listing.from, cut->shards}, {.before_entry = note});
  if (!replayed.ok()) return replayed;
  (*replayer)->Finish();
  const AccessList latest = ReadAccessList(**replayer);
  return CompareAccess(restored.value_or(latest), latest);
}

}  // namespace paxledger::backup
