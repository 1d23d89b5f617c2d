// The decoder of commands must refuse any bytes without a fault, and what it accepts has one encoding.

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "absl/status/statusor.h"
#include "base/check.h"
#include "ledger/payments/order_terms.h"
#include "ledger/payments/stored_request.h"
#include "txn/shard/command.h"
#include "txn/shard/notice.h"

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  using namespace paxledger;
  std::string_view bytes(reinterpret_cast<const char*>(data), size);
  absl::StatusOr<TxnCommand> command = DecodeTxnCommand(bytes);
  if (command.ok()) Check(EncodeTxnCommand(*command) == bytes, "a command has one encoding");
  // Any text as the stored request of an order of two legs.
  Transaction order{"main", "order", {}, Boxed(Derivation{TransferKind::kMove, {}, std::string(bytes), {}})};
  for (const char* source : {"a", "b"}) {
    Transfer& leg = order.transfers.emplace_back();
    leg.kind = TransferKind::kHold;
    leg.debit_account = source;
    leg.amount = 1;
  }
  const OrderTerms terms = TermsOfOrder(order);
  size_t parts = 0;
  for (const OrderTerms::Share& share : terms.shares) parts += share.parts.size();
  Check(parts == terms.booked + terms.standby.size(), "each leg belongs to one share");
  if (const std::optional<FollowUpRequest> refund =
          ReadFollowUpRequest({TransferKind::kReverse, "order", std::string(bytes), {}}))
    Check(refund->of == "order", "any text can be read as the stored request of a refund");
  if (const std::optional<RowEvent> event = RowEventIn(bytes))
    Check(IsAboutApproval(event->type), "a row has no other events");
  return 0;
}
