#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "absl/status/statusor.h"
#include "ledger/payments/expansion.h"
#include "ledger/payments/requests.h"
#include "ledger/payments/transaction_read.h"

namespace paxledger {

/// What the date of a refund is held against (orders.md rule 18).
struct RefundDating {
  std::map<std::string, Calendar> calendars;  // of the ledgers that `DatingLedgers` names
  /// That of UTC where there is none.
  const Calendar& Of(const std::string& ledger) const;
  std::optional<LogTime> now;  // nullopt: a refund that names no date gets none, as before level 7
  bool undoes_refunds = true;  // false: a refund cannot be reversed, as before level 8
  struct Payment {
    Transfer transfer;
    LogTime committed_at;
  };
  /// The payments of the pending refunds that the request captures, by id. Such a capture is dated like a refund.
  std::map<std::string, Payment> payments;
};
/// Whether the request may capture a pending refund of `original`, and so needs `RefundDating::payments`.
bool CapturesRefund(const FollowUpRequest& request, const Transaction& original);
/// The ledgers whose calendars `ComposeFollowUp` needs.
std::set<std::string> DatingLedgers(const FollowUpRequest& request, const Transaction& original);

/// Of the request and of what can never change, so the same on every node (orders.md rules 16 and 17), but for the date that a refund
/// takes from its payment. `original` is decided.
/// Errors: kNotFound         the transaction has no such transfer
///         kInvalidArgument  nothing of it is to be refunded, or a field does not fit the transfer
absl::StatusOr<Expansion> ComposeFollowUp(const FollowUpRequest& request, const TransferRead& original,
                                          const RefundDating& dating, ShardOf shard_of);

/// The transaction that ends a hold whose time is over. It is the same on every node, and has an id that no client can name.
Transaction ExpiryOf(const LedgerKey& hold, const FollowUp& follow_up, ShardOf shard_of);

/// Errors: kInvalidArgument  a field of the request cannot be used for transfer `number` of `read`
absl::Status CheckFields(const FollowUpRequest& request, const TransferRead& read, size_t number);

/// Appends what `request` makes of transfer `number` of `original`, without an id. `request.of` is not used.
void AppendFollowUp(const FollowUpRequest& request, const TransferRead& original, size_t number,
                    const RefundDating& dating, Expansion* body);

/// Gives the transfers their ids, and marks new holds as held as one if `held` asks for it and there are several.
enum class HeldAs : uint8_t { kTheyAre, kOne };
void NumberTransfers(HeldAs held, Transaction* transaction);

/// What transfer `number` of a committed transaction moved, or held at first.
Amount AmountOf(const TransferRead& read, size_t number);

/// An error about one field of a request, which `FieldOf` names again: "amount".
absl::Status InvalidField(std::string_view field, std::string_view reason);
/// The same for a request that breaks a guard of an order without a declaration (orders.md rule 15).
absl::Status BreaksGuard(std::string_view field, std::string_view reason);
std::string FieldOf(const absl::Status& invalid);
/// Whether CheckFields failed because of `FollowUpRequest::may_change_advices`.
bool LacksAdviceScope(const absl::Status& status);

/// Gives the body the dates of `recorded` if the same request could have got those at another time. False: nothing changed.
bool AdoptDates(const Transaction& recorded, Expansion* body);

/// The body as it is made before the first of its payments' dates, and after the last.
std::vector<Transaction> OtherDatings(const Expansion& body);

}  // namespace paxledger
