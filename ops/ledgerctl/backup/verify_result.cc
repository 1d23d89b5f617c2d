#include "ops/ledgerctl/backup/verify_result.h"

#include <utility>

#include "absl/strings/str_cat.h"
#include "absl/time/time.h"
#include "audit/proof/signing.h"
#include "audit/report/text.h"
#include "base/bytes.h"
#include "base/json/json_fields.h"
#include "ops/ledgerctl/cli/table.h"
#include "ops/ledgerctl/cli/terminal.h"

namespace paxledger {
namespace {

std::string MibRoundedUp(uint64_t bytes) { return Grouped((bytes + (1 << 20) - 1) >> 20); }

void PrintIncremental(const IncrementalResult& run) {
  Say("new since the last run: %s entries\n", Grouped(run.new_entries));
  Say("read again: %s of %s MiB of older data\n", MibRoundedUp(run.reread_bytes),
      MibRoundedUp(run.stored_bytes));
  for (const std::string& damage : run.snapshot_damage)
    Say("warning: the last snapshot was damaged: %s\n", damage);
  if (!run.snapshot.empty())
    Say("snapshot: %s, %s MiB uploaded\n", run.snapshot, MibRoundedUp(run.uploaded_bytes));
}

}  // namespace

void VerifyResult::AddIncomplete(std::string finding) {
  findings.push_back(std::move(finding));
  if (passed()) verdict = "incomplete";
}

std::string VerifyResultJson(const VerifyResult& result, const std::string& cluster_id) {
  std::string json;
  {
    JsonFields to(&json);
    to.Text("cluster_id", cluster_id)
        .Text("at", audit::TimeText(result.at_us))
        .Text("books_until", audit::TimeText(result.until_us))
        .Text("verdict", result.verdict)
        .Number("entries", result.entries)
        .Number("transfers", result.transfers)
        .Number("states_compared", result.states)
        .Number("tree_heads_compared", result.heads)
        .Number("seconds", static_cast<int64_t>(result.seconds))
        .TextList("findings", result.findings);
    if (const std::optional<IncrementalResult>& run = result.incremental; run.has_value()) {
      to.Number("new_entries", run->new_entries)
          .Number("reread_bytes", run->reread_bytes)
          .Number("stored_bytes", run->stored_bytes)
          .TextOrNull("snapshot", run->snapshot)
          .Number("uploaded_bytes", run->uploaded_bytes)
          .TextList("snapshot_damage", run->snapshot_damage);
    }
  }
  return json;
}

void PrintVerifyResult(const VerifyResult& result) {
  for (const std::string& finding : result.findings) Say("finding: %s\n", finding);
  Say("restored: %s entries, %s transfers\n", Grouped(result.entries), Grouped(result.transfers));
  if (result.last_entry_us > 0) {
    Say("newest restored entry: %s\n", audit::TimeText(result.last_entry_us));
    Say("guaranteed complete up to: %s\n", audit::TimeText(result.until_us));
  }
  Say("compared with %s state digests from the replicas, and %s signed tree heads\n", Grouped(result.states),
      Grouped(result.heads));
  if (result.incremental.has_value()) PrintIncremental(*result.incremental);
  Say("%s in %.0f s\n", result.passed() ? "PASSED" : "FAILED", result.seconds);
}

absl::Status StoreVerifyResult(backup::Store& store, const std::string& cluster_id,
                               const VerifyResult& result, const std::string& key_path) {
  const std::string json = VerifyResultJson(result, cluster_id);
  std::string record;
  {
    JsonFields to(&record);
    to.Json("drill", json);
    if (!key_path.empty()) {
      const absl::StatusOr<audit::SigningKey> key = audit::SigningKey::ReadOrMake(key_path);
      if (!key.ok()) return key.status();
      to.Text("signature", ToHex(key->Sign(absl::StrCat("paxledger drill 1\n", json))))
          .Text("public_key", key->public_key().pem());
    }
  }
  // With microseconds, so that two runs in one second do not use the same name.
  const std::string time =
      absl::FormatTime("%Y%m%dT%H%M%E6SZ", absl::FromUnixMicros(result.at_us), absl::UTCTimeZone());
  return store.Put(absl::StrCat(cluster_id, "/drills/", time, ".json"), record);
}

}  // namespace paxledger
