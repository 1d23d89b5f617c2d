#include "audit/fold/classes.h"

#include <algorithm>
#include <array>
#include <map>
#include <set>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "absl/strings/str_cat.h"
#include "audit/fold/indexes/index_pages.h"

namespace paxledger::audit {
namespace {

constexpr size_t kUnclearedKept = 1000;
constexpr int64_t kClearingHourUs = 3'600'000'000;
constexpr std::array<std::string_view, 6> kTypeWords = {"",       "asset",   "liability",
                                                        "equity", "revenue", "expense"};

/// Calls `visit(id, account, class)`.
template <class Visit>
void ForEachAccount(const LedgerOnShard& of, Visit visit) {
  for (auto at = of.books.accounts().Scan(KeyOf(of.ledger, "")); at.valid(); at.Next())
    visit(at.key(), at.value(), FindClass(of.chart, at.key()));
}

void AddAccount(const FoldedAccount& account, ClassSum* sum) {
  const Totals& totals = account.totals;
  ++sum->accounts;
  sum->debits_posted.Add(totals.debits_posted);
  sum->credits_posted.Add(totals.credits_posted);
  sum->debits_pending.Add(totals.debits_pending);
  sum->credits_pending.Add(totals.credits_pending);
  sum->debit_balances.Add(totals.debits_posted - std::min(totals.debits_posted, totals.credits_posted));
  sum->weighted_debits += account.weighted_debits;
  sum->weighted_credits += account.weighted_credits;
}

std::string SumText(const ClassSum& sum) {
  return absl::StrCat(sum.accounts, " accounts, debits ", sum.debits_posted.Text(), " (pending ",
                      sum.debits_pending.Text(), "), credits ", sum.credits_posted.Text(), " (pending ",
                      sum.credits_pending.Text(), "), debit balances ", sum.debit_balances.Text(),
                      ", checksums by day ", sum.weighted_debits, " and ", sum.weighted_credits);
}

void KeepOldest(std::vector<UnclearedFacts>* accounts) {
  std::ranges::sort(*accounts, {},
                    [](const UnclearedFacts& one) { return std::tie(one.since_us, one.ledger, one.id); });
  if (accounts->size() > kUnclearedKept) accounts->resize(kUnclearedKept);
}

}  // namespace

bool FitsPattern(std::string_view pattern, std::string_view id) {
  if (pattern == "**") return true;
  const size_t pattern_end = pattern.find(':');
  const size_t id_end = id.find(':');
  const std::string_view first = pattern.substr(0, pattern_end);
  if (first != "*" && first != id.substr(0, id_end)) return false;
  if (pattern_end == std::string_view::npos) return id_end == std::string_view::npos;
  const std::string_view rest = pattern.substr(pattern_end + 1);
  return id_end == std::string_view::npos ? rest == "**" : FitsPattern(rest, id.substr(id_end + 1));
}

const ChartClass* FindClass(const ChartOfAccounts& chart, std::string_view id) {
  const auto found = std::ranges::find_if(chart.classes, [id](const ChartClass& one) {
    // Most patterns already differ in their first character.
    return (one.match.front() == '*' || id.starts_with(one.match.front())) && FitsPattern(one.match, id);
  });
  return found == chart.classes.end() ? nullptr : &*found;
}

void CompareClassSums(const LedgerOnShard& of, const ClassSumsPage& page, const Place& place,
                      Findings& findings) {
  ClassSums expected;
  ClassSums found = page.sums;
  std::set<ClassSums::key_type> undated;
  ForEachAccount(of, [&](std::string_view, const FoldedAccount& account, const ChartClass* in) {
    const ClassSums::key_type key(in == nullptr ? "" : in->match, of.assets.Name(account.asset));
    AddAccount(account, &expected[key]);
    if (!account.days_known) undated.insert(key);
  });
  for (const auto& [key, sum] : found) expected[key];
  const bool by_day = page.head.part == PagePart::kClassDays;
  for (auto& [key, sum] : expected) {
    ClassSum& stored = found[key];
    if (by_day) sum.accounts = 0;
    if (by_day) sum.debits_pending = sum.credits_pending = {};
    if (!by_day || undated.contains(key))
      std::tie(sum.weighted_debits, sum.weighted_credits) =
          std::tie(stored.weighted_debits, stored.weighted_credits);
    if (sum == stored) continue;
    const std::string text =
        absl::StrCat("the replica's ", by_day ? "daily " : "", "sums of ",
                     key.first.empty() ? "the accounts without a class" : "the class " + key.first, " in ",
                     key.second, " do not match the journal",
                     by_day ? RebuildAdvice("sums", of.ledger, page.head) : ". Restart that node");
    findings.Add({Check::kTotalsEqualFold,
                  place.shard,
                  place.index,
                  {NameOfKey(KeyOf(of.ledger, key.first))},
                  SumText(sum),
                  SumText(stored),
                  page.head.data_centre,
                  text});
  }
}

void ReportClasses(const LedgerOnShard& of, int64_t now_us, AuditReport* report) {
  const std::string ledger(ClientsName(of.ledger));
  std::map<std::pair<const ChartClass*, uint32_t>, ClassSum> sums;
  ForEachAccount(of, [&](std::string_view id, const FoldedAccount& account, const ChartClass* in) {
    AddAccount(account, &sums[{in, account.asset}]);
    const Totals& totals = account.totals;
    if (in == nullptr || !in->clears_within_hours.has_value() ||
        totals.debits_posted == totals.credits_posted)
      return;
    const int64_t age_us = std::max<int64_t>(now_us - account.nonzero_since_us, 0);
    if (static_cast<uint64_t>(age_us / kClearingHourUs) < *in->clears_within_hours) return;
    ++report->uncleared_total;
    const Amount cleared = std::min(totals.debits_posted, totals.credits_posted);
    report->uncleared.push_back({ledger, std::string(id), of.assets.Name(account.asset),
                                 totals.debits_posted - cleared, totals.credits_posted - cleared,
                                 account.nonzero_since_us, age_us});
    if (report->uncleared.size() >= 2 * kUnclearedKept) KeepOldest(&report->uncleared);
  });
  for (const auto& [key, sum] : sums) {
    const ChartClass named = key.first == nullptr ? ChartClass{} : *key.first;
    report->classes.push_back({ledger, named.match, named.name, std::string(kTypeWords.at(named.type)),
                               of.assets.Name(key.second), sum.accounts, sum.debit_balances,
                               sum.debit_balances + sum.credits_posted - sum.debits_posted});
  }
}

void FinishClasses(AuditReport* report) {
  KeepOldest(&report->uncleared);
  std::map<std::tuple<std::string, std::string, std::string>, ClassFacts> joined;
  for (const ClassFacts& part : std::exchange(report->classes, {})) {
    const auto [at, is_first] = joined.try_emplace({part.ledger, part.asset, part.match}, part);
    if (is_first) continue;
    at->second.accounts += part.accounts;
    at->second.debit_balances.Add(part.debit_balances);
    at->second.credit_balances.Add(part.credit_balances);
  }
  for (auto& [key, facts] : joined) report->classes.push_back(std::move(facts));
}

}  // namespace paxledger::audit
