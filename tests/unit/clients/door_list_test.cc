#include "clients/cpp/src/door_list.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "clients/cpp/src/door.h"
#include "clients/cpp/src/hedging.h"

namespace paxledger {
namespace {

using enum DoorList::Rank;
using testing::ElementsAre;

const DoorNews kThree{"books", 5, {{1, "dc1", "a"}, {2, "dc2", "b"}, {3, "dc3", "c"}}};

std::vector<DoorList::Rank> Ranks(const DoorList& list) {
  std::vector<DoorList::Rank> ranks;
  for (size_t i = 0; i < list.size(); ++i) ranks.push_back(list.RankOf(i));
  return ranks;
}

TEST(DoorList, ServersKeepTheirPositions) {
  DoorList list({"name", "b"}, "");
  EXPECT_THAT(list.Learn(kThree), ElementsAre(2, 3));
  EXPECT_THAT(Ranks(list), ElementsAre(kLastResort, kNear, kNear, kNear));
  EXPECT_THAT(list.Learn({"books", 6, {{5, "dc2", "b"}, {3, "dc3", "c", false}, {4, "dc1", "d"}}}),
              ElementsAre(1, 4));
  EXPECT_THAT(Ranks(list), ElementsAre(kLastResort, kNear, kGone, kLastResort, kNear));
}

TEST(DoorList, OlderNewsAndOtherBooksChangeNothing) {
  DoorList list({"a"}, "dc2");
  list.Learn(kThree);
  list.Learn({"books", 4, {{9, "dc1", "old"}}});
  list.Learn({"test", 99, {{1, "dc1", "other"}}});
  EXPECT_THAT(Ranks(list), ElementsAre(kFar, kNear, kFar));
  EXPECT_EQ(list.books(), "books");
}

TEST(DoorList, SeedsStayInUseWhileANodeAnnouncesNothing) {
  DoorList list({"x", "y"}, "");
  list.Learn({"books", 1, {{1, "dc1", "a"}, {2, "dc2", ""}}});
  EXPECT_THAT(Ranks(list), ElementsAre(kNear, kNear, kNear));
}

TEST(DoorList, TheNearestChangeEveryHalfMinuteAtMost) {
  DoorList list({"a"}, "");
  list.Learn(kThree);
  int64_t now_us = 0;
  const auto live = [&](int seconds, std::vector<int64_t> times_us) {
    for (int tick = 0; tick < 10 * seconds; ++tick, now_us += 100'000) {
      for (size_t i = 0; i < list.size(); ++i) {
        if (list.TakeSample(i, now_us)) list.NoteTime(i, times_us[i]);
      }
      list.Choose(now_us);
    }
    return Ranks(list);
  };
  EXPECT_THAT(live(3, {200, 1'100, 9'000}), ElementsAre(kNear, kNear, kFar));
  EXPECT_THAT(live(25, {40'000, 29'000, 20'000}), ElementsAre(kNear, kNear, kFar));
  EXPECT_THAT(live(5, {40'000, 29'000, 20'000}), ElementsAre(kFar, kNear, kNear));
}

TEST(DoorList, AnIdThatWouldBreakAHeaderIsNoNews) {
  EXPECT_TRUE(ParseDoorNews(R"({"books":"b","version":1,"data":[]})").has_value());
  EXPECT_FALSE(ParseDoorNews(R"({"books":"b\r\nX: y","version":1,"data":[]})").has_value());
}

TEST(Hedging, IsForSingleTransfersAndReads) {
  const auto fits = [](HttpMethod method, const std::string& path, Repeat repeat = Repeat::kSafe) {
    return Hedging::Fits({.method = method, .target = "/v1/ledgers/main/" + path, .repeat = repeat});
  };
  EXPECT_TRUE(fits(HttpMethod::kPost, "transfers"));
  EXPECT_TRUE(fits(HttpMethod::kGet, "accounts/ada"));
  EXPECT_FALSE(fits(HttpMethod::kPost, "transfers", Repeat::kNever));
  EXPECT_FALSE(fits(HttpMethod::kPost, "transfers/batch"));
  EXPECT_FALSE(fits(HttpMethod::kPost, "transfers/pay/refund")) << "it has no id";
  EXPECT_TRUE(Hedging::Fits({.method = HttpMethod::kPost,
                             .target = "/v1/ledgers/main/transactions/pay/refund",
                             .body = R"({"id":"back"})"}));
  EXPECT_TRUE(fits(HttpMethod::kGet, "accounts/ada/balance"));
  EXPECT_FALSE(fits(HttpMethod::kGet, "accounts?limit=1000"));
  EXPECT_FALSE(fits(HttpMethod::kPatch, "accounts/ada"));
}

TEST(Hedging, NamesACallOnceThatIsLaterThanUsual) {
  for (const auto& [usual_us, early_us, late_us] :
       {std::tuple(2'000, 49'000, 50'000), std::tuple(100'000, 199'000, 250'000),
        std::tuple(900'000, 499'000, 500'000)}) {
    Hedging hedging;
    const auto call = std::make_shared<ClientCall>(), refused = std::make_shared<ClientCall>();
    EXPECT_EQ(hedging.after_us(), Hedging::kAfterUsMax) << "nothing is usual yet";
    for (int i = 0; i < Hedging::kAnswersMin; ++i) hedging.Record(usual_us);
    refused->trouble = "503";
    hedging.Watch(refused);
    hedging.Watch(call);
    EXPECT_EQ(hedging.NextLate(early_us), nullptr);
    EXPECT_EQ(hedging.NextLate(late_us), call);
    EXPECT_EQ(hedging.NextLate(late_us), nullptr);
  }
}

TEST(DoorWatch, ShunsAServerThatOthersOutrunThreeTimesInARow) {
  DoorWatch watch;
  watch.Outrun(1);
  EXPECT_TRUE(watch.NoteTime(0, 100, 1));
  watch.Outrun(1);
  watch.Outrun(1);
  EXPECT_EQ(watch.SharePerThousand(2), 1000);
  watch.Outrun(1);
  EXPECT_EQ(watch.SharePerThousand(DoorWatch::kShunUs), 0);
  EXPECT_EQ(watch.SharePerThousand(1 + DoorWatch::kShunUs + DoorWatch::kReturnUs), 1000);
}

TEST(DoorWatch, ShunsAServerThatIsLateThreeTimesInARow) {
  DoorWatch watch;
  EXPECT_TRUE(watch.NoteTime(1'000, 100, 1'200));
  for (int overlapping = 0; overlapping < 5; ++overlapping) EXPECT_FALSE(watch.NoteTime(1'100, 100, 1'300));
  EXPECT_FALSE(watch.NoteTime(1'300, 100, 1'500));
  EXPECT_EQ(watch.SharePerThousand(1'500), 1000);
  EXPECT_FALSE(watch.NoteTime(1'500, 100, 1'700));
  EXPECT_EQ(watch.SharePerThousand(DoorWatch::kShunUs), 0);
  EXPECT_FALSE(watch.is_suspect()) << "its hedges still need the allowance";
  EXPECT_TRUE(watch.NoteTime(1'700, 100, 1'900))
      << "if it is used all the same, every endpoint may be slower";
}

}  // namespace
}  // namespace paxledger
