// The arithmetic of settlements, their bytes, and the shard's table of them.
#include "ledger/settlement.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <array>
#include <functional>
#include <string>
#include <utility>

#include "ledger/limits.h"
#include "tests/unit/txn/shard/test_shard.h"
#include "txn/shard/tables/settlement_table.h"

namespace paxledger {
namespace {

constexpr ReserveRule kTenth{10, 100, kDayUs};

Transaction SettlementRequest(Amount max, ReserveRule reserve = {}) {
  Transaction body = Pay("payout", "driver", "bank", max);
  body.transfers.front().kind = TransferKind::kHold;
  MakeSettlement({.until = LogTime{2000}, .reserve = reserve}, &body.transfers.front());
  return body;
}

WideAmount Signed(int64_t amount) {
  return amount < 0 ? WideAmount{} - static_cast<Amount>(-amount) : WideAmount(static_cast<Amount>(amount));
}

SettlementBasis BasisOf(int64_t brought_forward, Amount credits, Amount debits, Amount available) {
  return {{"last", LogTime{1000}, Signed(brought_forward), credits, debits, 0, {{"failed", 7}}},
          credits,
          available};
}

TEST(SettlementAmount, IsWhatIsDueWithinTheCapAndTheFunds) {
  struct Case {
    const char* name;
    SettlementBasis basis;
    Amount max, amount, reserved;
    int64_t carried_forward;
  };
  for (const Case& one :
       {Case{"the reserve is rounded down", BasisOf(50, 1009, 200, 5000), 9999, 759, 100, 0},
        Case{"the cap", BasisOf(50, 1000, 200, 5000), 700, 700, 100, 50},
        Case{"the funds", BasisOf(50, 1000, 200, 300), 9999, 300, 100, 450},
        Case{"the reserve takes all", BasisOf(0, 1000, 960, 40), 9999, 0, 40, 0},
        Case{"a debt", BasisOf(-900, 1000, 300, 5000), 9999, 0, 0, -200}}) {
    SCOPED_TRACE(one.name);
    Transaction body = SettlementRequest(one.max, kTenth);
    CalculateSettlement(one.basis, &body);
    const Transfer& transfer = body.transfers.front();
    const SettlementFigures& figures = *transfer.extras->settlement->figures;
    EXPECT_TRUE(transfer.amount == one.amount && figures.reserved == one.reserved);
    EXPECT_EQ(CarriedForward(figures, transfer.amount), Signed(one.carried_forward));
    EXPECT_EQ(transfer.kind, one.amount == 0 ? TransferKind::kMove : TransferKind::kHold);
  }
}

TEST(SettlementAmount, TheReserveComesFirstThenTheFeeThenTheMinimum) {
  struct Case {
    const char* name;
    Amount credits, debits, amount, fee, reserved;
    int64_t carried_forward;
  };
  for (const Case& one : {Case{"a tenth of the net stays", 9000, 3000, 5321, 79, 600, 0},
                          Case{"exactly the minimum", 1150, 0, 1000, 35, 115, 0},
                          Case{"below the minimum after the fee", 1148, 0, 0, 0, 114, 1034},
                          Case{"the fee would take all", 20, 0, 0, 0, 2, 18},
                          Case{"a loss has no reserve", 300, 500, 0, 0, 0, -200}}) {
    SCOPED_TRACE(one.name);
    Transaction body = SettlementRequest(1'000'000, {10, 100, kDayUs, true});
    SettlementTerms& terms = body.transfers.front().extras.Edit().settlement.Edit();
    terms.min_amount = 1000;
    terms.fee = {"fees", {.rate = {1, 100}, .fixed = 25}};
    const Digest digest = TransactionDigest(body);
    SettlementBasis basis = BasisOf(0, one.credits, one.debits, 100'000);
    basis.recent_debits = one.debits;
    CalculateSettlement(basis, &body);
    const SettlementFigures& figures = *body.transfers.front().extras->settlement->figures;
    EXPECT_TRUE(body.transfers.front().amount == one.amount && figures.fee == one.fee &&
                figures.reserved == one.reserved);
    EXPECT_EQ(CarriedForward(figures, one.amount), Signed(one.carried_forward));
    ASSERT_EQ(body.transfers.size(), one.fee == 0 ? 1U : 2U);
    EXPECT_TRUE(one.fee == 0 ||
                (body.transfers[1].amount == one.fee && body.transfers[1].credit_account == "fees" &&
                 body.transfers[1].extras->as_one));
    EXPECT_EQ(TransactionDigest(body), digest);
    const absl::StatusOr<TxnCommand> decoded = DecodeTxnCommand(EncodeTxnCommand(Execute(body)));
    ASSERT_TRUE(decoded.ok());
    EXPECT_TRUE(std::get<ExecuteCommand>(*decoded).body == body);
  }
}

TEST(SettlementAmount, TheLargestTotalsDoNotOverflow) {
  constexpr Amount kAll = ~Amount{0};
  constexpr uint64_t kParts = limits::kReserveDenominatorMax;
  Transaction body = SettlementRequest(kTransferAmountMax, {kParts - 1, kParts, 1});
  CalculateSettlement(BasisOf(0, kAll, 0, kAll), &body);
  const Transfer& transfer = body.transfers.front();
  EXPECT_TRUE(transfer.amount == kAll / kParts + 1);
  EXPECT_EQ(CarriedForward(*transfer.extras->settlement->figures, transfer.amount), WideAmount{});
}

TEST(SettlementBytes, TheDigestCoversTheRequestAndNotTheResult) {
  const Transaction request = SettlementRequest(5000, kTenth);
  for (const SettlementBasis& basis : {BasisOf(50, 1000, 200, 5000), BasisOf(-900, 10, 0, 0)}) {
    Transaction body = request;
    body.transfers.front().extras.Edit().settlement.Edit().recorded_amount = basis.available / 2;
    CalculateSettlement(basis, &body);
    EXPECT_EQ(TransactionDigest(body), TransactionDigest(request));
    const absl::StatusOr<TxnCommand> decoded = DecodeTxnCommand(EncodeTxnCommand(Execute(body)));
    ASSERT_TRUE(decoded.ok());
    EXPECT_TRUE(std::get<ExecuteCommand>(*decoded).body == body);
  }
  Transaction later = request;
  later.transfers.front().extras.Edit().settlement.Edit().until = LogTime{2001};
  for (const Transaction& other : {later, SettlementRequest(5001, kTenth), SettlementRequest(5000)})
    EXPECT_NE(TransactionDigest(other), TransactionDigest(request));
}

TEST(SettlementBytes, FieldsThatDoNotFitAreRejected) {
  const std::vector<std::function<void(Transaction&)>> faults = {
      [](Transaction& body) { body.transfers[0].timeout_us = 1; },
      [](Transaction& body) { body.transfers[0].amount = 5001; },
      [](Transaction& body) { body.transfers[0].extras.Edit().force = true; },
      [](Transaction& body) { body.transfers[0].extras.Edit().settlement.Edit().until = LogTime{}; },
      [](Transaction& body) { body.transfers[0].extras.Edit().settlement.Edit().reserve = {3, 2, 1}; },
      [](Transaction& body) { body.transfers[0].extras.Edit().of_settlement.Edit().id = "other"; },
      [](Transaction& body) { body.transfers.push_back(Pay("", "a", "b", 1).transfers[0]); }};
  EXPECT_TRUE(CheckTxnCommand(EncodeTxnCommand(Execute(SettlementRequest(5000)))).ok());
  for (size_t i = 0; i < faults.size(); ++i) {
    Transaction body = SettlementRequest(5000);
    faults[i](body);
    EXPECT_FALSE(CheckTxnCommand(EncodeTxnCommand(Execute(body))).ok()) << i;
  }
}

TEST(SettlementRows, OwnLinesCountByCommitTimeInWhateverOrderTheyFinish) {
  std::array<int64_t, 4> times = {10, 20, 20, 30};
  std::optional<Digest> first_digest;
  for (bool more = true; more; more = std::ranges::next_permutation(times).found) {
    MemoryEngine engine;
    MultisetDigest digest("cluster");
    SettlementTable table(ShardId{0}, engine, digest);
    for (const int64_t at : times)
      table.Apply({"driver", "payout", {}, {}, {static_cast<Amount>(at), 0}, 0, 0}, LogTime{at});
    const SettledAccount settled = table.Find("driver");
    for (const auto& [at, debits] : {std::pair(9, 0), {10, 10}, {19, 10}, {20, 50}, {29, 50}, {30, 80}})
      EXPECT_EQ(static_cast<int>(table.OwnLinesAt("driver", settled, LogTime{at}).debits), debits) << at;
    EXPECT_EQ(digest.value(), first_digest.value_or(digest.value()));
    first_digest = digest.value();
  }
}

TEST(SettlementRows, TheNextSettlementNamesABoundedNumberOfFailedOnes) {
  MemoryEngine engine;
  MultisetDigest digest("cluster");
  SettlementTable table(ShardId{0}, engine, digest);
  constexpr int64_t kCount = limits::kFailedSettlementsMax + 5;
  for (int64_t n = 1; n <= kCount; ++n)
    table.Apply({"driver", std::to_string(n), LogTime{n}, {0, 10}, {}, 10, 0}, LogTime{100 + n});
  for (int64_t n = 1; n <= kCount; ++n)
    table.Apply({"driver", std::to_string(n), {}, {}, {}, 0, 10}, LogTime{200 + n});
  const SettlementFigures next = table.Find("driver").NextFigures();
  EXPECT_EQ(next.brought_forward, Signed(10 * kCount));
  EXPECT_EQ(next.failed.size(), limits::kFailedSettlementsMax);
  EXPECT_EQ(table.FindRange("driver", LogTime{7})->id, "7");
  EXPECT_FALSE(table.FindRange("driver", LogTime{kCount + 1}).has_value());
}

}  // namespace
}  // namespace paxledger
