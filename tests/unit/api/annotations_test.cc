// A patch of annotations whose write meets another writer, or whose outcome is unknown.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>
#include <utility>

#include "tests/unit/api/access_world.h"
#include "txn/shard/annotation_record.h"

namespace paxledger {
namespace {

/// Has version 1 of the annotations of `t`. Before it answers the first change, other writers add `overtakers` versions.
class OvertakingService : public RowService {
 public:
  enum class First : uint8_t { kIsApplied, kLoses };
  OvertakingService(First first, int overtakers) : first_(first), overtakers_(overtakers) {}

  void ReadAccount(LedgerKey key, ReadMode mode, LogTime after, Deadline deadline,
                   DoneOr<AccountRead> done) override {
    if (!IsAnnotationLedger(key.ledger))
      return RowService::ReadAccount(key, mode, after, deadline, std::move(done));
    Account account;
    account.version = stored.version;
    account.spec.metadata = EncodeAnnotationRecord(stored);
    done(AccountRead{account, {}});
  }
  void ChangeAccount(ChangeAccountRequest request, Deadline, DoneOr<ChangeAccountResult> done) override {
    if (overtakers_ == 0 || first_ == First::kIsApplied)
      stored = DecodeAnnotationRecord(request.settings.metadata).value_or(AnnotationRecord{});
    const ChangeStatus status = overtakers_ == 0 ? ChangeStatus::kDone : ChangeStatus::kOtherVersion;
    for (; overtakers_ > 0; --overtakers_) stored = NextAnnotationRecord(stored, R"({"by":"other"})", {});
    done(ChangeAccountResult{status, {}, {}});
  }

  AnnotationRecord stored{{"main", "t"}, 1};

 private:
  First first_;
  int overtakers_;
};

class RacingAnnotations : public AccessWorld {
 protected:
  using enum OvertakingService::First;

  HttpResponse Patch(OvertakingService& service, std::string if_match) {
    HandlerDoor server{service, clock_};
    HttpRequest request = HandlerDoor::Request("PATCH", "/v1/ledgers/main/transactions/t/annotations",
                                               R"({"annotations":{"by":"me"}})");
    request.if_match = std::move(if_match);
    return server.Ask(std::move(request));
  }
};

TEST_F(RacingAnnotations, AChangeThatWasReplacedAtOnceIsNeitherRejectedNorRepeated) {
  for (const char* if_match : {"", "\"1\""}) {
    OvertakingService service(kIsApplied, 2);
    EXPECT_THAT(Patch(service, if_match).body,
                testing::HasSubstr(R"("version":2,"annotations":{"by":"me"})"));
    EXPECT_EQ(service.stored.version, 4U);
  }
}

TEST_F(RacingAnnotations, TheLoserIsMergedIntoTheWinnerUnlessItIsConditional) {
  OvertakingService plain(kLoses, 1);
  EXPECT_THAT(Patch(plain, "").body, testing::HasSubstr(R"("version":3,"annotations":{"by":"me"})"));
  OvertakingService conditional(kLoses, 1);
  EXPECT_EQ(Patch(conditional, "\"1\"").status, 412);
  EXPECT_EQ(conditional.stored.version, 2U);
}

TEST_F(RacingAnnotations, TheOutcomeIsUnknownAfterTooManyOtherChanges) {
  OvertakingService service(kIsApplied, static_cast<int>(kAnnotationChecksumsMax) + 1);
  EXPECT_EQ(Patch(service, "\"1\"").status, 202);
}

TEST_F(RacingAnnotations, NothingIsWrittenOrSearchedBeforeTheUpgradeIsFinished) {
  OvertakingService service(kIsApplied, 0);
  service.JoinCluster();
  EXPECT_THAT(Patch(service, "").body, testing::HasSubstr("upgrade_unfinished"));
  EXPECT_EQ(service.stored.version, 1U);
  HandlerDoor server{service, clock_};
  for (const std::string path :
       {"/transactions/back-1/annotations", "/transfers/back-1?with_annotations=true",
        "/transfers?annotations.a=1", "/transfers?code=a&with_annotations=true"})
    EXPECT_THAT(server.Ask(HandlerDoor::Request("GET", "/v1/ledgers/main" + path)).body,
                testing::HasSubstr("upgrade_unfinished"))
        << path;
}

}  // namespace
}  // namespace paxledger
