#include "txn/days/day_books.h"

#include <algorithm>
#include <iterator>
#include <map>
#include <optional>
#include <utility>

#include "base/async/join.h"
#include "base/log.h"
#include "ledger/spending.h"
#include "txn/read/account_slices.h"
#include "txn/read/moments.h"
#include "txn/shard/placement.h"

namespace paxledger {
namespace {

absl::Status MovedAway() { return absl::UnavailableError("the shard moved to another node meanwhile"); }

/// `ids` ascend. Those of a page are neighbours, so one scan finds them.
Task<absl::StatusOr<std::vector<AccountRow>>> RowsOfAccounts(NodeContext& node, const DaysQuestion& question,
                                                             const std::vector<std::string>& ids) {
  std::vector<AccountRow> rows;
  if (ids.empty()) co_return rows;
  const AccountSlices::Range range{question.ledger, "", ids.front()};
  absl::StatusOr<std::vector<AccountRow>> listed =
      co_await MergeAccounts(node, {question.shard}, range, ids.size() - 1);
  if (!listed.ok()) co_return listed;
  rows.reserve(ids.size());
  auto next = listed->begin();
  for (const std::string& id : ids) {
    co_await YieldIfDue(*node.ports().executor);
    if (!node.Hosts(question.shard)) co_return MovedAway();
    while (next != listed->end() && next->key.id < id) ++next;
    if (next != listed->end() && next->key.id == id) {
      rows.push_back(std::move(*next++));
    } else if (const Account* account = node.machine(question.shard).FindAccount({question.ledger, id})) {
      rows.push_back({{question.ledger, id}, *account});
    }
  }
  co_return rows;
}

Task<absl::StatusOr<std::vector<AccountRow>>> MovedAccounts(NodeContext& node, const DaysQuestion& question,
                                                            DayReader& days) {
  const auto moved = days.Moved(question.from, question.through, question.after, question.moved_limit);
  if (!moved.ok()) co_return moved.status();
  const std::optional<std::vector<std::string>>& ids = *moved;
  auto reading = ids.has_value() ? RowsOfAccounts(node, question, *ids)
                                 : MergeAccounts(node, {question.shard},
                                                 {question.ledger, "", question.after}, question.moved_limit);
  absl::StatusOr<std::vector<AccountRow>> rows = co_await std::move(reading);
  // A short page would end the list.
  if (rows.ok() && ids.has_value() && rows->size() != ids->size())
    co_return absl::UnavailableError("this replica has not applied all that its index has");
  co_return rows;
}

absl::Status OtherCalendar() {
  return absl::AlreadyExistsError("the ledger has had a new calendar since the first page");
}

}  // namespace

Task<bool> DayBooks::HoldsAllClosed(std::string ledger, LogTime cut, Deadline deadline) {
  if (cut == LogTime{}) co_return true;
  const absl::StatusOr<PeriodsPage> newest = co_await ListPeriods({std::move(ledger)}, deadline);
  co_return newest.ok() && !newest->periods.empty() && newest->periods.front().cut <= cut;
}

Task<absl::StatusOr<PeriodsPage>> DayBooks::ListPeriods(PeriodsRequest request, Deadline deadline) {
  const absl::StatusOr<LedgerRules> rules = co_await parts_.rules.Read(request.ledger, deadline);
  if (!rules.ok()) co_return rules.status();
  PeriodsPage page;
  const std::optional<Date> last = rules->closed_through;
  if (!last.has_value()) co_return page;
  std::string after = request.through == kDateMax ? "" : PeriodId(request.ledger, Next(request.through));
  const absl::StatusOr<AccountPage> entries =
      co_await parts_.reader.ListAccounts(std::string(kBookOfPeriods), PeriodsPrefix(request.ledger),
                                          std::move(after), request.limit, ReadMode::kStrong, deadline);
  if (!entries.ok()) co_return entries.status();
  for (const AccountRow& entry : entries->accounts) {
    std::optional<ClosedPeriod> period = PeriodIn(entry.account.spec.metadata);
    if (!period.has_value()) co_return absl::DataLossError("the entry of a closed period is damaged");
    page.periods.push_back(*std::move(period));
  }
  page.has_more = entries->has_more;
  if (*last <= request.through && (page.periods.empty() || page.periods.front().through < *last))
    page.closing = last;
  co_return page;
}

Task<absl::StatusOr<DayBooks::Standing>> DayBooks::StandingOf(std::string ledger, Date through,
                                                              Deadline deadline) {
  absl::StatusOr<LedgerRules> rules = co_await parts_.rules.Read(ledger, deadline);
  if (!rules.ok()) co_return rules.status();
  Standing standing{*std::move(rules)};
  if (standing.rules.closed_through < through) co_return standing;
  const absl::StatusOr<PeriodsPage> newest = co_await ListPeriods({std::move(ledger)}, deadline);
  if (!newest.ok()) co_return newest.status();
  standing.is_final = !newest->periods.empty() && newest->periods.front().through >= through;
  co_return standing;
}

Task<absl::StatusOr<std::vector<DaysQuestion>>> DayBooks::QuestionsOf(DaysRequest request, Deadline deadline,
                                                                      DaysPage* page) {
  // Also for a period's report: so its entry is later than every gate, and no restore has the one without the others.
  if (request.of != DaysRequest::Of::kAccount && (request.cut == LogTime{} || request.after.empty())) {
    const std::optional<LogTime> at = request.cut == LogTime{} ? std::nullopt : std::optional(request.cut);
    const absl::StatusOr<TrialBalance> moment =
        co_await CloseMoment(node_, request.ledger, ClosedShards::kOfLedger, at, deadline);
    if (!moment.ok()) co_return moment.status();
    request.cut = at.value_or(std::max(moment->at, LogTime{1}));
  }
  page->cut = request.cut;
  std::map<ShardId, std::vector<std::string>> accounts;
  const auto add = [&](const std::string& id) {
    accounts[ShardOfAccount(request.ledger, id, node_.shards())].push_back(id);
  };
  if (request.of == DaysRequest::Of::kAccount) {
    add(request.account);
  } else if (request.of == DaysRequest::Of::kAssets || request.only_moved) {
    for (ShardId shard : ShardsOfLedger(request.ledger, node_.shards())) accounts[shard];
  } else {
    const absl::StatusOr<AccountPage> listed = co_await parts_.reader.ListAccounts(
        request.ledger, request.account, request.after, request.limit, ReadMode::kSnapshot, deadline);
    if (!listed.ok()) co_return listed.status();
    for (const AccountRow& row : listed->accounts) {
      co_await YieldIfDue(*node_.ports().executor);
      add(row.key.id);
    }
    page->has_more = listed->has_more;
    if (!listed->accounts.empty()) page->next = listed->accounts.back().key.id;
  }
  std::vector<DaysQuestion> questions;
  questions.reserve(accounts.size());
  for (auto& [shard, ids] : accounts)
    questions.push_back({shard, request.ledger, request.from, request.through, request.cut, std::move(ids),
                         request.only_moved ? request.limit : 0, request.only_moved ? request.after : ""});
  co_return questions;
}

// An index is in no digest, so only a second computation shows that one is wrong.
Task<absl::Status> DayBooks::AskConfirmed(DaysQuestion question, Deadline deadline, DaysAnswer* answer) {
  const ReplicaId self = node_.options().self;
  const bool is_alone =
      std::ranges::all_of(parts_.registrar.directory().nodes, [this](const NodeEntry& node) {
        return node.state == NodeState::kGone || node.data_centre == node_.options().data_centre;
      });
  std::vector<ReplicaId> hosts = node_.remote().HostsOf(question.shard);
  if (node_.Hosts(question.shard)) hosts.insert(hosts.begin(), self);
  std::map<std::string, DaysAnswer> answers;  // by data centre
  for (const ReplicaId host : hosts) {
    const NodeEntry* entry = parts_.registrar.directory().Find(host);
    if (entry == nullptr || answers.contains(entry->data_centre)) continue;
    const std::string data_centre = entry->data_centre;
    const Deadline share{node_.now_us() + (deadline.monotonic_us - node_.now_us()) / 2};
    Task<absl::StatusOr<DaysAnswer>> asking =
        host == self ? SumHere(question, share) : node_.remote().AskAt(host, question, share);
    const absl::StatusOr<DaysAnswer> told = co_await std::move(asking);
    if (!told.ok()) continue;
    const auto agrees = [&](const auto& other) { return other.second.accounts == told->accounts; };
    if (std::erase_if(answers, agrees) == 0 && !is_alone) {
      answers[data_centre] = *told;
      continue;
    }
    for (const auto& [outvoted, wrong] : answers) {
      if (wrong.edition != told->edition) continue;
      Log(LogLevel::kError, "audit",
          "a data centre computed wrong balances for a period: run `ledgerctl audit run`")
          .With("data_centre", outvoted)
          .With("shard", question.shard.value);
      if (outvoted == node_.options().data_centre && node_.Hosts(question.shard))
        parts_.indexer.Rebuild(question.shard, {IndexKind::kDays, question.ledger});
    }
    *answer = *told;
    co_return absl::OkStatus();
  }
  co_return absl::UnavailableError("no two data centres have computed the same balances");
}

Task<absl::StatusOr<DaysPage>> DayBooks::ReadDays(DaysRequest request, Deadline deadline,
                                                  Confirmation confirmation) {
  const absl::StatusOr<Standing> standing = co_await StandingOf(request.ledger, request.through, deadline);
  if (!standing.ok()) co_return standing.status();
  request.only_moved = request.only_moved && IsActive(Feature::kIndexRuns, node_.level());
  DaysPage page;
  page.edition = EditionOf(IndexKind::kDays, standing->rules);
  if (request.edition != 0 && request.edition != page.edition) co_return OtherCalendar();
  if (standing->is_final) page.is_final = co_await HoldsAllClosed(request.ledger, request.cut, deadline);
  const absl::StatusOr<std::vector<DaysQuestion>> questions = co_await QuestionsOf(request, deadline, &page);
  if (!questions.ok()) co_return questions.status();
  std::vector<DaysAnswer> answers(questions->size());
  JoinAll all(node_.tasks(), *node_.ports().executor);
  for (size_t i = 0; i < answers.size(); ++i)
    all.Spawn(confirmation == Confirmation::kNone
                  ? AskShard(node_, (*questions)[i].shard, (*questions)[i], deadline, &answers[i])
                  : AskConfirmed((*questions)[i], deadline, &answers[i]));
  absl::Status failure = co_await all.Done();
  AssetSums sums;
  for (DaysAnswer& answer : answers) {
    if (failure.ok() && answer.edition != page.edition)
      failure = co_await parts_.rules.Mend(request.ledger, standing->rules, deadline);
    page.cut = answer.cut;
    std::ranges::move(answer.accounts, std::back_inserter(page.accounts));
    for (const AssetBalances& asset : answer.assets) AddBalances(asset, &sums);
  }
  if (!failure.ok()) co_return failure;
  if (request.of == DaysRequest::Of::kAccount && page.accounts.empty())
    co_return absl::NotFoundError("no such account");
  if (answers.size() > 1) std::ranges::sort(page.accounts, {}, &DatedAccount::id);
  if (request.only_moved && page.accounts.size() >= request.limit) {
    page.accounts.resize(request.limit);
    page.has_more = true;
    page.next = page.accounts.back().id;
  }
  for (auto& [asset, sum] : sums) page.assets.push_back(std::move(sum));
  co_return page;
}

Task<absl::StatusOr<DayLinesPage>> DayBooks::ReadLines(DayLinesRequest request, Deadline deadline) {
  const ShardId shard = ShardOfAccount(request.ledger, request.account, node_.shards());
  if (request.only_lines) {
    absl::StatusOr<DayLinesAnswer> lines = co_await AskShard(node_, shard, request, deadline);
    if (!lines.ok() || lines->edition != request.edition)
      co_return lines.ok() ? OtherCalendar() : lines.status();
    co_return DayLinesPage{std::move(lines->page), false, request.edition};
  }
  const absl::StatusOr<Standing> standing = co_await StandingOf(request.ledger, request.through, deadline);
  if (!standing.ok()) co_return standing.status();
  const uint64_t edition = EditionOf(IndexKind::kDays, standing->rules);
  if (request.edition != 0 && request.edition != edition) co_return OtherCalendar();
  absl::StatusOr<DayLinesAnswer> answer = co_await AskShard(node_, shard, request, deadline);
  if (!answer.ok()) co_return answer.status();
  if (answer->edition != edition) {
    absl::Status failure = co_await parts_.rules.Mend(request.ledger, standing->rules, deadline);
    co_return failure;
  }
  DayLinesPage page{std::move(answer->page), false, edition};
  if (standing->is_final) page.is_final = co_await HoldsAllClosed(request.ledger, request.cut, deadline);
  co_return page;
}

Task<absl::Status> DayBooks::AddBase(ChangeAccountRequest* request, Deadline deadline) {
  if (!request->settings.extras->spending.any()) co_return absl::OkStatus();
  const LedgerKey& key = request->key;
  const absl::StatusOr<AccountRead> read =
      co_await parts_.reader.ReadAccount(key, ReadMode::kSnapshot, LogTime{}, deadline);
  if (!read.ok()) co_return read.status();
  const std::optional<Account>& account = read->account;
  if (!account.has_value() || account->spec.extras->spending.any()) co_return absl::OkStatus();
  const bool debits = SpendingSide(*account) == Side::kDebit;
  const ShardId shard = ShardOfAccount(key.ledger, key.id, node_.shards());
  const absl::StatusOr<KeptRules> kept =
      co_await AskShard(node_, shard, RulesQuestion{shard, key.ledger}, deadline);
  if (!kept.ok()) co_return kept.status();
  const SpendingWindows windows =
      WindowsAt({}, kept->rules.calendar, std::max(read->at, LogTime{node_.wall_us()}));
  SpendingOrigin& base = request->base.emplace(SpendingOrigin{windows.day.since, windows.month.since, 0, 0});
  for (const auto& [since, posted] : {std::pair(base.day_since, &base.posted_before_day),
                                      std::pair(base.month_since, &base.posted_before_month)}) {
    const LogTime before{std::max<int64_t>(since.value - 1, 0)};
    const absl::StatusOr<StatementPage> last =
        co_await parts_.statements.Read({key, LogTime{}, before, LineOrder::kNewestFirst, std::nullopt, 1},
                                        ReadMode::kStrong, before, deadline);
    if (!last.ok()) co_return last.status();
    if (!last->lines.empty())
      *posted = debits ? last->lines.front().line.debits_after : last->lines.front().line.credits_after;
  }
  co_return absl::OkStatus();
}

Task<absl::StatusOr<DaysAnswer>> DayBooks::SumHere(DaysQuestion question, Deadline deadline) {
  const ShardId shard = question.shard;
  Task<absl::StatusOr<LogTime>> closing =
      question.accounts.size() == 1
          ? parts_.reader.CloseAccount({question.ledger, question.accounts.front()}, question.cut, deadline)
          : parts_.reader.CloseShard(shard, question.cut, deadline);
  const absl::StatusOr<LogTime> closed = co_await std::move(closing);
  if (!closed.ok()) co_return closed.status();
  if (question.cut == LogTime{}) question.cut = *closed;
  if (!node_.Hosts(shard)) co_return MovedAway();
  const absl::StatusOr<IndexView> view =
      co_await parts_.indexer.Reach(shard, {IndexKind::kDays, question.ledger}, deadline);
  if (!view.ok()) co_return view.status();
  DayReader days(*view, question.cut);
  DaysAnswer answer{view->head.edition, question.cut, {}, {}};
  auto reading = question.moved_limit == 0 ? RowsOfAccounts(node_, question, question.accounts)
                                           : MovedAccounts(node_, question, days);
  absl::StatusOr<std::vector<AccountRow>> asked = co_await std::move(reading);
  if (!asked.ok()) co_return asked.status();
  absl::Status status = co_await SumSome(&question, *std::move(asked), &days, &answer.accounts);
  AssetSums sums;
  AccountSlices slices(node_, shard, {question.ledger});
  while (question.accounts.empty() && question.moved_limit == 0 && slices.has_more() && status.ok()) {
    if (deadline.Passed(node_.now_us()))
      co_return absl::DeadlineExceededError("not all accounts were read in time");
    absl::StatusOr<std::vector<AccountRow>> rows = co_await slices.Next();
    if (!rows.ok()) co_return rows.status();
    std::vector<DatedAccount> dated;
    status = co_await SumSome(&question, *std::move(rows), &days, &dated);
    for (const DatedAccount& account : dated)
      AddBalances(BalancesOf(account.asset, {account.through.debits, account.through.credits, 0, 0}), &sums);
  }
  if (!status.ok()) co_return status;
  for (auto& [asset, sum] : sums) answer.assets.push_back(std::move(sum));
  co_return answer;
}

Task<absl::Status> DayBooks::SumSome(const DaysQuestion* question, std::vector<AccountRow> rows,
                                     DayReader* days, std::vector<DatedAccount>* dated) {
  for (const auto& [key, account, chain] : rows) {
    co_await YieldIfDue(*node_.ports().executor);
    if (account.opened_at > question->cut && question->moved_limit == 0) continue;
    const absl::StatusOr<PostedSums> before = days->Through(key.id, Date{question->from.value - 1});
    const absl::StatusOr<PostedSums> through = days->Through(key.id, question->through);
    if (!before.ok() || !through.ok()) co_return before.ok() ? through.status() : before.status();
    dated->push_back({key.id, account.spec.asset, account.spec.normal_side, *before, *through});
  }
  co_return absl::OkStatus();
}

Task<absl::StatusOr<DayLinesAnswer>> DayBooks::LinesHere(DayLinesRequest request, Deadline deadline) {
  const LedgerKey key{request.ledger, request.account};
  const ShardId shard = ShardOfAccount(key.ledger, key.id, node_.shards());
  absl::StatusOr<LogTime> closed = request.cut;
  const bool is_open = request.cut == LogTime{} || node_.machine(shard).ClosedUntil(key) < request.cut;
  if (is_open) closed = co_await parts_.reader.CloseAccount(key, request.cut, deadline);
  if (!closed.ok()) co_return closed.status();
  if (!node_.Hosts(shard)) co_return MovedAway();
  const Account* account = node_.machine(shard).FindAccount(key);
  if (account == nullptr) co_return absl::NotFoundError("no such account");
  DayLinesAnswer answer;
  StatementPage& page = answer.page;
  page.spec = account->spec;
  page.closed_until = request.cut == LogTime{} ? *closed : request.cut;
  const absl::StatusOr<IndexView> view =
      co_await parts_.indexer.Reach(shard, {IndexKind::kDays, key.ledger}, deadline);
  if (!view.ok()) co_return view.status();
  answer.edition = view->head.edition;
  auto dated = DayReader(*view, page.closed_until).Lines(request, request.limit + 1);
  if (!dated.ok()) co_return dated.status();
  page.has_more = dated->size() > request.limit;
  if (page.has_more) dated->pop_back();
  std::vector<LedgerLine> lines;
  for (auto& [date, line] : *dated) lines.push_back(std::move(line));
  absl::Status bodies = co_await parts_.statements.ReadBodies(shard, &key, std::move(lines), &page, deadline);
  if (!bodies.ok()) co_return bodies;
  for (size_t i = 0; i < page.lines.size(); ++i) page.lines[i].date = (*dated)[i].first;
  co_return answer;
}

}  // namespace paxledger
