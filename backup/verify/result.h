#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "absl/status/status.h"
#include "object_store/object_store.h"

namespace paxledger::backup {

inline constexpr char kHoleFinding[] =
    "entries that were backed up are missing from the store: run `ledgerctl backup status` to see which";

/// The part of a result that only a run with --state has.
struct IncrementalResult {
  uint64_t new_entries = 0;
  uint64_t reread_bytes = 0;    // of old journal entries and snapshot files
  uint64_t stored_bytes = 0;    // the same measure, of everything that a complete rotation reads
  uint64_t uploaded_bytes = 0;  // for the snapshot
  std::string snapshot;         // the name of the current snapshot; empty: this run has none
  std::vector<std::string> snapshot_damage;
  std::vector<std::string> archive_objects;  // that the snapshot relies on
  bool archive_checked = false;
};

/// The result of `ledgerctl backup verify`.
struct VerifyResult {
  int64_t at_us = 0;
  int64_t until_us = 0;       // nothing acknowledged up to then is missing; later entries are restored too
  int64_t last_entry_us = 0;  // time of the newest restored entry; 0: none, or the restore failed
  uint64_t entries = 0;       // including those of earlier runs with the same state
  uint64_t transfers = 0;     // likewise
  uint64_t states = 0;        // state digests of replicas that this run compared
  uint64_t heads = 0;         // signed tree heads that this run compared
  std::string verdict = "pass";
  std::vector<std::string> findings;
  double seconds = 0;
  std::optional<IncrementalResult> incremental;

  bool passed() const { return verdict == "pass"; }
  /// Notes something that is missing or unreadable.
  void AddIncomplete(std::string finding);
};

std::string VerifyResultJson(const VerifyResult& result, const std::string& cluster_id);
/// Adds the result to the backup. It is signed unless `key_path` is empty.
[[nodiscard]] absl::Status StoreVerifyResult(ObjectStore& store, const std::string& cluster_id,
                                             const VerifyResult& result, const std::string& key_path);

}  // namespace paxledger::backup
