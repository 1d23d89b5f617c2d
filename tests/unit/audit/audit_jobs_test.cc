#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <future>
#include <string>
#include <thread>
#include <utility>

#include "audit/jobs/jobs.h"
#include "audit/jobs/limits.h"

namespace paxledger::audit {
namespace {

class StillClock : public Clock {
 public:
  int64_t WallMicros() override { return 7; }
  int64_t MonotonicMicros() override { return 7; }
};

Documents Text(std::string text) { return {{"text/plain", std::move(text)}}; }

class JobTableTest : public testing::Test {
 protected:
  /// Runs after all that was started before, so its end says that those ended.
  void AwaitAll() {
    std::promise<void> ran;
    absl::StatusOr<BegunJob> started = jobs_.StartOrFind(JobKind::kReport, "last", {}, [&](JobRun&) {
      ran.set_value();
      return Text("");
    });
    ASSERT_TRUE(started.ok()) << started.status();
    ran.get_future().wait();
  }

  StillClock clock_;
  JobTable jobs_{clock_};
};

TEST_F(JobTableTest, ShowsProgressThenTheResult) {
  std::promise<void> counted;
  std::promise<void> go_on;
  ASSERT_TRUE(jobs_
                  .StartOrFind(JobKind::kReconciliation, "a", {},
                               [&](JobRun& run) {
                                 run.Progress(3, 10);
                                 counted.set_value();
                                 go_on.get_future().wait();
                                 return Text("done");
                               })
                  .ok());
  counted.get_future().wait();
  std::optional<JobView> running = jobs_.Find(JobKind::kReconciliation, "a");
  ASSERT_TRUE(running.has_value());
  EXPECT_EQ(running->state, JobState::kRunning);
  EXPECT_EQ(running->done, 3u);
  EXPECT_EQ(running->total, 10u);
  EXPECT_EQ(running->result, nullptr);
  go_on.set_value();
  AwaitAll();
  std::optional<JobView> done = jobs_.Find(JobKind::kReconciliation, "a");
  ASSERT_TRUE(done.has_value());
  EXPECT_EQ(done->state, JobState::kDone);
  EXPECT_EQ(done->result->front().body, "done");
}

TEST_F(JobTableTest, KeepsKindsApartAndListsTheNewestFirst) {
  for (const char* id : {"a", "b"})
    ASSERT_TRUE(jobs_.StartOrFind(JobKind::kReconciliation, id, {}, [](JobRun&) { return Text(""); }).ok());
  AwaitAll();
  EXPECT_FALSE(jobs_.Find(JobKind::kReport, "a").has_value());
  std::vector<JobView> listed = jobs_.List(JobKind::kReconciliation);
  ASSERT_EQ(listed.size(), 2u);
  EXPECT_EQ(listed.front().id, "b");
}

TEST_F(JobTableTest, SaysWhyAJobFailed) {
  ASSERT_TRUE(jobs_
                  .StartOrFind(JobKind::kReport, "a", {},
                               [](JobRun&) { return absl::UnavailableError("no majority"); })
                  .ok());
  AwaitAll();
  std::optional<JobView> job = jobs_.Find(JobKind::kReport, "a");
  ASSERT_TRUE(job.has_value());
  EXPECT_EQ(job->state, JobState::kFailed);
  EXPECT_EQ(job->failure.message(), "no majority");
}

TEST_F(JobTableTest, AnIdBelongsToOneRequest) {
  int runs = 0;
  const auto start = [&](JobKind kind, std::string_view body) {
    return jobs_.StartOrFind(kind, "a", Sha256(body), [&](JobRun&) {
      ++runs;
      return Text("");
    });
  };
  EXPECT_FALSE(start(JobKind::kReconciliation, "one")->found);
  EXPECT_TRUE(start(JobKind::kReconciliation, "one")->found);
  EXPECT_TRUE(absl::IsAlreadyExists(start(JobKind::kReconciliation, "two").status()));
  EXPECT_TRUE(start(JobKind::kReport, "two").ok()) << "each kind has ids of its own";
  AwaitAll();
  EXPECT_EQ(start(JobKind::kReconciliation, "one")->job.state, JobState::kDone);
  EXPECT_EQ(runs, 2);
}

TEST_F(JobTableTest, AnExceptionEndsTheJobAlone) {
  ASSERT_TRUE(jobs_
                  .StartOrFind(JobKind::kReport, "a", {},
                               [](JobRun&) {
                                 std::string text;
                                 text.reserve(text.max_size() + 1);  // more than there can be
                                 return Text(std::move(text));
                               })
                  .ok());
  AwaitAll();
  std::optional<JobView> job = jobs_.Find(JobKind::kReport, "a");
  ASSERT_TRUE(job.has_value());
  EXPECT_EQ(job->state, JobState::kFailed);
  EXPECT_THAT(std::string(job->failure.message()), testing::StartsWith("the job failed: "));
}

TEST_F(JobTableTest, AwaitsAnAnswerOfAnotherThread) {
  std::jthread other;
  ASSERT_TRUE(jobs_
                  .StartOrFind(JobKind::kReport, "a", {},
                               [&](JobRun& run) {
                                 std::optional<std::string> answer = run.Await<std::string>([&](auto done) {
                                   other =
                                       std::jthread([done = std::move(done)]() mutable { done("heard"); });
                                 });
                                 return Text(answer.value_or("nothing"));
                               })
                  .ok());
  AwaitAll();
  EXPECT_EQ(jobs_.Find(JobKind::kReport, "a")->result->front().body, "heard");
}

TEST_F(JobTableTest, StopsWhereAnAnswerNeverComes) {
  std::promise<void> asked;
  ASSERT_TRUE(jobs_
                  .StartOrFind(JobKind::kReport, "a", {},
                               [&](JobRun& run) {
                                 std::optional<int> answer = run.Await<int>([&](auto) { asked.set_value(); });
                                 return Text(answer.has_value() ? "answer" : "none");
                               })
                  .ok());
  asked.get_future().wait();
  jobs_.Stop();
  EXPECT_EQ(jobs_.Find(JobKind::kReport, "a")->result->front().body, "none");
  EXPECT_TRUE(absl::IsUnavailable(
      jobs_.StartOrFind(JobKind::kReport, "b", {}, [](JobRun&) { return Text(""); }).status()));
}

TEST_F(JobTableTest, RefusesWhatWouldWaitTooLongAndForgetsTheOldest) {
  std::promise<void> begun;
  std::promise<void> go_on;
  ASSERT_TRUE(jobs_
                  .StartOrFind(JobKind::kReport, "first", {},
                               [&](JobRun&) {
                                 begun.set_value();
                                 go_on.get_future().wait();
                                 return Text("");
                               })
                  .ok());
  begun.get_future().wait();
  const auto start = [&](size_t i) {
    return jobs_.StartOrFind(JobKind::kReport, std::to_string(i), {}, [](JobRun&) { return Text(""); });
  };
  for (size_t i = 0; i < limits::kJobsWaitingMax; ++i) ASSERT_TRUE(start(i).ok());
  EXPECT_TRUE(absl::IsResourceExhausted(start(limits::kJobsWaitingMax).status()));
  go_on.set_value();
  for (size_t i = limits::kJobsWaitingMax; i < 2 * limits::kJobsKept; ++i) {
    while (!start(i).ok()) std::this_thread::yield();
  }
  while (jobs_.List(JobKind::kReport).front().state != JobState::kDone) std::this_thread::yield();
  jobs_.Stop();
  EXPECT_EQ(jobs_.List(JobKind::kReport).size(), limits::kJobsKept);
  EXPECT_FALSE(jobs_.Find(JobKind::kReport, "first").has_value());
}

}  // namespace
}  // namespace paxledger::audit
