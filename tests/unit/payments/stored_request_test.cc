#include "ledger/payments/stored_request.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace paxledger {
namespace {

// These texts are in the digests of stored transactions.
constexpr char kHeldOrderText[] =
    R"({"pending":true,"timeout_seconds":60,"transfers":[)"
    R"({"name":"fare","credit_account":"via","amount":"2450","asset":"USD/2",)"
    R"("conditions":[{"account":"via","balance":{"lte":"7"}}],"code":"ride","reference":"r-1","metadata":{"transfers":{"a":1}},)"
    R"("effective_date":"2027-01-04","concerns":"2026-12-31","notice_seconds":30,)"
    R"("sources":[{"account":"promo","max":"500"},{"account":"wallet","overdraft":true},{"account":"card","unlimited":true}]},)"
    R"({"name":"tax","debit_account":"via","credit_account":"tax","share":{"of":"fare","rate":"1/10"},"reference":"r-2"},)"
    R"({"debit_account":"via","credit_account":"fees","credit_ledger":"platform",)"
    R"("share":{"of":"fare","less":["tax"],"rate":"1/4","fixed":"5","min":"6","max":"900","round":"up"},"force":true,"subject":"ann"},)"
    R"({"name":"driver","debit_account":"via","credit_account":"driver","share":{"of":"fare","rest":true}}]})";
constexpr char kOwnHoldsText[] =
    R"({"transfers":[{"name":"a","debit_account":"x","credit_account":"y","debit_ledger":"other","amount":"1","pending":true,)"
    R"("timeout_seconds":5,"effective_at":"2027-01-04T01:02:03.000004Z"},)"
    R"({"debit_account":"x","credit_account":"y","amount":"2","reference":"plain"}]})";
constexpr char kRefundText[] =
    R"({"code":"back","reference":"r-3","metadata":{"transfers":{"bank":"2"}},"effective_date":"2027-01-05","force":true,)"
    R"("amount":"500","pending":true,"timeout_seconds":9,"keep":["fee","tax"],"over_refund":true,"paid_by":{"sale":"goodwill"}})";
constexpr char kCaptureText[] =
    R"({"final":false,"rest":true,"over_capture":true,"expected_amount":"8","others":"none","transfers":{"a":"0","b":"3"}})";

Derivation Stored(TransferKind action, const char* request) { return {action, "", request, {}}; }

TEST(StoredRequest, IsWrittenAsItWasRead) {
  for (const char* text : {kHeldOrderText, kOwnHoldsText}) {
    const SourcedRequest order =
        ReadOrderRequest(Stored(TransferKind::kMove, text)).value_or(SourcedRequest{});
    ASSERT_FALSE(order.transaction.transfers.empty());
    EXPECT_EQ(RequestText(order), text);
  }
  for (const char* text : {kRefundText, kCaptureText})
    EXPECT_EQ(
        RequestText(ReadFollowUpRequest(Stored(TransferKind::kReverse, text)).value_or(FollowUpRequest{})),
        text);
}

TEST(StoredRequest, MetadataIsNoFieldOfTheRequest) {
  const FollowUpRequest refund =
      ReadFollowUpRequest(Stored(TransferKind::kReverse, kRefundText)).value_or(FollowUpRequest{});
  EXPECT_TRUE(refund.amount == 500);
  EXPECT_TRUE(refund.amounts.empty());
}

TEST(StoredRequest, OfAnotherKindIsNotRead) {
  EXPECT_FALSE(ReadOrderRequest(Stored(TransferKind::kPost, kCaptureText)).has_value());
  EXPECT_FALSE(ReadOrderRequest(Derivation{}).has_value());
  EXPECT_FALSE(ReadFollowUpRequest(Stored(TransferKind::kMove, kHeldOrderText)).has_value());
}

TEST(StoredRequest, NamesTheReferencesOfLegsThatCanBeZero) {
  EXPECT_THAT(ReferencesOfComputedLegs(Stored(TransferKind::kMove, kHeldOrderText)),
              testing::ElementsAre("r-1", "r-2"));
  EXPECT_THAT(ReferencesOfComputedLegs(Stored(TransferKind::kMove, kOwnHoldsText)), testing::IsEmpty());
}

}  // namespace
}  // namespace paxledger
