#include "base/log.h"

#include <fcntl.h>
#include <unistd.h>

#include <string>

#include "gmock/gmock.h"
#include "gtest/gtest.h"

namespace paxledger {
namespace {

std::string Logged(void (*write)()) {
  testing::internal::CaptureStderr();
  write();
  return testing::internal::GetCapturedStderr();
}

TEST(Log, WritesOneLineWithTimeLevelComponentMessageAndFields) {
  std::string line =
      Logged([] { Log(LogLevel::kWarn, "peers", "clock is off").With("peer", 2).With("by_us", -5); });
  EXPECT_THAT(line, testing::MatchesRegex(
                        "....-..-..T..:..:..\\.......Z WARN  peers: clock is off peer=2 by_us=-5\n"));
}

TEST(Log, EscapesWhatWouldBreakTheLine) {
  std::string line = Logged(
      [] { Log(LogLevel::kInfo, "api", "a \"bad\"\nline").With("path", "a \"b\"\n").With("empty", ""); });
  EXPECT_THAT(line, testing::EndsWith("api: a \"bad\"\\nline path=\"a \\\"b\\\"\\n\" empty=\"\"\n"));
}

TEST(Log, DropsLinesBelowTheLevel) {
  EXPECT_EQ(Logged([] { Log(LogLevel::kDebug, "api", "detail").With("n", 1); }), "");
}

// A pipe to a collector that stopped reading, say.
TEST(Log, WaitsForNobodyWhoDoesNotRead) {
  int ends[2];
  ASSERT_EQ(::pipe2(ends, O_NONBLOCK), 0);
  const std::string filling(4096, 'x');
  while (::write(ends[1], filling.data(), filling.size()) > 0) continue;
  ::fcntl(ends[1], F_SETFL, 0);
  const int standard_error = ::dup(STDERR_FILENO);
  if (standard_error < 0) FAIL() << "standard error is closed";
  ::dup2(ends[1], STDERR_FILENO);

  for (int i = 0; i < 3; ++i) Log(LogLevel::kInfo, "test", "lost").With("i", i);

  std::string read(1 << 20, ' ');
  while (::read(ends[0], read.data(), read.size()) > 0) continue;
  Log(LogLevel::kInfo, "test", "heard").With("n", 4);
  const ssize_t bytes = ::read(ends[0], read.data(), read.size());
  ::dup2(standard_error, STDERR_FILENO);
  for (int descriptor : {standard_error, ends[0], ends[1]}) ::close(descriptor);
  ASSERT_GT(bytes, 0);
  EXPECT_THAT(
      read.substr(0, static_cast<size_t>(bytes)),
      testing::AllOf(testing::StartsWith("... 3 lines are missing"), testing::EndsWith("test: heard n=4\n")));
}

}  // namespace
}  // namespace paxledger
