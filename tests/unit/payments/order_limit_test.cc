#include "ledger/payments/refunds/order_limit.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>

#include "tests/unit/audit/audit_world.h"

namespace paxledger {
namespace {

/// A sale of 100, of which the shop passes a fifth on to `payee`.
TransferRead SaleWithShareFor(const std::string& payee) {
  TransferRead order{{"main", "sale", {}}, {}, {}};
  order.result.state = TransactionState::kCommitted;
  order.transaction.transfers = {Pay("sale~0", "buyer", "shop", 100).transfers[0],
                                 Pay("sale~1", "shop", payee, 20).transfers[0]};
  order.transaction.transfers[0].extras.Edit().name = "lamp";
  order.transaction.transfers[1].extras.Edit().name = "share";
  order.transaction.derived = Boxed(Derivation{
      TransferKind::kMove,
      {},
      R"({"transfers":[{"name":"lamp","debit_account":"buyer","credit_account":"shop","amount":"100"},)"
      R"({"name":"share","debit_account":"shop","credit_account":")" +
          payee + R"(","share":{"of":"lamp","rate":"1/5"}}]})",
      {}});
  return order;
}

TEST(OrderLimit, ARefundIsRejectedIfTheCapturesOfADiscountedOrderCannotBeRead) {
  const absl::Status why = absl::InvalidArgumentError("too many");
  FollowUpRequest refund;
  refund.kind = TransferKind::kReverse;
  EXPECT_TRUE(CheckUnreadOrder(SaleWithShareFor("fees"), refund, why).ok());
  EXPECT_THAT(CheckUnreadOrder(SaleWithShareFor("buyer"), refund, why).ToString(),
              testing::HasSubstr("its captures cannot be read (too many)"));
  refund.over_refund = true;
  EXPECT_TRUE(CheckUnreadOrder(SaleWithShareFor("buyer"), refund, why).ok());
}

}  // namespace
}  // namespace paxledger
