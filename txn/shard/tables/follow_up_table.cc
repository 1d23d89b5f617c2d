#include "txn/shard/tables/follow_up_table.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "base/bytes.h"
#include "base/check.h"
#include "base/level.h"
#include "base/mark.h"
#include "ledger/encoding.h"
#include "txn/shard/command_view.h"
#include "txn/shard/plan_times.h"
#include "txn/shard/state/state_rows.h"

namespace paxledger {
namespace {

constexpr uint8_t kVersion = 1;
constexpr uint8_t kFollowUpElement = 4;

void WriteFollowUpRow(ByteWriter& out, const FollowUp& follow_up) {
  out.U8(kVersion);
  WriteFollowUp(out, follow_up);
}

absl::StatusOr<FollowUp> DecodeFollowUp(std::string_view bytes) {
  ByteReader in(bytes);
  if (in.U8() != kVersion) in.Fail();
  FollowUp follow_up = ReadFollowUp(in);
  if (!in.AtEnd()) return absl::DataLossError("the row of a hold or a reversal is damaged");
  return follow_up;
}

void WriteElementHead(ByteWriter& out, std::string_view key) {
  out.U8(kFollowUpElement);
  out.Bytes(key);
}

auto ElementOf(std::string_view key, const FollowUp& follow_up) {
  return [key, &follow_up](ByteWriter& out) {
    WriteElementHead(out, key);
    WriteFollowUpRow(out, follow_up);
  };
}

FollowUp Opened(const Claim& claim, LogTime at) {
  FollowUp opened{FollowUpStatus::kHeld, claim.held,          claim.held,           0,
                  claim.expires_at,      claim.debit_account, claim.credit_account, {}};
  if (claim.kind == TransferKind::kPlan) opened.status = FollowUpStatus::kPlanned;
  opened.counted_at = claim.counted_at;
  // One whose time passed while the hold was in doubt is told by this entry.
  if (claim.notice_at != LogTime{}) opened.notice_at = std::max(claim.notice_at, at);
  opened.plan = claim.plan;
  opened.as_one = claim.terms->as_one;
  opened.payment = claim.terms->payment;
  opened.payment_amount = claim.terms->payment_amount;
  opened.paid_for = claim.terms->paid_for;
  opened.advice = claim.terms->advice;
  return opened;
}

void Adjust(const Claim& claim, LogTime at, FollowUp* hold) {
  hold->remaining = claim.held;
  hold->held = hold->posted + hold->remaining;
  if (!claim.terms->timeout_us.has_value()) return;
  hold->expires_at = claim.expires_at;
  hold->notice_at = claim.notice_at == LogTime{} ? LogTime{} : std::max(claim.notice_at, at);
}

void Restore(const Claim& claim, FollowUp* payment) {
  // A full refund leaves a row without amounts on one shard, and none on the other.
  if (payment->held == 0) payment->held = payment->posted = claim.held;
  payment->posted -= std::min(payment->posted, claim.posted);
  if (claim.terms->undone.at == LogTime{}) return;
  const Amount room =
      payment->undone.any() ? std::min(payment->undone->room, payment->remaining) : payment->remaining;
  payment->undone = Boxed(UndoneRefund{std::max(payment->undone->at, claim.terms->undone.at), room});
}

FollowUp StoredFollowUp(std::string_view bytes) {
  absl::StatusOr<FollowUp> row = DecodeFollowUp(bytes);
  if (!row.ok()) StopOnDamage(row.status());
  return *std::move(row);
}

StateRow RowKindOf(const FollowUp& row) {
  return row.status == FollowUpStatus::kHeld ? StateRow::kHold : StateRow::kFollowUp;
}

/// The hold keeps its status, and goes on naming what ended it (orders.md rule 20).
bool IsLateCapture(const Claim& claim, const FollowUp* hold) {
  return claim.kind == TransferKind::kPost && claim.held == 0 && !claim.terms->reopens && hold != nullptr &&
         hold->status != FollowUpStatus::kHeld;
}

/// Of a hold of which nothing is held any more.
FollowUpStatus EndedBy(const Claim& claim, Amount posted) {
  if (posted != 0) return FollowUpStatus::kPosted;
  return claim.kind == TransferKind::kExpire ? FollowUpStatus::kExpired : FollowUpStatus::kVoided;
}

}  // namespace

const FollowUpTable::ChangedRow* FollowUpTable::FindChanged(std::string_view key) const {
  for (const auto* changed : {&changes_.recent, &changes_.writing}) {
    if (const auto found = changed->find(key); found != changed->end()) return &found->second;
  }
  return nullptr;
}

const FollowUpTable::ChangedRow* FollowUpTable::ReadRow(std::string_view key) {
  if (const std::optional<OpenHoldCache::Hold> cached = cache_.Find(key))
    return &(loaded_ = {StoredFollowUp(cached->row), {}, cached->origin});
  for (const StateRow kind : {StateRow::kHold, StateRow::kFollowUp}) {
    if (kind == StateRow::kHold && open_holds_ == 0) continue;
    const absl::StatusOr<std::optional<std::string>> read =
        engine_.Get(Table::kState, StateRowKey(shard_, kind, key));
    if (!read.ok()) StopOnDamage(read.status());
    const std::optional<std::string>& row = *read;
    if (!row.has_value()) continue;
    if (kind == StateRow::kHold) ++loads_;
    return &(loaded_ = {StoredFollowUp(*row), {}});
  }
  return nullptr;
}

const FollowUp* FollowUpTable::FindStored(std::string_view key) {
  if (key != found_key_) {
    found_key_ = key;
    found_ = FindChanged(found_key_);
    if (found_ == nullptr) found_ = ReadRow(found_key_);
  }
  return found_ == nullptr ? nullptr : &found_->row;
}

bool FollowUpTable::IsInMemory(std::string_view key) const {
  return cache_.Find(key).has_value() || FindChanged(key) != nullptr;
}

void FollowUpTable::Offer(std::string_view key, std::string_view row) {
  if (IsInMemory(key)) return;
  ++loads_;
  cache_.Put(key, {row, {}});
}

void FollowUpTable::NoteOrigin(std::string_view key, const HoldOrigin& origin) {
  Check(key == found_key_ && found_ == last_put_, "an origin is noted right after its hold");
  last_put_->origin = origin;
}

std::optional<HoldOrigin> FollowUpTable::FindOrigin(std::string_view key) const {
  HoldOrigin origin;
  // It never changes, so an older row serves as well.
  if (const std::optional<OpenHoldCache::Hold> cached = cache_.Find(key)) {
    origin = cached->origin;
  } else if (const ChangedRow* changed = FindChanged(key)) {
    origin = changed->origin;
  }
  return origin.body.entry == LogIndex{} ? std::nullopt : std::optional(origin);
}

const FollowUp* FollowUpTable::Find(std::string_view key) {
  const FollowUp* row = FindStored(key);
  if (row == nullptr || row->status != FollowUpStatus::kPlanned || !row->plan.days.has_value() ||
      !stores_indexes_)
    return row;
  const Calendar& calendar = rules_.Of(LedgerOfKey(row->debit_account)).rules.calendar;
  const PlanTries current = Rescheduled(row->plan, calendar, calendar);
  if (current.due_at == row->plan.due_at && current.until == row->plan.until) return row;
  Mark("plan.rescheduled");
  rescheduled_ = *row;
  rescheduled_.plan = current;
  return &rescheduled_;
}

bool FollowUpTable::HasRowOf(std::string_view ledger) const {
  const std::string prefix = std::string(ledger) + '\0';
  bool found = false;
  for (const StateRow kind : {StateRow::kFollowUp, StateRow::kHold}) {
    changes_.Merge(engine_, StateRowKey(shard_, kind, {}), prefix, PrefixEnd(prefix),
                   [&found](auto... /*row*/) {
                     found = true;
                     return false;
                   });
    if (found || open_holds_ == 0) break;
  }
  return found;
}

void FollowUpTable::Apply(const Claim& claim, std::string_view by, LogTime at) {
  // An id commits only once (rule 5), so a new hold has no row to look for.
  if (claim.kind == TransferKind::kHold && !claim.terms->reopens) {
    found_key_ = claim.key;
    found_ = nullptr;
  }
  const FollowUp* found = Find(claim.key);
  FollowUp now;
  if (found != nullptr) now = *found;
  if (IsLateCapture(claim, found)) {
    now.posted += claim.posted;
    return Put(claim.key, std::move(now));
  }
  if (claim.terms->reopens) {
    const Amount posted = now.posted;
    Check(now.remaining == 0, "a leg is reopened only while it holds nothing");
    if (found != nullptr) Mark("order.leg_reopened");
    now = Opened(claim, at);
    now.held = now.posted = posted;
    now.remaining = 0;
  }
  const bool is_open = claim.terms->reopens || (found != nullptr && found->status == FollowUpStatus::kHeld);
  now.last = by;
  switch (claim.kind) {
    case TransferKind::kHold:
    case TransferKind::kPlan:
      Check(found == nullptr, "a hold or a plan is opened once");
      now = Opened(claim, at);
      break;
    case TransferKind::kReverse:
      Check(found == nullptr || claim.held != 0, "a transfer is reversed once");
      if (claim.terms->restores) {
        Restore(claim, &now);
      } else {
        if (now.held == 0) now.held = claim.held;  // a full refund leaves a row without amounts
        now.posted += claim.posted;
      }
      if (now.undone.any()) now.undone.Edit().room -= std::min(now.undone->room, claim.terms->undone.room);
      now.remaining = now.held - std::min(now.held, now.posted);
      now.status = now.remaining == 0 ? FollowUpStatus::kReversed : FollowUpStatus::kRefunded;
      break;
    case TransferKind::kMove:
    case TransferKind::kCancel:
      Check(found != nullptr && found->status == FollowUpStatus::kPlanned, "a plan ends once");
      now.status = claim.kind == TransferKind::kMove ? FollowUpStatus::kExecuted : FollowUpStatus::kVoided;
      break;
    case TransferKind::kPost:
    case TransferKind::kVoid:
    case TransferKind::kExpire:
      Check(is_open && now.remaining >= claim.held, "a hold is resolved while it is open, at most in full");
      now.remaining -= claim.held;
      now.posted += claim.posted;
      if (claim.terms->cancels) now.held = now.posted;
      if (now.remaining == 0) now.status = EndedBy(claim, now.posted);
      break;
    case TransferKind::kAdjust:
      Check(is_open, "a hold is adjusted while it is open");
      Adjust(claim, at, &now);
      break;
  }
  Put(claim.key, std::move(now));
}

bool FollowUpTable::RefusePlan(const Claim& claim, Outcome refusal, Lapse lapse) {
  const FollowUp* found = Find(claim.key);
  if (found == nullptr || found->status != FollowUpStatus::kPlanned || claim.plan.tries <= found->plan.tries)
    return false;
  FollowUp now = *found;
  now.plan.tries = claim.plan.tries;
  now.plan.refusal = refusal;
  now.plan.next_at = now.plan.TimeOfTry(claim.plan.tries + 1);
  if (refusal == Outcome::kDayIsOver) now.plan.next_at = now.plan.until;
  const bool lapses = now.plan.next_at >= now.plan.until && lapse == Lapse::kMayLapse;
  if (lapses) now.status = FollowUpStatus::kLapsed;
  Put(claim.key, std::move(now));
  return lapses;
}

void FollowUpTable::Put(std::string_view key, FollowUp now) {
  const FollowUp* before = FindStored(key);
  const auto [changed, is_new] = changes_.recent.try_emplace(std::string(key));
  Check(is_new || before != nullptr, "a hold or a plan is opened once");
  if (before != nullptr) {
    digest_.RemoveWritten(ElementOf(key, *before));
    Index(StoredKeySet::Change::kRemove, key, *before);
    if (is_new) changed->second.replaces = RowKindOf(*before);
    if (is_new) changed->second.origin = found_->origin;
  }
  digest_.AddWritten(ElementOf(key, now));
  Index(StoredKeySet::Change::kAdd, key, now);
  if (keeps_plans_by_account_ && now.plan.due_at != LogTime{} &&
      (before == nullptr || before->status != now.status))
    IndexPlan(key, now);
  changed->second.row = std::move(now);
  found_ = last_put_ = &changed->second;
}

void FollowUpTable::Index(StoredKeySet::Change change, std::string_view key, const FollowUp& row) {
  if (row.status == FollowUpStatus::kHeld) {
    holds_.Apply(change, key, row);
    open_holds_ = change == StoredKeySet::Change::kAdd ? open_holds_ + 1 : open_holds_ - 1;
  }
  if (row.status != FollowUpStatus::kPlanned) return;
  plans_.Apply(change, key, row);
  if (stores_indexes_) return;
  plans_by_time_.Apply(change, {KeyTime(row.plan.next_at).view(), key});
}

void FollowUpTable::IndexPlan(std::string_view key, const FollowUp& plan) {
  using enum StoredKeySet::Change;
  for (const std::string* account : {&plan.debit_account, &plan.credit_account})
    plans_by_account_.Apply(plan.status == FollowUpStatus::kPlanned ? kAdd : kRemove,
                            {*account, kKeySeparator, key});
}

void FollowUpTable::IndexPlans() {
  for (const std::string& ledger : plans_.DueLedgers(LogTime{INT64_MAX})) {
    for (const std::string& key : plans_.List(ledger, DueQueue::Which::kAll)) {
      if (const FollowUp* plan = Find(key)) IndexPlan(key, *plan);
    }
  }
}

std::vector<std::string> FollowUpTable::PlansOn(std::string_view account, size_t limit) const {
  if (!account.ends_with('\0')) return plans_by_account_.Suffixes(std::string(account) + '\0', "", limit);
  // A key without an id stands for all accounts of its ledger.
  std::vector<std::string> plans = plans_by_account_.Suffixes(std::string(account), "", limit);
  for (std::string& plan : plans) plan.erase(0, plan.find('\0') + 1);
  return plans;
}

void FollowUpTable::Reschedule(std::string_view ledger, const Calendar& before, const Calendar& now) {
  plans_.NoteNewCalendar(ledger);
  for (const std::string& key :
       plans_.List(ledger, stores_indexes_ ? DueQueue::Which::kWithoutDay : DueQueue::Which::kAll)) {
    const FollowUp* plan = FindStored(key);
    Check(plan != nullptr && plan->status == FollowUpStatus::kPlanned, "only open plans are queued");
    FollowUp moved = *plan;
    moved.plan = Rescheduled(plan->plan, before, now);
    if (moved == *plan) continue;
    Mark("plan.rescheduled");
    Put(key, std::move(moved));
  }
}

void FollowUpTable::ForEachHold(const std::string& prefix, std::string_view after,
                                absl::FunctionRef<bool(std::string_view, const FollowUp&)> visit) const {
  changes_.Merge(engine_, StateRowKey(shard_, StateRow::kHold, {}), prefix + std::string(after) + '\0',
                 PrefixEnd(prefix),
                 [visit](std::string_view key, const ChangedRow* changed, std::string_view stored) {
                   if (changed == nullptr) return visit(key, StoredFollowUp(stored));
                   return changed->row.status != FollowUpStatus::kHeld || visit(key, changed->row);
                 });
}

std::vector<FollowUp> FollowUpTable::OpenLegs(std::string_view transaction) {
  std::vector<FollowUp> legs;
  // The only booked leg of an order has no number.
  if (const FollowUp* only = FindStored(transaction);
      only != nullptr && only->status == FollowUpStatus::kHeld)
    legs.push_back(*only);
  ForEachHold(std::string(transaction) + '~', "", [&legs](std::string_view /*key*/, const FollowUp& leg) {
    legs.push_back(leg);
    return true;
  });
  return legs;
}

absl::flat_hash_map<std::string, FollowUp> FollowUpTable::AllLegs(std::string_view transaction) const {
  const std::string prefix = std::string(transaction) + '~';
  absl::flat_hash_map<std::string, FollowUp> legs;
  for (const StateRow kind : {StateRow::kHold, StateRow::kFollowUp}) {
    changes_.Merge(engine_, StateRowKey(shard_, kind, {}), prefix, PrefixEnd(prefix),
                   [&](std::string_view key, const ChangedRow* changed, std::string_view stored) {
                     if (changed == nullptr || RowKindOf(changed->row) == kind)
                       legs.emplace(key, changed == nullptr ? StoredFollowUp(stored) : changed->row);
                     return true;
                   });
  }
  return legs;
}

void FollowUpTable::AddRow(std::string_view key, std::string_view value, MultisetDigest* digest) {
  digest->AddWritten([key, value](ByteWriter& out) {
    WriteElementHead(out, key);
    out.Raw(value);
  });
}

size_t FollowUpTable::unwritten() {
  return changes_.recent.size() + holds_.keys().unwritten() + holds_.expiries().keys().unwritten() +
         plans_.keys().unwritten() + plans_by_account_.unwritten();
}

std::array<StoredKeySet*, 5> FollowUpTable::KeySets() {
  return {&holds_.keys(), &holds_.expiries().keys(), &plans_.keys(), &plans_by_time_, &plans_by_account_};
}

void FollowUpTable::BeginRows(EngineBatch* batch) {
  changes_.BeginRows();
  plans_by_account_.BeginRows();
  if (!stores_indexes_) return plans_by_time_.BeginRows();
  for (StoredKeySet* keys : {&holds_.keys(), &holds_.expiries().keys(), &plans_.keys()}) keys->BeginRows();
  holds_.totals().BeginRows();
  batch->Need(LevelOf(Feature::kTenants));
  std::string count;
  ByteWriter(&count).Varint(open_holds_);
  count.append(holds_.notice_backlog());
  if (std::exchange(count_row_, count) != count)
    batch->Add(
        EngineBatch::Put{Table::kState, StateRowKey(shard_, StateRow::kHoldCount, {}), std::move(count)});
}

bool FollowUpTable::AddRows(size_t budget, EngineBatch* batch) {
  changes_.AddRows(&budget, [&](const std::string& key, const ChangedRow& changed) {
    const StateRow kind = RowKindOf(changed.row);
    if (const StateRow earlier = changed.replaces.value_or(kind); earlier != kind)
      batch->Add(EngineBatch::Delete{Table::kState, StateRowKey(shard_, earlier, key)});
    scratch_.Clear();
    ByteWriter out(&scratch_);
    WriteFollowUpRow(out, changed.row);
    batch->Add(EngineBatch::Put{Table::kState, StateRowKey(shard_, kind, key), std::string(scratch_.view())});
    if (kind == StateRow::kHold) {
      cache_.Put(key, {scratch_.view(), changed.origin});
    } else if (changed.replaces == StateRow::kHold) {
      cache_.Erase(key);
    }
  });
  for (StoredKeySet* keys : KeySets()) keys->AddRows(&budget, batch);
  holds_.totals().AddRows(&budget, batch);
  return budget > 0;
}

void FollowUpTable::RowsWritten() {
  changes_.RowsWritten(engine_);
  found_key_.clear();
  found_ = nullptr;
  for (StoredKeySet* keys : KeySets()) keys->RowsWritten();
  holds_.totals().RowsWritten();
}

absl::Status FollowUpTable::Recover() {
  const absl::StatusOr<std::optional<std::string>> read =
      engine_.Get(Table::kState, StateRowKey(shard_, StateRow::kHoldCount, {}));
  if (!read.ok()) return read.status();
  const std::optional<std::string>& count = *read;
  if (!count.has_value()) return RebuildIndexes();
  ByteReader in(*count);
  open_holds_ = in.Varint();
  holds_.set_notice_backlog(in.Raw(in.remaining()));
  if (!in.AtEnd()) return absl::DataLossError("the count of open holds is damaged");
  stores_indexes_ = true;
  count_row_ = *count;
  holds_.expiries().Recover();
  plans_.Recover();
  return absl::OkStatus();
}

absl::Status FollowUpTable::RebuildIndexes() {
  // Not through FindStored, which would stop the process. A state that is damaged at the start is replaced from a peer.
  const auto index_plan = [this](std::string_view key) {
    const absl::StatusOr<std::optional<std::string>> read =
        engine_.Get(Table::kState, StateRowKey(shard_, StateRow::kFollowUp, key));
    if (!read.ok()) return read.status();
    const std::optional<std::string>& row = *read;
    if (!row.has_value()) return absl::OkStatus();
    const absl::StatusOr<FollowUp> plan = DecodeFollowUp(*row);
    if (plan.ok()) plans_.Apply(StoredKeySet::Change::kAdd, key, *plan);
    return plan.status();
  };
  absl::Status status;
  plans_by_time_.ForEach("", "\xff", [&](std::string_view place) {
    status = index_plan(place.substr(std::min(place.size(), sizeof(LogTime))));
    return status.ok();
  });
  if (!status.ok()) return status;
  const std::string begin = StateRowKey(shard_, StateRow::kHold, {});
  const std::unique_ptr<EngineCursor> rows = engine_.Scan(Table::kState, begin, PrefixEnd(begin));
  for (; rows->valid(); rows->Next()) {
    const absl::StatusOr<FollowUp> hold = DecodeFollowUp(rows->value());
    if (!hold.ok()) return hold.status();
    Index(StoredKeySet::Change::kAdd, rows->key().substr(kRowPrefixBytes), *hold);
  }
  return rows->status();
}

}  // namespace paxledger
