#include "replication/net/peer_link.h"

#include <gtest/gtest.h>

#include "base/level.h"
#include "base/mark.h"
#include "replication/driver/peer_watch.h"

namespace paxledger {
namespace {

constexpr Dialler kOurs = Dialler::kSelf;
constexpr Dialler kTheirs = Dialler::kPeer;
constexpr uint32_t kOlderRelease = 13;

FrameTimes SentAt(int64_t at_us) { return {.sent_us = at_us}; }
FrameTimes StandbyAt(int64_t at_us) { return {.sent_us = at_us, .is_standby = true}; }

/// Each side sends on the connection that it dialled.
PeerLink BothOpen(uint32_t level = kLevelMax) {
  PeerLink link;
  for (const Dialler connection : kDiallers) link.Open(connection, level, 0);
  EXPECT_TRUE(link.Take(kTheirs, SentAt(1), 1).counts);
  EXPECT_EQ(link.carrier(), kOurs);
  return link;
}

TEST(PeerLink, AnAcceptedConnectionCarriesOnceThePeerHasUsedIt) {
  PeerLink link;
  link.Open(kTheirs, kLevelMax, 0);
  EXPECT_EQ(link.carrier(), std::nullopt);
  link.Take(kTheirs, SentAt(1), 1);
  link.Open(kOurs, kLevelMax, 2);
  EXPECT_EQ(link.carrier(), kTheirs);
  EXPECT_FALSE(link.Close(kOurs, 20)) << "it carried nothing";
}

TEST(PeerLink, ASilentConnectionIsLeftOnlyIfTheOtherIsHeard) {
  PeerLink link = BothOpen();
  link.Hear(kTheirs, PeerLink::kLagMaxUs + 1);
  EXPECT_EQ(link.FindStalled(), std::nullopt);
  link.Hear(kOurs, PeerLink::kLagMaxUs + 2);
  EXPECT_EQ(link.FindStalled(), std::nullopt) << "this process was stalled";
  link.Hear(kTheirs, 3 * PeerLink::kLagMaxUs);
  link.FindStalled();
  EXPECT_EQ(link.FindStalled(), kOurs);
  EXPECT_TRUE(link.Close(kOurs, 3 * PeerLink::kLagMaxUs));
  EXPECT_EQ(link.carrier(), kTheirs);
}

TEST(PeerLink, ABacklogIsLeftButNotWhileAFrameIsArriving) {
  PeerLink link = BothOpen();
  const int64_t now_us = 2 * PeerLink::kBacklogMaxUs;
  for (const Dialler connection : kDiallers) link.Hear(connection, now_us);
  link.Take(kOurs, StandbyAt(now_us), now_us);
  link.FindStalled();
  EXPECT_EQ(link.FindStalled(), std::nullopt);
  EXPECT_TRUE(link.Take(kTheirs, SentAt(2), now_us).counts);
  link.FindStalled();
  EXPECT_EQ(link.FindStalled(), kTheirs);
}

TEST(PeerLink, ASilentConnectionTakesOverOnlyOnceItIsHeardAgain) {
  PeerLink link = BothOpen();
  EXPECT_TRUE(link.Close(kOurs, 1'000'000));
  EXPECT_EQ(link.carrier(), std::nullopt);
  link.Take(kTheirs, SentAt(2), 1'000'001);
  EXPECT_EQ(link.carrier(), kTheirs);
}

TEST(PeerLink, AStandbyHeartbeatIsNeitherHeardNorEchoed) {
  PeerLink link = BothOpen();
  EXPECT_FALSE(link.Take(kOurs, StandbyAt(500), 500).counts);
  FrameTimes times = SentAt(601);
  link.Stamp(kOurs, &times);
  EXPECT_EQ(times, (FrameTimes{.sent_us = 601, .echo_us = 1, .held_us = 600}));
  link.Stamp(kTheirs, &times);
  EXPECT_TRUE(times.is_standby);
}

TEST(PeerLink, MessagesKeepTheirOrderWhenThePeerSwitches) {
  PeerLink link = BothOpen();
  Marks marks(1);
  Marks::Install(&marks);
  const PeerLink::Receipt first = link.Take(kOurs, SentAt(10), 10);
  Marks::Install(nullptr);
  EXPECT_TRUE(marks.hits().contains("link.peer_switched"));
  EXPECT_TRUE(first.counts);
  EXPECT_EQ(first.stale, kTheirs);
  EXPECT_FALSE(link.Take(kTheirs, SentAt(5), 11).counts);
  EXPECT_TRUE(link.Close(kTheirs, 20)) << "its messages are lost";
}

TEST(PeerLink, WithAnOlderReleaseEachSideSendsWhereItDialled) {
  PeerLink link = BothOpen(kOlderRelease);
  EXPECT_FALSE(link.Take(kOurs, SentAt(2), 2).counts);
  EXPECT_TRUE(link.Close(kOurs, 20));
  EXPECT_EQ(link.carrier(), std::nullopt);
}

TEST(PeerWatch, SuspectsAPeerThatDoesNotHearUnlessThisNodeStalled) {
  for (const bool has_stalled : {false, true}) {
    PeerWatch watch;
    watch.Connected(1);
    int64_t now_us = 1;
    for (int i = 0; i < 200; ++i) {
      watch.Heard(now_us += 25'000);
      watch.Echoed(10'000);
    }
    if (has_stalled) watch.Excuse(300'000, now_us + 300'000);
    for (int64_t held_us = 25'000; held_us <= 300'000; held_us += 25'000) {
      watch.Heard(has_stalled ? now_us + 300'000 : now_us + held_us);
      watch.Echoed(held_us);
    }
    EXPECT_EQ(watch.Silent(now_us + 300'000), !has_stalled);
  }
}

}  // namespace
}  // namespace paxledger
