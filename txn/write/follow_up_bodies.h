#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "absl/status/statusor.h"
#include "txn/context/write_requests.h"
#include "txn/shard/command.h"

namespace paxledger {

/// What a request for a follow-up comes to before it is done.
struct FollowUpBody {
  Transaction transaction;
  Decline decline;  // where what was asked for cannot be done
  LogTime after;    // it is to be committed later than this
  /// Of a refund that names no date, by transfer: the date of the payment, which the body has if that lay ahead when it was made.
  struct PaymentDate {
    int64_t effective_at_us = 0;
    std::optional<Date> effective_on;
    friend bool operator==(const PaymentDate&, const PaymentDate&) = default;
  };
  std::vector<PaymentDate> payment_dates;
};

/// What the date of a refund is held against (corrections.md rule 5).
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

/// Of the request and of what can never change, so the same on every node (corrections.md rules 2 and 3), but for the date that a refund
/// takes from its payment. `original` is decided.
/// Errors: kNotFound         the transaction has no such transfer
///         kInvalidArgument  nothing of it is to be refunded, or a field does not fit the transfer
absl::StatusOr<FollowUpBody> ComposeFollowUp(const FollowUpRequest& request, const TransferRead& original,
                                             const RefundDating& dating, uint32_t shards);

/// Errors: kInvalidArgument  a field of the request cannot be used for transfer `number` of `read`
absl::Status CheckFields(const FollowUpRequest& request, const TransferRead& read, size_t number);

/// Appends what `request` makes of transfer `number` of `original`, without an id. `request.of` is not used.
void AppendFollowUp(const FollowUpRequest& request, const TransferRead& original, size_t number,
                    const RefundDating& dating, FollowUpBody* body);

/// What transfer `number` of a committed transaction moved, or held at first.
Amount AmountOf(const TransferRead& read, size_t number);

/// An error about one field of a request, which `FieldOf` names again: "amount".
absl::Status InvalidField(std::string_view field, std::string_view reason);
std::string FieldOf(const absl::Status& invalid);

/// Gives the body the dates of `recorded` if the same request could have got those at another time. False: nothing changed.
bool AdoptDates(const Transaction& recorded, FollowUpBody* body);

/// The body as it is made before the first of its payments' dates, and after the last.
std::vector<Transaction> OtherDatings(const FollowUpBody& body);

}  // namespace paxledger
