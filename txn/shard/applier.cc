#include "txn/shard/applier.h"

#include <algorithm>
#include <utility>

#include "absl/container/flat_hash_set.h"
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
absl::flat_hash_set<const CachedAccount*> AccountsPaidLate(const Booking& t) {
  const bool refunds = !t.claims.empty() && t.claims.front().kind == TransferKind::kReverse;
  absl::flat_hash_set<const CachedAccount*> taken_from;
  absl::flat_hash_set<const CachedAccount*> paid_late;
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

RowHint HintOf(const OpenTry& open) { return open.id_row_possible ? RowHint::kPossible : RowHint::kNone; }

/// One lookup for each transaction whose holds the try captures.
std::vector<Lookup> CapturesOf(const Booking& t) {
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

void Applier::Apply(std::span<const CommandView> commands, LogIndex index, LogTime at) {
  index_ = index;
  at_ = at;
  while (!commands.empty()) {
    const size_t count = std::min(commands.size(), CommandResolver::kCommandsAtOnce);
    for (const ResolvedCommand& resolved : resolver_.Resolve(commands.first(count))) Apply(resolved);
    commands = commands.subspan(count);
  }
}

void Applier::Select(const ResolvedCommand& resolved) {
  key_ = resolved.key;
  ledger_ = resolved.view.ledger;
  is_home_ = resolved.is_home;
}

void Applier::Apply(const ResolvedCommand& resolved) {
  const CommandView& command = resolved.view;
  Select(resolved);
  if (command.kind != CommandKind::kClose)
    state_.first_entries.Note(command.ledger, {state_.applied, state_.clock});
  if (command.kind == CommandKind::kPrepare) state_.first_entries.NotePrepare(command);
  switch (command.kind) {
    case CommandKind::kExecute:
    case CommandKind::kPrepare:
    case CommandKind::kResolve:
      BeginAttempt(resolved);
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
  if (!is_home_) return;
  state_.fences.Apply(key_.bytes, command.fence, command.gate_until, at_);
  observer_.OnFenced(key_.bytes, command.gate_until);
}

void Applier::PrefetchId(std::string_view ledger, std::string_view id) {
  state_.ids.Prefetch(LedgerKeyIn(&asked_key_, ledger, id));
}

bool Applier::KnowsId(std::string_view ledger, std::string_view id) {
  const HashedKey key(LedgerKeyIn(&asked_key_, ledger, id));
  return state_.tries.Find(key.bytes) != nullptr || state_.ids.Find(key) != nullptr;
}

void Applier::OpenAccount(const CommandView& command) {
  if (!is_home_) return;
  // Its sender hears nothing and sends it again, by when that try is decided (accounting.md rule 3).
  if (state_.tries.Opener(key_.bytes) != nullptr) {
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
    state_.accounts.Create(key_.bytes, std::move(account));
    state_.recent.Add(key_.bytes, at_, index_, {}, {});
    NoteRecord(command.ledger, command.spec.metadata);
  }
  observer_.OnOpened(state_.shard, SplitLedgerKey(key_.bytes), command.spec, status);
}

void Applier::ChangeAccount(const CommandView& command) {
  if (!is_home_) return;
  ChangeResult result;
  CachedAccount* found = state_.accounts.Find(key_);
  if (found != nullptr) result = Change(*found, command);
  observer_.OnChanged(state_.shard, SplitLedgerKey(key_.bytes), command.version, result);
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

Applier::Standing Applier::Look(const Digest& digest) {
  Standing standing;
  const TryTable::OfId* tries = state_.tries.Find(key_.bytes);
  if (tries != nullptr) {
    for (OpenTry* t : *tries) {
      if (t->digest == digest || Bug("txn.votes_without_digest")) standing.open = t;
    }
  }
  if (standing.open != nullptr) {
    standing.bound_elsewhere = is_home_ && standing.open->kind == VoteKind::kConflict;
    standing.hint = HintOf(*standing.open);
    return standing;
  }
  const IdEntry* entry = state_.ids.Find(key_);
  standing.hint = entry != nullptr ? RowHint::kPossible : RowHint::kNone;
  if (entry != nullptr) {
    if (const IdRecord* record = entry->Find(digest)) standing.record = *record;
  }
  if (is_home_) {
    // The first digest that the home recorded is the id's for ever (rule 1); so where there are others and
    // not this one, it came too late.
    standing.bound_elsewhere = standing.record.has_value()
                                   ? standing.record->decision.kind == DecisionKind::kConflict
                                   : tries != nullptr || entry != nullptr;
  }
  return standing;
}

bool Applier::IsCancelled() {
  const auto cancels = [](const auto& one) { return one.attempt == kCancellationAttempt; };
  const TryTable::OfId* tries = state_.tries.Find(key_.bytes);
  if (tries != nullptr && std::ranges::any_of(*tries, [&](const OpenTry* t) { return cancels(*t); }))
    return true;
  const IdEntry* entry = state_.ids.Find(key_);
  return entry != nullptr && std::ranges::any_of(entry->records, cancels);
}

// What a command of `attempt` is told without recording anything; nullopt: it begins that attempt.
std::optional<Vote> Applier::Told(const Standing& standing, const Digest& digest, uint32_t attempt) const {
  const std::string_view key = key_.bytes;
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

OpenTry Applier::NewTry(const CommandView& command, RowHint hint) const {
  OpenTry opened;
  opened.key = key_.bytes;
  opened.digest = command.digest;
  opened.attempt = command.attempt;
  opened.participants = command.participants;
  if (command.kind == CommandKind::kExecute) opened.participants = {state_.shard};
  // Only a Prepare says until when its sender will care for it; others may be settled by anybody after the
  // grace.
  opened.deadline_us = command.kind == CommandKind::kPrepare ? command.deadline_us : at_.value;
  opened.id_row_possible = hint == RowHint::kPossible;
  if (command.kind == CommandKind::kResolve) return opened;
  opened.body_at = index_;
  opened.body_command = command.position;
  opened.made_by = command.gateway;
  return opened;
}

void Applier::BeginAttempt(const ResolvedCommand& resolved) {
  const CommandView& command = resolved.view;
  bool has_body = command.kind != CommandKind::kResolve;
  if (has_body ? !judge_.Locate(resolved) : !Contains(command.participants, state_.shard)) return;
  Standing standing = Look(command.digest);
  VotePosition earlier_body;
  if (standing.open != nullptr || standing.record.has_value()) {
    if (std::optional<Vote> told = Told(standing, command.digest, command.attempt))
      return observer_.OnVote(state_.shard, *told);
    // Rule 22: the body that has the id may not try again.
    if (is_home_ && IsCancelled() && !Bug("txn.retry_after_cancel")) standing.bound_elsewhere = true;
    if (standing.record.has_value()) earlier_body.entry = standing.record->body_at;
  }
  if (standing.open != nullptr) {
    // A later attempt is itself proof that this one aborted (rule 3).
    Mark("txn.attempt_released_by_the_next");
    earlier_body = {standing.open->body_at, standing.open->body_command};
    if (!Bug("txn.next_attempt_keeps_reservation")) EndLegs(*standing.open, Decision{});
    state_.tries.Remove(*standing.open);
  }
  if (has_body && !standing.bound_elsewhere) return CastVote(command, standing.hint);
  OpenTry opened = NewTry(command, standing.hint);
  if (!has_body) {
    opened.body_at = earlier_body.entry;
    opened.body_command = earlier_body.command;
  }
  if (standing.bound_elsewhere) {
    Mark("txn.conflict");
    opened.kind = VoteKind::kConflict;
  } else if (Bug("txn.resolve_records_nothing")) {
    return observer_.OnVote(state_.shard,
                            PlainVote(VoteKind::kResolved, key_.bytes, opened.digest, opened.attempt));
  } else {
    Mark("txn.resolved_without_vote");
    opened.kind = VoteKind::kResolved;
  }
  Open(std::move(opened));
}

void Applier::CastVote(const CommandView& command, RowHint hint) {
  Verdict verdict = judge_.Judge(command, at_);
  Booking booking;
  booking.claims = std::move(verdict.claims);
  if (verdict.kind == VoteKind::kPrepared) {
    if (is_home_)
      booking.lookups = LookupsOf(command.body);  // the home alone, so that a transfer is found once
    if (state_.strict()) AddStrictLookups(command.body, state_.shard, state_.shards, &booking.lookups);
    judge_.Reserve(command, verdict, at_, &booking);
  }
  if (command.kind == CommandKind::kExecute && verdict.kind != VoteKind::kBlocked) {
    // The only participant knows all votes at once.
    IdRecord record{command.digest, command.attempt, index_, {}};
    if (verdict.kind == VoteKind::kRefused) {
      record.decision = {DecisionKind::kRefused,    verdict.refusal, verdict.transfer, {}, 0,
                         std::move(verdict.figures)};
      NoteRefusedPlan(booking, record.decision);
    } else {
      record.decision.kind = DecisionKind::kCommitted;
      record.decision.committed_at = at_;
      record.decision.amount = verdict.amount;
      PostLegs(booking, {command.digest, index_, command.position, {}}, record.decision);
    }
    return Record(record, command.position, hint, command.gateway);
  }
  OpenTry opened = NewTry(command, hint);
  static_cast<Booking&>(opened) = std::move(booking);
  opened.kind = verdict.kind;
  opened.expansion = verdict.expansion;
  opened.refusal = verdict.refusal;
  opened.transfer = verdict.transfer;
  opened.figures = std::move(verdict.figures);
  if (verdict.kind == VoteKind::kPrepared) {
    opened.at = at_;
    opened.amount = verdict.amount;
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

void Applier::OpenCreditedAccounts(Booking& booking, LogTime at) {
  for (Opening& opening : booking.openings) state_.accounts.Adopt(std::move(opening.owned), at);
}

void Applier::PostLeg(const ReservedLeg& reserved, const Leg& leg, const Digest& digest,
                      LogTime committed_at) {
  CachedAccount& account = *reserved.account;
  state_.accounts.Touch(account);
  if (state_.recent.empty()) {
    Post(account.account, leg);
  } else {
    const Totals before = account.account.totals;
    Post(account.account, leg);
    state_.recent.Add(account.key, committed_at, index_, before, account.account.totals);
  }
  if (leg.amount != 0 || leg.held != 0 || leg.released != 0) observer_.OnPosted(account.key, digest);
  if (leg.amount != 0) {
    state_.statements.Add(account, reserved.transfer, leg, index_, at_);
    if (leg.side == Side::kDebit)
      state_.tree.Add({key_.bytes, reserved.transfer, account.key, reserved.credit_account,
                       account.account.spec.asset, leg.amount, committed_at, digest});
  }
  if (reserved.counterpart == state_.shard) return;
  // Rule 16: the other half of the double entry, towards the shard of the other account.
  CachedAccount& clearing = state_.accounts.Clearing(*account.book, reserved.counterpart, at_);
  state_.accounts.Touch(clearing);
  const Side other = leg.side == Side::kDebit ? Side::kCredit : Side::kDebit;
  if (!Bug("txn.clearing_forgotten"))
    PostToClearing(clearing.account, {other, leg.amount, leg.held, leg.released});
}

void Applier::PostLegs(Booking& booking, const Attempt& attempt, const Decision& decision) {
  const LogTime at = decision.committed_at;
  OpenCreditedAccounts(booking, at);
  const std::string_view id = key_.bytes.substr(ledger_.size() + 1);
  // Also where nothing is posted: the journal does not say that an Execute was committed.
  if (!booking.legs.empty()) {
    const Leg& first = booking.legs.front().leg;
    state_.statements.Begin(id, at, {attempt.body_at, attempt.body_command},
                            first.at_most && first.held != 0 ? decision.amount : 0);
  }
  std::vector<const CachedAccount*> watched;
  for (const ReservedLeg& reserved : booking.legs) {
    const Account& account = reserved.account->account;
    if (account.spec.extras->low_balance.has_value() && !IsLow(account)) watched.push_back(reserved.account);
  }
  absl::flat_hash_set<const CachedAccount*> paid_late;
  if (!booking.claims.empty() && IsActive(Feature::kOrderTerms, state_.level))
    paid_late = AccountsPaidLate(booking);
  for (const ReservedLeg& reserved : booking.legs) {
    if (reserved.leg.at_most) {
      PostLeg(reserved, Decided(reserved.leg, decision.amount), attempt.digest, at);
    } else {
      PostLeg(reserved, reserved.leg, attempt.digest, at);
    }
    if (!paid_late.empty() && paid_late.contains(reserved.account) && reserved.leg.amount != 0 &&
        Limits(reserved.account->account.spec.limit, reserved.leg.side))
      state_.statements.DeferLastLine();
  }
  for (const Claim& claim : booking.claims) {
    if (IsGuardClaim(claim)) continue;
    const std::string transfer =
        claim.terms->numbered ? DerivedTransferId(id, claim.transfer, 2) : std::string();
    ApplyClaim(claim, transfer.empty() ? id : transfer, attempt, decision);
  }
  if (booking.settlement.any()) state_.settlements.Apply(*booking.settlement, at);
  if (!booking.claims.empty() && IsActive(Feature::kIndexRuns, state_.level))
    state_.lookups.Add(key_.bytes, CapturesOf(booking), at, index_);
  if (!booking.lookups.empty())
    state_.lookups.Add(key_.bytes, booking.lookups, at, index_,
                       OrderingVote(state_.strict_since, at, {attempt.body_at, attempt.body_command}));
  for (const Lookup& lookup : booking.lookups) {
    if (lookup.kind == LookupKind::kEvent)
      state_.outbox.Add(lookup.ledger, at, attempt.body_at, attempt.body_command, decision.amount);
  }
  // It was voted on by the rules before level 7.
  if (state_.strict() && attempt.voted_at != LogTime{} && attempt.voted_at < state_.strict_since)
    state_.lookups_missing_until = index_;
  if (!watched.empty()) NoteLowBalances(watched, id);
}

void Applier::ApplyClaim(const Claim& claim, std::string_view id, const Attempt& attempt,
                         const Decision& decision) {
  if (claim.kind == TransferKind::kHold || claim.kind == TransferKind::kAdjust) {
    state_.follow_ups.Apply(Decided(claim, decision), id, at_);
    if (claim.kind == TransferKind::kHold && claim.key == key_.bytes)
      state_.follow_ups.NoteOrigin(
          claim.key, {{attempt.body_at, attempt.body_command}, decision.committed_at, decision.amount});
    return;
  }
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
  if (decision.kind == DecisionKind::kCommitted)
    PostLegs(open, {open.digest, open.body_at, open.body_command, open.at}, decision);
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
  if (!is_home_) return true;
  return (decision == DecisionKind::kConflict) == (open.kind == VoteKind::kConflict);
}

void Applier::Finish(const CommandView& command) {
  OpenTry* open = state_.tries.Find(key_.bytes, command.digest);
  if (open != nullptr && Fits(*open, command)) {
    EndLegs(*open, command.decision);
    EndTry(*open, command.decision);
    return;
  }
  // Late, or twice: nothing is done again (rule 5), and the sender is told how it stands.
  if (std::optional<Vote> told = Told(Look(command.digest), command.digest, command.attempt))
    observer_.OnVote(state_.shard, *told);
}

void Applier::EndTry(OpenTry& open, const Decision& decision) {
  IdRecord record{open.digest, open.attempt, open.body_at, decision};
  uint32_t body_command = open.body_command;
  const RowHint hint = HintOf(open);
  ReplicaId made_by = open.made_by;
  state_.tries.Remove(open);
  Record(record, body_command, hint, made_by);
}

void Applier::Record(const IdRecord& record, uint32_t body_command, RowHint hint, ReplicaId made_by) {
  if (!Bug("txn.forgets_after_finish")) state_.ids.Put(key_, record, index_, hint);
  // The home alone tells the world, so that each transaction is told once.
  if (is_home_ && record.decision.kind == DecisionKind::kCommitted) {
    state_.outbox.Add(ledger_, record.decision.committed_at, record.body_at, body_command,
                      record.decision.amount);
  }
  if (is_home_ && record.decision.figures.any() && record.body_at != LogIndex{}) {
    state_.outbox.AddNotice(ledger_, record.decision.figures->at,
                            {.type = EventType::kRefused, .id = {}, .decision = record.decision},
                            record.body_at, body_command);
  }
  if (const TryTable::OfId* others = state_.tries.Find(key_.bytes)) {
    for (OpenTry* other : *others) other->id_row_possible = true;
  }
  if (observer_.Awaits(record.digest))
    observer_.OnVote(state_.shard, FinishedVote(key_.bytes, record, made_by));
}

std::optional<Vote> Applier::TryOut(const CommandView& prepare, LogTime now) {
  const ResolvedCommand& resolved = resolver_.Resolve({&prepare, 1}).front();
  if (!judge_.Locate(resolved)) return std::nullopt;
  Select(resolved);
  const std::string_view key = key_.bytes;
  const Standing standing = Look(prepare.digest);
  if (std::optional<Vote> told = Told(standing, prepare.digest, prepare.attempt)) return told;
  if (standing.bound_elsewhere || IsCancelled())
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
  const std::string_view key = LedgerKeyIn(&asked_key_, of.key.ledger, of.key.id);
  key_ = key;
  is_home_ = ShardOfTransaction(of.key.ledger, of.key.id, state_.shards) == state_.shard;
  Standing standing = Look(of.digest);
  if (std::optional<Vote> told = Told(standing, of.digest, of.attempt)) return told;
  bool known = standing.open != nullptr || standing.record.has_value();
  // A cancellation must be recorded even then, to stop later attempts (rule 22).
  if (!known && standing.bound_elsewhere && of.attempt != kCancellationAttempt)
    return PlainVote(VoteKind::kConflict, key, of.digest, of.attempt);
  return std::nullopt;
}

}  // namespace paxledger
