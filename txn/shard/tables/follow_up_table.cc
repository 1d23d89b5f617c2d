#include "txn/shard/tables/follow_up_table.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "base/bytes.h"
#include "base/check.h"
#include "base/mark.h"
#include "ledger/encoding.h"
#include "txn/shard/command_view.h"
#include "txn/shard/plan_times.h"
#include "txn/shard/state/state_rows.h"

namespace paxledger {
namespace {

constexpr uint8_t kVersion = 1;
constexpr uint8_t kFollowUpElement = 4;

std::string EncodeFollowUp(const FollowUp& follow_up) {
  std::string bytes;
  ByteWriter out(&bytes);
  out.U8(kVersion);
  WriteFollowUp(out, follow_up);
  return bytes;
}

absl::StatusOr<FollowUp> DecodeFollowUp(std::string_view bytes) {
  ByteReader in(bytes);
  if (in.U8() != kVersion) in.Fail();
  FollowUp follow_up = ReadFollowUp(in);
  if (!in.AtEnd()) return absl::DataLossError("the row of a hold or a reversal is damaged");
  return follow_up;
}

std::string ElementBytes(std::string_view key, std::string_view row) {
  std::string bytes;
  ByteWriter out(&bytes);
  out.U8(kFollowUpElement);
  out.Bytes(key);
  out.Raw(row);
  return bytes;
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

/// The entries of `FollowUpTable::foreign_` that a hold has: none unless it crosses ledgers.
std::vector<std::array<std::string_view, 3>> ForeignEntries(std::string_view key, const FollowUp& hold) {
  std::vector<std::array<std::string_view, 3>> entries;
  const std::string_view own = LedgerOfKey(key);
  for (const std::string_view ledger : {LedgerOfKey(hold.debit_account), LedgerOfKey(hold.credit_account)}) {
    if (ledger != own) entries.push_back({ledger, key.substr(own.size() + 1), own});
  }
  return entries;
}

/// Of a hold of which nothing is held any more.
FollowUpStatus EndedBy(const Claim& claim, Amount posted) {
  if (posted != 0) return FollowUpStatus::kPosted;
  return claim.kind == TransferKind::kExpire ? FollowUpStatus::kExpired : FollowUpStatus::kVoided;
}

}  // namespace

const FollowUp* FollowUpTable::Find(std::string_view key) {
  if (auto open = open_.find(key); open != open_.end()) return &open->second;
  for (const auto* ended : {&ended_, &writing_}) {
    auto found = ended->find(key);
    if (found != ended->end()) return &found->second;
  }
  absl::StatusOr<std::optional<std::string>> row =
      engine_.Get(Table::kState, StateRowKey(shard_, StateRow::kFollowUp, key));
  if (!row.ok()) StopOnDamage(row.status());
  if (!row->has_value()) return nullptr;
  absl::StatusOr<FollowUp> follow_up = DecodeFollowUp(**row);
  if (!follow_up.ok()) StopOnDamage(follow_up.status());
  loaded_ = *std::move(follow_up);
  return &loaded_;
}

bool FollowUpTable::HasRowOf(std::string_view ledger) const {
  const std::string prefix = std::string(ledger) + '\0';
  for (const auto* rows : {&open_, &ended_, &writing_}) {
    const auto first = rows->lower_bound(prefix);
    if (first != rows->end() && first->first.starts_with(prefix)) return true;
  }
  const std::string begin = StateRowKey(shard_, StateRow::kFollowUp, prefix);
  const std::unique_ptr<EngineCursor> stored = engine_.Scan(Table::kState, begin, PrefixEnd(begin));
  if (!stored->status().ok()) StopOnDamage(stored->status());
  return stored->valid();
}

void FollowUpTable::Apply(const Claim& claim, std::string_view by, LogTime at) {
  const FollowUp* found = Find(claim.key);
  FollowUp now;
  if (found != nullptr) now = *found;
  const FollowUp before = now;
  if (claim.terms->reopens) {
    Check(before.remaining == 0, "a leg is reopened only while it holds nothing");
    now = Opened(claim, at);
    now.held = now.posted = before.posted;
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
        if (found == nullptr) now.held = claim.held;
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
      if (now.remaining == 0) now.status = EndedBy(claim, now.posted);
      break;
    case TransferKind::kAdjust:
      Check(is_open, "a hold is adjusted while it is open");
      Adjust(claim, at, &now);
      break;
  }
  Put(claim.key, found == nullptr ? nullptr : &before, std::move(now));
}

bool FollowUpTable::RefusePlan(const Claim& claim, Outcome refusal, Lapse lapse) {
  const FollowUp* found = Find(claim.key);
  if (found == nullptr || found->status != FollowUpStatus::kPlanned || claim.plan.tries <= found->plan.tries)
    return false;
  const FollowUp before = *found;
  FollowUp now = before;
  now.plan.tries = claim.plan.tries;
  now.plan.refusal = refusal;
  now.plan.next_at = now.plan.TimeOfTry(claim.plan.tries + 1);
  if (refusal == Outcome::kDayIsOver) now.plan.next_at = now.plan.until;
  const bool lapses = now.plan.next_at >= now.plan.until && lapse == Lapse::kMayLapse;
  if (lapses) now.status = FollowUpStatus::kLapsed;
  Put(claim.key, &before, std::move(now));
  return lapses;
}

void FollowUpTable::Put(std::string_view key, const FollowUp* before, FollowUp now) {
  if (before != nullptr) digest_.Remove(ElementOf(key, *before));
  digest_.Add(ElementOf(key, now));
  if (before != nullptr && before->status == FollowUpStatus::kPlanned)
    plans_.Remove(before->plan.next_at, key);
  if (now.status == FollowUpStatus::kPlanned) plans_.Add(now.plan.next_at, key);
  if (keeps_plans_by_account_ && now.plan.due_at != LogTime{} &&
      (before == nullptr || before->status != now.status))
    IndexPlan(key, now);
  const std::string name(key);
  const auto open = open_.find(name);
  if (now.status == FollowUpStatus::kHeld) {
    changed_.insert(name);
    if (open == open_.end()) {
      if (before != nullptr) {
        Mark("order.leg_reopened");
        ended_.erase(name);
        closed_.erase(name);
        reopened_.insert(name);
      }
      const auto opened = open_.emplace(name, std::move(now)).first;
      return Enter(opened->first, opened->second);
    }
    Leave(open->first, open->second);
    open->second = std::move(now);
    return Enter(open->first, open->second);
  }
  if (open != open_.end()) {
    Leave(open->first, open->second);
    open_.erase(open);
    closed_.insert(name);
  }
  changed_.erase(name);
  reopened_.erase(name);
  ended_[name] = std::move(now);
}

void FollowUpTable::Enter(const std::string& key, const FollowUp& hold) {
  if (hold.expires_at != LogTime{}) expirations_.emplace(hold.expires_at, key);
  if (hold.notice_at != LogTime{}) notices_.emplace(hold.notice_at, key);
  by_account_.emplace(hold.debit_account, key);
  by_account_.emplace(hold.credit_account, key);
  for (const auto& entry : ForeignEntries(key, hold)) foreign_.insert(entry);
}

void FollowUpTable::Leave(const std::string& key, const FollowUp& hold) {
  if (hold.expires_at != LogTime{}) expirations_.erase({hold.expires_at, key});
  if (hold.notice_at != LogTime{}) notices_.erase({hold.notice_at, key});
  by_account_.erase({hold.debit_account, key});
  by_account_.erase({hold.credit_account, key});
  for (const auto& entry : ForeignEntries(key, hold)) foreign_.erase(entry);
}

void FollowUpTable::IndexPlan(std::string_view key, const FollowUp& plan) {
  for (const std::string* account : {&plan.debit_account, &plan.credit_account}) {
    std::string row = (*account + '\0').append(key);
    if (plan.status == FollowUpStatus::kPlanned) {
      plans_by_account_.Add(std::move(row));
    } else {
      plans_by_account_.Remove(std::move(row));
    }
  }
}

void FollowUpTable::IndexPlans() {
  for (const std::string& key : plans_.Due(LogTime{kLogTimeMaxUs}, SIZE_MAX)) {
    if (const FollowUp* plan = Find(key)) IndexPlan(key, *plan);
  }
}

std::vector<std::string> FollowUpTable::PlansOn(std::string_view prefix, size_t limit) const {
  std::vector<std::string> plans;
  for (const std::string& row : plans_by_account_.Scan(prefix, PrefixEnd(prefix), limit)) {
    if (row.starts_with(prefix)) plans.push_back(row.substr(row.find('\0', row.find('\0') + 1) + 1));
  }
  return plans;
}

void FollowUpTable::Reschedule(std::string_view ledger, const Calendar& before, const Calendar& now) {
  for (const std::string& key : PlansOn(std::string(ledger) + '\0', SIZE_MAX)) {
    const FollowUp* found = Find(key);
    Check(found != nullptr && found->status == FollowUpStatus::kPlanned,
          "only open plans are kept by account");
    if (LedgerOfKey(found->debit_account) != ledger) continue;
    const FollowUp plan = *found;
    FollowUp moved = plan;
    moved.plan = Rescheduled(plan.plan, before, now);
    if (moved == plan) continue;
    Mark("plan.rescheduled");
    Put(key, &plan, std::move(moved));
  }
}

std::vector<LedgerKey> FollowUpTable::ForeignHolds(std::string_view ledger, const LedgerKey& after,
                                                   size_t limit) const {
  std::vector<LedgerKey> holds;
  for (auto at = foreign_.upper_bound({ledger, after.id, after.ledger});
       at != foreign_.end() && (*at)[0] == ledger && holds.size() < limit; ++at)
    holds.push_back({std::string((*at)[2]), std::string((*at)[1])});
  return holds;
}

std::vector<std::string> FollowUpTable::TakeNotices(LogTime before, LogTime now) {
  std::vector<std::string> holds;
  for (auto at = notices_.begin(); at != notices_.end() && at->first <= now; at = notices_.erase(at)) {
    if (at->first > before) holds.push_back(at->second);
  }
  return holds;
}

LogTime FollowUpTable::NextNotice(LogTime now) const {
  const auto next = notices_.lower_bound({LogTime{now.value + 1}, {}});
  return next == notices_.end() ? LogTime{} : next->first;
}

std::vector<std::string> FollowUpTable::HoldsOn(std::string_view account, std::string_view after,
                                                size_t limit) const {
  std::vector<std::string> holds;
  for (auto at = by_account_.upper_bound({account, after});
       at != by_account_.end() && at->first == account && holds.size() < limit; ++at)
    holds.emplace_back(at->second);
  return holds;
}

std::vector<const FollowUp*> FollowUpTable::OpenLegs(std::string_view transaction) const {
  const std::string prefix = std::string(transaction) + '~';
  std::vector<const FollowUp*> legs;
  for (auto at = open_.lower_bound(prefix); at != open_.end() && at->first.starts_with(prefix); ++at)
    legs.push_back(&at->second);
  return legs;
}

Digest FollowUpTable::ElementOf(std::string_view key, const FollowUp& follow_up) const {
  return digest_.Element(ElementBytes(key, EncodeFollowUp(follow_up)));
}

void FollowUpTable::AddRow(std::string_view key, std::string_view value, MultisetDigest* digest) {
  digest->Add(digest->Element(ElementBytes(key, value)));
}

std::vector<std::string> FollowUpTable::ExpiredHolds(LogTime now, size_t limit,
                                                     const std::pair<LogTime, std::string>& after) const {
  std::vector<std::string> expired;
  for (auto hold = expirations_.upper_bound(after); hold != expirations_.end(); ++hold) {
    const auto& [at, key] = *hold;
    if (at > now || expired.size() == limit) break;
    expired.push_back(key);
  }
  return expired;
}

std::vector<std::string> FollowUpTable::OpenHolds(std::string_view ledger, std::string_view after,
                                                  size_t limit,
                                                  const std::function<bool(const FollowUp&)>& wanted) const {
  std::string from;
  AppendLedgerKey(&from, ledger, after);
  std::vector<std::string> holds;
  for (auto at = open_.upper_bound(from); at != open_.end() && holds.size() < limit; ++at) {
    LedgerKey key = SplitLedgerKey(at->first);
    if (key.ledger != ledger) break;
    if (wanted(at->second)) holds.push_back(std::move(key.id));
  }
  return holds;
}

void FollowUpTable::AppendRows(EngineBatch* batch) {
  Check(writing_.empty(), "one checkpoint at a time");
  for (const std::string& key : closed_) {
    batch->Add(EngineBatch::Delete{Table::kState, StateRowKey(shard_, StateRow::kHold, key)});
  }
  for (const std::string& key : std::exchange(reopened_, {})) {
    batch->Add(EngineBatch::Delete{Table::kState, StateRowKey(shard_, StateRow::kFollowUp, key)});
  }
  for (const std::string& key : changed_) {
    batch->Add(EngineBatch::Put{Table::kState, StateRowKey(shard_, StateRow::kHold, key),
                                EncodeFollowUp(open_.find(key)->second)});
  }
  writing_.swap(ended_);
  for (const auto& [key, ended] : writing_) {
    batch->Add(EngineBatch::Put{Table::kState, StateRowKey(shard_, StateRow::kFollowUp, key),
                                EncodeFollowUp(ended)});
  }
  plans_.AppendRows(batch);
  plans_by_account_.AppendRows(batch);
  closed_.clear();
  changed_.clear();
}

absl::Status FollowUpTable::Recover() {
  std::string begin = StateRowKey(shard_, StateRow::kHold, {});
  std::unique_ptr<EngineCursor> rows = engine_.Scan(Table::kState, begin, PrefixEnd(begin));
  for (; rows->valid(); rows->Next()) {
    absl::StatusOr<FollowUp> hold = DecodeFollowUp(rows->value());
    if (!hold.ok()) return hold.status();
    std::string key(rows->key().substr(kRowPrefixBytes));
    const auto open = open_.emplace(std::move(key), *std::move(hold)).first;
    Enter(open->first, open->second);
  }
  return rows->status();
}

}  // namespace paxledger
