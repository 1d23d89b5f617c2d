#include "txn/index/class_days.h"

#include <algorithm>
#include <iterator>
#include <memory>
#include <utility>

#include "base/bytes.h"
#include "base/digest.h"
#include "base/planted.h"
#include "txn/shard/state/state_rows.h"

namespace paxledger {
namespace {

// Kinds of row.
constexpr char kOpenDayRow = 'd';
constexpr char kOpeningRow = 'o';
constexpr char kClassSumRow = 's';
constexpr char kUnclearedRow = 'u';
// A class has sums over 1, 32 and 1,024 days.
constexpr int kClassLevels = 3;
constexpr int kBitsPerClassLevel = 5;

absl::Status ClassRowDamaged() { return absl::DataLossError("a row of the sums by class is damaged"); }

uint32_t DayNumber(Date date) { return static_cast<uint32_t>(date.value - kDateMin.value); }

std::string OpeningKey(const std::string& prefix, std::string_view account, uint32_t day) {
  std::string key = (prefix + kOpeningRow).append(account) + '\0';
  AppendBigEndian32(&key, day);
  return key;
}

std::string GroupPrefix(const std::string& prefix, const GroupKey& group) {
  return prefix + kClassSumRow + group.name + '\0' + group.asset + '\0';
}

std::string ClassSumKey(const std::string& prefix, const GroupKey& group, int level, uint32_t span) {
  std::string key = GroupPrefix(prefix, group) + static_cast<char>(level);
  AppendBigEndian32(&key, span);
  return key;
}

uint32_t LastNumberOf(std::string_view key) { return ReadBigEndian32(key.substr(key.size() - 4)); }

template <class Value>
absl::StatusOr<Value> DecodeClassRow(std::string_view row, Value (*read)(ByteReader&)) {
  ByteReader in(row);
  Value value = read(in);
  if (!in.AtEnd()) return ClassRowDamaged();
  return value;
}

template <class Value>
void PutClassRow(std::string key, void (*write)(ByteWriter&, const Value&), const Value& value,
                 EngineBatch* batch) {
  std::string row;
  ByteWriter out(&row);
  write(out, value);
  batch->Add(EngineBatch::Put{Table::kState, std::move(key), std::move(row)});
}

void WriteUnclearedRow(ByteWriter& out, const UnclearedAccount& account) {
  out.Bytes(account.asset);
  WriteWideAmount(out, account.net_debits);
  out.I64(account.since.value);
}

UnclearedAccount ReadUnclearedRow(ByteReader& in) {
  return {{}, std::string(in.Bytes()), ReadWideAmount(in), LogTime{in.I64()}};
}

WideAmount DebitPart(const WideAmount& balance) { return IsNegative(balance) ? WideAmount{} : balance; }

WideAmount NetDebits(const GroupTotals& change) { return change.debits_posted - change.credits_posted; }

GroupTotals ChangeBy(const Posting& posting) {
  GroupTotals change;
  (posting.side == Side::kDebit ? change.debits_posted : change.credits_posted) = posting.amount;
  return change;
}

WideAmount BalanceAfter(const Posting& posting) {
  return WideAmount(posting.debits_posted) - WideAmount(posting.credits_posted);
}

GroupKey GroupOf(const AccountClass* of, const std::string& asset) {
  return {of == nullptr ? std::string() : of->match, asset};
}

}  // namespace

ClassDayChanges::ClassDayChanges(EngineReader& rows, std::string prefix, Chart chart)
    : rows_(rows), prefix_(std::move(prefix)), chart_(std::move(chart)) {
  latest_ahead_.fill(kDateMin);
}

absl::StatusOr<ClassDayChanges> ClassDayChanges::Begin(EngineReader& rows, std::string prefix, Chart chart) {
  ClassDayChanges changes(rows, std::move(prefix), std::move(chart));
  const absl::StatusOr<std::optional<std::string>> row =
      rows.Get(Table::kState, changes.prefix_ + kOpenDayRow);
  if (!row.ok()) return row.status();
  const std::optional<std::string>& bytes = *row;
  if (!bytes.has_value()) return changes;
  ByteReader in(*bytes);
  changes.open_day_ = ReadDate(in);
  changes.open_since_ = {LogIndex{in.Varint()}, static_cast<uint32_t>(in.Varint())};
  while (in.ok() && in.remaining() > 0) {
    Date& latest = changes.latest_ahead_[in.U8()];
    latest = ReadDate(in);
    changes.latest_of_all_ = std::max(changes.latest_of_all_, latest);
  }
  if (!in.AtEnd()) return ClassRowDamaged();
  return changes;
}

GroupTotals& ClassDayChanges::ChangeOf(const AccountClass* of, std::string_view asset, Date date) {
  const auto found = changes_.find(std::tuple(of, asset, date));
  return found != changes_.end() ? found->second : changes_[DayKey(of, asset, date)];
}

ClassDayChanges::Redated& ClassDayChanges::RedatedOf(const ClassLine& line, const AccountClass* of) {
  const auto [at, is_new] = redated_.try_emplace(ToAbsl(line.account));
  if (is_new) {
    at->second = {of, std::string(line.asset), {}, {}};
    unsettled_.emplace_back(line.account);
  }
  return at->second;
}

void ClassDayChanges::Add(const ClassLine& line) {
  const auto bucket = [&] { return Checksum64(line.account) % kBuckets; };
  if (line.commit_day > open_day_) {
    open_day_ = line.commit_day;
    open_since_ = line.place;
  }
  if (line.date > open_day_) {
    latest_ahead_[bucket()] = std::max(latest_ahead_[bucket()], line.date);
    latest_of_all_ = std::max(latest_of_all_, line.date);
  }
  const AccountClass* of = chart_.ClassOf(line.account);
  GroupTotals change = ChangeBy(line.posting);
  const WideAmount after = BalanceAfter(line.posting);
  const WideAmount before = after - NetDebits(change);
  if (of != nullptr && of->clears_within_hours.has_value()) NoteClearing(line, before, after);
  const bool may_have_later_days = latest_of_all_ >= open_day_ && latest_ahead_[bucket()] >= open_day_;
  if (line.date != open_day_ || may_have_later_days ||
      (!redated_.empty() && redated_.contains(ToAbsl(line.account)))) {
    Redated& account = RedatedOf(line, of);
    account.days[line.date].Add(change);
    account.balance = after;
    return;
  }
  // The usual line is on the account's last day, so its totals say all, and nothing has to be read.
  const PostingPlace previous = line.posting.previous;
  if (std::tie(previous.index, previous.slot) < std::tie(open_since_.index, open_since_.slot))
    openings_[OpeningKey(prefix_, line.account, DayNumber(open_day_))] = before;
  change.debit_balances = DebitPart(after) - DebitPart(before);
  ChangeOf(of, line.asset, line.date).Add(change);
}

void ClassDayChanges::TakeOff(const ClassLine& line, LogTime cut) {
  const bool is_later = line.committed_at > cut;
  if (!is_later && !redated_.contains(ToAbsl(line.account))) return;
  Redated& account = RedatedOf(line, chart_.ClassOf(line.account));
  if (account.days.empty()) account.balance = BalanceAfter(line.posting) - NetDebits(ChangeBy(line.posting));
  if (is_later) {
    account.days[line.date].Subtract(ChangeBy(line.posting));
  } else {
    account.balance.Add(NetDebits(ChangeBy(line.posting)));
  }
}

void ClassDayChanges::NoteClearing(const ClassLine& line, const WideAmount& before, const WideAmount& after) {
  auto at = uncleared_.find(line.account);
  if (at == uncleared_.end())
    at = uncleared_.emplace(line.account, UnclearedAccount{{}, std::string(line.asset), {}, {}}).first;
  at->second.net_debits = after;
  if (before == WideAmount{}) at->second.since = line.committed_at;
}

absl::StatusOr<std::map<Date, WideAmount>> ClassDayChanges::OpeningBalances(std::string_view account,
                                                                            Date first) {
  const std::string begin = OpeningKey(prefix_, account, DayNumber(first));
  const std::string end = OpeningKey(prefix_, account, DayNumber(kDateMax) + 1);
  const auto date_of = [](std::string_view key) {
    return Date{static_cast<int32_t>(LastNumberOf(key)) + kDateMin.value};
  };
  std::map<Date, WideAmount> balances;
  const std::unique_ptr<EngineCursor> rows = rows_.Scan(Table::kState, begin, end);
  for (; rows->valid(); rows->Next()) {
    const absl::StatusOr<WideAmount> balance = DecodeClassRow(rows->value(), ReadWideAmount);
    if (!balance.ok() || rows->key().size() != begin.size()) return ClassRowDamaged();
    balances[date_of(rows->key())] = *balance;
  }
  if (!rows->status().ok()) return rows->status();
  for (auto at = openings_.lower_bound(begin); at != openings_.end() && at->first < end; ++at)
    balances[date_of(at->first)] = at->second;
  return balances;
}

// A line changes the account's balance on every later day too, and on each of those the balance may change sides.
absl::StatusOr<size_t> ClassDayChanges::Redate(const std::string& account, Redated changes) {
  changes.days[open_day_];
  const absl::StatusOr<std::map<Date, WideAmount>> stored =
      OpeningBalances(account, changes.days.begin()->first);
  if (!stored.ok()) return stored.status();
  WideAmount old_balance = changes.balance;
  for (const auto& [date, change] : changes.days) old_balance = old_balance - NetDebits(change);
  for (const auto& [date, opening] : *stored) changes.days[date];
  const auto old_opening = [&](Date date) {
    const auto next = stored->lower_bound(date);
    return next == stored->end() ? old_balance : next->second;
  };
  WideAmount shift;
  for (auto& [date, change] : changes.days) {
    const WideAmount opening = old_opening(date);
    const WideAmount closing = old_opening(Next(date));
    if (shift != WideAmount{} || !stored->contains(date))
      openings_[OpeningKey(prefix_, account, DayNumber(date))] = opening + shift;
    change.debit_balances = DebitPart(opening) - DebitPart(opening + shift);
    shift.Add(NetDebits(change));
    change.debit_balances.Add(DebitPart(closing + shift) - DebitPart(closing));
    if (change != GroupTotals{}) ChangeOf(changes.of, changes.asset, date).Add(change);
    if (Bug("sums.later_days_not_shifted")) shift = {};
  }
  return changes.days.size();
}

absl::StatusOr<bool> ClassDayChanges::Settle(size_t work) {
  for (size_t done = 0; done < work && !unsettled_.empty(); unsettled_.pop_back()) {
    const absl::StatusOr<size_t> days = Redate(unsettled_.back(), std::move(redated_.at(unsettled_.back())));
    if (!days.ok()) return days.status();
    done += *days;
  }
  return unsettled_.empty();
}

void ClassDayChanges::AddTo(Date from, Date through, GroupSums* sums) const {
  for (const auto& [key, change] : changes_) {
    const auto& [of, asset, date] = key;
    const auto group = sums->find(GroupOf(of, asset));
    if (group != sums->end() && date >= from && date <= through) group->second.Add(change);
  }
}

absl::Status ClassDayChanges::WriteSums(EngineBatch* batch) {
  std::map<std::string, GroupTotals> sums;
  for (const auto& [key, change] : changes_) {
    const auto& [of, asset, date] = key;
    for (int level = 0; level < kClassLevels; ++level)
      sums[ClassSumKey(prefix_, GroupOf(of, asset), level, DayNumber(date) >> (kBitsPerClassLevel * level))]
          .Add(change);
  }
  for (auto& [key, sum] : sums) {
    const absl::StatusOr<std::optional<std::string>> row = rows_.Get(Table::kState, key);
    if (!row.ok()) return row.status();
    if (const std::optional<std::string>& bytes = *row) {
      const absl::StatusOr<GroupTotals> before = DecodeClassRow(*bytes, ReadGroupTotals);
      if (!before.ok()) return before.status();
      sum.Add(*before);
    }
    PutClassRow(key, WriteGroupTotals, sum, batch);
  }
  return absl::OkStatus();
}

absl::Status ClassDayChanges::WriteUncleared(EngineBatch* batch) {
  for (auto& [id, account] : uncleared_) {
    std::string key = prefix_ + kUnclearedRow + id;
    if (account.net_debits == WideAmount{}) {
      batch->Add(EngineBatch::Delete{Table::kState, std::move(key)});
      continue;
    }
    if (account.since == LogTime{}) {
      const absl::StatusOr<std::optional<std::string>> row = rows_.Get(Table::kState, key);
      if (!row.ok()) return row.status();
      const absl::StatusOr<UnclearedAccount> before = DecodeClassRow(row->value_or(""), ReadUnclearedRow);
      if (!before.ok()) return before.status();
      account.since = before->since;
    }
    PutClassRow(std::move(key), WriteUnclearedRow, account, batch);
  }
  return absl::OkStatus();
}

absl::Status ClassDayChanges::Write(EngineBatch* batch) {
  if (changes_.empty()) return absl::OkStatus();
  for (const auto& [key, balance] : openings_) PutClassRow(key, WriteWideAmount, balance, batch);
  std::string row;
  ByteWriter out(&row);
  WriteDate(out, open_day_);
  out.Varint(open_since_.index.value);
  out.Varint(open_since_.slot);
  for (size_t bucket = 0; bucket < kBuckets; ++bucket) {
    if (latest_ahead_[bucket] < open_day_) continue;
    out.U8(static_cast<uint8_t>(bucket));
    WriteDate(out, latest_ahead_[bucket]);
  }
  batch->Add(EngineBatch::Put{Table::kState, prefix_ + kOpenDayRow, std::move(row)});
  const absl::Status written = WriteSums(batch);
  return written.ok() ? WriteUncleared(batch) : written;
}

absl::StatusOr<GroupTotals> ClassDayReader::Through(const GroupKey& group, Date date) {
  GroupTotals sum;
  if (date < kDateMin) return sum;
  const uint32_t end = DayNumber(date) + 1;
  uint32_t begin = 0;  // the first day that is not in the sum yet
  for (int level = kClassLevels - 1; level >= 0; --level) {
    const int bits = kBitsPerClassLevel * level;
    const std::unique_ptr<EngineCursor> rows =
        rows_.Scan(Table::kState, ClassSumKey(prefix_, group, level, begin >> bits),
                   ClassSumKey(prefix_, group, level, end >> bits));
    for (; rows->valid(); rows->Next()) {
      const absl::StatusOr<GroupTotals> span = DecodeClassRow(rows->value(), ReadGroupTotals);
      if (!span.ok()) return span.status();
      sum.Add(*span);
    }
    if (!rows->status().ok()) return rows->status();
    begin = end >> bits << bits;
  }
  return sum;
}

absl::StatusOr<std::optional<GroupKey>> ClassDayReader::NextGroup(const GroupKey& after) {
  const std::unique_ptr<EngineCursor> rows =
      rows_.Scan(Table::kState, PrefixEnd(GroupPrefix(prefix_, after)), PrefixEnd(prefix_ + kClassSumRow));
  if (!rows->status().ok()) return rows->status();
  if (!rows->valid()) return std::optional<GroupKey>();
  const std::string_view rest = rows->key().substr(prefix_.size() + 1);
  const size_t name_end = rest.find('\0');
  const size_t asset_end = name_end == std::string_view::npos ? name_end : rest.find('\0', name_end + 1);
  if (asset_end == std::string_view::npos) return ClassRowDamaged();
  return std::optional(GroupKey{std::string(rest.substr(0, name_end)),
                                std::string(rest.substr(name_end + 1, asset_end - name_end - 1))});
}

absl::StatusOr<ClassDaysDigest::Group> ClassDayReader::DigestOf(const GroupKey& group) {
  const absl::StatusOr<GroupTotals> totals = Through(group, kDateMax);
  if (!totals.ok()) return totals.status();
  ClassDaysDigest::Group digest{*totals};
  const std::unique_ptr<EngineCursor> rows =
      rows_.Scan(Table::kState, ClassSumKey(prefix_, group, 0, 0), ClassSumKey(prefix_, group, 1, 0));
  // Each day is read as users read it, so that the sums of longer spans are covered too.
  for (GroupTotals before; rows->valid(); rows->Next()) {
    const uint32_t number = LastNumberOf(rows->key());
    const absl::StatusOr<GroupTotals> after =
        Through(group, Date{static_cast<int32_t>(number + int64_t{kDateMin.value})});
    if (!after.ok()) return after.status();
    digest.weighted_debits +=
        (uint64_t{number} + 1) * static_cast<uint64_t>(after->debits_posted.low - before.debits_posted.low);
    digest.weighted_credits +=
        (uint64_t{number} + 1) * static_cast<uint64_t>(after->credits_posted.low - before.credits_posted.low);
    before = *after;
  }
  if (!rows->status().ok()) return rows->status();
  return digest;
}

absl::StatusOr<std::vector<UnclearedAccount>> ClassDayReader::Uncleared(std::string_view after,
                                                                        size_t limit) {
  const std::string all = prefix_ + kUnclearedRow;
  const std::unique_ptr<EngineCursor> rows =
      rows_.Scan(Table::kState, all + std::string(after) + '\0', PrefixEnd(all));
  std::vector<UnclearedAccount> accounts;
  for (; rows->valid() && accounts.size() < limit; rows->Next()) {
    absl::StatusOr<UnclearedAccount> account = DecodeClassRow(rows->value(), ReadUnclearedRow);
    if (!account.ok()) return account.status();
    accounts.emplace_back(*std::move(account)).id = rows->key().substr(all.size());
  }
  if (!rows->status().ok()) return rows->status();
  return accounts;
}

}  // namespace paxledger
