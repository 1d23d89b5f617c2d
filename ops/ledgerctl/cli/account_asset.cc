#include "ops/ledgerctl/cli/account_asset.h"

#include "absl/strings/str_cat.h"
#include "ops/ledgerctl/cli/connection.h"
#include "ops/ledgerctl/cli/consistency.h"
#include "ops/ledgerctl/cli/json_read.h"

namespace paxledger {

absl::Status WithoutAsset(const absl::Status& unread) {
  if (!absl::IsPermissionDenied(unread)) return unread;
  return absl::PermissionDeniedError(
      absl::StrCat(unread.message(), "; alternatively, pass the asset yourself, such as --asset USD/2"));
}

absl::StatusOr<std::string> ReadAssetOfAccount(const Arguments& arguments, Client& client,
                                               const std::string& account) {
  const absl::StatusOr<boost::json::object> read =
      ReadObject(CallRead(client, {.target = absl::StrCat(LedgerPath(arguments), "/accounts/",
                                                          UrlEncode(account), "?", kSnapshotParameter),
                                   .timeout = absl::Seconds(30)}));
  if (absl::IsNotFound(read.status()))
    return absl::NotFoundError(absl::StrCat(read.status().message(), " (looking up account ", account, ")"));
  if (!read.ok()) return read.status();
  return JsonText(*read, "asset");
}

absl::StatusOr<std::string> CheckedAsset(const Arguments& arguments, absl::StatusOr<std::string> read) {
  const std::string& named = arguments.Get("asset");
  if (absl::IsPermissionDenied(read.status()) && !named.empty()) return named;
  if (!read.ok()) return WithoutAsset(read.status());
  if (read->empty()) return named;
  if (!named.empty() && named != *read)
    return absl::InvalidArgumentError(
        absl::StrCat("--asset is ", named, ", but the asset is ", *read, "; nothing was changed"));
  return read;
}

}  // namespace paxledger
