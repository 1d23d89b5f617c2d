#include "backup/verify/result.h"

#include <utility>

#include "absl/strings/str_cat.h"
#include "absl/time/time.h"
#include "audit/proof/signing.h"
#include "audit/report/text.h"
#include "base/bytes.h"
#include "base/json/json_fields.h"

namespace paxledger::backup {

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
      if (!run->archive_objects.empty())
        to.Number("archive_objects", run->archive_objects.size())
            .Flag("archive_checked", run->archive_checked);
    }
  }
  return json;
}

absl::Status StoreVerifyResult(ObjectStore& store, const std::string& cluster_id, const VerifyResult& result,
                               const std::string& key_path) {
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

}  // namespace paxledger::backup
