#include "txn/shard/pending/hold_index.h"

#include <algorithm>
#include <iterator>

#include "base/bytes.h"
#include "ledger/encoding.h"
#include "txn/shard/placement.h"

namespace paxledger {

namespace {

// The first byte of a key.
constexpr std::string_view kByAccount = "a";
constexpr std::string_view kByCreditExpiry = "c";
constexpr std::string_view kByDebitExpiry = "d";
constexpr std::string_view kByForeignLedger = "f";
constexpr std::string_view kByNotice = "n";

std::string Tagged(std::string_view tag, std::string_view name = {}) {
  return std::string(tag).append(name).append(kKeySeparator);
}
std::string_view ExpiryTag(Side side) { return side == Side::kDebit ? kByDebitExpiry : kByCreditExpiry; }

std::string WithTime(std::string prefix, LogTime at) { return prefix.append(KeyTime(at).view()); }

}  // namespace

void HoldIndex::Apply(StoredKeySet::Change change, std::string_view key, const FollowUp& hold) {
  const std::string_view owner = LedgerOfKey(key);
  for (const Side side : {Side::kDebit, Side::kCredit}) {
    const std::string_view account = side == Side::kDebit ? hold.debit_account : hold.credit_account;
    const std::string_view ledger = LedgerOfKey(account);
    if (ledger != owner && (side == Side::kDebit || ledger != LedgerOfKey(hold.debit_account)))
      keys_.Apply(change, {kByForeignLedger, ledger, kKeySeparator, key.substr(owner.size() + 1),
                           kKeySeparator, owner});
    if (ShardOfAccount(ledger, account.substr(ledger.size() + 1), shards_) != shard_) continue;
    keys_.Apply(change, {kByAccount, account, kKeySeparator, key});
    if (!hold.advice)
      totals_.Apply(change, account, side,
                    hold.payment.empty() ? HeldTotals::Kind::kPayments : HeldTotals::Kind::kRefunds,
                    hold.remaining);
    if (hold.expires_at == LogTime{}) continue;
    keys_.Apply(change, {ExpiryTag(side), account, kKeySeparator, KeyTime(hold.expires_at).view(), key});
    if (side == Side::kDebit) expiries_.Apply(change, key, hold);
  }
  if (hold.notice_at == LogTime{}) return;
  keys_.Apply(change, {kByNotice, kKeySeparator, KeyTime(hold.notice_at).view(), key});
  if (change == StoredKeySet::Change::kAdd) next_notice_ = std::min(next_notice_, hold.notice_at);
}

std::vector<std::string> HoldIndex::On(std::string_view account, std::string_view after, size_t limit) const {
  return keys_.Suffixes(Tagged(kByAccount, account), after, limit);
}

std::vector<LedgerKey> HoldIndex::Foreign(std::string_view ledger, const LedgerKey& after,
                                          size_t limit) const {
  std::vector<LedgerKey> holds;
  for (const std::string& rest :
       keys_.Suffixes(Tagged(kByForeignLedger, ledger), after.id + '\0' + after.ledger, limit)) {
    LedgerKey& hold = holds.emplace_back(SplitLedgerKey(rest));
    std::swap(hold.ledger, hold.id);
  }
  return holds;
}

LogTime HoldIndex::NextNotice(LogTime before, LogTime now) const {
  constexpr LogTime kNever{INT64_MAX};
  if (!notice_backlog_.empty()) return before;
  if (next_notice_ <= std::max(before, now)) {
    const std::string prefix = Tagged(kByNotice);
    next_notice_ = kNever;
    keys_.ForEach(WithTime(prefix, LogTime{before.value + 1}), PrefixEnd(prefix), [&](std::string_view key) {
      next_notice_ = LogTime{static_cast<int64_t>(ReadBigEndian64(key.substr(prefix.size())))};
      return false;
    });
  }
  return next_notice_ == kNever ? LogTime{} : next_notice_;
}

std::vector<std::string> HoldIndex::Notices(LogTime before, LogTime now, size_t limit) {
  const LogTime next = NextNotice(before, now);
  if (next == LogTime{} || next > now) return {};
  const std::string begin =
      notice_backlog_.empty() ? WithTime(Tagged(kByNotice), next) : std::exchange(notice_backlog_, {});
  const std::string end = WithTime(Tagged(kByNotice), LogTime{now.value + 1});
  std::vector<std::string> holds;
  keys_.ForEach(begin, end, [&](std::string_view key) {
    if (holds.size() < limit) {
      holds.emplace_back(key.substr(end.size()));
    } else {
      notice_backlog_ = key;
    }
    return notice_backlog_.empty();
  });
  return holds;
}

std::vector<std::string> HoldIndex::Overdue(std::string_view account, Side side, LogTime at,
                                            size_t limit) const {
  const LogTime from = side == Side::kDebit ? expiries_.Earliest(LedgerOfKey(account)) : LogTime{};
  if (from > at) return {};
  const std::string prefix = Tagged(ExpiryTag(side), account);
  const std::string begin = WithTime(prefix, from);
  std::vector<std::string> holds;
  keys_.ForEach(begin, WithTime(prefix, LogTime{at.value + 1}), [&](std::string_view key) {
    holds.emplace_back(key.substr(begin.size()));
    return holds.size() < limit;
  });
  return holds;
}

bool HoldIndex::RequestOverdue(std::string_view account, Side side, LogTime at) const {
  constexpr size_t kUrgentAccountsMax = 512;
  if (Overdue(account, side, at, 1).empty()) return false;
  if (urgent_.size() < kUrgentAccountsMax) urgent_[{std::string(account), side}] = at;
  return true;
}

std::vector<std::string> HoldIndex::TakeUrgent() const {
  constexpr size_t kUrgentHoldsMax = 512;
  std::vector<std::string> holds;
  for (const auto& [wanted, at] : urgent_)
    std::ranges::move(Overdue(wanted.first, wanted.second, at, kUrgentHoldsMax / urgent_.size()),
                      std::back_inserter(holds));
  urgent_.clear();
  return holds;
}

std::vector<std::string> HoldIndex::RequestedBy(absl::FunctionRef<void()> vote) const {
  auto of_others = std::exchange(urgent_, {});
  vote();
  std::vector<std::string> holds = TakeUrgent();
  urgent_ = std::move(of_others);
  return holds;
}

}  // namespace paxledger
