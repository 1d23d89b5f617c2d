#include "audit/fold/fold.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "absl/strings/str_cat.h"
#include "audit/fold/classes.h"
#include "audit/fold/sandbox_books.h"
#include "base/level.h"

namespace paxledger::audit {
namespace {

// Asking whether a period can be judged looks at all that is in doubt.
constexpr uint64_t kEntriesBetweenPeriods = 256;

bool Contains(const std::vector<ShardId>& ascending, ShardId shard) {
  return std::binary_search(ascending.begin(), ascending.end(), shard);
}

}  // namespace

Fold::Fold(uint32_t shards, IdBook& ids)
    : decisions_(assets_, ids, findings_),
      reversals_(ids, findings_),
      plans_(ids, findings_),
      periods_(assets_, findings_),
      cache_(ids.rows()),
      ledger_facts_(cache_, TablePrefix(StateTable::kLedgers, 0)),
      chart_rules_(
          shards,
          [this](ShardId shard, std::string_view ledger) -> const ChartOfAccounts& {
            return shards_[shard.value]->rules.Of(ledger).chart;
          },
          findings_, cache_) {
  for (uint32_t shard = 0; shard < shards; ++shard)
    shards_.push_back(std::make_unique<Shard>(ShardId{shard}, shards, assets_, findings_, cache_));
}

int64_t Fold::Shard::OldestVote() const {
  int64_t oldest_us = clock_us + 1;
  for (const auto& [digest, open] : tries) {
    if (open.has_vote) oldest_us = std::min(oldest_us, open.voted_at_us);
  }
  return oldest_us;
}

std::vector<Periods::Standing> Fold::Standings() const {
  std::vector<Periods::Standing> standings;
  for (const std::unique_ptr<Shard>& shard : shards_)
    standings.push_back({&shard->rules, shard->clock_us, shard->OldestVote(), &shard->books, &shard->sums});
  return standings;
}

ReplayedShard Fold::Replayed(ShardId id) {
  Shard& shard = *shards_[id.value];
  return {id, shard.at, shard.OldestVote() - 1, shard.books, shard.sums, findings_};
}

int64_t Fold::TimeOf(ShardId shard, const JournalValue& value) const {
  return TimeOfEntry(value, shards_[shard.value]->clock_us);
}

void Fold::Begin(Shard& shard, const JournalEntry& entry, int64_t at_us) {
  shard.at = Next(shard.at);
  if (shard.from.value == 0) shard.from = shard.at;
  shard.clock_us = at_us;
  shard.chain = Sha256(shard.chain.view(), Sha256(entry.value).view());
  place_ = {shard.shard, shard.at, at_us};
  if (!ReadEntryRow(shard.at, entry.row, &row_)) {
    findings_.Add(Check::kTotalsEqualFold, place_, {},
                  "the replica's record of the entry's effects is damaged");
    row_ = EntryRow();
  }
  taken_.assign(row_.transactions.size(), 0);
  first_left_ = 0;
}

void Fold::End(Shard& shard) {
  for (size_t i = first_left_; i < taken_.size(); ++i) {
    if (taken_[i] != 0) continue;
    findings_.Add(Check::kTotalsEqualFold, place_, {},
                  absl::StrCat("the replica reports that the entry committed transaction ",
                               ToAbsl(row_.transactions[i].id), ", but nothing in its journal commits it"));
  }
  shard.books.EndEntry(place_);
  cache_.FlushIfFull();
  if (periods_.waiting() && shard.at.value % kEntriesBetweenPeriods == 0) periods_.Settle(Standings());
  const auto expected = shard.expected.begin();
  if (expected == shard.expected.end() || expected->first != shard.at) return;
  Judge(shard, expected->second);
  shard.expected.erase(expected);
}

void Fold::Add(ShardId id, const JournalEntry& entry, const JournalValue& value) {
  Shard& shard = *shards_[id.value];
  shard.settlements.BeginEntry(Next(shard.at), shard.clock_us, value);
  Begin(shard, entry, TimeOf(id, value));
  level_ = value.level;
  const bool is_cheap =
      shard.tries.size() <= value.commands.size() || shard.at.value % kEntriesBetweenPeriods == 0;
  shard.sums.BeginEntry(shard.at, shard.clock_us, level_,
                        is_cheap ? std::min(shard.OldestVote(), shard.clock_us) : 0);
  for (const Command& command : value.commands) Apply(shard, command);
  End(shard);
}

void Fold::AddUnreadable(ShardId id, const JournalEntry& entry) {
  Shard& shard = *shards_[id.value];
  Begin(shard, entry, shard.clock_us + 1);
  findings_.Add(Check::kJournalWhole, place_, {}, "an entry of the journal cannot be read");
  End(shard);
}

void Fold::NoteEnd(const PageHead& head) {
  const Shard& shard = *shards_[head.shard.value];
  findings_.Add(Check::kJournalWhole, {shard.shard, shard.at, shard.clock_us}, {},
                "the journal ends before the index that the replica applied",
                absl::StrCat(head.applied.value), absl::StrCat(shard.at.value));
}

void Fold::Expect(const PageHead& head) {
  Shard& shard = *shards_[head.shard.value];
  if (head.applied == shard.at) {
    Judge(shard, head);
  } else if (head.applied > shard.at) {
    // The nearest soon shows a difference, and the newest covers all: what lies between them is not worth its memory.
    constexpr size_t kExpectedMax = 2;
    shard.expected.emplace(head.applied, head);
    if (shard.expected.size() > kExpectedMax) shard.expected.erase(std::next(shard.expected.begin()));
  }
}

void Fold::Judge(Shard& shard, const PageHead& head) {
  const Place place{shard.shard, shard.at, shard.clock_us};
  if (shard.chain_broken) return;
  shard.chain_broken = shard.chain != head.journal;
  if (shard.chain_broken) {
    findings_.Add(Check::kJournalWhole, place, {},
                  "the journal's hash does not match the hash that the replica reports", shard.chain.hex(),
                  head.journal.hex());
  } else if (shard.clock_us != head.clock_us) {
    findings_.Add(Check::kTimeMonotonic, place, {}, "the replica's clock does not match its journal",
                  absl::StrCat(shard.clock_us), absl::StrCat(head.clock_us));
  }
}

void Fold::Compare(const AccountsPage& page, std::string_view after) {
  shards_[page.head.shard.value]->books.Compare(page, after);
}

std::vector<std::string> Fold::LedgersWithChart(ShardId shard) const {
  std::vector<std::string> ledgers = shards_[shard.value]->rules.LedgersWithChart();
  std::erase_if(ledgers, [this](const std::string& ledger) { return !IsReported(ledger); });
  return ledgers;
}

bool Fold::CompareClasses(std::string_view ledger, const ClassSumsPage& page) {
  Shard& shard = *shards_[page.head.shard.value];
  const Rules& rules = shard.rules.Of(ledger);
  if (rules.version != page.rules_version) return false;
  CompareClassSums({ledger, rules.chart, shard.books, assets_}, page, {shard.shard, shard.at, shard.clock_us},
                   findings_);
  return true;
}

// --- commands -------------------------------------------------------------------------------------------------------

void Fold::Apply(Shard& shard, const Command& command) {
  switch (command.kind) {
    case CommandKind::kExecute:
      return Execute(shard, command);
    case CommandKind::kPrepare:
    case CommandKind::kResolve:
      return Prepare(shard, command);
    case CommandKind::kFinish:
      return Finish(shard, command);
    case CommandKind::kClose:  // it only moves the clock
    case CommandKind::kFence:  // it only delays other commands
      return;
    case CommandKind::kOpenAccount:
      return OpenAccount(shard, command);
    case CommandKind::kChangeAccount:
      return ChangeAccount(shard, command);
    case CommandKind::kSetRules:
      return SetRules(shard, command);
  }
}

void Fold::OpenAccount(Shard& shard, const Command& command) {
  const std::string key = KeyOf(command.ledger, command.id);
  if (ShardOfAccount(key, static_cast<uint32_t>(shards_.size())) != shard.shard) return;
  if (std::ranges::count(row_.changes, command.number) != 0)
    return;  // put off, since a transaction may open it
  const FoldedAccount* opened = shard.books.Open(place_, key, command);
  if (shard.books.Find(key)->opened_at_us == place_.at_us) shard.sums.AddAccount(command, 1);
  if (opened == nullptr) return;
  chart_rules_.CheckAccount(place_, command);
  shard.spending.Settle(place_, key, *opened, shard.rules.DaysOf(command.ledger), std::nullopt);
  if (HoldsAnnotations(command.ledger)) Annotate(shard, command);
  if (command.ledger != kPeriodsLedger) return;
  if (std::optional<PeriodRecord> period = ReadPeriodRecord(command.metadata))
    periods_.Record(place_, *std::move(period));
}

void Fold::ChangeAccount(Shard& shard, const Command& command) {
  if (std::find(row_.changes.begin(), row_.changes.end(), command.number) == row_.changes.end()) return;
  const std::string key = KeyOf(command.ledger, command.id);
  shard.sums.AddAccount(command, command.version + 1);
  if (const FoldedAccount* changed = shard.books.Change(place_, key, command))
    shard.spending.Settle(place_, key, *changed, shard.rules.DaysOf(command.ledger), command.posted_before);
  if (HoldsAnnotations(command.ledger)) Annotate(shard, command);
}

void Fold::Annotate(Shard& shard, const Command& command) {
  const std::optional<Annotation> annotation =
      CheckAnnotation(command, static_cast<uint32_t>(shards_.size()), place_, findings_);
  if (!annotation.has_value()) return;
  shard.sums.AddAnnotation(*annotation);
  const std::string key = KeyOf(annotation->ledger, annotation->transaction);
  // A transaction is committed, and can be annotated, before its Finish.
  const auto is_its_vote = [&key](const auto& open) { return open.second.key == key; };
  if (annotation->version > 1 || decisions_.IsCommitted(key) || std::ranges::any_of(shard.tries, is_its_vote))
    return;
  findings_.Add(Check::kOutcomesAgree, place_, key,
                absl::StrCat("transaction ", NameOfKey(key), " was annotated, but it is not booked"));
}

void Fold::SetRules(Shard& shard, const Command& command) {
  const uint64_t version = shard.rules.Of(command.ledger).version;
  const std::vector<std::string> payers = PayingPatterns(shard.rules.Of(command.ledger).chart);
  const std::optional<BusinessDays> before = shard.rules.Set(place_, command.ledger, command.rules);
  const bool is_new = shard.rules.Of(command.ledger).version != version;
  if (is_new) chart_rules_.Replace(place_, command.ledger, payers);
  if (is_new && shard.sums.UseRules(command.ledger, command.rules)) shard.books.ForgetDays(command.ledger);
  if (!before.has_value()) return;
  shard.spending.ChangeCalendar(place_, command.ledger, *before, command.rules.days);
}

const RowTransaction* Fold::Claimed(LogIndex body_at, uint32_t command) {
  for (size_t i = first_left_; i < taken_.size(); ++i) {
    const RowTransaction& claim = row_.transactions[i];
    if (taken_[i] != 0 || claim.body_at != body_at || claim.command != command) continue;
    taken_[i] = 1;
    while (first_left_ < taken_.size() && taken_[first_left_] != 0) ++first_left_;
    return &claim;
  }
  return nullptr;
}

ByRules Fold::JudgeByRules(Shard& shard, const Body& body) {
  ByRules judged = shard.rules.Judge(body);
  if (body.transfers.empty()) return judged;
  for (const BodyTransfer& transfer : body.transfers) {
    const ChartOfAccounts& chart = shard.rules.Of(transfer.credit_ledger).chart;
    if (chart.classes.empty()) continue;
    std::string key = KeyOf(transfer.credit_ledger, transfer.credit_account);
    if (ShardOfAccount(key, static_cast<uint32_t>(shards_.size())) != shard.shard ||
        shard.books.Find(key) != nullptr)
      continue;
    const ChartClass* of = FindClass(chart, transfer.credit_account);
    if (of != nullptr && of->opens.has_value()) judged.opens.emplace_back(std::move(key), *of->opens);
  }
  const BodyTransfer& first = body.transfers.front();
  judged.follows_calendar = first.kind == TransferKind::kPlan && IsActive(Feature::kStrictOrder, level_);
  if (!first.plan.empty())
    plans_.Time(KeyOf(body.ledger, first.plan), shard.rules.DaysOf(first.debit_ledger), place_.at_us,
                &judged);
  return judged;
}

void Fold::Execute(Shard& shard, const Command& command) {
  // Those that the entry executes are claimed in its order: this one was refused or blocked, or came twice.
  if (first_left_ == taken_.size()) return;
  const RowTransaction& next = row_.transactions[first_left_];
  if (next.body_at == place_.index && next.command > command.number) return;
  const RowTransaction* claim = Claimed(place_.index, command.number);
  if (claim == nullptr) return;
  Effect effect{
      command.body, KeyOf(command.ledger, command.id), command.digest, place_.at_us, place_.at_us, 0,
      claim,        JudgeByRules(shard, command.body)};
  const BodyTransfer& first = command.body.transfers.front();
  if ((first.up_to || first.TakesRest()) && claim->first_posting < claim->postings_end)
    effect.decided = row_.postings[claim->first_posting].amount;
  if (first.up_to && first.kind == TransferKind::kHold) effect.decided = claim->held;
  if (!Concerns(command.body, {shard.shard})) {
    findings_.Add(
        Check::kOutcomesAgree, place_, effect.key,
        absl::StrCat("transaction ", NameOfKey(effect.key), " also involves other shards, but shard ",
                     shard.shard.value, " executed it alone"));
  }
  decisions_.Execute(place_, effect.key, command.digest);
  Post(shard, effect);
}

OpenTry Fold::Take(Shard& shard, std::map<Digest, OpenTry>::iterator open) {
  OpenTry taken = std::move(open->second);
  shard.tries.erase(open);
  tries_bytes_ -= taken.Bytes();
  return taken;
}

void Fold::Prepare(Shard& shard, const Command& command) {
  const bool resolves = command.kind == CommandKind::kResolve;
  if (!Contains(command.participants, shard.shard)) return;
  if (!resolves && !Concerns(command.body, command.participants)) return;
  if (resolves && command.attempt == kCancellationAttempt) return Cancel(shard, command);
  // Of one shard alone: then there was an Execute, and the journal does not say whether that was refused.
  if (resolves && command.participants.size() == 1) return;
  std::string key = KeyOf(command.ledger, command.id);
  auto open = shard.tries.find(command.digest);
  if (open != shard.tries.end()) {
    if (command.attempt <= open->second.attempt) return;  // it is joined, or too late
    Take(shard, open);
  } else if (decisions_.IsFinishedAt(shard.shard, key, command.digest) ||
             decisions_.IsAborted(command.digest, command.attempt)) {
    return;
  }
  OpenTry opened;
  opened.key = std::move(key);
  opened.attempt = command.attempt;
  opened.has_vote = !resolves;
  opened.voted_at_us = place_.at_us;
  opened.by_rules = JudgeByRules(shard, command.body);
  opened.body_at = place_.index;
  opened.command = command.number;
  opened.participants = command.participants;
  opened.body = command.body.bytes;
  opened.has_author = command.body.has_author;
  opened.ignores_expiry = command.body.ignores_expiry;
  tries_bytes_ += opened.Bytes();
  shard.tries.emplace(command.digest, std::move(opened));
}

// An attempt that is open at the home may still commit. Otherwise nothing may commit under the id from here on.
void Fold::Cancel(Shard& shard, const Command& command) {
  const std::string key = KeyOf(command.ledger, command.id);
  if (std::ranges::none_of(shard.tries, [&key](const auto& open) { return open.second.key == key; }))
    decisions_.Cancel(key, command.digest);
}

void Fold::Finish(Shard& shard, const Command& command) {
  const Decision& decision = command.decision;
  const bool committed = decision.kind == DecisionKind::kCommitted;
  const std::string key = KeyOf(command.ledger, command.id);
  auto found = shard.tries.find(command.digest);
  if (found == shard.tries.end() || found->second.attempt != command.attempt) {
    // Most often it comes twice.
    if (committed && !decisions_.IsFinishedAt(shard.shard, key, command.digest)) {
      findings_.Add(Check::kOutcomesAgree, place_, key,
                    absl::StrCat("transaction ", NameOfKey(key), " was committed without a vote of shard ",
                                 shard.shard.value));
    }
    return;
  }
  const OpenTry open = Take(shard, found);
  decisions_.Finish(place_, key, command.digest, open, decision);
  Body body;
  body.has_author = open.has_author;
  body.ignores_expiry = open.ignores_expiry;
  if (committed && (!open.has_vote || !ReadBody(open.body, &body))) {
    findings_.Add(Check::kOutcomesAgree, place_, key,
                  absl::StrCat("transaction ", NameOfKey(key), " was committed against the vote of shard ",
                               shard.shard.value));
  } else if (committed) {
    Effect effect{body,
                  key,
                  command.digest,
                  decision.committed_at_us,
                  open.voted_at_us,
                  decision.amount,
                  Claimed(open.body_at, open.command),
                  open.by_rules};
    if (effect.claim == nullptr && Contains(ShardsOf(body), shard.shard)) {
      findings_.Add(
          Check::kTransactionsFinish, place_, key,
          absl::StrCat("transaction ", NameOfKey(key), " was committed, but the replica did not post it"));
    }
    Post(shard, effect);
  }
  decisions_.EndFinish(place_, command.digest);
}

std::vector<ShardId> Fold::ShardsOf(const Body& body) const {
  std::vector<ShardId> concerned;
  auto add = [&](std::string_view ledger, std::string_view account) {
    concerned.push_back(ShardOfAccount(KeyOf(ledger, account), static_cast<uint32_t>(shards_.size())));
  };
  for (const BodyTransfer& transfer : body.transfers) {
    add(transfer.debit_ledger, transfer.debit_account);
    add(transfer.credit_ledger, transfer.credit_account);
    for (std::string_view account : transfer.condition_accounts) add(body.ledger, account);
  }
  std::sort(concerned.begin(), concerned.end());
  concerned.erase(std::unique(concerned.begin(), concerned.end()), concerned.end());
  return concerned;
}

bool Fold::Concerns(const Body& body, const std::vector<ShardId>& participants) const {
  const std::vector<ShardId> accounts = ShardsOf(body);
  return std::includes(participants.begin(), participants.end(), accounts.begin(), accounts.end()) &&
         Contains(participants,
                  ShardOfTransaction(body.ledger, body.id, static_cast<uint32_t>(shards_.size())));
}

// --- what is left to say --------------------------------------------------------------------------------------------

void Fold::ReportInFlight(const std::vector<int64_t>& clocks, AuditReport* report) {
  InFlightBook in_flight(clocks, findings_);
  decisions_.AddLeft(&in_flight);
  ClearingPairs pairs;
  decisions_.AddMissing(&pairs);
  for (const std::unique_ptr<Shard>& shard : shards_) {
    for (const auto& [of, key] : shard->books.clearing())
      pairs.Add(shard->shard, of.first, of.second, shard->books.accounts().Get(key).totals);
    if (decisions_.lost().contains(shard->shard)) continue;
    for (const auto& [digest, open] : shard->tries)
      in_flight.Add(digest, {open.key, shard->shard, InFlightBook::Standing::kInDoubt, open.voted_at_us});
  }
  in_flight.Report(report);
  pairs.Report(assets_, decisions_.lost(), findings_);
}

void Fold::Report(AuditReport* report) {
  LedgerFacts of_ledger = ledger_facts_.Get(only_ledger_);
  std::vector<int64_t> clocks;
  std::map<std::pair<std::string, std::string_view>, AssetFacts> sums;  // by ledger and asset
  std::map<std::string_view, int64_t> moments;                          // by ledger
  for (const std::unique_ptr<Shard>& shard : shards_) clocks.push_back(shard->clock_us);
  const int64_t now_us = clocks.empty() ? 0 : *std::max_element(clocks.begin(), clocks.end());
  for (const std::unique_ptr<Shard>& shard : shards_) {
    shard->holds.Report(assets_, now_us, only_ledger_, report);
    for (const std::string& ledger : LedgersWithChart(shard->shard)) {
      const ChartOfAccounts& chart = shard->rules.Of(ledger).chart;
      if (!IsOfSandbox(ledger) && !chart.classes.empty())
        ReportClasses({ledger, chart, shard->books, assets_}, now_us, report);
    }
    const FoldedAccount* notes = shard->books.Find(KeyOf(kNotesLedger, kNotesAccount));
    if (notes != nullptr && only_ledger_.empty())
      report->access_notes = static_cast<uint64_t>(notes->totals.credits_posted);
    uint64_t accounts = 0;
    for (auto at = shard->books.accounts().Scan(only_ledger_); at.valid(); at.Next()) {
      const std::string key = only_ledger_ + std::string(at.key());
      const FoldedAccount& account = at.value();
      // Clearing accounts, and the book of ledgers, are nobody's.
      if (IsClearingKey(key) || key.front() == '!') continue;
      const std::string_view ledger = std::string_view(key).substr(0, key.find('\0'));
      if (!IsReported(ledger)) continue;
      ++accounts;
      if (IsOfSandbox(ledger)) continue;
      AssetFacts& sum = sums[{std::string(ledger), assets_.Name(account.asset)}];
      sum.as_of_us = std::max(sum.as_of_us, shard->clock_us);
      ++sum.accounts;
      sum.debits_posted.Add(account.totals.debits_posted);
      sum.credits_posted.Add(account.totals.credits_posted);
      sum.held.Add(account.totals.debits_pending);
    }
    report->shards.push_back({shard->shard, shard->from, shard->at, shard->clock_us, shard->chain,
                              only_ledger_.empty() ? shard->transfers : of_ledger.transfers[shard->shard],
                              accounts});
  }
  for (const auto& [name, sum] : sums) moments[name.first] = std::max(moments[name.first], sum.as_of_us);
  for (auto& [name, sum] : sums) {
    sum.as_of_us = moments[name.first];
    sum.ledger = ClientsName(name.first);
    sum.asset = name.second;
    report->assets.push_back(std::move(sum));
  }
  FinishClasses(report);
  chart_rules_.Report([this](std::string_view ledger) { return IsReported(ledger); });
  (only_ledger_.empty() ? flows_ : of_ledger.flows).Report(assets_, report);
  reversals_.FindUnposted(clocks);
  periods_.Settle(Standings());
  periods_.FindUngated(Standings());
  ReportInFlight(clocks, report);
  report->findings_total = findings_.total();
  report->findings = findings_.kept();
  report->verdict = findings_.total() == 0 ? Verdict::kPass : Verdict::kFail;
}

}  // namespace paxledger::audit
