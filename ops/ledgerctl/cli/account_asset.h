#pragma once

#include <string>

#include "absl/status/statusor.h"
#include "base/text/arguments.h"
#include "clients/cpp/client.h"

namespace paxledger {

/// Why an asset could not be read; to a key that may write and not read, also what to do.
[[nodiscard]] absl::Status WithoutAsset(const absl::Status& unread);
/// The read does not delay the account's payments.
[[nodiscard]] absl::StatusOr<std::string> ReadAssetOfAccount(const Arguments& arguments, Client& client,
                                                             const std::string& account);
/// The asset that was `read`, which --asset must not contradict. For a key that may not read, it is that of --asset.
[[nodiscard]] absl::StatusOr<std::string> CheckedAsset(const Arguments& arguments,
                                                       absl::StatusOr<std::string> read);

}  // namespace paxledger
