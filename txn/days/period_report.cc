#include "txn/days/period_report.h"

#include <utility>

#include "absl/strings/str_cat.h"
#include "absl/time/time.h"
#include "base/json/json_fields.h"
#include "base/text/decimal.h"
#include "txn/shard/limits.h"
#include "txn/shard/placement.h"

namespace paxledger {
namespace {

std::string TimeText(LogTime at) {
  return absl::FormatTime("%E4Y-%m-%dT%H:%M:%E6SZ", absl::FromUnixMicros(at.value), absl::UTCTimeZone());
}

std::string BalanceText(const PostedSums& sums, Side normal_side) {
  const Amount there = normal_side == Side::kCredit ? sums.credits : sums.debits;
  const Amount gone = normal_side == Side::kCredit ? sums.debits : sums.credits;
  std::string text = there < gone ? "-" : "";
  AppendAmount(&text, there < gone ? gone - there : there - gone);
  return text;
}

}  // namespace

DaysRequest PeriodReport::RequestOf(const ClosedPeriod& period) {
  return {.ledger = period.ledger,
          .of = DaysRequest::Of::kAccounts,
          .from = period.from,
          .through = period.through,
          .cut = period.cut,
          .limit = limits::kPageItemsMax};
}

std::string PeriodReport::Head(const ClosedPeriod& period) {
  std::string head;
  JsonFields(&head)
      .Text("ledger", ClientsName(period.ledger))
      .TextOrNull("from", period.from == kDateMin ? "" : DateText(period.from))
      .Text("through", DateText(period.through))
      .Text("ends_at", TimeText(period.ends_at))
      .Text("cut", TimeText(period.cut))
      .Json("accounts", "[");
  head.pop_back();  // `Tail` closes it
  return head;
}

std::string PeriodReport::Lines(std::span<const DatedAccount> accounts) {
  std::string lines;
  for (const DatedAccount& account : accounts) {
    if (account.through == PostedSums{}) continue;
    lines.append(std::exchange(begun_, true) ? ",\n" : "\n");
    JsonFields(&lines)
        .Text("account", account.id)
        .Text("asset", account.asset)
        .Text("normal_side", account.normal_side == Side::kCredit ? "credit" : "debit")
        .Text("opening", BalanceText(account.before, account.normal_side))
        .Amount("debits", account.through.debits - account.before.debits)
        .Amount("credits", account.through.credits - account.before.credits)
        .Text("closing", BalanceText(account.through, account.normal_side));
  }
  return lines;
}

}  // namespace paxledger
