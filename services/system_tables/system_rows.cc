#include "services/system_tables/system_rows.h"

#include <utility>

#include "absl/strings/escaping.h"
#include "absl/strings/str_cat.h"
#include "base/bytes.h"
#include "base/digest.h"
#include "base/json/json_fields.h"
#include "base/json/json_member.h"
#include "base/text/hex.h"
#include "services/runtime/gather.h"
#include "txn/shard/placement.h"

namespace paxledger {

namespace {

constexpr size_t kBlobPartBytes = 3000;  // fit a row in base 64

LedgerKey KeyOf(std::string id) { return {std::string(kBookOfAccess), std::move(id)}; }

Account AccountWith(std::string json) {
  Account account;
  account.spec.asset = EntryAsset(LedgerPlacement::kSpread);
  account.spec.metadata = std::move(json);
  return account;
}

SystemRow<std::string> RowOf(std::string id, std::optional<Account> account) {
  if (!account.has_value()) return {std::move(id)};
  return {std::move(id), account->version, std::move(account->spec.metadata)};
}

}  // namespace

Task<absl::StatusOr<SystemRow<std::string>>> SystemRows::Get(std::string id, Deadline deadline,
                                                             ReadMode mode) {
  absl::StatusOr<AccountRead> read =
      co_await node_.Ask(&AccountService::ReadAccount, KeyOf(id), mode, LogTime{}, deadline);
  if (!read.ok()) co_return read.status();
  co_return RowOf(std::move(id), std::move(read->account));
}

Task<absl::StatusOr<std::vector<SystemRow<std::string>>>> SystemRows::GetMany(std::vector<std::string> ids,
                                                                              Deadline deadline) {
  const auto ask = [&](size_t i, auto done) {
    node_.service().ReadAccount(KeyOf(ids[i]), ReadMode::kStrong, LogTime{}, deadline, std::move(done));
  };
  auto reads = co_await Gather<absl::StatusOr<AccountRead>>(node_.queue(), ids.size(), ask);
  if (!reads.ok()) co_return reads.status();
  std::vector<SystemRow<std::string>> rows;
  for (absl::StatusOr<AccountRead>& read : *reads) {
    if (!read.ok()) co_return read.status();
    rows.push_back(RowOf(std::move(ids[rows.size()]), std::move(read->account)));
  }
  co_return rows;
}

Task<absl::StatusOr<SystemChanges<std::string>>> SystemRows::ListChanges(std::string table, LogIndex from,
                                                                         Deadline deadline) {
  ChangesRequest request{std::move(table), {from}};
  absl::StatusOr<ChangesPage> page =
      co_await node_.Ask(&HistoryService::ReadChanges, std::move(request), deadline);
  if (!page.ok()) co_return page.status();
  SystemChanges<std::string> changes{
      {}, page->next.empty() ? LogIndex{} : page->next.front(), page->is_complete};
  for (AccountRow& row : page->rows)
    changes.rows.push_back(RowOf(std::move(row.key.id), std::move(row.account)));
  co_return changes;
}

Task<absl::StatusOr<bool>> SystemRows::Put(std::string id, uint64_t version, std::string json,
                                           Deadline deadline) {
  const Account account = AccountWith(std::move(json));
  if (version != 0) {
    ChangeAccountRequest change{KeyOf(std::move(id)), version, SettingsOf(account)};
    const absl::StatusOr<ChangeAccountResult> changed =
        co_await node_.Ask(&AccountService::ChangeAccount, std::move(change), deadline);
    if (!changed.ok()) co_return changed.status();
    co_return changed->status == ChangeStatus::kDone;
  }
  std::vector<OpenAccountRequest> open{{KeyOf(std::move(id)), account.spec}};
  const absl::StatusOr<std::vector<OpenAccountResult>> results =
      co_await node_.Ask(&AccountService::OpenAccounts, std::move(open), deadline);
  if (!results.ok()) co_return results.status();
  const OpenAccountResult& opened = results->at(0);
  if (!opened.failure.ok()) co_return opened.failure;
  co_return opened.account.version == 1 && opened.account.spec.metadata == account.spec.metadata;
}

Task<absl::StatusOr<SystemPage<std::string>>> SystemRows::List(std::string prefix, std::string after,
                                                               size_t limit, Deadline deadline) {
  absl::StatusOr<AccountPage> listed =
      co_await node_.Ask(&AccountService::ListAccounts, std::string(kBookOfAccess), std::move(prefix),
                         std::move(after), limit, ReadMode::kStrong, deadline);
  if (!listed.ok()) co_return listed.status();
  SystemPage<std::string> page{{}, listed->has_more};
  for (AccountRow& row : listed->accounts)
    page.rows.push_back(RowOf(std::move(row.key.id), std::move(row.account)));
  co_return page;
}

Task<absl::Status> SystemRows::PutBlob(std::string prefix, std::string bytes, Deadline deadline) {
  std::vector<OpenAccountRequest> parts;
  for (size_t at = 0; at < bytes.size(); at += kBlobPartBytes) {
    std::string json;
    JsonFields(&json).Text("part", absl::Base64Escape(bytes.substr(at, kBlobPartBytes)));
    parts.push_back({KeyOf(absl::StrCat(prefix, absl::Dec(parts.size(), absl::kZeroPad3))),
                     AccountWith(std::move(json)).spec});
  }
  const absl::StatusOr<std::vector<OpenAccountResult>> results =
      co_await node_.Ask(&AccountService::OpenAccounts, std::move(parts), deadline);
  if (!results.ok()) co_return results.status();
  absl::Status status;
  for (const OpenAccountResult& result : *results) status.Update(result.failure);
  co_return status;
}

Task<absl::StatusOr<std::string>> SystemRows::GetBlob(std::string prefix, Deadline deadline) {
  const absl::StatusOr<SystemPage<std::string>> parts =
      co_await List(std::move(prefix), "", limits::kPageItemsMax, deadline);
  if (!parts.ok()) co_return parts.status();
  std::string bytes;
  JsonDocument document;
  for (const SystemRow<std::string>& row : parts->rows) {
    std::string part;
    if (!document.Parse(*row.value).ok() ||
        !absl::Base64Unescape(ToAbsl(JsonMemberText(document.root(), "part")), &part))
      co_return DamagedRowError(row.id);
    bytes += part;
  }
  co_return bytes;
}

absl::Status DamagedRowError(std::string_view id) {
  return absl::DataLossError(
      absl::StrCat("the system row ", ToAbsl(id), " is damaged or was written by a newer release"));
}

std::string HashedRowId(std::string_view prefix, std::string_view name) {
  constexpr size_t kHashedBytes = 12;
  return std::string(prefix) + ToHex(Sha256(name).view().substr(0, kHashedBytes));
}

}  // namespace paxledger
