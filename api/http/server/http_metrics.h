#pragma once

#include <array>

#include "absl/strings/str_cat.h"
#include "api/http/routing/router.h"
#include "base/bytes.h"
#include "base/metrics/metrics.h"
#include "base/metrics/turn_meter.h"

namespace paxledger {

/// What the HTTPS door counts; finds a counter without looking up its name.
/// Threads: one owner; the counters themselves belong to the registry.
class HttpMetrics {
 public:
  HttpMetrics(Metrics& metrics, size_t thread)
      : connections(metrics.gauge(absl::StrCat("paxledger_http_connections{thread=\"", thread, "\"}"))),
        request_seconds(metrics.latency("paxledger_http_request_seconds")),
        connections_total(metrics.counter("paxledger_http_connections_total")),
        connections_refused(metrics.counter("paxledger_http_connections_refused_total")),
        handshakes_failed(metrics.counter("paxledger_http_handshakes_failed_total")),
        deadlines_passed(metrics.counter("paxledger_http_deadlines_passed_total")),
        turns(metrics, "api", thread),
        unknown_(metrics.counter("paxledger_requests_unknown_total")),
        metrics_(metrics) {
    size_t i = 0;
    for (const char* name : {"payment", "read", "bulk", "other"}) {
      const std::string label = absl::StrCat("{class=\"", name, "\"}");
      classes_[i++] = {&metrics.durations("paxledger_request_seconds" + label),
                       &metrics.counter("paxledger_requests_failed_total" + label)};
    }
  }

  /// By class, so that exports and probes do not hide payments.
  void CountAnswer(const RouteSpec& route, int status, int64_t took_us) {
    const Class of = ClassOf(route);
    classes_[of].seconds->Record(took_us);
    if (status >= 500 || status == 429 || (status == 202 && of == kPayment)) classes_[of].failed->Add();
    if (of == kPayment && (status == 202 || status == 500)) unknown_.Add();
  }

  /// It was shed: that took no time worth counting.
  void CountRefusal(const RouteSpec& route) { classes_[ClassOf(route)].failed->Add(); }

  void CountRequest(int status) {
    if (status < 100 || status >= 100 + static_cast<int>(by_status_.size())) return;
    Counter*& counter = by_status_[static_cast<size_t>(status - 100)];
    if (counter == nullptr) {
      counter = &metrics_.counter(absl::StrCat("paxledger_http_requests_total{status=\"", status, "\"}"));
    }
    counter->Add();
  }

  Gauge& connections;
  LatencyHistogram& request_seconds;
  Counter& connections_total;
  Counter& connections_refused;
  Counter& handshakes_failed;
  Counter& deadlines_passed;
  TurnMeter turns;  // of the thread

 private:
  enum Class : uint8_t { kPayment, kRead, kBulk, kOther };
  struct OfClass {
    DurationHistogram* seconds = nullptr;
    Counter* failed = nullptr;
  };
  static Class ClassOf(const RouteSpec& route) {
    const Scope scope = route.scope;
    if (route.Is(kBatch) || route.id == RouteId::kTrialBalance ||
        route.id == RouteId::kTrialBalanceAccounts || scope == Scope::kAuditRead)
      return kBulk;
    if (scope == Scope::kTransfersPost || scope == Scope::kTransfersCorrect)
      return route.Is(kPosts) ? kPayment : kBulk;
    return scope == Scope::kAccountsRead || scope == Scope::kTransfersRead || scope == Scope::kLedgersRead
               ? kRead
               : kOther;
  }

  std::array<OfClass, 4> classes_;
  Counter& unknown_;
  Metrics& metrics_;
  std::array<Counter*, 500> by_status_{};
};

}  // namespace paxledger
