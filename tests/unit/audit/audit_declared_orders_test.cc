// Shards book the refunds that a coordinator plans, so only the auditor can find one that breaks a promise to the customer.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>
#include <utility>

#include "base/level.h"
#include "tests/unit/audit/audit_world.h"

namespace paxledger {
namespace {

using testing::HasSubstr;

/// The customer has paid 100 for a lamp, and has received a coupon of 20.
class AuditDeclaredOrders : public testing::Test {
 protected:
  AuditDeclaredOrders() {
    shard.level = kLevelMax;
    for (const char* account : {"buyer", "shop", "promo"}) shard.Apply({Open(account, Unlimited())});
    Transaction order{"main", "cart", {Lamp(), Coupon()}};
    order.derived = Boxed(Derivation{
        TransferKind::kMove,
        {},
        R"({"customer":{"pays":["lamp"],"receives":["coupon"]},"transfers":[)"
        R"({"name":"lamp","debit_account":"buyer","credit_account":"shop","amount":"100"},)"
        R"({"name":"coupon","debit_account":"promo","credit_account":"buyer","share":{"of":"lamp","rate":"1/5"}}]})",
        {kOne}});
    EXPECT_EQ(CommitAndAudit(order), "pass");
  }

  static Transfer Leg(Transaction payment, const char* name, CustomerRole role) {
    TransferExtras& extras = payment.transfers[0].extras.Edit();
    extras.name = name;
    extras.customer = role;
    return payment.transfers[0];
  }
  static Transfer Lamp() { return Leg(Pay("cart~0", "buyer", "shop", 100), "lamp", CustomerRole::kPays); }
  static Transfer Coupon() {
    return Leg(Pay("cart~1", "promo", "buyer", 20), "coupon", CustomerRole::kReceives);
  }

  std::string Refund(const std::string& id, Amount of_lamp, Amount of_coupon, const std::string& request) {
    Transaction body{"main", id, {}};
    const size_t count = size_t{of_lamp != 0} + size_t{of_coupon != 0};
    for (auto [leg, amount] : {std::pair(Coupon(), of_coupon), {Lamp(), of_lamp}}) {
      if (amount == 0) continue;
      leg.of = std::exchange(leg.id, DerivedTransferId(id, body.transfers.size(), count));
      leg.kind = TransferKind::kReverse;
      leg.extras.Edit().paid = std::exchange(leg.amount, amount);
      std::swap(leg.debit_account, leg.credit_account);
      body.transfers.push_back(leg);
    }
    body.derived = Boxed(Derivation{TransferKind::kReverse, "cart", request, {kOne}});
    return CommitAndAudit(body);
  }

  std::string CommitAndAudit(const Transaction& body) {
    EXPECT_EQ(shard.Say(Execute(body)).finished.kind, DecisionKind::kCommitted) << body.id;
    AuditedBooks books;
    books.Add(*shard.machine, shard.journal);
    return Text(books.Continue(ids, &saved));
  }

  TestShard shard;
  IdsInMemory ids;
  std::string saved;
};

TEST_F(AuditDeclaredOrders, RefundsOfTheCustomersNetPass) {
  EXPECT_EQ(Refund("half", 50, 10, R"({"amount":"40"})"), "pass");
  EXPECT_EQ(Refund("rest", 50, 10, "{}"), "pass");
}

TEST_F(AuditDeclaredOrders, ARefundOfAnotherAmountIsFound) {
  EXPECT_THAT(Refund("half", 40, 8, R"({"amount":"40"})"), HasSubstr("is not the amount of its request"));
}

TEST_F(AuditDeclaredOrders, ARefundBeyondThePaymentIsFound) {
  ASSERT_EQ(Refund("half", 50, 10, R"({"amount":"40"})"), "pass");
  EXPECT_THAT(Refund("rest", 41, 0, "{}"), HasSubstr("gives the customer more than was paid"));
}

TEST_F(AuditDeclaredOrders, ARefundThatChargesTheCustomerIsFound) {
  EXPECT_THAT(Refund("coupon", 5, 10, "{}"), HasSubstr("charges the customer"));
}

}  // namespace
}  // namespace paxledger
