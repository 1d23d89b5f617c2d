#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "base/json/json_fields.h"
#include "services/auth/auth.h"
#include "txn/context/ledger_requests.h"
#include "txn/shard/notice.h"

/// What came with level 5, on the wire. A member is added only where there is something to say, so programs that use none of it get the
/// answers that they got.
namespace paxledger {

void AddDate(JsonFields& to, std::string_view name, std::optional<Date> date);
void AddTransferExtras(JsonFields& to, const TransferExtras& extras);
/// Adds nothing for a transfer that follows no other.
void AddOriginal(JsonFields& to, const Original& original);
/// `now`: for what was spent; 0: that is left out.
void AddAccountExtras(JsonFields& to, const AccountExtras& extras, const SpendingWindows& windows,
                      LogTime now);
/// Of a payment that was refunded in parts.
void AddRefunds(JsonFields& to, const FollowUp& payment);
void AddRules(JsonFields& to, const LedgerRules& rules);
void AddPeriod(JsonFields& to, const ClosedPeriod& period);

/// The figures of a refusal as an object, as far as a key with these scopes may know them; empty: it has none.
std::string FiguresOf(const TransferRead& record, Scopes may);

/// An account by its ledger key, as one of `ledger` sees it: `name`, and where it is another ledger's, that under `ledger_name`.
void AddAccountKey(JsonFields& to, std::string_view name, std::string_view ledger_name, std::string_view key,
                   std::string_view ledger);

std::string_view NameOf(EventType type);
std::optional<EventType> EventTypeNamed(std::string_view name);
/// Of one that has no transaction.
void AddNotice(JsonFields& to, const Notice& notice, std::string_view ledger);

}  // namespace paxledger
