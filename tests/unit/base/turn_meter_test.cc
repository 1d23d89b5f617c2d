#include "base/metrics/turn_meter.h"

#include <gtest/gtest.h>

#include "replication/driver/peer_watch.h"

namespace paxledger {
namespace {

constexpr int64_t kMinuteUs = 60'000'000;

TEST(TurnMeter, SaysTheLongestOfTheLastMinuteAndWhatLongOnesWereAbout) {
  Metrics metrics;
  TurnMeter meter(metrics, "strand");
  Gauge& longest = metrics.gauge("paxledger_strand_longest_turn_us{thread=\"0\"}");
  Counter& applying = metrics.counter("paxledger_strand_long_turns_total{work=\"apply\"}");
  int64_t now_us = 10 * kMinuteUs;
  meter.Record(900, "", now_us);
  meter.Record(25'000, "apply", now_us += 1000);
  meter.Record(TurnMeter::kLongUs, "apply", now_us += 1000);
  EXPECT_EQ(longest.value(), 25'000);
  EXPECT_EQ(applying.value(), 1u);
  meter.Record(11'000, "", now_us += 1000);
  EXPECT_EQ(metrics.counter("paxledger_strand_long_turns_total{work=\"other\"}").value(), 1u);
  EXPECT_EQ(metrics.latency("paxledger_strand_turn_seconds").count(), 4u);
  meter.Record(500, "", now_us += kMinuteUs);
  EXPECT_EQ(longest.value(), 25'000) << "a minute ago";
  meter.Record(400, "", now_us + kMinuteUs);
  EXPECT_EQ(longest.value(), 500);
}

TEST(TurnMeter, CountsOnlyOutermostTurnsOfItsOwnThread) {
  struct Context {
    static void run() {  // NOLINT(readability-identifier-naming): Asio's name
      for (int i = 0; i < 2; ++i) {
        const Turn turn;
        const Turn nested;
        const TurnPart part("parse");
      }
    }
  } context;
  Metrics metrics;
  TurnMeter meter(metrics, "api");
  Context::run();
  meter.Run(context);
  Context::run();
  EXPECT_EQ(metrics.latency("paxledger_api_turn_seconds").count(), 2U);
}

/// Tells `clock` what a peer, whose clock is ahead by `ahead_us`, said `late_us` ago.
void Tell(PeerClock& clock, int64_t now_us, int64_t ahead_us, int64_t late_us, int64_t took_us) {
  clock.Told(now_us + ahead_us - late_us, now_us);
  clock.RoundTrip(took_us);
}

TEST(PeerClock, SaysHowFarItIsOffAtLeast) {
  PeerClock clock;
  EXPECT_FALSE(clock.offset_us(0, 0).has_value());
  Tell(clock, 1'000'000, 0, 1'000, 2'000);
  EXPECT_EQ(clock.offset_us(1'000'000, 1'000'000), 0) << "within what the way took";
  Tell(clock, 2'000'000, 700'000, 1'000, 2'000);
  EXPECT_EQ(clock.offset_us(2'000'000, 2'000'000), 699'000);
  Tell(clock, 3'000'000, -700'000, 1'000, 2'000);
  EXPECT_EQ(clock.offset_us(3'000'000, 3'000'000), -699'000);
}

TEST(PeerClock, WhatLayInAQueueSaysNothingOfTheClock) {
  PeerClock clock;
  int64_t now_us = 1'000'000;
  Tell(clock, now_us, 0, 500, 1'000);
  for (int i = 0; i < 100; ++i) Tell(clock, now_us += 20'000, 0, 3'000'000, 3'001'000);
  EXPECT_EQ(clock.offset_us(now_us, now_us), 0);
  PeerClock first;  // nor where nothing better was ever heard
  Tell(first, now_us, 0, 3'000'000, 3'001'000);
  EXPECT_EQ(first.offset_us(now_us, now_us), 0);
}

TEST(PeerClock, OurOwnClocksStepShowsAtOnceAndThePeersSoon) {
  PeerClock clock;
  Tell(clock, 1'000'000, 0, 500, 1'000);
  EXPECT_EQ(clock.offset_us(601'000'000, 1'000'000), -600'000'000 + 500);
  // The way back to a right clock takes a little longer this time.
  Tell(clock, 1'200'000, 900'000, 1'000, 2'500);
  EXPECT_EQ(clock.offset_us(1'200'000, 1'200'000), 899'000);
}

}  // namespace
}  // namespace paxledger
