#include "base/metrics/turn_meter.h"

#include <time.h>

#include <algorithm>
#include <utility>

#include "absl/strings/str_cat.h"
#include "base/bytes.h"

namespace paxledger {
namespace {

thread_local TurnMeter* measured = nullptr;  // whose turn this thread is in

int64_t Micros(clockid_t clock) {
  timespec now{};
  ::clock_gettime(clock, &now);
  return int64_t{now.tv_sec} * 1'000'000 + now.tv_nsec / 1000;
}

}  // namespace

TurnMeter::TurnMeter(Metrics& metrics, std::string_view thread, size_t number)
    : metrics_(metrics),
      thread_(thread),
      turns_(metrics.latency(absl::StrCat("paxledger_", thread_, "_turn_seconds"))),
      longest_(
          metrics.gauge(absl::StrCat("paxledger_", thread_, "_longest_turn_us{thread=\"", number, "\"}"))) {}

void TurnMeter::Begin() {
  measured = this;
  began_us_ = Micros(CLOCK_MONOTONIC);
}

void TurnMeter::End() {
  measured = nullptr;
  const int64_t now_us = Micros(CLOCK_MONOTONIC);
  Record(now_us - began_us_, std::exchange(work_, {}), now_us);
  work_us_ = 0;
}

void TurnMeter::BeginAtRest() {
  measured = this;
  began_us_ = Micros(CLOCK_THREAD_CPUTIME_ID);
}

void TurnMeter::EndAfterRest() {
  measured = nullptr;
  Record(Micros(CLOCK_THREAD_CPUTIME_ID) - began_us_, std::exchange(work_, {}), Micros(CLOCK_MONOTONIC));
  work_us_ = 0;
}

void TurnMeter::Forget() { measured = nullptr; }

void TurnMeter::Record(int64_t took_us, std::string_view work, int64_t now_us) {
  turns_.Record(took_us);
  if (took_us > kLongUs) {
    const std::string_view name = work.empty() ? "other" : work;
    metrics_.counter(absl::StrCat("paxledger_", thread_, "_long_turns_total{work=\"", ToAbsl(name), "\"}"))
        .Add();
  }
  const bool next_period = now_us - period_us_ >= kPeriodUs;
  if (next_period) {
    longest_before_us_ = std::exchange(longest_us_, 0);
    period_us_ = now_us;
  }
  if (!next_period && took_us <= longest_us_) return;
  longest_us_ = std::max(longest_us_, took_us);
  longest_.Set(std::max(longest_us_, longest_before_us_));
}

TurnPart::TurnPart(std::string_view work) : work_(work) {
  if (measured != nullptr) began_us_ = Micros(CLOCK_MONOTONIC);
}

TurnPart::~TurnPart() {
  if (measured == nullptr || began_us_ == 0) return;
  const int64_t took_us = Micros(CLOCK_MONOTONIC) - began_us_;
  if (took_us <= measured->work_us_) return;
  measured->work_us_ = took_us;
  measured->work_ = work_;
}

}  // namespace paxledger
