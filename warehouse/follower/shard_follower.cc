// From journal entries to bookings and account changes. shard_windows.cc moves them into windows.
#include "warehouse/follower/shard_follower.h"

#include <algorithm>
#include <map>
#include <utility>

#include "absl/strings/str_cat.h"
#include "base/level.h"
#include "ledger/encoding.h"
#include "ledger/settlement.h"
#include "txn/shard/journal/pages.h"
#include "txn/shard/placement.h"
#include "txn/shard/tables/line_key.h"
#include "txn/shard/tables/rules_table.h"

namespace paxledger::warehouse {
namespace {

constexpr size_t kRecentBytes = 32 << 20;  // for all shards together
constexpr size_t kTransferBytes = 1024;    // the memory of an ordinary transfer that waits

/// Whether it refunds a payment that touches no account of `ledger`. Only a refund with `paid_by` has other accounts than its payment.
bool RefundsPaymentOutside(std::string_view ledger, const Transaction& transaction,
                           const Transfer& transfer) {
  const std::optional<PaidFor>& payee = transfer.extras->paid_for;
  if (!payee.has_value()) return false;
  const bool follows_refund = !transfer.extras->payment.empty() && !IsPendingRefund(transfer);
  const std::string payer = payee->recipient.empty()
                                ? CreditKey(transaction, transfer).ledger
                                : std::string(payee->RecipientLedgerOr(transaction.ledger));
  return !follows_refund && payee->LedgerOr(transaction.ledger) != ledger && payer != ledger;
}

}  // namespace

ShardFollower::ShardFollower(Source& source, const Origin& origin, const ShardPosition& position,
                             LogTime until)
    : source_(source),
      origin_(origin),
      position_(position),
      until_(until),
      cursor_(source, position.shard,
              {LogIndex{position.resume.value - 1}, position.through_sha256, position.clock},
              kRecentBytes / origin.shards.size()) {}

absl::Status ShardFollower::Start() {
  if (position_.through == LogIndex{}) return absl::OkStatus();
  if (position_.rules_entry != LogIndex{}) {
    const absl::StatusOr<const CommandView*> command =
        cursor_.FindRules(position_.rules_entry, position_.rules_command);
    if (!command.ok()) return command.status();
    rules_.front() = {position_.rules_entry, position_.rules_command, *(*command)->rules};
  }
  const auto add = [this](std::string_view key, const Account& account) {
    const size_t zero = key.find('\0');
    const std::string_view ledger = key.substr(0, zero);
    // An account that was opened later still needs its row, which the journal gives it.
    const bool has_row = ledger == origin_.stored_ledger || IsAnnotationLedger(ledger);
    if (zero == std::string_view::npos || (has_row && account.opened_at > until_)) return;
    AddAccount(ledger, key.substr(zero + 1), account.spec.asset, account.spec.normal_side);
  };
  std::string after;
  do {
    const absl::StatusOr<std::string> page = source_.ReadAccounts(position_.shard, after);
    if (!page.ok()) return page.status();
    absl::StatusOr<AccountsPageEnd> end = ParseAccountsPage(*page, add);
    if (!end.ok()) return end.status();
    if (end->applied < position_.through) return absl::UnavailableError("the node is still catching up");
    after = std::move(end->next);
  } while (!after.empty());
  return absl::OkStatus();
}

absl::StatusOr<size_t> ShardFollower::ReadPage() {
  absl::Status applied = cursor_.ReadPage([this](const JournalCursor::Entry& entry) { return Apply(entry); });
  if (!applied.ok()) return applied;
  is_at_end_ = read() >= cursor_.end();
  return (std::exchange(added_, 0) + kTransferBytes - 1) / kTransferBytes;
}

absl::Status ShardFollower::Apply(const JournalCursor::Entry& entry) {
  const EntryRow& row = entry.row;
  clocks_.push_back(clock());
  if (IsActive(Feature::kStrictOrder, entry.envelope.level) && position_.strict_since == LogTime{})
    position_.strict_since = clock();

  size_t posting = 0;
  uint64_t leaf =
      row.transfers - static_cast<uint64_t>(std::ranges::count(row.postings, Side::kDebit, &Posting::side));
  // In the order of the commands, because a payment can open an account that a later command of the entry tries to open or changes.
  for (size_t i = 0; i < entry.commands.size(); ++i) {
    absl::Status applied = ApplyCommand(entry.commands[i], row);
    if (const std::optional<uint32_t> commit = entry.commits[i]; applied.ok() && commit.has_value())
      applied = ApplyTransaction(row, *commit, &posting, &leaf);
    if (!applied.ok()) return applied;
  }
  if (posting != row.postings.size()) return cursor_.Contradiction("posted more than its commands explain");
  // Last, so that a Prepare that is repeated in the entry of its Finish does not stay open.
  for (const CommandView& command : entry.commands) {
    if (command.kind == CommandKind::kFinish) open_votes_.Finished(command);
  }
  return absl::OkStatus();
}

absl::Status ShardFollower::ApplyCommand(const CommandView& command, const EntryRow& row) {
  if (command.kind == CommandKind::kClose) return absl::OkStatus();  // it has no ledger
  const bool is_own = command.ledger == origin_.stored_ledger;
  if (command.kind == CommandKind::kPrepare && Touches(command.body))
    open_votes_.Prepared(command, {read(), clock()});
  if (command.kind == CommandKind::kSetRules && is_own) SetRules(command);
  if (command.kind != CommandKind::kOpenAccount && command.kind != CommandKind::kChangeAccount)
    return absl::OkStatus();
  const bool is_listed = std::ranges::binary_search(row.changes, command.position);
  const AccountState* account = FindAccount(command.ledger, command.id);
  if (command.kind == CommandKind::kOpenAccount) {
    // The row lists the openings that were put off.
    if (is_listed || account != nullptr || !IsHere(command.ledger, command.id)) return absl::OkStatus();
    AddAccount(command.ledger, command.id, command.spec.asset, command.spec.normal_side);
    if (is_own) AddOpening(command.id, command.spec, clock(), read());
    KeepAnnotations(command);
  } else if (is_listed && !is_own) {
    KeepAnnotations(command);
  } else if (is_own && is_listed && !IsExported(read(), clock())) {
    if (account == nullptr) return cursor_.Contradiction("changed an account that was never opened");
    changes_.push_back(
        {read(), read(), clock(), std::string(command.id), account, command.version + 1, command.settings});
    added_ += kTransferBytes + command.settings.metadata.size();
  }
  return absl::OkStatus();
}

void ShardFollower::KeepAnnotations(const CommandView& command) {
  std::optional<AnnotationRecord> record = AnnotationWrittenBy(command);
  if (!record.has_value() || record->transaction.ledger != origin_.stored_ledger ||
      IsExported(read(), clock()))
    return;
  added_ += kTransferBytes + record->annotations.size();
  annotations_.push_back({read(), clock(), *std::move(record)});
}

void ShardFollower::SetRules(const CommandView& command) {
  if (RulesTakeEffect(rules(), *command.rules, clock(), position_.shard,
                      ShardOfRules(command.ledger, origin_.shard_count)))
    rules_.push_back({read(), command.position, *command.rules});
}

absl::Status ShardFollower::ApplyTransaction(const EntryRow& row, uint32_t number, size_t* posting,
                                             uint64_t* leaf) {
  const PostedTransaction& posted = row.transactions[number];
  const absl::StatusOr<const CommandView*> found = cursor_.FindBody(posted);
  if (!found.ok()) return found.status();
  const CommandView& command = **found;
  const VotePosition vote{posted.body_at, posted.command};
  Booking booking{read(),
                  posted.body_at,
                  posted.committed_at,
                  OrderingVote(position_.strict_since, posted.committed_at, vote),
                  command.digest,
                  command.body.Own(),
                  {}};
  booking.transfers.resize(command.body.transfers.size());
  for (uint32_t i = 0; i < booking.transfers.size(); ++i) {
    if (absl::Status located = Locate(command, i, vote, &booking); !located.ok()) return located;
  }
  if (posted.held != 0) booking.transfers.front().amount = posted.held;
  const bool is_exported = IsExported(read(), booking.at);
  for (; *posting < row.postings.size() && row.postings[*posting].transaction == number; ++*posting) {
    const Posting& line = row.postings[*posting];
    if (line.transfer >= booking.transfers.size() || booking.transfers[line.transfer].asset == nullptr)
      return cursor_.Contradiction("posted to an account that was never opened");
    BookedTransfer& booked = booking.transfers[line.transfer];
    const bool debit = line.side == Side::kDebit;
    booked.posted = true;
    booked.deferred[static_cast<size_t>(line.side)] = line.deferred;
    booked.amount = line.amount;
    if (debit) booked.leaf = (*leaf)++;
    AccountState* account = debit ? booked.debit : booked.credit;
    if (account == nullptr) continue;
    if (!std::exchange(account->has_totals, true)) {
      // All earlier lines of the account are before the position.
      account->debits = line.debits_posted - (debit ? line.amount : 0);
      account->credits = line.credits_posted - (debit ? 0 : line.amount);
    }
    if (is_exported) (debit ? account->debits : account->credits) += line.amount;
  }
  if (is_exported) return absl::OkStatus();
  if (absl::Status added = AddOriginals(&booking); !added.ok()) return added;
  Keep(std::move(booking));
  return absl::OkStatus();
}

// Such a payment can be on shards that the export does not read, so the cluster is asked.
absl::Status ShardFollower::AddOriginals(Booking* booking) {
  const Transaction& transaction = booking->transaction;
  std::vector<std::string> refunds;
  for (size_t i = 0; i < transaction.transfers.size(); ++i) {
    if (booking->transfers[i].has_row &&
        RefundsPaymentOutside(origin_.stored_ledger, transaction, transaction.transfers[i]))
      refunds.push_back(transaction.transfers[i].id);
  }
  if (refunds.empty()) return absl::OkStatus();
  absl::StatusOr<std::map<std::string, std::string>> originals =
      source_.ReadOriginals({std::string(ClientsName(transaction.ledger)), transaction.id});
  if (!originals.ok()) return originals.status();
  for (const std::string& id : refunds) {
    auto original = originals->extract(id);
    if (original.empty())
      return absl::UnavailableError(absl::StrCat("the node does not show the payment that ", id, " refunds"));
    added_ += original.mapped().size();
    booking->originals.insert(std::move(original));
  }
  return absl::OkStatus();
}

// Finds the accounts and the asset of one transfer, and opens an account that the chart opens at its first credit.
absl::Status ShardFollower::Locate(const CommandView& command, uint32_t number, VotePosition vote,
                                   Booking* booking) {
  const TransferView& transfer = command.body.transfers[number];
  const std::string_view own = origin_.stored_ledger;
  const std::string_view debit_ledger = DebitLedger(transfer, command.ledger);
  const std::string_view credit_ledger = CreditLedger(transfer, command.ledger);
  AccountState* debit = FindAccount(debit_ledger, transfer.debit_account);
  AccountState* credit = FindAccount(credit_ledger, transfer.credit_account);
  if (credit == nullptr && IsHere(credit_ledger, transfer.credit_account)) {
    if (credit_ledger == own) {
      const auto then = std::ranges::find_if(rules_.rbegin(), rules_.rend() - 1, [&](const Rules& one) {
        return VotePosition{one.entry, one.command} < vote;
      });
      const AccountClass* of = then->rules.chart.ClassOf(transfer.credit_account);
      if (of == nullptr || !of->open_on_first_credit.has_value())
        return cursor_.Contradiction("credits an account that was never opened");
      const AccountSpec& spec = *of->open_on_first_credit;
      credit = &AddAccount(own, transfer.credit_account, spec.asset, spec.normal_side);
      AddOpening(transfer.credit_account, spec, booking->at, booking->body_at);
    } else {
      std::string_view asset = debit != nullptr ? std::string_view(*debit->asset) : transfer.asset;
      if (asset.empty() && command.kind == CommandKind::kPrepare && number < command.assets.size())
        asset = command.assets[number];
      credit = &AddAccount(credit_ledger, transfer.credit_account, asset, Side::kCredit);
    }
  }
  BookedTransfer& booked = booking->transfers[number];
  booked.debit = debit_ledger == own ? debit : nullptr;
  booked.credit = credit_ledger == own ? credit : nullptr;
  if (debit != nullptr || credit != nullptr) booked.asset = (debit != nullptr ? debit : credit)->asset;
  booked.amount = transfer.amount;
  booked.has_row = (debit_ledger == own ? booked.debit : booked.credit) != nullptr;
  return absl::OkStatus();
}

void ShardFollower::Keep(Booking booking) {
  bool touches = false;
  for (uint32_t i = 0; i < booking.transfers.size(); ++i) {
    BookedTransfer& booked = booking.transfers[i];
    touches = touches || booked.debit != nullptr || booked.credit != nullptr;
    if (!booked.leaf.has_value() || booked.has_row) continue;
    const Digest hash = LeafHashOf(booking.transaction, i, booked, booking.at, booking.digest);
    other_leaves_.push_back({read(), booking.at, {*booked.leaf, 0, hash}});
    booked.leaf.reset();
    added_ += sizeof(OtherLeaf);
  }
  if (!touches) return;
  // The API shows authors, conditions and personal data only in the ledger that owns the transfer.
  if (booking.transaction.ledger != origin_.stored_ledger) booking.transaction.submission = {};
  for (Transfer& transfer : booking.transaction.transfers) {
    if (booking.transaction.ledger != origin_.stored_ledger) {
      transfer.conditions.clear();
      HideSettlementFigures(&transfer);
      if (transfer.extras.any()) transfer.extras.Edit().personal = {};
    }
    added_ += kTransferBytes + transfer.metadata.size();
  }
  bookings_.push_back(std::move(booking));
}

bool ShardFollower::IsHere(std::string_view ledger, std::string_view account) const {
  return ShardOfAccount(ledger, account, origin_.shard_count) == position_.shard;
}

bool ShardFollower::Touches(const TransactionView& body) const {
  const std::string_view own = origin_.stored_ledger;
  return std::ranges::any_of(body.transfers, [&](const TransferView& transfer) {
    return (DebitLedger(transfer, body.ledger) == own && IsHere(own, transfer.debit_account)) ||
           (CreditLedger(transfer, body.ledger) == own && IsHere(own, transfer.credit_account));
  });
}

AccountState* ShardFollower::FindAccount(std::string_view ledger, std::string_view id) {
  key_.clear();
  AppendLedgerKey(&key_, ledger, id);
  const auto found = accounts_.find(key_);
  return found == accounts_.end() ? nullptr : &found->second;
}

AccountState& ShardFollower::AddAccount(std::string_view ledger, std::string_view id, std::string_view asset,
                                        Side normal_side) {
  key_.clear();
  AppendLedgerKey(&key_, ledger, id);
  AccountState& account = accounts_[key_];
  account.asset = &*assets_.emplace(asset).first;
  account.normal_side = normal_side;
  return account;
}

void ShardFollower::AddOpening(std::string_view id, const AccountSpec& spec, LogTime at, LogIndex body_at) {
  if (IsExported(read(), at)) return;
  const AccountSettings settings{spec.limit,    spec.overdraft, spec.metadata,
                                 Frozen::kNone, false,          spec.extras};
  changes_.push_back(
      {read(), body_at, at, std::string(id), FindAccount(origin_.stored_ledger, id), 1, settings});
  added_ += kTransferBytes + spec.metadata.size();
}

}  // namespace paxledger::warehouse
