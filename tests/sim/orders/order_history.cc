#include "tests/sim/orders/order_history.h"

#include <algorithm>
#include <optional>

#include "absl/strings/numbers.h"
#include "absl/strings/str_format.h"
#include "base/json/json_member.h"
#include "base/mark.h"

namespace paxledger::sim {
namespace {

using StepKind = OrderStep::Kind;

int64_t NumberOf(std::string_view text) {
  int64_t number = 0;
  return absl::SimpleAtoi(ToAbsl(text), &number) ? number : 0;
}

const std::string& BodyOf(const OrderStep& step) {
  Check(step.request.outcome.has_value(), "a step has its outcome");
  return step.request.outcome->body;  // NOLINT(bugprone-unchecked-optional-access): checked above
}

void ForEachLeg(const OrderStep& step, const auto& visit) {
  JsonDocument body;
  Check(body.Parse(BodyOf(step)).ok(), "a response is JSON");
  const std::optional<JsonValue> legs = JsonMember(body.root(), "transfers");
  if (!legs.has_value()) return visit(body.root());
  for (const JsonValue leg : *legs) visit(leg);
}

std::string CommitTime(const OrderStep* step) {
  std::string at;
  ForEachLeg(*step, [&](JsonValue leg) { at = JsonMemberText(leg, "committed_at"); });
  return at;
}

struct OrderSums {
  int64_t held = 0;
  int64_t captured = 0;
  int64_t refunded = 0;
};

/// Returns the rule that the step breaks; empty if there is none.
std::string_view Replay(const OrderStep& step, OrderSums* sums) {
  const int64_t amount = BuyersAmount(step);
  const bool changes_hold =
      step.kind == StepKind::kCapture || step.kind == StepKind::kVoid || step.kind == StepKind::kAdjust;
  if (changes_hold && sums->held <= 0) return "only an order that is held is captured, voided or adjusted";
  if (step.kind == StepKind::kHold) sums->held = amount;
  if (step.kind == StepKind::kVoid) sums->held = 0;
  if (step.kind == StepKind::kRestore) sums->refunded -= step.amount;
  if (step.kind == StepKind::kAdjust) {
    if (amount != step.amount || (step.expected >= 0 && step.expected != sums->held))
      return "an adjustment acts on what is held at its commit";
    if (amount != 0) sums->held = amount;
  }
  if (step.kind == StepKind::kCapture) {
    if (amount != (step.amount == 0 ? sums->held : step.amount))
      return "a capture acts on what is held at its commit";
    sums->captured += amount;
    sums->held = step.keeps_rest ? std::max<int64_t>(0, sums->held - amount) : 0;
  }
  if (step.kind == StepKind::kRefund) {
    if (!step.over_refund && amount > sums->captured - sums->refunded)
      return "no refund gives back more than is left";
    if (amount != (step.amount == 0 ? sums->captured - sums->refunded : step.amount))
      return "a refund acts on what is left at its commit";
    sums->refunded += amount;
  }
  return "";
}

using StepsByCommit = std::multimap<std::string, const OrderStep*>;

/// A response does not show the order of steps with one commit time, so some order of those must break no rule. Returns the rule that the
/// last order breaks otherwise. `sums` changes only on success.
std::string_view ReplayAll(const StepsByCommit& steps, OrderSums* sums) {
  std::string_view broken;
  for (auto next = steps.begin(); next != steps.end() && next->first == steps.begin()->first; ++next) {
    OrderSums after = *sums;
    StepsByCommit rest = steps;
    rest.erase(std::ranges::find(rest, *next));
    broken = Replay(*next->second, &after);
    if (broken.empty()) broken = ReplayAll(rest, &after);
    if (!broken.empty()) continue;
    *sums = after;
    break;
  }
  return broken;
}

}  // namespace

int64_t FigureOf(const std::string& json, const std::vector<std::string_view>& path) {
  JsonDocument document;
  Check(document.Parse(json).ok(), "a response is JSON");
  JsonValue at = document.root();
  for (const std::string_view name : path) {
    const std::optional<JsonValue> member = JsonMember(at, name);
    if (!member.has_value()) return 0;
    at = member->is_array() ? *member->begin() : *member;
  }
  return NumberOf(at.text());
}

bool IsBooked(const OrderStep& step) {
  return step.request.outcome.has_value() && step.request.outcome->status < 300;
}

std::string LegThatCredits(const OrderStep& step, std::string_view account) {
  std::string id;
  ForEachLeg(step, [&](JsonValue leg) {
    if (JsonMemberText(leg, "credit_account") == account) id = JsonMemberText(leg, "id");
  });
  return id;
}

int64_t BuyersAmount(const OrderStep& step) {
  int64_t sum = 0;
  ForEachLeg(step, [&](JsonValue leg) {
    if (JsonMemberText(leg, "debit_account").starts_with("buyer") ||
        JsonMemberText(leg, "credit_account").starts_with("buyer"))
      sum += NumberOf(JsonMemberText(leg, "amount"));
  });
  return sum;
}

void CheckOrder(const std::vector<const OrderStep*>& steps, const std::string& order) {
  StepsByCommit booked;
  for (const OrderStep* step : steps) {
    if (!IsBooked(*step)) continue;
    if (booked.contains(CommitTime(step))) Mark("order.equal_commit_times");
    booked.emplace(CommitTime(step), step);
  }
  OrderSums sums;
  for (const auto& [at, step] : booked) {
    Check(step->kind != StepKind::kForbidden || step->request.may_force,
          "a key without the scope forces nothing");
    Check(step->kind != StepKind::kForbidden, "no leg is captured alone");
  }
  const std::string_view broken = ReplayAll(booked, &sums);
  if (!broken.empty()) {
    for (const auto& [at, step] : booked)
      absl::FPrintF(stderr, "%s: asked for %d, moved %d: %s\n", at, step->amount, BuyersAmount(*step),
                    BodyOf(*step));
    absl::FPrintF(stderr, "FAILED: %s\n", ToAbsl(broken));
  }
  Check(broken.empty(), "the steps of an order obey its rules in the order of their commits");
  const auto total = [&](std::string_view name) { return FigureOf(order, {"totals", name}); };
  if (total("held") == 0 && total("captured") == sums.captured && total("refunded") == sums.refunded) return;
  absl::PrintF("captured %d, refunded %d, but: %s\n", sums.captured, sums.refunded, order);
  Check(false, "an order has the totals of the requests that were acknowledged");
}

void AddPostings(const OrderStep& step, std::map<std::string, int64_t>* balances) {
  ForEachLeg(step, [&](JsonValue leg) {
    const std::string_view kind = JsonMemberText(leg, "kind");
    if (!kind.empty() && kind != "post" && kind != "reverse") return;
    const int64_t amount = NumberOf(JsonMemberText(leg, "amount"));
    (*balances)[std::string(JsonMemberText(leg, "debit_account"))] -= amount;
    (*balances)[std::string(JsonMemberText(leg, "credit_account"))] += amount;
  });
}

}  // namespace paxledger::sim
