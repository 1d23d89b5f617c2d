#include "services/auth/access_store.h"

#include <utility>
#include <vector>

#include "base/json/json_document.h"
#include "base/json/json_fields.h"
#include "base/text/fields.h"

namespace paxledger {

namespace {

constexpr char kHead[] = "head";
constexpr char kRowsOfUses[] = "used:";

std::string EncodeUses(const LastUses& uses) {
  std::string json;
  {
    JsonFields to(&json);
    for (const auto& [number, at_us] : uses) to.Number(std::to_string(number), at_us);
  }
  return json;
}

std::optional<LastUses> DecodeUses(std::string_view json) {
  LastUses uses;
  JsonDocument document;
  if (!document.Parse(json).ok() || !document.root().is_object()) return uses;
  const JsonValue root = document.root();
  for (auto at = root.begin(); at != root.end(); ++at) {
    const auto number = static_cast<uint32_t>(ParseUint64((*at).text()).value_or(0));
    uses[number] = static_cast<int64_t>(ParseUint64((*++at).raw()).value_or(0));
  }
  return uses;
}

}  // namespace

AccessStore::AccessStore(SystemRows& rows, Keyring& keyring, Clock& clock)
    : changes_(rows, EncodeAccessChange, DecodeAccessChange),
      uses_(rows, EncodeUses, DecodeUses),
      keyring_(keyring),
      clock_(clock) {}

Task<absl::StatusOr<AccessStore::Head>> AccessStore::Read(Deadline deadline) {
  const int64_t asked_at_us = clock_.MonotonicMicros();
  absl::StatusOr<SystemRow<AccessChange>> row = co_await changes_.Get(kHead, deadline);
  if (!row.ok()) co_return row.status();
  if (row->is_damaged()) co_return DamagedRowError(kHead);
  Head head{*std::move(row)};
  const std::shared_ptr<const AccessList> had = keyring_.list();
  if (had == nullptr || had->complete_through < head.number()) {
    AccessList list = had == nullptr ? AccessList() : *had;
    if (list.complete_through + 1 < head.number()) {
      absl::Status read = co_await ReadRecords(&list, deadline);
      if (!read.ok()) co_return read;
    }
    Install(std::move(list), head.row.value);
  }
  keyring_.Confirm(asked_at_us);
  head.list = keyring_.list();
  co_return head;
}

Task<absl::Status> AccessStore::ReadRecords(AccessList* list, Deadline deadline) {
  absl::Status damage;
  const auto take = [list, &damage](SystemRow<AccessChange> row) {
    if (!row.value.has_value()) return damage.Update(DamagedRowError(row.id));
    list->Take(*std::move(row.value));
  };
  // The keys last, because they can take longer than the deadline.
  for (const std::string_view table : {kRowsOfRefusals, kRowsOfKeys}) {
    const absl::StatusOr<LogIndex> next =
        co_await changes_.Follow(std::string(table), list->read_until[table], take, deadline);
    if (!next.ok()) co_return next.status();
    list->read_until[table] = *next;
  }
  co_return damage;
}

void AccessStore::Install(AccessList list, const std::optional<AccessChange>& change) {
  if (change.has_value()) {
    list.Take(*change);
    list.complete_through = change->number;
  }
  keyring_.Install(std::make_shared<const AccessList>(std::move(list)));
}

Task<absl::StatusOr<bool>> AccessStore::Append(Head head, std::variant<KeyRecord, TokenRefusal> record,
                                               Deadline deadline) {
  if (const std::optional<AccessChange>& last = head.row.value) {
    const absl::StatusOr<SystemRow<AccessChange>> row = co_await changes_.Get(last->row_id(), deadline);
    if (!row.ok()) co_return row.status();
    if (!row->value.has_value() || row->value->number < last->number) {
      absl::StatusOr<bool> copied = co_await changes_.Put(row->id, row->version, *last, deadline);
      if (!copied.ok() || !*copied) co_return copied;
    }
  }
  const AccessChange next{head.number() + 1, std::move(record)};
  absl::StatusOr<bool> written = co_await changes_.Put(kHead, head.row.version, next, deadline);
  if (written.value_or(false)) Install(*head.list, next);
  co_return written;
}

std::string AccessStore::RowOfUses(std::string_view key) { return HashedRowId(kRowsOfUses, key); }

Task<absl::StatusOr<LastUses>> AccessStore::ReadLastUses(std::string key, Deadline deadline) {
  const absl::StatusOr<SystemRow<LastUses>> row = co_await uses_.Get(RowOfUses(key), deadline);
  if (!row.ok()) co_return row.status();
  co_return row->value.value_or(LastUses());
}

Task<absl::StatusOr<std::map<std::string, LastUses>>> AccessStore::ListLastUses(std::vector<std::string> keys,
                                                                                Deadline deadline) {
  std::vector<std::string> ids(keys.size());
  std::ranges::transform(keys, ids.begin(), RowOfUses);
  const absl::StatusOr<std::vector<SystemRow<LastUses>>> rows =
      co_await uses_.GetMany(std::move(ids), deadline);
  if (!rows.ok()) co_return rows.status();
  std::map<std::string, LastUses> uses;
  for (size_t i = 0; i < keys.size(); ++i) uses[keys[i]] = (*rows)[i].value.value_or(LastUses());
  co_return uses;
}

Task<void> AccessStore::RecordUses(Deadline deadline) {
  while (const std::shared_ptr<ProofUse> use = keyring_.NextUnnotedUse()) {
    if (deadline.Passed(clock_.MonotonicMicros())) co_return;
    const int64_t hour_us = use->hour_us;
    const auto advance = [&](LastUses& uses) {
      if (uses[use->number] >= hour_us) return false;
      uses[use->number] = hour_us;
      if (uses.size() > 2) uses.erase(uses.begin());
      return true;
    };
    const absl::Status recorded = co_await uses_.Update(RowOfUses(use->key), advance, deadline);
    if (!recorded.ok()) co_return;
    use->noted_hour_us = hour_us;
  }
}

}  // namespace paxledger
