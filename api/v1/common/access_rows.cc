#include "api/v1/common/access_rows.h"

#include <utility>

#include "api/v1/common/ask_service.h"
#include "base/bytes.h"
#include "base/digest.h"
#include "txn/shard/placement.h"

namespace paxledger {
namespace {

LedgerKey KeyOf(std::string id) { return {std::string(kBookOfAccess), std::move(id)}; }

}  // namespace

Task<absl::StatusOr<AccessRow>> ReadAccessRow(ApiContext& context, std::string id, Deadline deadline) {
  absl::StatusOr<AccountRead> read =
      co_await Ask(context, &LedgerService::ReadAccount, KeyOf(id), ReadMode::kStrong, LogTime{}, deadline);
  if (!read.ok()) co_return read.status();
  std::optional<Account>& account = read->account;
  if (!account.has_value()) co_return AccessRow{std::move(id)};
  co_return AccessRow{std::move(id), account->version, std::move(account->spec.metadata)};
}

Task<absl::StatusOr<bool>> WriteAccessRow(ApiContext& context, AccessRow row, Deadline deadline) {
  Account account;
  account.spec.asset = EntryAsset(LedgerPlacement::kSpread);
  account.spec.metadata = std::move(row.json);
  if (row.version != 0) {
    ChangeAccountRequest change{KeyOf(std::move(row.id)), row.version, SettingsOf(account)};
    const absl::StatusOr<ChangeAccountResult> changed =
        co_await Ask(context, &LedgerService::ChangeAccount, std::move(change), deadline);
    if (!changed.ok()) co_return changed.status();
    co_return changed->status == ChangeStatus::kDone;
  }
  OpenAccountRequest open{KeyOf(std::move(row.id)), account.spec};
  const std::optional<OpenAccountResult> opened = co_await OpenOne(context, std::move(open), deadline);
  if (!opened.has_value()) co_return absl::CancelledError("the server is shutting down");
  if (!opened->failure.ok()) co_return opened->failure;
  co_return opened->account.version == 1 && opened->account.spec.metadata == account.spec.metadata;
}

Task<absl::StatusOr<AccessRowPage>> ListAccessRows(ApiContext& context, std::string prefix, std::string after,
                                                   size_t limit, Deadline deadline) {
  absl::StatusOr<AccountPage> listed =
      co_await Ask(context, &LedgerService::ListAccounts, std::string(kBookOfAccess), std::move(prefix),
                   std::move(after), limit, ReadMode::kStrong, deadline);
  if (!listed.ok()) co_return listed.status();
  AccessRowPage page{{}, listed->has_more};
  for (AccountRow& row : listed->accounts)
    page.rows.push_back({std::move(row.key.id), row.account.version, std::move(row.account.spec.metadata)});
  co_return page;
}

std::string HashedRowId(std::string_view prefix, std::string_view name) {
  constexpr size_t kHashedBytes = 12;
  return std::string(prefix) + ToHex(Sha256(name).view().substr(0, kHashedBytes));
}

}  // namespace paxledger
