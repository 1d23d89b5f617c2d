#include "tests/sim/days_checker.h"

#include <algorithm>
#include <map>
#include <tuple>
#include <utility>

#include "absl/strings/str_cat.h"
#include "absl/time/time.h"
#include "tests/sim/amounts.h"
#include "tests/sim/search_scan.h"

namespace paxledger::sim {
namespace {

constexpr LogTime kEver{INT64_MAX};

struct Line {
  Date date;
  LineKey key;
  Side side = Side::kDebit;
  Amount amount = 0;
  int64_t order = 0;  // JournalFold::OrderOf

  /// The product counts the positions of votes in another way.
  bool Is(std::optional<Date> other_date, const LineKey& other) const {
    return date == other_date &&
           key == LineKey{other.committed_at, other.transaction, other.transfer, {}, {}, other.deferred};
  }
  void AddTo(PostedSums* sums) const { (side == Side::kDebit ? sums->debits : sums->credits) += amount; }
};

std::string Shown(const PostedSums& sums) {
  return absl::StrCat("debits ", ShowAmount(sums.debits), " credits ", ShowAmount(sums.credits));
}

std::string TimeText(LogTime at) {
  return absl::FormatTime("%Y-%m-%dT%H:%M:%E6SZ", absl::FromUnixMicros(at.value), absl::UTCTimeZone());
}

std::string BalanceText(const PostedSums& sums, Side normal_side) {
  const Amount more = normal_side == Side::kDebit ? sums.debits : sums.credits;
  const Amount less = normal_side == Side::kDebit ? sums.credits : sums.debits;
  return more >= less ? ShowAmount(more - less) : "-" + ShowAmount(less - more);
}

/// The lines of all accounts, by date.
class DatedBooks {
 public:
  DatedBooks(const JournalFold& fold, const History& history) : fold_(fold), history_(history) {
    for (const std::string& account : fold.Accounts()) lines_[account];
    for (const auto& [id, carried] : fold.transfers()) {
      if (carried.moved.posted == 0) continue;
      for (const Side side : {Side::kDebit, Side::kCredit}) {
        const Transfer& transfer = carried.transfer();
        const std::string& account = side == Side::kDebit ? transfer.debit_account : transfer.credit_account;
        LineKey key{carried.committed_at, carried.body->id, carried.number};
        key.deferred = fold.DeferredSide(account, *carried.body) == side;
        lines_[account].push_back({fold.DateOf(carried), key, side, carried.moved.posted});
      }
    }
    for (auto& [account, lines] : lines_) {
      if (lines.empty()) continue;
      std::map<std::string, int64_t> orders;
      for (const JournalFold::Effect& effect : fold.effects().at(account))
        orders[fold.committed().at(effect.of).id] = fold.OrderOf(account, effect);
      for (Line& line : lines) line.order = orders.at(line.key.transaction);
      std::ranges::sort(lines, {}, [](const Line& line) {
        return std::tie(line.date, line.key.committed_at, line.order, line.key);
      });
    }
  }

  std::string Check(const DaysHeard::Told<DaysRequest, DaysPage>& told) const {
    const auto& [request, page, began_us] = told;
    const std::string name = absl::StrCat(" on ", DateText(request.through), " up to ", page.cut.value);
    if (request.cut != LogTime{} && page.cut != request.cut) return "a read by date has another cut" + name;
    const Asked asked{request.through, page.cut, request.cut == LogTime{} ? began_us : 0, page.is_final};
    if (request.of == DaysRequest::Of::kAssets) {
      const std::string wrong = CheckTrialBalance(page, asked);
      return wrong.empty() ? wrong : absl::StrCat("the trial balance", name, " ", wrong);
    }
    size_t due = 0;
    for (const auto& [account, lines] : lines_) {
      const bool in_page = account > request.after && (!page.has_more || account <= page.next);
      due += (request.of == DaysRequest::Of::kAccount ? account == request.account : in_page) ? 1U : 0U;
    }
    if (page.accounts.size() != due) return "a read by date has other accounts than there are" + name;
    for (const DatedAccount& account : page.accounts) {
      const PostedSums sums = Through(account.id, request.through, page.cut);
      std::string wrong = CheckCut(account.id, asked);
      if (account.through != sums)
        wrong = absl::StrCat("is ", Shown(account.through), "; what was committed by then: ", Shown(sums));
      if (account.before != Through(account.id, Date{request.from.value - 1}, page.cut))
        wrong = "does not open with what was committed by then";
      if (!wrong.empty()) return absl::StrCat("the balance of ", account.id, name, " ", wrong);
    }
    return "";
  }

  std::string Check(const DaysHeard::Told<DayLinesRequest, DayLinesPage>& told) const {
    const auto& [request, answer, began_us] = told;
    const LogTime cut = answer.page.closed_until;
    std::string wrong = CheckCut(
        request.account, {request.through, cut, request.cut == LogTime{} ? began_us : 0, answer.is_final});
    auto shown = answer.page.lines.begin();
    PostedSums totals;
    bool before_page = request.after.has_value();
    for (const Line& line : lines_.at(request.account)) {
      if (line.key.committed_at > cut || line.date > request.through || !wrong.empty()) continue;
      line.AddTo(&totals);
      const bool passed = before_page;
      before_page = before_page && !line.Is(request.after->date, request.after->key);
      if (passed || line.date < request.from) continue;
      if (shown == answer.page.lines.end()) {
        if (!answer.page.has_more) wrong = "lacks " + line.key.transaction;
        break;
      }
      const LedgerLine& is = shown->line;
      if (!line.Is(shown->date, is.key) || is.side != line.side || is.amount != line.amount ||
          PostedSums{is.debits_after, is.credits_after} != totals)
        wrong = absl::StrCat("is not what was committed by then, at ", line.key.transaction);
      ++shown;
    }
    if (wrong.empty() && shown != answer.page.lines.end()) wrong = "has too much: " + shown->transfer_id;
    return wrong.empty() ? wrong : absl::StrCat("the statement by date of ", request.account, " ", wrong);
  }

  /// docs/internals/formats.md#closed-periods, of all that was ever committed.
  std::string ReportOf(const ClosedPeriod& period) const {
    std::string text = absl::StrCat(
        R"({"ledger":"main","from":)", period.from == kDateMin ? "null" : '"' + DateText(period.from) + '"',
        R"(,"through":")", DateText(period.through), R"(","ends_at":")", TimeText(period.ends_at),
        R"(","cut":")", TimeText(period.cut), R"(","accounts":[)");
    for (const auto& [account, lines] : lines_) {
      const PostedSums before = Through(account, Date{period.from.value - 1}, kEver);
      const PostedSums after = Through(account, period.through, kEver);
      if (after == PostedSums{}) continue;
      const AccountSpec& spec = fold_.SpecOf(account);
      absl::StrAppend(
          &text, text.back() == '[' ? "\n" : ",\n", R"({"account":")", account, R"(","asset":")", spec.asset,
          R"(","normal_side":")", spec.normal_side == Side::kDebit ? "debit" : "credit", R"(","opening":")",
          BalanceText(before, spec.normal_side), R"(","debits":")", ShowAmount(after.debits - before.debits),
          R"(","credits":")", ShowAmount(after.credits - before.credits), R"(","closing":")",
          BalanceText(after, spec.normal_side), R"("})");
    }
    return text + "\n]}\n";
  }

 private:
  struct Asked {
    Date through;
    LogTime cut;
    int64_t began_us = 0;  // 0: the client named the cut
    bool is_final = false;
  };

  PostedSums Through(const std::string& account, Date through, LogTime cut) const {
    PostedSums sums;
    for (const Line& line : lines_.at(account)) {
      if (line.date <= through && line.key.committed_at <= cut) line.AddTo(&sums);
    }
    return sums;
  }

  std::string CheckCut(const std::string& account, const Asked& asked) const {
    for (const Line& line : lines_.at(account)) {
      if (line.date > asked.through || line.key.committed_at <= asked.cut) continue;
      if (asked.is_final) return "is called final, and lacks " + line.key.transaction;
      if (history_.WasCommittedBefore(line.key.transaction, asked.began_us))
        return absl::StrCat("misses ", line.key.transaction, ", which was acknowledged before");
    }
    return "";
  }

  std::string CheckTrialBalance(const DaysPage& page, const Asked& asked) const {
    if (page.assets.size() != 1) return "has not the one asset that is in use";
    const AssetBalances& shown = page.assets.front();
    if (shown.debits_posted != shown.credits_posted || shown.debit_balances != shown.credit_balances)
      return "does not balance";
    Amount debits = 0;
    Amount debit_balances = 0;
    for (const auto& [account, lines] : lines_) {
      if (std::string wrong = CheckCut(account, asked); !wrong.empty()) return wrong;
      const PostedSums sums = Through(account, asked.through, asked.cut);
      debits += sums.debits;
      debit_balances += sums.debits - std::min(sums.debits, sums.credits);
    }
    const bool same = shown.debits_posted == debits && shown.debit_balances == debit_balances;
    return same && shown.accounts == lines_.size() ? "" : "is not what was committed by then";
  }

  const JournalFold& fold_;
  const History& history_;
  std::map<std::string, std::vector<Line>> lines_;
};

std::string CheckClosing(const PeriodFold& periods, Date through, const CloseResult& result) {
  const auto known = periods.closed().find(through);
  bool holds = true;
  switch (result.state) {
    case CloseResult::State::kClosed: {
      ClosedPeriod heard = result.period;
      if (known != periods.closed().end())
        heard.ledger = known->second.ledger;  // clients have their own name
      holds = known != periods.closed().end() && heard == known->second;
      break;
    }
    case CloseResult::State::kWithinClosed:
      holds =
          known == periods.closed().end() && periods.closed().upper_bound(through) != periods.closed().end();
      break;
    case CloseResult::State::kNotOver:
      holds = result.period.ends_at == periods.days().Day(through).end;
      break;
    case CloseResult::State::kClosing:
      break;
  }
  if (holds) return "";
  return absl::StrCat("a closer of ", DateText(through), " heard what the journal does not say: state ",
                      static_cast<int>(result.state));
}

/// By plan, how often the outbox tells that it lapsed.
std::map<std::string, int> LapsesTold(const Outbox& outbox) {
  std::map<std::string, int> told;
  for (QueuePosition from = outbox.head(); from < outbox.tail();) {
    const absl::StatusOr<std::vector<OutboxEvent>> events = outbox.Read(from, 100);
    if (!events.ok() || events->empty()) break;
    for (const OutboxEvent& event : *events) {
      if (event.notice->type == EventType::kPlanLapsed) ++told[event.notice->id];
      from = {event.at.batch, event.at.item + 1};
    }
  }
  return told;
}

std::string CheckPlans(ShardMachine& books, ShardId shard, const std::string& ledger, const PlanFold& plans) {
  std::map<std::string, int> lapses = LapsesTold(books.outbox());
  for (const auto& [id, plan] : plans.all()) {
    if (plan.shard != shard) continue;
    FollowUpStatus due = plans.WasOver(id, INT64_MAX) ? FollowUpStatus::kLapsed : FollowUpStatus::kPlanned;
    if (plan.ended_by.has_value())
      due = plan.ended_by->moved.posted != 0 ? FollowUpStatus::kExecuted : FollowUpStatus::kVoided;
    const std::optional<FollowUp> row = books.FindFollowUp({ledger, id}).follow_up;
    if (!row.has_value() || row->status != due)
      return absl::StrCat("plan ", id, " does not stand as it ended");
    if (lapses[id] != (due == FollowUpStatus::kLapsed ? 1 : 0))
      return absl::StrCat("plan ", id, " is told to have lapsed ", lapses[id], " times");
  }
  return "";
}

}  // namespace

std::string CheckDays(SimCluster& cluster, const JournalFold& fold, const History& history,
                      const DaysHeard& heard) {
  std::string first;
  auto note = [&first](std::string wrong) {
    if (first.empty()) first = std::move(wrong);
  };
  const DatedBooks books(fold, history);
  for (const auto& told : heard.sums) note(books.Check(told));
  for (const auto& told : heard.statements) note(books.Check(told));
  for (const auto& told : heard.closings)
    note(CheckClosing(fold.periods(), told.request.through, told.answer));
  for (const auto& [through, period] : fold.periods().closed()) {
    if (Sha256(books.ReportOf(period)) != period.report)
      note(absl::StrCat("the report through ", DateText(through), " is not that of what was committed"));
  }
  for (const DaysHeard::Found& found : heard.searches) note(CheckSearch(fold, found, heard.refused_by_rest));
  for (uint32_t machine = 1; machine <= cluster.size(); ++machine) {
    for (ShardId shard; shard.value < cluster.shards() && cluster.counts(machine); ++shard.value) {
      if (!cluster.hosts(machine, shard)) continue;
      note(CheckPlans(cluster.node(machine)->machine(shard), shard, cluster.ledger(), fold.plans()));
    }
  }
  return first;
}

bool PlansEnded(SimCluster& cluster, const JournalFold& fold, LogTime time) {
  for (uint32_t machine = 1; machine <= cluster.size(); ++machine) {
    for (ShardId shard; shard.value < cluster.shards() && cluster.counts(machine); ++shard.value) {
      if (cluster.hosts(machine, shard) &&
          cluster.node(machine)->machine(shard).plans().FindHead(time).has_value())
        return false;
    }
  }
  return fold.plans().AnyOpen(time).empty();
}

}  // namespace paxledger::sim
