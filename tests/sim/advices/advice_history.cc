#include "tests/sim/advices/advice_history.h"

#include <algorithm>
#include <string_view>

#include "absl/strings/str_format.h"
#include "absl/time/time.h"
#include "base/json/json_member.h"

namespace paxledger::sim {
namespace {

std::string TextIn(const std::string& json, std::string_view name) {
  JsonDocument document;
  Check(document.Parse(json).ok(), "a response is JSON");
  return std::string(JsonMemberText(document.root(), name));
}

std::string ResponseTo(const AdviceStep& step) { return step.request.outcome.value_or(HttpResponse{}).body; }

int64_t CommittedAt(const AdviceStep& step) {
  absl::Time at;
  Check(absl::ParseTime(absl::RFC3339_full, TextIn(ResponseTo(step), "committed_at"), &at, nullptr),
        "a booked request has a commit time");
  return absl::ToUnixMicros(at);
}

bool IsBookedCapture(const AdviceStep& step) {
  return IsBooked(step) && step.kind == OrderStep::Kind::kCapture;
}

bool IsOpen(const HoldHistory& history) { return TextIn(history.read, "status") == "pending"; }

/// The request that ended the hold. nullptr: it is open, or it expired.
const AdviceStep* EndOf(const HoldHistory& history) {
  const std::string leg = IsOpen(history) ? "" : TextIn(history.read, "resolved_by");
  const auto found = std::ranges::find(history.changes, leg.substr(0, leg.find('~')), &AdviceStep::id);
  return found == history.changes.end() ? nullptr : *found;
}

void Fail(const HoldHistory& history, const char* rule) {
  absl::FPrintF(stderr, "%s\n", history.read);
  for (const AdviceStep* step : history.changes)
    absl::FPrintF(stderr, "%s %s\n  %s\n", step->request.path, step->request.body, ResponseTo(*step));
  Check(false, rule);
}

}  // namespace

int64_t HoldHistory::captured() const {
  int64_t sum = 0;
  for (const AdviceStep* step : changes) sum += IsBookedCapture(*step) ? step->amount : 0;
  return sum;
}

bool IsLate(const HoldHistory& history, const AdviceStep& step) {
  const AdviceStep* end = EndOf(history);
  return !IsOpen(history) && (end == nullptr || CommittedAt(step) > CommittedAt(*end));
}

void CheckHold(const HoldHistory& history) {
  const int64_t held = history.hold->amount;
  const int64_t captured = history.captured();
  int64_t bounded = 0;
  for (const AdviceStep* step : history.changes) {
    if (IsBookedCapture(*step) && !step->over_capture) bounded += step->amount;
    if (IsBookedCapture(*step) && BuyersAmount(*step) != step->amount)
      Fail(history, "a capture takes what it asks for");
    if (IsBooked(*step) && !step->is_advice &&
        (step->keeps_rest ? IsLate(history, *step) : step != EndOf(history)))
      Fail(history, "only an advice changes a hold that has ended");
    if (IsBooked(*step) || !step->is_advice) continue;
    if (TextIn(ResponseTo(*step), "code") != "amount_exceeds_pending" || step->over_capture ||
        step->amount <= held - captured)
      Fail(history, "an advice is declined only for more than its hold has left");
  }
  if (bounded > held) Fail(history, "all captures together stay within their hold");
  if (FigureOf(history.read, {"posted_amount"}) != captured ||
      FigureOf(history.read, {"remaining_amount"}) != (IsOpen(history) ? held - captured : 0))
    Fail(history, "a hold has the sums of the captures that were acknowledged");
}

void AddSpending(const HoldHistory& history, int64_t since_us, SpentRange* spent) {
  if (history.hold->is_advice) return;
  const int64_t open = FigureOf(history.read, {"remaining_amount"});
  *spent = {spent->least + open, spent->most + open};
  const AdviceStep* end = EndOf(history);
  for (const AdviceStep* step : history.changes) {
    if (!IsBookedCapture(*step) || IsLate(history, *step) || CommittedAt(*step) < since_us) continue;
    // A hold that is captured with over_capture has no partial captures.
    const int64_t covered = std::min(step->amount, history.hold->amount);
    const bool may_be_late =
        step->is_advice && end != nullptr && step != end && CommittedAt(*step) == CommittedAt(*end);
    spent->least += may_be_late ? 0 : covered;
    spent->most += may_be_late && !step->keeps_rest ? 0 : covered;
  }
}

void AddSpending(const AdviceStep& payment, int64_t since_us, SpentRange* spent) {
  if (IsBooked(payment) && !payment.is_advice && CommittedAt(payment) >= since_us)
    *spent = {spent->least + payment.amount, spent->most + payment.amount};
}

}  // namespace paxledger::sim
