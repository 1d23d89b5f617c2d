#include "api/middleware/overload/gate.h"

#include <algorithm>
#include <utility>

#include "absl/strings/str_cat.h"
#include "api/middleware/overload/classes.h"
#include "base/bytes.h"

namespace paxledger {
namespace {

constexpr uint64_t kBytesOfAPayment = 640;  // so much of a batch costs as much as a single one
constexpr int64_t kPaymentsGoOnUs = 1'000'000;
constexpr int64_t kRestUsMax = 200'000;
constexpr uint64_t kSpreadS =
    3;  // of Retry-After, so that those who were refused together do not return together

Counter& Refused(Metrics& metrics, ApiCode code) {
  return metrics.counter(
      absl::StrCat("paxledger_overload_refused_total{code=\"", ToAbsl(KindOf(code).code), "\"}"));
}

Quota QuotaOfLedger(const Settings& settings, std::string_view ledger) {
  const int64_t rate = ledger.empty() ? 0 : settings.Of(Setting::kQuotaPerSecond, ledger);
  if (rate == 0) return {};
  return {static_cast<uint32_t>(rate), static_cast<uint32_t>(settings.Of(Setting::kQuotaBurst, ledger))};
}

bool Holds(const Allowance& allowance) { return allowance.quota.rate > 0; }

/// Source: draft-ietf-httpapi-ratelimit-headers, sections 3 and 4.
struct RateLimitFields {
  void Add(const char* name, const Allowance& allowance, const Remainder& left) {
    const char* comma = policies.empty() ? "" : ", ";
    absl::StrAppend(&policies, comma, "\"", name, "\";q=", allowance.quota.rate, ";w=", allowance.doors);
    absl::StrAppend(&limits, comma, "\"", name, "\";r=", left.items, ";t=", left.reset_s);
  }
  std::string policies;
  std::string limits;
};

}  // namespace

OverloadGate::OverloadGate(Clock& clock, Metrics& metrics)
    : clock_(clock),
      overloaded_(Refused(metrics, ApiCode::kOverloaded)),
      server_busy_(Refused(metrics, ApiCode::kDoorBusy)),
      over_quota_(Refused(metrics, ApiCode::kQuotaExceeded)),
      level_(metrics.gauge("paxledger_overload_level")),
      queue_us_(metrics.gauge("paxledger_overload_queue_us")),
      server_us_(metrics.gauge("paxledger_overload_thread_wait_us{of=\"api\"}")),
      node_us_(metrics.gauge("paxledger_overload_thread_wait_us{of=\"strand\"}")),
      nodes_away_(metrics.gauge("paxledger_nodes_away")) {
  level_.Set(kRanks);
}

std::optional<HttpResponse> OverloadGate::Judge(const Call& call, uint64_t body_bytes, const FleetView& fleet,
                                                GatePass* pass) {
  *pass = {.work = ClassOf(call),
           .timed = IsTimed(call),
           .cost = static_cast<int64_t>(1 + body_bytes / kBytesOfAPayment)};
  const Principal* principal = call.permit.principal.get();
  if (principal != nullptr) pass->caller = principal->name;
  if (pass->work == WorkClass::kVital) return std::nullopt;
  if (principal != nullptr) pass->of_caller.quota = principal->quota;
  pass->of_ledger.quota = QuotaOfLedger(fleet.settings, call.ledger);
  if (Holds(pass->of_ledger)) pass->ledger = call.ledger;

  std::lock_guard lock(mutex_);
  if (!control_.is_wary() && !Holds(pass->of_caller) && !Holds(pass->of_ledger)) return std::nullopt;
  pass->of_caller.doors = pass->of_ledger.doors = doors_;
  const int64_t now_us = clock_.MonotonicMicros();
  std::optional<HttpResponse> refused = RefuseByQuota(call, *pass, now_us);
  pass->over_quota = refused.has_value();
  if (!refused.has_value()) refused = RefuseByLevel(call, *pass);
  if (refused.has_value()) {
    AddHeaders(*pass, now_us, &*refused);
  } else {
    TakeItems(*pass, 1, now_us);
  }
  return refused;
}

std::optional<HttpResponse> OverloadGate::RefuseByQuota(const Call& call, const GatePass& pass,
                                                        int64_t now_us) {
  const Remainder endless{.items = 1};
  const Remainder caller =
      Holds(pass.of_caller) ? callers_.Left(pass.caller, pass.of_caller, now_us) : endless;
  const Remainder ledger =
      Holds(pass.of_ledger) ? ledgers_.Left(pass.ledger, pass.of_ledger, now_us) : endless;
  if (caller.items > 0 && ledger.items > 0) return std::nullopt;
  over_quota_.Add();
  return Refusal(ApiCode::kQuotaExceeded, call,
                 absl::StrCat("the quota of this ", caller.items == 0 ? "key" : "ledger",
                              " is used up; this attempt had no effect. Retry the same request later"),
                 std::max(caller.items == 0 ? caller.reset_s : 0, ledger.items == 0 ? ledger.reset_s : 0));
}

std::optional<HttpResponse> OverloadGate::RefuseByLevel(const Call& call, const GatePass& pass) {
  if (!control_.is_wary()) return std::nullopt;
  const std::string& mark = !call.idempotency_key.empty() ? call.idempotency_key
                            : !call.id.empty()            ? call.id
                                                          : call.body;
  const int rank =
      mark.empty() ? FirstRankOf(pass.work) + static_cast<int>(++draws_ % kLots) : RankOf(pass.work, mark);
  if (control_.Admits({pass.caller, rank, pass.cost, pass.timed})) return std::nullopt;
  if (control_.is_of_door()) {
    server_busy_.Add();
    return Refusal(ApiCode::kDoorBusy, call,
                   "this node is receiving requests faster than it can read them; this attempt had no "
                   "effect. Retry the same request at another endpoint",
                   0);
  }
  overloaded_.Add();
  return Refusal(ApiCode::kOverloaded, call,
                 "the cluster has more requests than it can process in time; this attempt had no effect. "
                 "Retry the same request later",
                 0);
}

HttpResponse OverloadGate::Refusal(ApiCode code, const Call& call, std::string detail, int64_t wait_s_min) {
  HttpResponse response = ProblemAt(code, call.path, std::move(detail));
  response.headers.clear();  // its one header is a Retry-After that is the same for all
  const auto spread_s = static_cast<int64_t>(1 + ++draws_ % kSpreadS);
  response.AddHeader("Retry-After", absl::StrCat(std::max(wait_s_min, spread_s)));
  return response;
}

void OverloadGate::TakeItems(const GatePass& pass, uint64_t items, int64_t now_us) {
  if (Holds(pass.of_caller)) callers_.Take(pass.caller, pass.of_caller, items, now_us);
  if (Holds(pass.of_ledger)) ledgers_.Take(pass.ledger, pass.of_ledger, items, now_us);
}

void OverloadGate::AddHeaders(const GatePass& pass, int64_t now_us, HttpResponse* response) const {
  if (const std::optional<AdmissionLevel> level = control_.LevelFor(pass.caller))
    response->AddHeader("Admission-Level", FormatAdmissionLevel(*level));
  RateLimitFields fields;
  if (Holds(pass.of_caller))
    fields.Add("key", pass.of_caller, callers_.Left(pass.caller, pass.of_caller, now_us));
  if (Holds(pass.of_ledger))
    fields.Add("ledger", pass.of_ledger, ledgers_.Left(pass.ledger, pass.of_ledger, now_us));
  if (fields.policies.empty()) return;
  response->AddHeader("RateLimit-Policy", fields.policies);
  response->AddHeader("RateLimit", fields.limits);
}

void OverloadGate::Begin(const Call& call, const GatePass& pass, int64_t now_us) {
  const bool counts_items = call.spec->Is(kBatch) && (Holds(pass.of_caller) || Holds(pass.of_ledger));
  const uint64_t items = counts_items ? CountItems(call.body) : 1;
  std::lock_guard lock(mutex_);
  if (items > 1) TakeItems(pass, items - 1, now_us);
  if (pass.timed) control_.meter().Begin(now_us);
}

void OverloadGate::End(const GatePass& pass, int64_t took_us, int64_t now_us, HttpResponse* response) {
  const bool paid = pass.timed && pass.work <= WorkClass::kPayment && response->status == 201;
  std::lock_guard lock(mutex_);
  if (pass.timed) control_.meter().End(took_us, now_us);
  if (paid) payments_until_us_ = now_us + kPaymentsGoOnUs;
  if (pass.work != WorkClass::kVital) control_.NoteServed(pass.cost);
  AddHeaders(pass, now_us, response);
}

void OverloadGate::CountRequest(std::string_view ledger, LedgerTraffic::Result result) {
  std::lock_guard lock(mutex_);
  traffic_.Count(ledger, result);
}

std::vector<LedgerLoad> OverloadGate::BusiestLedgers() const {
  std::lock_guard lock(mutex_);
  return traffic_.Busiest();
}

void OverloadGate::Tick(const FleetView& fleet) {
  const Settings& settings = fleet.settings;
  const OverloadRules rules{.on = settings.Of(Setting::kOverloadControl) != 0,
                            .queue_us = 1000 * settings.Of(Setting::kOverloadQueueMs),
                            .requests_min = settings.Of(Setting::kOverloadRequestsMin)};
  const int64_t active = std::ranges::count(fleet.directory.nodes, NodeState::kActive, &NodeEntry::state);
  std::lock_guard lock(mutex_);
  doors_ = std::max<int64_t>(1, active - nodes_away_.value());
  background_percent_ = rules.on ? settings.Of(Setting::kBackgroundPercent) : 100;
  const int64_t now_us = clock_.MonotonicMicros();
  traffic_.Tick(now_us);
  control_.Tick(rules, now_us);
  level_.Set(control_.rank() + 1);
  queue_us_.Set(control_.reading().queue_us);
  server_us_.Set(control_.reading().server_us);
  node_us_.Set(control_.reading().node_us);
}

void OverloadGate::NoteServerWait(int64_t wait_us) {
  std::lock_guard lock(mutex_);
  control_.meter().NoteServerWait(wait_us);
}

void OverloadGate::NoteServerWork(int64_t percent) {
  std::lock_guard lock(mutex_);
  control_.meter().NoteServerWork(percent);
}

void OverloadGate::NoteNodeWait(int64_t wait_us) {
  std::lock_guard lock(mutex_);
  control_.meter().NoteNodeWait(wait_us);
}

bool OverloadGate::wants_probes() const {
  std::lock_guard lock(mutex_);
  return control_.wants_probes();
}

bool OverloadGate::sheds() const {
  std::lock_guard lock(mutex_);
  return control_.rank() < kLastRank;
}

int64_t OverloadGate::RestAfter(int64_t worked_us) const {
  std::lock_guard lock(mutex_);
  if (background_percent_ == 100 || clock_.MonotonicMicros() >= payments_until_us_) return 0;
  return std::clamp<int64_t>(worked_us * (100 - background_percent_) / background_percent_, 1, kRestUsMax);
}

}  // namespace paxledger
