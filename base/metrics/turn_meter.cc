#include "base/metrics/turn_meter.h"

#include <time.h>

#include <algorithm>
#include <utility>

#include "absl/strings/str_cat.h"
#include "base/bytes.h"

namespace paxledger {
namespace {

thread_local TurnMeter* attached = nullptr;
thread_local TurnMeter* measured = nullptr;  // whose turn this thread is in

int64_t NowMicros() {
  timespec now{};
  ::clock_gettime(CLOCK_MONOTONIC, &now);
  return int64_t{now.tv_sec} * 1'000'000 + now.tv_nsec / 1000;
}

}  // namespace

TurnMeter::TurnMeter(Metrics& metrics, std::string_view thread, size_t number)
    : metrics_(metrics),
      thread_(thread),
      turns_(metrics.latency(absl::StrCat("paxledger_", thread_, "_turn_seconds"))),
      longest_(
          metrics.gauge(absl::StrCat("paxledger_", thread_, "_longest_turn_us{thread=\"", number, "\"}"))) {}

void TurnMeter::Attach(TurnMeter* meter) { attached = meter; }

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

Turn::Turn() {
  if (attached == nullptr || measured != nullptr) return;
  measured = attached;
  began_us_ = NowMicros();
}

Turn::~Turn() {
  if (began_us_ == 0) return;
  TurnMeter& meter = *std::exchange(measured, nullptr);
  const int64_t now_us = NowMicros();
  meter.Record(now_us - began_us_, std::exchange(meter.work_, {}), now_us);
  meter.work_us_ = 0;
}

TurnPart::TurnPart(std::string_view work) : work_(work) {
  if (measured != nullptr) began_us_ = NowMicros();
}

TurnPart::~TurnPart() {
  if (measured == nullptr || began_us_ == 0) return;
  const int64_t took_us = NowMicros() - began_us_;
  if (took_us <= measured->work_us_) return;
  measured->work_us_ = took_us;
  measured->work_ = work_;
}

}  // namespace paxledger
