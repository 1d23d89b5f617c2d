// The response to a change of an account includes every payment that was acknowledged before it.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>
#include <utility>

#include "tests/unit/api/access_world.h"

namespace paxledger {
namespace {

/// Its shard has posted 16, and has not yet heard that another 15 are committed. A read finds that out.
class UnpostedCreditService : public RowService {
 public:
  explicit UnpostedCreditService(int reads) : reads_left_(reads) {
    stored_.spec.asset = "USD/2";
    stored_.totals.credits_posted = 16;
    stored_.credits_in_doubt = 15;
  }

  void ReadAccount(LedgerKey key, ReadMode mode, LogTime after, Deadline deadline,
                   DoneOr<AccountRead> done) override {
    if (key.id != "till") return RowService::ReadAccount(key, mode, after, deadline, std::move(done));
    if (reads_left_-- <= 0) return done(absl::UnavailableError("the shard has no majority"));
    Account account = stored_;
    account.totals.credits_posted += std::exchange(account.credits_in_doubt, 0);
    done(AccountRead{account, {}});
  }
  void ChangeAccount(ChangeAccountRequest request, Deadline, DoneOr<ChangeAccountResult> done) override {
    PutInForce(request.settings, &stored_);
    stored_.credits_in_doubt += 100;  // a concurrent payment, which only a second read can see
    done(ChangeAccountResult{ChangeStatus::kDone, {}, stored_});
  }

 private:
  int reads_left_;
  Account stored_;
};

class ChangedAccount : public AccessWorld {};

TEST_F(ChangedAccount, ShowsAPaymentThatItsShardHasNotPosted) {
  for (const auto& [reads, credits] :
       {std::pair(1, R"("credits_posted":"31")"), std::pair(2, R"("credits_posted":"131")")}) {
    UnpostedCreditService service(reads);
    HandlerDoor server{service, clock_};
    const HttpResponse response = server.Ask(
        HandlerDoor::Request("PATCH", "/v1/ledgers/main/accounts/till", R"({"metadata":{"a":1}})"));
    EXPECT_EQ(response.status, 200) << response.body;
    for (const char* part : {credits, R"("metadata":{"a":1})", R"("version":2)"})
      EXPECT_THAT(response.body, testing::HasSubstr(part)) << reads << " reads succeed";
  }
}

}  // namespace
}  // namespace paxledger
