#pragma once

#include <cstdint>
#include <mutex>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "api/middleware/authentication/admission.h"
#include "api/middleware/overload/control.h"
#include "api/middleware/overload/ledger_traffic.h"
#include "api/middleware/rate_limits/quotas.h"
#include "base/clock.h"
#include "base/metrics/metrics.h"
#include "cluster/settings.h"

namespace paxledger {

/// What the gate keeps of one request, from `Judge` to `End`.
struct GatePass {
  WorkClass work = WorkClass::kVital;
  bool timed = false;
  bool over_quota = false;
  int64_t cost = 0;
  std::string caller{};
  std::string ledger{};  // where it has a quota
  Allowance of_caller{};
  Allowance of_ledger{};
};

/// Overload control and quotas of one node, for all its API threads (docs/operating/overload.md).
/// Borrows: clock and metrics. Threads: any.
class OverloadGate {
 public:
  OverloadGate(Clock& clock, Metrics& metrics);

  /// The refusal; nullopt: the call may be done. It has its body only where that was short: `body_bytes` is what it will have.
  std::optional<HttpResponse> Judge(const Call& call, uint64_t body_bytes, const FleetView& fleet,
                                    GatePass* pass);
  /// What was admitted has its body, and is begun. `End` must follow.
  void Begin(const Call& call, const GatePass& pass, int64_t now_us);
  /// Adds what the client is to know of level and quotas.
  void End(const GatePass& pass, int64_t took_us, int64_t now_us, HttpResponse* response);

  /// For each response to a request that names a ledger of its caller.
  void CountRequest(std::string_view ledger, LedgerTraffic::Result result);
  std::vector<LedgerLoad> BusiestLedgers() const;

  /// Every 50 ms or so.
  void Tick(const FleetView& fleet);
  void NoteServerWait(int64_t wait_us);
  void NoteServerWork(int64_t percent);
  void NoteNodeWait(int64_t wait_us);
  bool wants_probes() const;
  bool sheds() const;
  /// As BackgroundPace::RestAfter.
  int64_t RestAfter(int64_t worked_us) const;

 private:
  // Under the lock.
  std::optional<HttpResponse> RefuseByQuota(const Call& call, const GatePass& pass, int64_t now_us);
  std::optional<HttpResponse> RefuseByLevel(const Call& call, const GatePass& pass);
  void TakeItems(const GatePass& pass, uint64_t items, int64_t now_us);
  void AddHeaders(const GatePass& pass, int64_t now_us, HttpResponse* response) const;
  HttpResponse Refusal(ApiCode code, const Call& call, std::string detail, int64_t wait_s_min);

  Clock& clock_;
  Counter& overloaded_;
  Counter& server_busy_;
  Counter& over_quota_;
  Gauge& level_;
  Gauge& queue_us_;
  Gauge& server_us_;
  Gauge& node_us_;
  const Gauge& nodes_away_;

  mutable std::mutex mutex_;  // guards all that follows
  OverloadControl control_;
  Quotas callers_;
  Quotas ledgers_;
  LedgerTraffic traffic_;
  int64_t doors_ = 1;
  uint64_t draws_ = 0;
  int64_t background_percent_ = 100;
  int64_t payments_until_us_ = 0;  // are taken to go on
};

}  // namespace paxledger
