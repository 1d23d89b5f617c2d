#include "backup/copy/copied_transaction.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "backup/copy/copy_position.h"
#include "backup/resend/recorded_request.h"

namespace paxledger::backup {
namespace {

using testing::AllOf;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::Not;

constexpr int64_t kLateOnDayTen = 11 * kDayUs - 1;

Transfer Leg(const std::string& debit, const std::string& credit, TransferKind kind = TransferKind::kMove) {
  return {"t", debit, credit, 5, "", 0, "", "", "", kind};
}

SourceTransaction Source(const std::string& ledger, std::vector<Transfer> transfers) {
  SourceTransaction source{{{ledger, "t", std::move(transfers)}, kLateOnDayTen}};
  for (const Transfer& transfer : source.recorded.transaction.transfers) {
    source.recorded.amounts.push_back(transfer.amount);
    source.legs.push_back({transfer.kind == TransferKind::kMove ? transfer.amount : 0, "EUR/2"});
  }
  return source;
}

CopyRules RulesOfShop(Calendar calendar = {}) {
  return {"shop", "shop-2", std::move(calendar), CopyRules::Times::kKeep};
}

std::string BodyOf(const std::optional<RecordedTransaction>& copy) {
  return RequestOf(copy->transaction, {}).body;
}

TEST(CopyRules, AnUndatedTransferKeepsItsBusinessDay) {
  const SourceTransaction source = Source("shop", {Leg("a", "b")});
  EXPECT_THAT(BodyOf(RulesOfShop().CopyOf(source)), HasSubstr(R"("effective_date":"1970-01-11")"));
  const Calendar east{.zone = "", .shifts = {{kDateMin, -3'600'000'000}}};
  EXPECT_THAT(BodyOf(RulesOfShop(east).CopyOf(source)), HasSubstr(R"("effective_date":"1970-01-12")"));
}

TEST(CopyRules, NoOtherLedgerIsPaidAgain) {
  CopyRules rules = RulesOfShop();
  Transfer abroad = Leg("a", "b");
  abroad.credit_ledger = "bank";
  abroad.conditions = {{"a"}};
  const std::optional<RecordedTransaction> copy = rules.CopyOf(Source("shop", {abroad}));
  EXPECT_EQ(RequestOf(copy->transaction, {}).target, "/v1/ledgers/shop-2/transfers");
  EXPECT_THAT(BodyOf(copy), AllOf(HasSubstr(R"("credit_account":"copied:bank:EUR.2")"),
                                  Not(HasSubstr("_ledger")), Not(HasSubstr("conditions"))));
  EXPECT_THAT(rules.TakeStandIns(), ElementsAre(std::pair("copied:bank:EUR.2", "EUR/2")));
  EXPECT_TRUE(rules.TakeStandIns().empty());
}

/// Whether each leg of the copy is an advice, if the first one counts against a limit since that time.
std::vector<bool> Advices(SourceTransaction source, int64_t since_us) {
  source.legs.front().counts_since_us = since_us;
  const std::optional<RecordedTransaction> copy = RulesOfShop().CopyOf(std::move(source));
  std::vector<bool> flags;
  for (const Transfer& leg : copy->transaction.transfers)
    flags.push_back(leg.extras->advice && leg.extras->force);
  return flags;
}

TEST(CopyRules, OnlyWhatASpendingLimitNoLongerCountsBecomesAnAdvice) {
  const SourceTransaction payment = Source("shop", {Leg("a", "b"), Leg("b", "c")});
  EXPECT_THAT(Advices(payment, kLateOnDayTen + 1), ElementsAre(true, false));
  EXPECT_THAT(Advices(payment, kLateOnDayTen), ElementsAre(false, false));
  EXPECT_THAT(Advices(payment, 0), ElementsAre(false, false));
  Transfer refund = Leg("a", "b", TransferKind::kReverse);
  refund.of = "paid";
  EXPECT_THAT(Advices(Source("shop", {refund}), kLateOnDayTen), ElementsAre(true));
}

TEST(CopyRules, AnOldOrderIsAnAdviceAsAWholeUnlessItIsOpen) {
  SourceTransaction order =
      Source("shop", {Leg("a", "b", TransferKind::kHold), Leg("b", "c", TransferKind::kHold)});
  for (Transfer& leg : order.recorded.transaction.transfers) leg.extras.Edit().as_one = true;
  EXPECT_THAT(Advices(order, kLateOnDayTen + 1), ElementsAre(true, true));
  order.has_open_hold = true;
  EXPECT_THAT(Advices(order, kLateOnDayTen + 1), ElementsAre(false, false));
}

TEST(CopyRules, AnAdviceOfAnotherLedgerStaysOne) {
  Transfer fee = Leg("a", "x");
  fee.debit_ledger = "shop";
  EXPECT_THAT(Advices(Source("bank", {fee}), 0), ElementsAre(false));
  fee.extras.Edit().advice = true;
  EXPECT_THAT(Advices(Source("bank", {fee}), 0), ElementsAre(true));
}

TEST(CopyRules, OfAnotherLedgerOnlyTheLegsOnOwnAccountsRemain) {
  const Transfer fee = Leg("x", "secret");
  Transfer pay = Leg("x", "a");
  pay.metadata = R"({"secret":1})";
  pay.credit_ledger = "shop";
  EXPECT_THAT(BodyOf(RulesOfShop().CopyOf(Source("bank", {fee, pay}))),
              AllOf(HasSubstr(R"("id":"copied:)"), HasSubstr(R"("credit_account":"a","amount":"5")"),
                    Not(HasSubstr("secret"))));
  Transfer hold = pay;
  hold.kind = TransferKind::kHold;
  EXPECT_FALSE(RulesOfShop().CopyOf(Source("bank", {hold})).has_value());
  EXPECT_THAT(BodyOf(RulesOfShop().CopyOfOpen(Source("bank", {hold}), {})), HasSubstr(R"("pending":true)"));
}

TEST(CopyRules, AHoldGetsItsRemainingTimeOnlyAtTheEnd) {
  SourceTransaction hold = Source("shop", {Leg("a", "b", TransferKind::kHold)});
  hold.recorded.transaction.transfers.front().timeout_us = 60'000'000;
  EXPECT_GT(RulesOfShop().CopyOf(hold)->transaction.transfers.front().timeout_us, 365 * kDayUs);
  hold.expires_at_us = kLateOnDayTen + 60'000'000;
  EXPECT_THAT(RulesOfShop().TimeoutRequest(hold, kLateOnDayTen + 45'000'000)->body,
              HasSubstr(R"("timeout_seconds":15)"));
}

TEST(CopyRules, AScheduledTransferIsNeverPaidAfterItsLastDay) {
  Transfer rent = Leg("a", "b", TransferKind::kPlan);
  rent.extras.Edit().execute_on = Date{10};
  rent.extras.Edit().retry_until = Date{12};
  EXPECT_THAT(BodyOf(RulesOfShop().CopyOfOpen(Source("shop", {rent}), LogTime{12 * kDayUs})),
              HasSubstr(R"("execute_on":"1970-01-13")"));
  EXPECT_FALSE(RulesOfShop().CopyOfOpen(Source("shop", {rent}), LogTime{13 * kDayUs}).has_value());
}

TEST(CopyWaves, WhatFollowsATransactionComesInALaterWave) {
  const auto of = [](const std::string& id, const std::string& followed) {
    Transfer transfer = Leg("a", "b");
    transfer.of = followed;
    return RecordedTransaction{{"shop", id, {transfer}}};
  };
  EXPECT_THAT(WavesOf({of("hold", ""), of("part", "hold"), of("other", ""), of("rest", "hold"),
                       of("refund", "part"), of("late", "earlier~1")}),
              ElementsAre(0, 1, 0, 2, 2, 0));
}

TEST(WavesOf, RefundsOfAnOrderAndOfItsCaptureKeepTheirOrder) {
  const auto refund_of = [](const std::string& id, const std::string& capture) {
    Transfer transfer;
    transfer.of = capture + "~0";
    return RecordedTransaction{.transaction = {"shop", id, {transfer}}, .first_order = "order"};
  };
  EXPECT_THAT(WavesOf({refund_of("a", "first"), refund_of("b", "second")}), ElementsAre(0, 1));
}

TEST(SettingsWithEndOf, ReachEveryEndThatACalendarCanHave) {
  const auto at = [](int minutes) {
    return SettingsWithEndOf(Date{20'000},
                             {.zone = "", .shifts = {{Date{0}, minutes * int64_t{60'000'000}}}});
  };
  EXPECT_EQ(at(-26 * 60), R"({"time_zone":"Etc/GMT-14","day_ends":"12:00"})");
  EXPECT_EQ(at(-13 * 60), R"({"time_zone":"Etc/GMT-14","day_ends":"01:00"})");
  EXPECT_EQ(at(-90), R"({"time_zone":"UTC","day_ends":"22:30"})");
  EXPECT_EQ(at(0), R"({"time_zone":"UTC","day_ends":"00:00"})");
  EXPECT_EQ(at(23 * 60 + 59), R"({"time_zone":"Etc/GMT+12","day_ends":"11:59"})");
}

TEST(CopyPosition, AnyDamageIsNoticed) {
  const CopyPosition position{"id", 7, Cut{{{LogIndex{3}, Sha256("a"), Sha256("b"), 9}}, 8}, "at", true};
  const std::string bytes = EncodeCopyPosition(position);
  EXPECT_EQ(DecodeCopyPosition(bytes)->end->shards, position.end->shards);
  EXPECT_EQ(EncodeCopyPosition(*DecodeCopyPosition(bytes)), bytes);
  for (size_t at = 0; at < bytes.size(); ++at) {
    std::string changed = bytes;
    changed[at] ^= 1;
    EXPECT_FALSE(DecodeCopyPosition(changed).ok() || DecodeCopyPosition(bytes.substr(0, at)).ok()) << at;
  }
}

}  // namespace
}  // namespace paxledger::backup
