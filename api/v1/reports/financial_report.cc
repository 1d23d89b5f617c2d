#include "api/v1/reports/financial_report.h"

#include <map>
#include <utility>

#include "absl/strings/str_cat.h"
#include "absl/strings/str_join.h"
#include "base/text/decimal.h"

namespace paxledger {
namespace {

/// Debits less credits, by the pattern of the class.
using NetsByClass = std::map<std::string_view, WideAmount>;

/// The figures of one asset, or of all assets after a translation.
struct ReportNets {
  NetsByClass classes;
  NetsByClass earlier_years;  // the part of `classes` that belongs to earlier fiscal years
  NetsByClass overdrawn;      // of classes with `overdrawn_as`; no part of `classes`
  WideAmount other_ledgers;
  std::optional<WideAmount> translation_difference;
};

void AddLine(const AccountClass& of, AccountType type, std::string_view label, const WideAmount& net,
             ReportSection* section) {
  const WideAmount amount = NormalSideOf(type) == Side::kDebit ? net : WideAmount{} - net;
  section->lines.push_back({&of, {}, label, amount, false, type != of.type, type});
  section->total.Add(amount);
}

ReportSection SectionOf(std::string_view key, std::string_view label, AccountType type, const Chart& chart,
                        const NetsByClass& nets, const NetsByClass& overdrawn = {}) {
  ReportSection section{key, label};
  for (const AccountClass& one : chart.classes()) {
    if (const auto net = nets.find(one.match); one.type == type && net != nets.end())
      AddLine(one, type, one.name.empty() ? one.match : one.name, net->second, &section);
    if (const auto net = overdrawn.find(one.match);
        OverdrawnTypeOf(one.type) == type && net != overdrawn.end())
      AddLine(one, type, one.overdrawn_as, net->second, &section);
  }
  return section;
}

WideAmount NetOf(const NetsByClass& nets, std::string_view match) {
  const auto found = nets.find(match);
  return found == nets.end() ? WideAmount{} : found->second;
}

WideAmount IncomeOf(const Chart& chart, const NetsByClass& nets) {
  return SectionOf({}, {}, AccountType::kRevenue, chart, nets).total -
         SectionOf({}, {}, AccountType::kExpense, chart, nets).total;
}

ReportSection EquitySection(const ReportSums& sums, const ReportNets& nets) {
  ReportSection equity = SectionOf("equity", "Equity", AccountType::kEquity, sums.chart, nets.classes);
  const WideAmount income = IncomeOf(sums.chart, nets.classes);
  equity.lines.push_back(
      {nullptr, "retained_earnings", "Retained earnings", income, sums.year_from.has_value()});
  equity.total.Add(income);
  if (sums.year_from.has_value()) {
    const WideAmount earlier = IncomeOf(sums.chart, nets.earlier_years);
    equity.lines.push_back({nullptr, "earlier_years", "Retained earnings of earlier years", earlier});
    equity.lines.push_back({nullptr, "this_year", "Earnings of this year", income - earlier});
  }
  if (const std::optional<WideAmount>& difference = nets.translation_difference) {
    equity.lines.push_back({nullptr, "translation_difference", "Translation difference", *difference});
    equity.total.Add(*difference);
  }
  return equity;
}

std::vector<ReportSection> SectionsOf(const ReportSums& sums, const ReportNets& nets) {
  const auto section = [&](std::string_view key, std::string_view label, AccountType type) {
    return SectionOf(key, label, type, sums.chart, nets.classes, nets.overdrawn);
  };
  const ReportSection unclassified{
      "unclassified", "Accounts without a class", WideAmount{} - NetOf(nets.classes, ""), {}, true};
  if (sums.kind == ReportKind::kBalanceSheet) {
    return {section("assets", "Assets", AccountType::kAsset),
            section("liabilities", "Liabilities", AccountType::kLiability),
            EquitySection(sums, nets),
            unclassified,
            {"other_ledgers", "Owed to other ledgers", nets.other_ledgers, {}, true}};
  }
  std::vector<ReportSection> sections = {section("revenue", "Revenue", AccountType::kRevenue),
                                         section("expenses", "Expenses", AccountType::kExpense),
                                         {"net_income", "Net income", IncomeOf(sums.chart, nets.classes)}};
  if (nets.translation_difference.has_value())
    sections.push_back({"translation_difference", "Translation difference", *nets.translation_difference});
  sections.push_back(unclassified);
  return sections;
}

std::map<std::string_view, ReportNets> NetsByAsset(const ReportSums& sums) {
  std::map<std::string_view, AccountType> split;
  for (const AccountClass& one : sums.chart.classes()) {
    if (!one.overdrawn_as.empty() && sums.kind == ReportKind::kBalanceSheet)
      split.emplace(one.match, one.type);
  }
  std::map<std::string_view, ReportNets> by_asset;
  for (const auto& [key, totals] : sums.classes) {
    // A class without a line on those days is left out, so that later accounts do not change a final report.
    if (totals.debits_posted == WideAmount{} && totals.credits_posted == WideAmount{}) continue;
    ReportNets& nets = by_asset[key.asset];
    nets.classes[key.name] = totals.debits_posted - totals.credits_posted;
    // Debits and credits differ only by transfers across the ledger's border.
    nets.other_ledgers.Add(nets.classes[key.name]);
    if (const auto earlier = sums.earlier_years.find(key); earlier != sums.earlier_years.end())
      nets.earlier_years[key.name] = earlier->second.debits_posted - earlier->second.credits_posted;
    const auto type = split.find(key.name);
    if (type == split.end()) continue;
    const WideAmount overdrawn = type->second == AccountType::kLiability
                                     ? totals.debit_balances
                                     : WideAmount{} - totals.credit_balances();
    if (overdrawn == WideAmount{}) continue;
    nets.overdrawn[key.name] = overdrawn;
    nets.classes[key.name] = nets.classes[key.name] - overdrawn;
  }
  return by_asset;
}

/// Adds up the figures of several assets in one asset (accounting.md rule 14).
class NetsTranslator {
 public:
  /// Borrows the sums.
  NetsTranslator(const ReportSums& sums, std::string_view target)
      : sums_(sums), target_scale_(AssetScale(target).value_or(0)) {
    for (const AccountClass& one : sums.chart.classes()) types_.emplace(one.match, one.type);
  }

  /// False: an amount became too large.
  bool Add(std::string_view asset, const ReportNets& nets, const AssetRates& rates) {
    scale_ = AssetScale(asset).value_or(0);
    for (const auto& [match, net] : nets.classes) {
      if (sums_.kind == ReportKind::kBalanceSheet) {
        AddBalance(match, net, NetOf(nets.earlier_years, match), rates);
      } else {
        AddIncome(match, net, rates);
      }
    }
    for (const auto& [match, net] : nets.overdrawn) {
      const WideAmount converted = Convert(net, rates.closing);
      total_.overdrawn[match].Add(converted);
      difference_.Add(converted);
    }
    if (sums_.kind == ReportKind::kBalanceSheet) {
      const WideAmount owed = Convert(nets.other_ledgers, rates.closing);
      total_.other_ledgers.Add(owed);
      difference_ = difference_ - owed;
    }
    return !overflowed_;
  }

  ReportNets Take() {
    total_.translation_difference = difference_;
    return std::move(total_);
  }

 private:
  bool Is(std::string_view match, AccountType type) const {
    const auto found = types_.find(match);
    return found != types_.end() && found->second == type;
  }
  bool IsIncome(std::string_view match) const {
    return Is(match, AccountType::kRevenue) || Is(match, AccountType::kExpense);
  }

  WideAmount Convert(const WideAmount& amount, const ExchangeRate& rate) {
    const std::optional<WideAmount> converted = rate.Convert(amount, scale_, target_scale_);
    overflowed_ = overflowed_ || !converted.has_value();
    return converted.value_or(WideAmount{});
  }

  void AddBalance(std::string_view match, const WideAmount& net, const WideAmount& earlier,
                  const AssetRates& rates) {
    WideAmount converted;
    if (IsIncome(match)) {
      converted = Convert(earlier, rates.historical);
      total_.earlier_years[match].Add(converted);
      converted.Add(Convert(net - earlier, rates.average));
    } else {
      converted = Convert(net, Is(match, AccountType::kEquity) ? rates.historical : rates.closing);
    }
    total_.classes[match].Add(converted);
    difference_.Add(converted);
  }

  void AddIncome(std::string_view match, const WideAmount& net, const AssetRates& rates) {
    if (!IsIncome(match) && !match.empty()) return;
    const WideAmount converted = Convert(net, rates.average);
    total_.classes[match].Add(converted);
    if (!match.empty()) difference_.Add(converted - Convert(net, rates.closing));
  }

  const ReportSums& sums_;
  std::map<std::string_view, AccountType> types_;
  const uint32_t target_scale_;
  uint32_t scale_ = 0;  // of the asset that is being added
  ReportNets total_;
  WideAmount difference_;
  bool overflowed_ = false;
};

FinancialReport ReportWithoutAssets(const ReportSums& sums) {
  return {sums.kind,          sums.ledger, sums.from == kDateMin ? std::nullopt : std::optional(sums.from),
          sums.through,       sums.at,     sums.is_final,
          sums.chart_version, sums.chart,  {},
          sums.year_from};
}

}  // namespace

FinancialReport MakeFinancialReport(const ReportSums& sums) {
  FinancialReport report = ReportWithoutAssets(sums);
  for (const auto& [asset, nets] : NetsByAsset(sums))
    report.assets.push_back({std::string(asset), SectionsOf(sums, nets)});
  return report;
}

absl::StatusOr<FinancialReport> MakeTranslatedReport(const ReportSums& sums, const Translation& translation) {
  FinancialReport report = ReportWithoutAssets(sums);
  Translation& used = report.translation.emplace(Translation{translation.asset, {}});
  NetsTranslator translator(sums, translation.asset);
  std::vector<std::string> missing;
  const std::map<std::string_view, ReportNets> by_asset = NetsByAsset(sums);
  for (const auto& [asset, nets] : by_asset) {
    AssetRates rates;
    if (const auto found = translation.rates.find(asset); found != translation.rates.end()) {
      rates = used.rates.insert(*found).first->second;
    } else if (asset != translation.asset) {
      missing.emplace_back(asset);
      continue;
    }
    if (!translator.Add(asset, nets, rates)) {
      return absl::InvalidArgumentError(absl::StrCat("of ", ToAbsl(asset), " gives an amount of more than ",
                                                     ExchangeRate::kResultDigitsMax, " digits"));
    }
  }
  if (!missing.empty()) {
    return absl::InvalidArgumentError(
        absl::StrCat("is missing for ", absl::StrJoin(missing, ", "),
                     ". Add a rate for each asset, such as rate=", missing.front(), ":1.25"));
  }
  if (!by_asset.empty()) report.assets.push_back({translation.asset, SectionsOf(sums, translator.Take())});
  return report;
}

}  // namespace paxledger
