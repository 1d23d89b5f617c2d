#include <gtest/gtest.h>

#include <algorithm>
#include <cstdint>
#include <string>
#include <vector>

#include "api/middleware/overload/intake.h"
#include "base/system_clock.h"
#include "tests/integration/fake_ledger_service.h"
#include "tests/unit/api/handler_door.h"

namespace paxledger {
namespace {

/// Clients without end before a gateway that answers `per_second`, in the order in which it took them in.
class Crowd {
 public:
  explicit Crowd(int64_t per_second) : per_second_(per_second) {}
  /// The longest that a transaction of these seconds waited for its answer.
  int64_t LongestWaitUs(int seconds) {
    int64_t longest_us = 0;
    for (int64_t i = 0; i < seconds * per_second_; ++i) {
      now_us_ += 1'000'000 / per_second_;
      while (!intake.full()) {
        intake.Begin(1);
        began_.push_back(now_us_);
      }
      const int64_t began_us = began_[next_++];
      intake.End(1, 1, began_us, now_us_);
      longest_us = std::max(longest_us, now_us_ - began_us);
    }
    return longest_us;
  }
  void Change(int64_t per_second) { per_second_ = per_second; }
  Intake intake;

 private:
  int64_t per_second_;
  int64_t now_us_ = 1;
  std::vector<int64_t> began_;
  size_t next_ = 0;
};

TEST(Intake, TakesInWhatIsAnsweredInTime) {
  Crowd crowd(10'000);
  crowd.LongestWaitUs(5);
  EXPECT_LT(crowd.LongestWaitUs(10), 2 * Intake::kWaitUs);
  EXPECT_GE(crowd.intake.limit(), 10'000 * Intake::kWaitUs / 1'000'000) << "the gateway has enough to do";
}

TEST(Intake, FollowsAGatewayThatBecomesSlowAndFastAgain) {
  Crowd crowd(50'000);
  crowd.LongestWaitUs(5);
  const size_t when_fast = crowd.intake.limit();
  crowd.Change(6'000);
  crowd.LongestWaitUs(10);
  EXPECT_LT(crowd.LongestWaitUs(5), 2 * Intake::kWaitUs);
  EXPECT_LT(crowd.intake.limit(), when_fast / 2);
  crowd.Change(50'000);
  crowd.LongestWaitUs(5);
  EXPECT_GT(crowd.intake.limit(), when_fast / 2);
}

TEST(Intake, IsNeverClosed) {
  Intake intake;
  for (int64_t second = 1; second < 100; ++second) {
    intake.Begin(1000);
    intake.End(1000, 0, (second - 1) * 5'000'000,
               second * 5'000'000);  // the others are away: all is in doubt
  }
  EXPECT_EQ(intake.limit(), Intake::kLeast);
  EXPECT_FALSE(intake.full_for_batches());
}

TEST(Intake, GrowsOnlyWhereItIsUsed) {
  Intake intake;
  const size_t limit = intake.limit();
  for (int64_t at_us = 1'000'000; at_us < 100'000'000; at_us += 1000) {
    intake.Begin(1);
    intake.End(1, 1, at_us - 1000, at_us);
  }
  EXPECT_EQ(intake.limit(), limit) << "what was never tried is not known to work";
}

TEST(Intake, WhenFullRefusesWhatWritesAndAnswersTheRest) {
  SystemClock clock;
  FakeService service;
  HandlerDoor door(service, clock);
  const std::string transfer = R"({"id":"t","debit_account":"a","credit_account":"b","amount":1})";
  const auto post = [&](const char* path, const std::string& body) {
    return door.Ask(HandlerDoor::Request("POST", std::string("/v1/ledgers/main/transfers") + path, body))
        .status;
  };
  Intake& intake = door.context().intake;
  const size_t limit = intake.limit();
  intake.Begin(limit);
  EXPECT_EQ(post("/batch", "{\"transfers\":[" + transfer + "]}"), 429);
  EXPECT_EQ(post("", transfer), 201) << "others import, and one can still pay";
  const size_t singles = intake.limit();
  for (size_t i = 0; i < singles; ++i) intake.Begin(1);
  EXPECT_EQ(post("", transfer), 429);
  EXPECT_EQ(door.Ask(HandlerDoor::Request("GET", "/v1/ledgers/main/accounts/a")).status, 404);
  const int64_t now_us = clock.MonotonicMicros();
  intake.End(limit, limit, now_us, now_us);
  for (size_t i = 0; i < singles; ++i) intake.End(1, 1, now_us, now_us);
  EXPECT_EQ(post("/batch", "{\"transfers\":[" + transfer + "]}"), 200)
      << "what is answered is under way no more";
}

}  // namespace
}  // namespace paxledger
