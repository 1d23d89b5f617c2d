#include "services/jobs/settings_store.h"

#include <optional>
#include <utility>

#include "absl/strings/str_cat.h"
#include "base/json/json_fields.h"
#include "base/json/json_member.h"
#include "base/text/fields.h"

namespace paxledger {
namespace {

std::string RowOf(const LedgerKey& account) {
  return HashedRowId(HashedRowId("rec:s:", account.ledger) + ":", account.id);
}
std::string PartsOf(std::string_view document) { return absl::StrCat("rec:b:", ToAbsl(document), ":"); }

}  // namespace

Task<absl::StatusOr<StoredSettings>> ReadStoredSettings(SystemRows& rows, LedgerKey account,
                                                        Deadline deadline) {
  const absl::StatusOr<SystemRow<std::string>> row =
      co_await rows.Get(RowOf(account), deadline, ReadMode::kStrong);
  if (!row.ok()) co_return row.status();
  if (row->version == 0) co_return StoredSettings();
  const std::string text = row->value.value_or("");
  JsonDocument head;
  if (!head.Parse(text).ok()) co_return DamagedRowError(row->id);
  const std::string document(JsonMemberText(head.root(), "document"));
  absl::StatusOr<std::string> json = co_await rows.GetBlob(PartsOf(document), deadline);
  if (!json.ok()) co_return json.status();
  if (HashedRowId("", *json) != document) co_return DamagedRowError(row->id);
  co_return StoredSettings{row->version, *std::move(json), std::string(JsonMemberText(head.root(), "by")),
                           static_cast<int64_t>(ParseUint64(JsonMemberText(head.root(), "at")).value_or(0))};
}

Task<absl::StatusOr<bool>> WriteStoredSettings(SystemRows& rows, LedgerKey account, StoredSettings settings,
                                               Deadline deadline) {
  const std::string document = HashedRowId("", settings.json);
  const absl::Status stored = co_await rows.PutBlob(PartsOf(document), std::move(settings.json), deadline);
  if (!stored.ok()) co_return stored;
  std::string head;
  JsonFields(&head)
      .Text("ledger", account.ledger)
      .Text("account", account.id)
      .Text("document", document)
      .Text("by", settings.changed_by)
      .Number("at", settings.changed_at_us);
  absl::StatusOr<bool> written =
      co_await rows.Put(RowOf(account), settings.version, std::move(head), deadline);
  co_return written;
}

}  // namespace paxledger
