#include "base/async/asio_executor.h"

#include <algorithm>
#include <boost/asio/executor_work_guard.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/post.hpp>
#include <chrono>
#include <ctime>
#include <functional>
#include <memory>
#include <semaphore>
#include <string>
#include <thread>
#include <vector>

#include "base/async/loop_waker.h"
#include "base/metrics/metrics.h"
#include "base/metrics/turn_meter.h"
#include "gmock/gmock.h"
#include "gtest/gtest.h"

namespace paxledger {
namespace {

using Clock = std::chrono::steady_clock;

TEST(AsioExecutor, RunsWhatManyThreadsPostOneAtATimeAndInOrderOfEach) {
  boost::asio::io_context context{1};
  auto guard = boost::asio::make_work_guard(context);
  AsioExecutor executor(context);
  constexpr int kThreads = 4;
  constexpr int kPosts = 5000;
  std::vector<std::vector<int>> ran(kThreads);
  int total = 0;
  std::vector<std::thread> threads;
  for (size_t t = 0; t < kThreads; ++t) {
    threads.emplace_back([&, t] {
      for (int i = 0; i < kPosts; ++i) {
        executor.Post([&, t, i] {
          ran[t].push_back(i);
          if (++total == kThreads * kPosts) context.stop();
        });
      }
    });
  }
  context.run_for(std::chrono::seconds(30));
  for (std::thread& thread : threads) thread.join();
  EXPECT_EQ(total, kThreads * kPosts);
  for (const std::vector<int>& each : ran) EXPECT_TRUE(std::is_sorted(each.begin(), each.end()));
}

TEST(AsioExecutor, AKeptLoopMissesNoWakeUp) {
  constexpr int kRounds = 2000;
  boost::asio::io_context context(1);
  AsioExecutor executor(context);
  executor.KeepRunning();
  std::thread loop([&] { context.run(); });
  std::binary_semaphore ran(0);
  int rounds = 0;
  for (; rounds < kRounds; ++rounds) {
    executor.Post([&] { executor.Post([&] { ran.release(); }); });
    if (!ran.try_acquire_for(std::chrono::seconds(30))) break;
  }
  context.stop();
  loop.join();
  EXPECT_EQ(rounds, kRounds);
}

TEST(LoopWaker, ABurstOfWakeUpsRunsTheFunctionOnce) {
  boost::asio::io_context context(1);
  int runs = 0;
  LoopWaker waker(context, [&] { ++runs; });
  for (int i = 0; i < 100; ++i) waker.Wake();
  EXPECT_EQ(runs, 0);
  context.poll();
  EXPECT_EQ(runs, 1);
  waker.Wake();
  waker.Stop();
  context.run();
  EXPECT_EQ(runs, 1);
}

TEST(AsioExecutor, LowPriorityWorkIsOvertakenButNotStarved) {
  boost::asio::io_context context{1};
  AsioExecutor executor(context);
  int hops = 0;
  int slices = 0;
  const std::function<void()> hop = [&] {
    ++hops;
    if (slices < 20) executor.Post(hop);
  };
  const std::function<void()> slice = [&] {
    while (!executor.IsSliceOver()) {
    }
    if (++slices < 20) executor.PostLowPriority(slice);
  };
  executor.PostLowPriority(slice);
  executor.Post(hop);
  context.run_for(std::chrono::seconds(30));
  EXPECT_EQ(slices, 20);
  EXPECT_GT(hops, 2 * slices);
}

TEST(AsioExecutor, DoesNotWakeForEachCancelledTimer) {
  boost::asio::io_context context{1};
  AsioExecutor executor(context);
  for (int ms = 1; ms < 200; ++ms)
    executor.Cancel(executor.After(absl::Milliseconds(ms), [] { ADD_FAILURE(); }));
  bool fired = false;
  executor.After(absl::Milliseconds(200), [&] { fired = true; });
  EXPECT_LE(context.run(), 2u);
  EXPECT_TRUE(fired);
}

TEST(AsioExecutor, WhatWorkPostsRunsLaterAndNotInside) {
  boost::asio::io_context context{1};
  AsioExecutor executor(context);
  std::string order;
  executor.Post([&] {
    executor.Post([&] { order += "c"; });
    order += "a";
  });
  executor.Post([&] { order += "b"; });
  context.run();
  EXPECT_EQ(order, "abc");
}

TEST(AsioExecutor, TimersFireInOrderNotEarlyAndNotWhenCancelled) {
  boost::asio::io_context context{1};
  AsioExecutor executor(context);
  std::vector<int> fired;
  Clock::time_point begin = Clock::now();
  for (int ms : {120, 5, 60, 30}) {
    executor.After(absl::Milliseconds(ms), [&fired, begin, ms] {
      fired.push_back(ms);
      EXPECT_GE(Clock::now() - begin, std::chrono::milliseconds(ms));
    });
  }
  TimerId cancelled = executor.After(absl::Milliseconds(40), [&] { fired.push_back(-1); });
  executor.Post([&] { executor.Cancel(cancelled); });
  executor.After(absl::Milliseconds(10),
                 [&] { executor.After(absl::ZeroDuration(), [&] { fired.push_back(10); }); });
  context.run();
  EXPECT_THAT(fired, testing::ElementsAre(5, 10, 30, 60, 120));
}

TEST(AsioExecutor, DropsWhatWasNotRunWhenItIsDestroyed) {
  boost::asio::io_context context{1};
  auto alive = std::make_shared<int>(0);
  int ran = 0;
  {
    AsioExecutor executor(context);
    executor.Post([alive, &ran] { ++ran; });
    executor.After(absl::ZeroDuration(), [alive, &ran] { ++ran; });
  }
  context.run();
  EXPECT_EQ(ran, 0);
  EXPECT_EQ(alive.use_count(), 1);
}

/// In processor time, which other programs on the machine do not change.
void WorkFor(std::chrono::milliseconds time) {
  for (const std::clock_t end = std::clock() + time.count() * CLOCKS_PER_SEC / 1000; std::clock() < end;) {
  }
}

TEST(AsioExecutor, ALongBurstGivesWayToSockets) {
  boost::asio::io_context context{1};
  AsioExecutor executor(context);
  int ran = 0;
  for (int i = 0; i < 50; ++i) {
    executor.Post([&ran] {
      WorkFor(std::chrono::milliseconds(1));
      ++ran;
    });
  }
  int ran_before = -1;
  boost::asio::post(context, [&] { ran_before = ran; });
  context.run();
  EXPECT_EQ(ran, 50);
  EXPECT_LT(ran_before, 10) << "what a socket has to say waited for all of them";
}

TEST(TurnMeter, CountsTheWorkOfATurnAndNotTheWaitBeforeIt) {
  boost::asio::io_context context{1};
  AsioExecutor executor(context);
  Metrics metrics;
  TurnMeter meter(metrics, "strand");
  executor.After(absl::Milliseconds(200), [] {
    TurnPart part("apply");
    WorkFor(std::chrono::milliseconds(30));
  });
  meter.Run(context);
  EXPECT_EQ(metrics.counter("paxledger_strand_long_turns_total{work=\"apply\"}").value(), 1u);
  const int64_t longest_us = metrics.gauge("paxledger_strand_longest_turn_us{thread=\"0\"}").value();
  EXPECT_GT(longest_us, TurnMeter::kLongUs);
  EXPECT_LT(longest_us, 100'000);
}

}  // namespace
}  // namespace paxledger
