#include "tests/unit/payments/scenario_file.h"

#include <algorithm>
#include <utility>

#include "absl/strings/ascii.h"
#include "absl/strings/match.h"
#include "absl/strings/str_cat.h"
#include "absl/strings/str_split.h"
#include "absl/strings/strip.h"
#include "base/bytes.h"
#include "base/text/decimal.h"
#include "ledger/encoding.h"

namespace paxledger {
namespace {

using Words = std::vector<std::string>;

/// The words between the commas of a line.
std::vector<Words> ClausesOf(absl::string_view line) {
  std::vector<Words> clauses;
  for (const absl::string_view clause : absl::StrSplit(line, ','))
    clauses.push_back(absl::StrSplit(clause, ' ', absl::SkipEmpty()));
  return clauses;
}

/// `pattern` has "*" for any one word.
bool Matches(const Words& words, absl::string_view pattern) {
  const Words wanted = absl::StrSplit(pattern, ' ');
  return std::ranges::equal(words, wanted,
                            [](const auto& word, const auto& one) { return one == "*" || word == one; });
}

class ScenarioReader {
 public:
  absl::StatusOr<std::vector<Scenario>> Read(std::string_view text) && {
    for (absl::string_view line : absl::StrSplit(ToAbsl(text), '\n')) {
      ++line_;
      const bool is_indented = absl::StartsWith(line, " ");
      line = absl::StripAsciiWhitespace(line);
      if (line.empty() || line.front() == '#') continue;
      is_indented ? ReadDetail(ClausesOf(line)) : ReadStatement(line);
      if (!is_understood_)
        return absl::InvalidArgumentError(absl::StrCat("line ", line_, " is not understood: ", line));
    }
    return std::move(scenarios_);
  }

 private:
  bool Expect(bool condition) { return is_understood_ = is_understood_ && condition; }

  Amount AmountIn(const std::string& word) {
    const absl::StatusOr<Amount> amount = ParseDecimal(word, 2);
    return Expect(amount.ok()) ? *amount : 0;
  }

  int64_t MicrosIn(const std::string& seconds) { return static_cast<int64_t>(AmountIn(seconds)) * 10'000; }

  void ReadStatement(absl::string_view line) {
    order_ = nullptr;
    const std::vector<Words> clauses = ClausesOf(line);
    const Words& head = clauses.front();
    if (absl::ConsumePrefix(&line, "scenario ")) {
      scenarios_.push_back({std::string(line)});
    } else if (Matches(head, "order *")) {
      order_ = &(orders_[head[1]] = {});
    } else if (Expect(!scenarios_.empty() && head.size() >= 2)) {
      ReadRequest(clauses, &scenarios_.back());
    }
  }

  void ReadRequest(const std::vector<Words>& clauses, Scenario* scenario) {
    const Words& head = clauses.front();
    const bool has_id = Matches(head, "* * as *");
    if (!Expect(has_id || head.size() == 2)) return;
    ScenarioStep& step = scenario->steps.emplace_back(ScenarioStep{line_, ScenarioStep::Totals{head[1], {}}});
    if (head[0] == "totals") {
      std::get<ScenarioStep::Totals>(step.request).figures = FiguresIn({clauses.begin() + 1, clauses.end()});
    } else if (head[0] == "pay" || head[0] == "hold") {
      const bool expires = head[0] == "hold" && clauses.size() == 2 && Matches(clauses[1], "timeout *");
      if (!Expect(orders_.contains(head[1]) && (clauses.size() == 1 || expires))) return;
      step.request = NewOrder(head, expires ? MicrosIn(clauses[1][1]) : 0, scenario);
    } else if (head[0] == "wait") {
      step.request = ScenarioStep::Wait{MicrosIn(head[1])};
    } else {
      const std::map<std::string, TransferKind> kinds = {{"capture", TransferKind::kPost},
                                                         {"void", TransferKind::kVoid},
                                                         {"adjust", TransferKind::kAdjust},
                                                         {"refund", TransferKind::kReverse}};
      if (!Expect(kinds.contains(head[0]))) return;
      FollowUpRequest& request = step.request.emplace<FollowUpRequest>();
      request.ledger = "main";
      request.of = head[1];
      request.of_transaction = head[1].find('~') == std::string::npos;
      request.kind = kinds.at(head[0]);
      request.id = has_id ? head[3] : absl::StrCat("line-", line_);
      for (size_t i = 1; i < clauses.size(); ++i) ReadOption(clauses[i], &request);
      for (const auto& [leg, account] : request.paid_by) scenario->accounts.insert(account);
    }
  }

  SourcedRequest NewOrder(const Words& head, int64_t timeout_us, Scenario* scenario) const {
    SourcedRequest order = orders_.at(head[1]);
    order.transaction.ledger = "main";
    order.transaction.id = head.back();
    std::vector<Transfer>& legs = order.transaction.transfers;
    for (size_t i = 0; i < legs.size(); ++i) {
      legs[i].id = DerivedTransferId(head.back(), i, legs.size());
      legs[i].timeout_us = timeout_us;
      if (head[0] == "hold") legs[i].kind = TransferKind::kHold;
      if (head[0] == "hold" && legs.size() > 1) legs[i].extras.Edit().as_one = true;
      scenario->accounts.insert(legs[i].credit_account);
      if (order.sources[i].empty()) scenario->accounts.insert(legs[i].debit_account);
      for (const FundingSource& source : order.sources[i]) scenario->accounts.insert(source.account);
      scenario->has_sources = scenario->has_sources || !order.sources[i].empty();
    }
    return order;
  }

  void ReadOption(const Words& words, FollowUpRequest* request) {
    constexpr std::pair<const char*, bool FollowUpRequest::*> kFlags[] = {
        {"not final", &FollowUpRequest::keeps_rest},
        {"over capture", &FollowUpRequest::over_capture},
        {"over refund", &FollowUpRequest::over_refund},
        {"others none", &FollowUpRequest::only_named},
        {"rest", &FollowUpRequest::rest},
        {"pending", &FollowUpRequest::pending},
        {"force", &FollowUpRequest::force},
        {"advice", &FollowUpRequest::advice}};
    for (const auto& [name, flag] : kFlags) {
      if (!Matches(words, name)) continue;
      request->*flag = true;
      request->force = request->force || request->advice;
      return;
    }
    if (Matches(words, "amount *")) {
      request->amount = AmountIn(words[1]);
    } else if (Matches(words, "only *")) {
      request->only.insert(words[1]);
    } else if (Matches(words, "keep *")) {
      request->keep.insert(words[1]);
    } else if (Matches(words, "* paid by *")) {
      request->paid_by[words[0]] = words[3];
    } else if (Expect(Matches(words, "* = *"))) {
      request->amounts[words[0]] = AmountIn(words[2]);
    }
  }

  Figures FiguresIn(const std::vector<Words>& clauses) {
    Figures figures;
    for (const Words& words : clauses) {
      if (Expect(words.size() == 2)) Expect(figures.emplace(words[0], words[1]).second);
    }
    Expect(!figures.empty());
    return figures;
  }

  void ReadDetail(std::vector<Words> clauses) {
    if (!Expect(clauses.front().size() >= 2)) return;
    if (order_ != nullptr)
      return clauses.front().front() == "customer" ? ReadCustomer(clauses) : ReadLeg(clauses);
    if (!Expect(!scenarios_.empty() && !scenarios_.back().steps.empty())) return;
    ScenarioStep& step = scenarios_.back().steps.back();
    Words& first = clauses.front();
    const std::string verb = first.front();
    first.erase(first.begin());
    if (verb == "moves" || verb == "legs") {
      (verb == "moves" ? step.moves : step.legs).merge(FiguresIn(clauses));
    } else if (Expect(verb == "declined" || verb == "rejected")) {
      step.failure = absl::StrCat(verb, " ", first.front());
    }
  }

  /// customer pays LEG LEG, receives LEG
  void ReadCustomer(std::vector<Words> clauses) {
    clauses.front().erase(clauses.front().begin());
    for (Transfer& leg : order_->transaction.transfers) {
      leg.extras.Edit().customer = CustomerRole::kNone;
      for (const Words& words : clauses) {
        if (Expect(!words.empty() && (words[0] == "pays" || words[0] == "receives")) &&
            std::ranges::count(words, leg.extras->name) != 0)
          leg.extras.Edit().customer = words[0] == "pays" ? CustomerRole::kPays : CustomerRole::kReceives;
      }
    }
  }

  /// NAME: PAYER -> PAYEE, and then an amount or the terms of a share.
  void ReadLeg(const std::vector<Words>& clauses) {
    Words payer = clauses.front();
    if (!Expect(payer.size() >= 3 && payer[payer.size() - 2] == "->" && clauses.size() > 1)) return;
    Transfer& leg = order_->transaction.transfers.emplace_back();
    leg.credit_account = payer.back();
    payer.resize(payer.size() - 2);
    if (payer.front().ends_with(':')) {
      leg.extras.Edit().name = payer.front().substr(0, payer.front().size() - 1);
      payer.erase(payer.begin());
    }
    order_->sources.push_back(payer.size() == 1 ? std::vector<FundingSource>() : SourcesIn(payer));
    if (payer.size() == 1) leg.debit_account = payer.front();
    std::optional<ShareRule>& rule = order_->rules.emplace_back();
    if (clauses.size() == 2 && clauses[1].size() == 1) {
      leg.amount = AmountIn(clauses[1].front());
      return;
    }
    ShareRule& share = rule.emplace();
    for (size_t i = 1; i < clauses.size(); ++i) ReadShareTerm(clauses[i], &share);
  }

  /// ACCOUNT [max AMOUNT] [unlimited], with "then" between them.
  std::vector<FundingSource> SourcesIn(const Words& words) {
    std::vector<FundingSource> sources(1);
    for (size_t i = 0; i < words.size(); ++i) {
      if (words[i] == "then") {
        sources.emplace_back();
      } else if (words[i] == "unlimited") {
        sources.back().reach = SourceReach::kUnlimited;
      } else if (words[i] == "max" && Expect(i + 1 < words.size())) {
        sources.back().most = AmountIn(words[++i]);
      } else if (Expect(sources.back().account.empty())) {
        sources.back().account = words[i];
      }
    }
    return sources;
  }

  void ReadShareTerm(const Words& words, ShareRule* rule) {
    const auto position = [this](const std::string& name) {
      const std::vector<Transfer>& legs = order_->transaction.transfers;
      const auto leg = std::ranges::find(legs, name, [](const Transfer& one) { return one.extras->name; });
      return Expect(leg < legs.end() - 1) ? static_cast<size_t>(leg - legs.begin()) : 0;
    };
    const bool states_amount = words.size() > 2 && words[1] == "across";
    if (states_amount || (words.size() > 2 && words[1] == "of")) {
      rule->of.clear();
      for (size_t i = 2; i < words.size(); i += 2) rule->of.push_back(position(words[i]));
      Expect(std::ranges::is_sorted(rule->of) && words.size() % 2 == 1);
      if (states_amount) rule->amount = AmountIn(words[0]);
      if (states_amount) return;
      rule->is_rest = words[0] == "rest";
      const std::optional<Rate> rate = ParseRate(words[0]);
      rule->rate = rate.value_or(Rate{});
      if (!rule->is_rest && !rate.has_value()) rule->fixed = AmountIn(words[0]);
    } else if (Matches(words, "less *")) {
      rule->less.push_back(position(words[1]));
    } else if (Matches(words, "plus *")) {
      rule->fixed = AmountIn(words[1]);
    } else if (Matches(words, "min *")) {
      rule->min = AmountIn(words[1]);
    } else if (Expect(Matches(words, "max *"))) {
      rule->max = AmountIn(words[1]);
    }
  }

  std::vector<Scenario> scenarios_;
  std::map<std::string, SourcedRequest> orders_;
  SourcedRequest* order_ = nullptr;  // whose legs are being read
  int line_ = 0;
  bool is_understood_ = true;
};

}  // namespace

absl::StatusOr<std::vector<Scenario>> ReadScenarios(std::string_view text) {
  return ScenarioReader().Read(text);
}

}  // namespace paxledger
