#include "txn/shard/applier.h"

#include <algorithm>
#include <set>
#include <utility>

#include "base/check.h"
#include "base/level.h"
#include "base/mark.h"
#include "base/planted.h"
#include "ledger/checks.h"
#include "ledger/encoding.h"
#include "ledger/posting.h"
#include "ledger/settings.h"
#include "ledger/spending.h"
#include "txn/shard/current_windows.h"
#include "txn/shard/limits.h"
#include "txn/shard/placement.h"
#include "txn/shard/plan_times.h"
#include "txn/shard/state/state_rows.h"
#include "txn/shard/tables/guard_claim.h"
#include "txn/shard/tables/line_key.h"

namespace paxledger {
namespace {

bool Contains(const std::vector<ShardId>& ascending, ShardId shard) {
  return std::binary_search(ascending.begin(), ascending.end(), shard);
}

constexpr int64_t kGateMaxUs = 10'000'000;  // a sender that died must not keep an account closed for longer

Vote FinishedVote(std::string_view key, const IdRecord& record, ReplicaId made_by = {}) {
  Vote vote;
  vote.kind = VoteKind::kFinished;
  vote.of = Try{SplitLedgerKey(key), record.digest, record.attempt};
  vote.at = record.decision.committed_at;
  vote.refusal = record.decision.refusal;
  vote.transfer = record.decision.transfer;
  vote.finished = record.decision;
  vote.made_by = made_by;
  return vote;
}

Vote PlainVote(VoteKind kind, std::string_view key, const Digest& digest, uint32_t attempt) {
  Vote vote;
  vote.kind = kind;
  vote.of = Try{SplitLedgerKey(key), digest, attempt};
  return vote;
}

bool HasNettedLegInDoubt(const CachedAccount& account) {
  return std::ranges::any_of(account.reservations, [&](const OpenTry* open) {
    return std::ranges::any_of(
        open->legs, [&](const ReservedLeg& leg) { return leg.account == &account && leg.leg.netted; });
  });
}

/// The accounts whose limit was checked on the try's net, and which it takes from before it pays into them (rule 20).
std::set<const CachedAccount*> AccountsPaidLate(const OpenTry& t) {
  const bool refunds = !t.claims.empty() && t.claims.front().kind == TransferKind::kReverse;
  std::set<const CachedAccount*> taken_from;
  std::set<const CachedAccount*> paid_late;
  for (const ReservedLeg& reserved : t.legs) {
    if (reserved.leg.amount == 0 || !(refunds || reserved.leg.netted)) continue;
    if (Limits(reserved.account->account.spec.limit, reserved.leg.side)) {
      taken_from.insert(reserved.account);
    } else if (taken_from.contains(reserved.account)) {
      paid_late.insert(reserved.account);
    }
  }
  return paid_late;
}

/// One lookup for each transaction whose holds the try captures.
std::vector<Lookup> CapturesOf(const OpenTry& t) {
  std::vector<Lookup> lookups;
  for (const Claim& claim : t.claims) {
    if (claim.kind != TransferKind::kPost) continue;
    const std::string_view order =
        TransactionPart(std::string_view(claim.key).substr(claim.key.find('\0') + 1));
    if (std::ranges::find(lookups, order, &Lookup::value) == lookups.end())
      lookups.push_back({LookupKind::kCaptures, std::string(order)});
  }
  return lookups;
}

/// The claim of a hold or an adjustment, with what only the decision says.
Claim Decided(Claim claim, const Decision& decision) {
  // The amount of a settlement's decision is that of its payout, and not of the fee that is held with it.
  if (claim.kind == TransferKind::kHold && decision.amount != 0 && !claim.terms->as_one)
    claim.held = decision.amount;
  const int64_t timeout_us = claim.terms->timeout_us.value_or(0);
  if (timeout_us == 0) return claim;
  claim.expires_at = LogTime{decision.committed_at.value + timeout_us};
  if (claim.terms->notice_us != 0)
    claim.notice_at = LogTime{claim.expires_at.value - std::min(claim.terms->notice_us, timeout_us)};
  return claim;
}

}  // namespace

void Applier::Apply(const CommandView& command, LogIndex index, LogTime at) {
  index_ = index;
  at_ = at;
  if (command.kind != CommandKind::kClose)
    state_.first_entries.Note(command.ledger, {state_.applied, state_.clock});
  if (command.kind == CommandKind::kPrepare) state_.first_entries.NotePrepare(command);
  switch (command.kind) {
    case CommandKind::kExecute:
    case CommandKind::kPrepare:
    case CommandKind::kResolve:
      BeginAttempt(command);
      return;
    case CommandKind::kFinish:
      Finish(command);
      return;
    case CommandKind::kClose:
      return;  // the entry's timestamp was computed from it (rule 11)
    case CommandKind::kOpenAccount:
      OpenAccount(command);
      return;
    case CommandKind::kChangeAccount:
      ChangeAccount(command);
      return;
    case CommandKind::kSetRules:
      SetRules(command);
      return;
    case CommandKind::kFence:
      Fence(command);
      return;
  }
}

void Applier::BeginStrictOrder(LogTime at) {
  state_.strict_since = at;
  state_.lookups_missing_until = state_.applied;
  state_.follow_ups.KeepPlansByAccount();
  state_.follow_ups.IndexPlans();
}

void Applier::SetRules(const CommandView& command) {
  const Calendar before = state_.rules.Of(command.ledger).rules.calendar;
  state_.rules.Set(command.ledger, *command.rules, at_, {index_, command.position});
  const Calendar& now = state_.rules.Of(command.ledger).rules.calendar;
  if (state_.strict() && now != before) state_.follow_ups.Reschedule(command.ledger, before, now);
}

void Applier::Fence(const CommandView& command) {
  if (ShardOfAccount(command.ledger, command.id, state_.shards) != state_.shard) return;
  key_.clear();
  AppendLedgerKey(&key_, command.ledger, command.id);
  state_.fences.Apply(key_, command.fence, command.gate_until, at_);
  observer_.OnFenced(key_, command.gate_until);
}

void Applier::PrefetchId(std::string_view ledger, std::string_view id) {
  state_.ids.Prefetch(LedgerKeyIn(&key_ahead_, ledger, id));
}

void Applier::Prefetch(std::span<const CommandView> commands) {
  finished_ahead_.clear();
  for (const CommandView& command : commands) {
    const bool finishes = command.kind == CommandKind::kFinish;
    if (command.kind != CommandKind::kExecute && command.kind != CommandKind::kPrepare && !finishes) continue;
    PrefetchId(command.ledger, command.id);
    if (finishes) {
      if (const TryTable::OfId* tries = state_.tries.Find(key_ahead_.view()))
        PrefetchObject(finished_ahead_.emplace_back(tries->front()));
      continue;
    }
    const TransferView& transfer = command.body.transfers.front();
    state_.accounts.Expect(command.ledger, transfer.debit_account);
    state_.accounts.Expect(command.ledger, transfer.credit_account);
  }
  state_.accounts.Prefetch();
  for (const OpenTry* finished : finished_ahead_) {
    for (const ReservedLeg& leg : finished->legs) PrefetchObject(leg.account);
  }
}

void Applier::OpenAccount(const CommandView& command) {
  if (ShardOfAccount(command.ledger, command.id, state_.shards) != state_.shard) return;
  key_.clear();
  AppendLedgerKey(&key_, command.ledger, command.id);
  // Its sender hears nothing and sends it again, by when that try is decided (accounting.md rule 3).
  if (state_.tries.Opener(key_) != nullptr) {
    Mark("chart.open_put_off");
    return state_.statements.Changed(command.position);
  }
  OpenStatus status = OpenStatus::kOpened;
  if (const CachedAccount* found = state_.accounts.Find(key_)) {
    status =
        IsOpenedAs(found->account, command.spec) ? OpenStatus::kExists : OpenStatus::kExistsWithOtherFields;
  } else {
    Account account;
    account.spec = command.spec;
    account.opened_at = at_;
    state_.accounts.Create(key_, std::move(account));
    state_.recent.Add(key_, at_, index_, {}, {});
    NoteRecord(command.ledger, command.spec.metadata);
  }
  observer_.OnOpened(state_.shard, SplitLedgerKey(key_), command.spec, status);
}

void Applier::ChangeAccount(const CommandView& command) {
  if (ShardOfAccount(command.ledger, command.id, state_.shards) != state_.shard) return;
  key_.clear();
  AppendLedgerKey(&key_, command.ledger, command.id);
  ChangeResult result;
  CachedAccount* found = state_.accounts.Find(key_);
  if (found != nullptr) result = Change(*found, command);
  observer_.OnChanged(state_.shard, SplitLedgerKey(key_), command.version, result);
}

ChangeResult Applier::Change(CachedAccount& cached, const CommandView& command) {
  ChangeResult result = JudgeChange(cached, command);
  Account& account = cached.account;
  const std::optional<SpendingWindows> windows = WindowsAfter(cached, command);
  if (result.status == ChangeStatus::kDone && !windows.has_value())
    result.status = ChangeStatus::kOtherVersion;
  // Its sender found no open plan, and has kept new ones away only until then (corrections.md rule 17).
  const bool closes = command.settings.closed && !account.closed;
  if (result.status == ChangeStatus::kDone && closes && state_.strict() && at_ >= command.gate_until)
    result.status = ChangeStatus::kOtherVersion;
  switch (result.status) {
    case ChangeStatus::kDone:
      if (command.settings == SettingsOf(account)) break;
      state_.accounts.Touch(cached);
      if (command.settings.extras->spending.any())
        account.windows = Boxed(windows.value_or(SpendingWindows{}));
      PutInForce(command.settings, &account, state_.strict() ? LevelOf(Feature::kStrictOrder) : 1);
      state_.fences.LiftPlanFence(cached.key);
      NoteRecord(command.ledger, command.settings.metadata);
      state_.statements.Changed(command.position);
      break;
    case ChangeStatus::kInDoubt:
      Mark("txn.gate_set");
      state_.accounts.Touch(cached);
      account.gate_until =
          std::max(account.gate_until, std::min(command.gate_until, LogTime{at_.value + kGateMaxUs}));
      break;
    case ChangeStatus::kRefused:
      state_.accounts.Touch(cached);
      account.gate_until = LogTime{};
      break;
    case ChangeStatus::kNotFound:
    case ChangeStatus::kOtherVersion:
      break;
  }
  return result;
}

std::optional<SpendingWindows> Applier::WindowsAfter(const CachedAccount& cached,
                                                     const CommandView& command) const {
  Account account = cached.account;
  if (account.spec.extras->spending.any() || !command.settings.extras->spending.any())
    return *account.windows;
  // The totals in `base` include advices.
  if (cached.chain.exempt != 0 && !Bug("advice.in_first_count"))
    return CountFirstWindows(state_, cached, at_);
  if (!command.base.has_value()) return std::nullopt;
  account.totals = TotalsForSpending(state_, cached);
  std::optional<SpendingWindows> first =
      FirstWindows(account, *command.base, state_.rules.Of(command.ledger).rules.calendar, at_);
  if (first.has_value())
    first->day.has_all_holds = first->month.has_all_holds = IsActive(Feature::kTenants, state_.level);
  return first;
}

ChangeResult Applier::JudgeChange(CachedAccount& cached, const CommandView& command) const {
  const Account& account = cached.account;
  AccountSettings with_metadata = SettingsOf(account);
  if (command.settings == with_metadata) return {ChangeStatus::kDone, {}, {}};
  if (account.version != command.version) return {ChangeStatus::kOtherVersion, {}, {}};
  with_metadata.metadata = command.settings.metadata;
  if (with_metadata.extras->spending == command.settings.extras->spending)
    with_metadata.extras = command.settings.extras;
  // Rule 14: exact, but for what no transfer is judged by.
  if (command.settings == with_metadata) return {ChangeStatus::kDone, {}, {}};
  const bool in_doubt = AnythingInDoubt(account) || cached.exact > 0 || HasNettedLegInDoubt(cached);
  if (in_doubt && !Bug("txn.gate_ignored")) {
    Verdict blocked;
    blocked.blocked_on = {&cached};
    return {ChangeStatus::kInDoubt, {}, Blockers(blocked)};
  }
  // Holds that only pass through the account are in none of its totals.
  const bool passed_through =
      command.settings.closed && !state_.follow_ups.holds().On(cached.key, "", 1).empty();
  const Outcome refusal = passed_through ? Outcome::kAccountNotEmpty
                                         : JudgeSettings(account, command.settings, command.new_limit);
  return {refusal == Outcome::kCommitted ? ChangeStatus::kDone : ChangeStatus::kRefused, refusal, {}};
}

Applier::Home Applier::HomeOf(std::string_view ledger, std::string_view id) const {
  return ShardOfTransaction(ledger, id, state_.shards) == state_.shard ? Home::kHere : Home::kElsewhere;
}

Applier::Standing Applier::Look(std::string_view key, const Digest& digest, Home home) {
  Standing standing;
  const TryTable::OfId* tries = state_.tries.Find(key);
  if (tries != nullptr) {
    for (OpenTry* t : *tries) {
      if (t->digest == digest || Bug("txn.votes_without_digest")) standing.open = t;
    }
  }
  if (standing.open != nullptr) {
    standing.bound_elsewhere = home == Home::kHere && standing.open->kind == VoteKind::kConflict;
    standing.id_row_possible = standing.open->id_row_possible;
    return standing;
  }
  const IdEntry* entry = state_.ids.Find(key);
  standing.id_row_possible = entry != nullptr;
  if (entry != nullptr) {
    if (const IdRecord* record = entry->Find(digest)) standing.record = *record;
  }
  if (home == Home::kHere) {
    // The first digest that the home recorded is the id's for ever (rule 1); so where there are others and
    // not this one, it came too late.
    standing.bound_elsewhere = standing.record.has_value()
                                   ? standing.record->decision.kind == DecisionKind::kConflict
                                   : tries != nullptr || entry != nullptr;
  }
  return standing;
}

bool Applier::IsCancelled(std::string_view key) {
  const auto cancels = [](const auto& one) { return one.attempt == kCancellationAttempt; };
  const TryTable::OfId* tries = state_.tries.Find(key);
  if (tries != nullptr && std::ranges::any_of(*tries, [&](const OpenTry* t) { return cancels(*t); }))
    return true;
  const IdEntry* entry = state_.ids.Find(key);
  return entry != nullptr && std::ranges::any_of(entry->records, cancels);
}

// What a command of `attempt` is told without recording anything; nullopt: it begins that attempt.
std::optional<Vote> Applier::Told(const Standing& standing, std::string_view key, const Digest& digest,
                                  uint32_t attempt) const {
  if (standing.open != nullptr) {
    uint32_t seen = standing.open->attempt;
    if (attempt == seen) {
      Vote vote = standing.open->AsVote();
      if (Bug("txn.votes_without_digest")) vote.of.digest = digest;
      return vote;
    }
    if (attempt < seen && !Bug("txn.late_prepare_voted_on"))
      return PlainVote(VoteKind::kSuperseded, key, digest, seen);  // rule 3
    return std::nullopt;
  }
  if (!standing.record.has_value()) return std::nullopt;
  const IdRecord& record = *standing.record;
  if (record.decision.kind != DecisionKind::kAborted || attempt == record.attempt)
    return FinishedVote(key, record);
  if (attempt < record.attempt) return PlainVote(VoteKind::kSuperseded, key, digest, record.attempt);
  return std::nullopt;
}

void Applier::BeginAttempt(const CommandView& command) {
  bool has_body = command.kind != CommandKind::kResolve;
  if (has_body ? !judge_.Locate(command) : !Contains(command.participants, state_.shard)) return;
  key_.clear();
  AppendLedgerKey(&key_, command.ledger, command.id);
  const Home home = HomeOf(command.ledger, command.id);
  Standing standing = Look(key_, command.digest, home);
  if (std::optional<Vote> told = Told(standing, key_, command.digest, command.attempt)) {
    observer_.OnVote(state_.shard, *told);
    return;
  }
  // Rule 22: the body that has the id may not try again.
  const bool tried = standing.open != nullptr || standing.record.has_value();
  if (tried && home == Home::kHere && IsCancelled(key_) && !Bug("txn.retry_after_cancel"))
    standing.bound_elsewhere = true;
  OpenTry opened;
  opened.key = key_;
  opened.digest = command.digest;
  opened.attempt = command.attempt;
  if (command.kind != CommandKind::kExecute) opened.participants = command.participants;
  // Only a Prepare says until when its sender will care for it; others may be settled by anybody after the
  // grace.
  opened.deadline_us = command.kind == CommandKind::kPrepare ? command.deadline_us : at_.value;
  opened.id_row_possible = standing.id_row_possible;
  if (has_body) {
    opened.body_at = index_;
    opened.body_command = command.position;
    opened.made_by = command.gateway;
  } else if (standing.open != nullptr) {
    opened.body_at = standing.open->body_at;
    opened.body_command = standing.open->body_command;
  } else if (standing.record.has_value()) {
    opened.body_at = standing.record->body_at;
  }
  if (standing.open != nullptr) {
    // A later attempt is itself proof that this one aborted (rule 3).
    Mark("txn.attempt_released_by_the_next");
    if (!Bug("txn.next_attempt_keeps_reservation")) EndLegs(*standing.open, Decision{});
    state_.tries.Remove(*standing.open);
  }
  if (standing.bound_elsewhere) {
    Mark("txn.conflict");
    opened.kind = VoteKind::kConflict;
    Open(std::move(opened));
  } else if (!has_body && Bug("txn.resolve_records_nothing")) {
    observer_.OnVote(state_.shard, PlainVote(VoteKind::kResolved, key_, opened.digest, opened.attempt));
  } else if (!has_body) {
    Mark("txn.resolved_without_vote");
    opened.kind = VoteKind::kResolved;
    Open(std::move(opened));
  } else {
    CastVote(command, std::move(opened));
  }
}

void Applier::CastVote(const CommandView& command, OpenTry&& opened) {
  Verdict verdict = judge_.Judge(command, at_);
  // The home alone keeps them, so that a transfer is found once.
  if (verdict.kind == VoteKind::kPrepared && HomeOf(command.ledger, command.id) == Home::kHere)
    opened.lookups = LookupsOf(command.body);
  if (verdict.kind == VoteKind::kPrepared && state_.strict())
    AddStrictLookups(command.body, state_.shard, state_.shards, &opened.lookups);
  opened.claims = std::move(verdict.claims);
  opened.expansion = verdict.expansion;
  bool execute = command.kind == CommandKind::kExecute;
  if (execute && verdict.kind != VoteKind::kBlocked) {
    // The only participant knows all votes at once.
    Decision decision;
    decision.kind = DecisionKind::kCommitted;
    if (verdict.kind == VoteKind::kRefused) {
      decision.kind = DecisionKind::kRefused;
      decision.refusal = verdict.refusal;
      decision.transfer = verdict.transfer;
      decision.figures = std::move(verdict.figures);
      NoteRefusedPlan(opened, decision);
    } else {
      decision.committed_at = at_;
      decision.amount = verdict.amount;
      judge_.Reserve(command, verdict, at_, &opened);
      PostLegs(opened, decision);
    }
    Record(key_, IdRecord{opened.digest, opened.attempt, opened.body_at, decision}, opened.body_command,
           opened.id_row_possible ? RowHint::kPossible : RowHint::kNone, opened.made_by);
    return;
  }
  opened.kind = verdict.kind;
  opened.refusal = verdict.refusal;
  opened.transfer = verdict.transfer;
  opened.figures = std::move(verdict.figures);
  if (verdict.kind == VoteKind::kPrepared) {
    opened.at = at_;
    judge_.Reserve(command, verdict, at_, &opened);
    for (const ReservedLeg& leg : opened.legs) {
      if (leg.account->provisional) continue;  // no other try can see it
      state_.accounts.Touch(*leg.account);
      Reserve(leg.account->account, leg.leg);
    }
  } else if (verdict.kind == VoteKind::kBlocked) {
    Mark("txn.blocked");
    opened.blockers = Blockers(verdict);
  }
  Open(std::move(opened));
}

void Applier::Open(OpenTry&& opened) {
  if (opened.participants.empty())
    opened.participants = {state_.shard};  // of an Execute, which seldom stays open
  const OpenTry& recorded = state_.tries.Add(std::move(opened));
  if (observer_.Awaits(recorded.digest)) observer_.OnVote(state_.shard, recorded.AsVote());
}

std::vector<Blocker> Applier::Blockers(const Verdict& verdict) const {
  std::vector<const OpenTry*> oldest = verdict.blocked_by;
  for (const CachedAccount* account : verdict.blocked_on) {
    size_t n = std::min(account->reservations.size(), limits::kBlockersNamedMax);
    oldest.insert(oldest.end(), account->reservations.begin(),
                  account->reservations.begin() + static_cast<std::ptrdiff_t>(n));
  }
  std::sort(oldest.begin(), oldest.end(),
            [](const OpenTry* a, const OpenTry* b) { return a->sequence < b->sequence; });
  oldest.erase(std::unique(oldest.begin(), oldest.end()), oldest.end());
  if (oldest.size() > limits::kBlockersNamedMax) oldest.resize(limits::kBlockersNamedMax);
  std::vector<Blocker> blockers;
  blockers.reserve(oldest.size());
  for (const OpenTry* t : oldest) blockers.push_back({t->OfTry(), t->participants, t->deadline_us});
  return blockers;
}

void Applier::OpenCreditedAccounts(OpenTry& t, LogTime at) {
  for (Opening& opening : t.openings) state_.accounts.Adopt(std::move(opening.owned), at);
}

void Applier::PostLeg(const OpenTry& t, const ReservedLeg& reserved, const Leg& leg, LogTime committed_at) {
  CachedAccount& account = *reserved.account;
  state_.accounts.Touch(account);
  if (state_.recent.empty()) {
    Post(account.account, leg);
  } else {
    const Totals before = account.account.totals;
    Post(account.account, leg);
    state_.recent.Add(account.key, committed_at, index_, before, account.account.totals);
  }
  if (leg.amount != 0 || leg.held != 0 || leg.released != 0) observer_.OnPosted(account.key, t.digest);
  if (leg.amount != 0) {
    state_.statements.Add(account, reserved.transfer, leg, index_, at_);
    if (leg.side == Side::kDebit)
      state_.tree.Add({t.key, reserved.transfer, account.key, reserved.credit_account,
                       account.account.spec.asset, leg.amount, committed_at, t.digest});
  }
  if (reserved.counterpart == state_.shard) return;
  // Rule 16: the other half of the double entry, towards the shard of the other account.
  CachedAccount& clearing = state_.accounts.Clearing(*account.book, reserved.counterpart, at_);
  state_.accounts.Touch(clearing);
  const Side other = leg.side == Side::kDebit ? Side::kCredit : Side::kDebit;
  if (!Bug("txn.clearing_forgotten"))
    PostToClearing(clearing.account, {other, leg.amount, leg.held, leg.released});
}

void Applier::PostLegs(OpenTry& t, const Decision& decision) {
  OpenCreditedAccounts(t, decision.committed_at);
  std::string_view id = std::string_view(t.key).substr(t.key.find('\0') + 1);
  // Also where nothing is posted: the journal does not say that an Execute was committed.
  if (!t.legs.empty()) {
    const Amount held = t.legs.front().leg.at_most && t.legs.front().leg.held != 0 ? decision.amount : 0;
    state_.statements.Begin({std::string(id), decision.committed_at, t.body_at, t.body_command, held});
  }
  std::vector<const CachedAccount*> watched;
  for (const ReservedLeg& reserved : t.legs) {
    const Account& account = reserved.account->account;
    if (account.spec.extras->low_balance.has_value() && !IsLow(account)) watched.push_back(reserved.account);
  }
  std::set<const CachedAccount*> paid_late;
  if (!t.claims.empty() && IsActive(Feature::kOrderTerms, state_.level)) paid_late = AccountsPaidLate(t);
  for (const ReservedLeg& reserved : t.legs) {
    if (reserved.leg.at_most) {
      PostLeg(t, reserved, Decided(reserved.leg, decision.amount), decision.committed_at);
    } else {
      PostLeg(t, reserved, reserved.leg, decision.committed_at);
    }
    if (paid_late.contains(reserved.account) && reserved.leg.amount != 0 &&
        Limits(reserved.account->account.spec.limit, reserved.leg.side))
      state_.statements.DeferLastLine();
  }
  for (const Claim& claim : t.claims) {
    if (IsGuardClaim(claim)) continue;
    const std::string transfer =
        claim.terms->numbered ? DerivedTransferId(id, claim.transfer, 2) : std::string();
    ApplyClaim(claim, transfer.empty() ? id : transfer, decision);
  }
  if (t.settlement.any()) state_.settlements.Apply(*t.settlement, decision.committed_at);
  if (!t.claims.empty() && IsActive(Feature::kIndexRuns, state_.level))
    state_.lookups.Add(t.key, CapturesOf(t), decision.committed_at, index_);
  if (!t.lookups.empty())
    state_.lookups.Add(t.key, t.lookups, decision.committed_at, index_,
                       OrderingVote(state_.strict_since, decision.committed_at, {t.body_at, t.body_command}));
  for (const Lookup& lookup : t.lookups) {
    if (lookup.kind == LookupKind::kEvent)
      state_.outbox.Add(lookup.ledger, decision.committed_at, t.body_at, t.body_command, decision.amount);
  }
  // It was voted on by the rules before level 7.
  if (state_.strict() && t.at != LogTime{} && t.at < state_.strict_since)
    state_.lookups_missing_until = index_;
  if (!watched.empty()) NoteLowBalances(watched, id);
}

void Applier::ApplyClaim(const Claim& claim, std::string_view id, const Decision& decision) {
  if (claim.kind == TransferKind::kHold || claim.kind == TransferKind::kAdjust)
    return state_.follow_ups.Apply(Decided(claim, decision), id, at_);
  if (claim.kind == TransferKind::kExpire && state_.strict()) {
    // Clients cannot read an expiry, so the hold goes on naming its last capture.
    const FollowUp* hold = state_.follow_ups.Find(claim.key);
    if (hold != nullptr && hold->posted != 0)
      return state_.follow_ups.Apply(claim, std::string(hold->last), at_);
  }
  if (claim.kind != TransferKind::kPlan || !state_.strict()) return state_.follow_ups.Apply(claim, id, at_);
  // The calendar may have changed since the vote.
  const Calendar& calendar = state_.rules.Of(LedgerOfKey(claim.debit_account)).rules.calendar;
  Claim current = claim;
  current.plan = Rescheduled(claim.plan, calendar, calendar);
  state_.follow_ups.Apply(current, id, at_);
}

void Applier::EndLegs(OpenTry& open, const Decision& decision) {
  for (const ReservedLeg& leg : open.legs) {
    if (leg.account->provisional) continue;
    state_.accounts.Touch(*leg.account);
    Release(leg.account->account, leg.leg);
  }
  if (decision.kind == DecisionKind::kCommitted) PostLegs(open, decision);
  if (decision.kind == DecisionKind::kRefused && Bug("chart.opened_by_decline"))
    OpenCreditedAccounts(open, at_);
  if (decision.kind == DecisionKind::kRefused) NoteRefusedPlan(open, decision);
}

// A decision that the vote recorded here contradicts was not made from it.
bool Applier::Fits(const OpenTry& open, const CommandView& command) const {
  if (open.attempt != command.attempt) return false;
  DecisionKind decision = command.decision.kind;
  if (decision == DecisionKind::kCommitted && open.kind != VoteKind::kPrepared) return false;
  // What is decided is the least that the votes said (rule 15).
  const Amount amount = command.decision.amount;
  if (decision == DecisionKind::kCommitted && open.amount != 0 && (amount == 0 || amount > open.amount))
    return false;
  if (HomeOf(command.ledger, command.id) == Home::kElsewhere) return true;
  return (decision == DecisionKind::kConflict) == (open.kind == VoteKind::kConflict);
}

void Applier::Finish(const CommandView& command) {
  key_.clear();
  AppendLedgerKey(&key_, command.ledger, command.id);
  OpenTry* open = state_.tries.Find(key_, command.digest);
  if (open != nullptr && Fits(*open, command)) {
    EndLegs(*open, command.decision);
    EndTry(*open, command.decision);
    return;
  }
  // Late, or twice: nothing is done again (rule 5), and the sender is told how it stands.
  Standing standing = Look(key_, command.digest, HomeOf(command.ledger, command.id));
  if (std::optional<Vote> told = Told(standing, key_, command.digest, command.attempt)) {
    observer_.OnVote(state_.shard, *told);
  }
}

void Applier::EndTry(OpenTry& open, const Decision& decision) {
  IdRecord record{open.digest, open.attempt, open.body_at, decision};
  uint32_t body_command = open.body_command;
  RowHint hint = open.id_row_possible ? RowHint::kPossible : RowHint::kNone;
  ReplicaId made_by = open.made_by;
  state_.tries.Remove(open);
  Record(key_, record, body_command, hint, made_by);
}

void Applier::Record(std::string_view key, const IdRecord& record, uint32_t body_command, RowHint hint,
                     ReplicaId made_by) {
  if (!Bug("txn.forgets_after_finish")) state_.ids.Put(key, record, index_, hint);
  std::string_view ledger = key.substr(0, key.find('\0'));
  // The home alone tells the world, so that each transaction is told once.
  if (record.decision.kind == DecisionKind::kCommitted &&
      HomeOf(ledger, key.substr(ledger.size() + 1)) == Home::kHere) {
    state_.outbox.Add(ledger, record.decision.committed_at, record.body_at, body_command,
                      record.decision.amount);
  }
  if (record.decision.figures.any() && record.body_at != LogIndex{} &&
      HomeOf(ledger, key.substr(ledger.size() + 1)) == Home::kHere) {
    state_.outbox.AddNotice(ledger, record.decision.figures->at,
                            {.type = EventType::kRefused, .id = {}, .decision = record.decision},
                            record.body_at, body_command);
  }
  if (const TryTable::OfId* others = state_.tries.Find(key)) {
    for (OpenTry* other : *others) other->id_row_possible = true;
  }
  if (observer_.Awaits(record.digest)) observer_.OnVote(state_.shard, FinishedVote(key, record, made_by));
}

std::optional<Vote> Applier::TryOut(const CommandView& prepare, LogTime now) {
  if (!judge_.Locate(prepare)) return std::nullopt;
  std::string key;
  AppendLedgerKey(&key, prepare.ledger, prepare.id);
  const Standing standing = Look(key, prepare.digest, HomeOf(prepare.ledger, prepare.id));
  if (std::optional<Vote> told = Told(standing, key, prepare.digest, prepare.attempt)) return told;
  if (standing.bound_elsewhere || IsCancelled(key))
    return PlainVote(VoteKind::kConflict, key, prepare.digest, prepare.attempt);
  const LogTime at = std::max(now, LogTime{state_.clock.value + 1});
  const Verdict verdict = judge_.Judge(prepare, at);
  Vote vote = PlainVote(verdict.kind, key, prepare.digest, prepare.attempt);
  vote.at = at;
  vote.amount = verdict.amount;
  vote.expansion = verdict.expansion;
  vote.refusal = verdict.refusal;
  vote.transfer = verdict.transfer;
  vote.figures = verdict.figures;
  if (verdict.kind == VoteKind::kBlocked) vote.blockers = Blockers(verdict);
  return vote;
}

std::optional<Vote> Applier::TryOutChange(const CommandView& change) {
  std::string key;
  AppendLedgerKey(&key, change.ledger, change.id);
  CachedAccount* found = state_.accounts.Find(key);
  if (found == nullptr) return std::nullopt;
  ChangeResult result = JudgeChange(*found, change);
  // Limits that hold in the worst case hold whatever comes of what is in doubt; only an empty account needs exact values. So
  // it can be said of a busy account, which no gate calms here.
  const bool holds = !change.settings.closed &&
                     JudgeSettings(found->account, change.settings, change.new_limit) == Outcome::kCommitted;
  if (result.status == ChangeStatus::kInDoubt && holds) result.status = ChangeStatus::kDone;
  Vote vote;
  switch (result.status) {
    case ChangeStatus::kDone:
      vote.kind = VoteKind::kPrepared;
      return vote;
    case ChangeStatus::kRefused:
      vote.kind = VoteKind::kRefused;
      vote.refusal = result.refusal;
      return vote;
    case ChangeStatus::kInDoubt:
      vote.kind = VoteKind::kBlocked;
      vote.blockers = std::move(result.blockers);
      return vote;
    case ChangeStatus::kNotFound:
    case ChangeStatus::kOtherVersion:
      return std::nullopt;
  }
  return std::nullopt;
}

std::optional<Vote> Applier::FindVote(const Try& of) {
  const std::string_view key = LedgerKeyIn(&key_ahead_, of.key.ledger, of.key.id);
  Standing standing = Look(key, of.digest, HomeOf(of.key.ledger, of.key.id));
  if (std::optional<Vote> told = Told(standing, key, of.digest, of.attempt)) return told;
  bool known = standing.open != nullptr || standing.record.has_value();
  // A cancellation must be recorded even then, to stop later attempts (rule 22).
  if (!known && standing.bound_elsewhere && of.attempt != kCancellationAttempt)
    return PlainVote(VoteKind::kConflict, key, of.digest, of.attempt);
  return std::nullopt;
}

}  // namespace paxledger
