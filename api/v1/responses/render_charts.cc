#include "api/v1/responses/render_charts.h"

#include <algorithm>
#include <map>
#include <optional>
#include <vector>

#include "api/v1/responses/render.h"
#include "api/v1/responses/render_extras.h"
#include "base/json/json_fields.h"
#include "ledger/formats/request_fields.h"

namespace paxledger {
namespace {

void AppendGroup(const BalancesRequest& request, const Chart& chart, const GroupRow& row, std::string* out) {
  JsonFields to(out);
  if (request.grouping != Grouping::kAsset) to.TextOrNull("group", row.key.name);
  if (const AccountClass* of = request.grouping == Grouping::kClass ? chart.Find(row.key.name) : nullptr)
    to.Text("type", AccountTypeName(of->type)).TextIfAny("name", of->name);
  const GroupTotals& totals = row.totals;
  to.Text("asset", row.key.asset).Number("accounts", totals.accounts);
  to.Text("debits_posted", totals.debits_posted.Text()).Text("credits_posted", totals.credits_posted.Text());
  if (request.time == BalancesTime::kNow)
    to.Text("debits_pending", totals.debits_pending.Text())
        .Text("credits_pending", totals.credits_pending.Text());
  to.Text("debit_balances", totals.debit_balances.Text())
      .Text("credit_balances", totals.credit_balances().Text());
}

void AppendNamedAccount(const BalancesRequest& request, const AccountRow& row, std::string* out) {
  const Account& now = row.account;
  JsonFields to(out);
  to.Text("account", row.key.id).Text("asset", now.spec.asset);
  to.Text("normal_side", now.spec.normal_side == Side::kDebit ? "debit" : "credit");
  if (request.time != BalancesTime::kNow) {
    JsonFields balances(to.Value("balances"));
    return AddPostedTotals(balances, now.spec.normal_side, now.totals.debits_posted,
                           now.totals.credits_posted);
  }
  Account settled;  // what is in doubt is committed after the moment, if at all
  settled.spec = now.spec;
  settled.totals = now.totals;
  AppendBalances(to.Value("balances"), settled);
}

/// The accounts in the order of the request, and the ids of those that were not open.
void AddNamedAccounts(JsonFields& to, const BalancesRequest& request, const BalancesPage& page) {
  std::map<std::string_view, const AccountRow*> by_id;
  for (const AccountRow& row : page.accounts) by_id[row.key.id] = &row;
  std::vector<const AccountRow*> rows;
  std::vector<std::string_view> missing;
  for (const std::string& id : request.accounts) {
    if (const auto found = by_id.find(id); found != by_id.end()) {
      rows.push_back(found->second);
    } else {
      missing.emplace_back(id);
    }
  }
  to.List("data", rows,
          [&](const AccountRow* row, std::string* out) { AppendNamedAccount(request, *row, out); });
  to.TextList("not_found", missing);
}

}  // namespace

std::string SignedText(const WideAmount& difference) {
  return IsNegative(difference) ? "-" + (WideAmount{} - difference).Text() : difference.Text();
}

void AppendChart(std::string* out, std::string_view ledger, const ChartVersion& chart) {
  JsonFields to(out);
  AddTime(to.Text("ledger", ledger).Number("version", chart.version), "created_at", chart.created_at.value);
  AddChartFields(to, chart.chart);
}

HttpResponse RenderGroupBalances(std::string_view ledger, const BalancesRequest& request,
                                 const BalancesPage& page, std::string_view next_cursor) {
  HttpResponse response;
  {
    JsonFields to(&response.body);
    AddTime(to.Text("ledger", ledger), "at", page.at.value);
    if (request.time == BalancesTime::kDay) {
      AddDate(to, "on", request.through);
      to.Flag("final", page.is_final);
    }
    if (request.grouping == Grouping::kAccount) {
      AddNamedAccounts(to, request, page);
    } else {
      to.List("data", page.groups,
              [&](const GroupRow& row, std::string* out) { AppendGroup(request, page.chart, row, out); });
    }
    to.Flag("has_more", page.has_more).TextOrNull("next_cursor", next_cursor);
  }
  return response;
}

HttpResponse RenderUncleared(const UnclearedPage& page, std::string_view next_cursor) {
  HttpResponse response;
  {
    JsonFields to(&response.body);
    to.List("data", page.accounts, [&page](const UnclearedAccount& account, std::string* out) {
      const AccountClass* of = page.chart.ClassOf(account.id);
      Check(of != nullptr, "the shards listed the account by the same chart");
      const WideAmount balance =
          NormalSideOf(of->type) == Side::kDebit ? account.net_debits : WideAmount{} - account.net_debits;
      JsonFields item(out);
      item.Text("account", account.id).Text("match", of->match).Text("asset", account.asset);
      AddTime(item.Text("balance", SignedText(balance)), "since", account.since.value);
      item.Number("age_seconds", std::max<int64_t>(page.now.value - account.since.value, 0) / 1'000'000);
      item.Flag("overdue", IsOverdue(*of, account.since, page.now));
    });
    to.Flag("has_more", page.has_more).TextOrNull("next_cursor", next_cursor);
  }
  return response;
}

}  // namespace paxledger
