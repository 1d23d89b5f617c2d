#pragma once

#include <optional>
#include <string>
#include <vector>

#include "api/http/wire/problem.h"
#include "ledger/account.h"
#include "ledger/transfer.h"
#include "txn/context/write_requests.h"

namespace paxledger {

// Whether a request under an id that is taken is the one that took it. The shards compare bytes, in which the metadata is as the client
// wrote it; here it is compared by what it means (canonical_json.h), and what may be left out with what it then stands for.

/// Where `asked` differs from what was recorded under its id: JSON Pointers into its body, the first ones; none: it is the same. "" is the
/// whole body, of something else altogether.
std::vector<std::string> DifferencesOf(const TransferRead& recorded, const Transaction& asked);

/// Whether `account` was opened with what `asked` says. Of fields that were changed since only a checksum is kept, so there the order of
/// metadata is found by trying, and not where it has many members.
bool IsOpenedAsMeant(const Account& account, const AccountSpec& asked);

/// Where `asked` differs from the account as it is; none where that cannot be said since it was changed.
std::vector<std::string> DifferencesOf(const Account& account, const AccountSpec& asked);

/// One for each pointer.
std::vector<FieldError> ConflictErrors(ApiCode code, const std::vector<std::string>& differs_at);

/// A 409 that names where the request differs, as far as `differs_at` says.
HttpResponse RenderConflict(ApiCode code, const std::vector<std::string>& differs_at, std::string_view path);

}  // namespace paxledger
