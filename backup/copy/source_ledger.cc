#include "backup/copy/source_ledger.h"

#include <algorithm>
#include <utility>

#include "absl/strings/str_cat.h"
#include "absl/time/clock.h"
#include "backup/replay/recorded_changes.h"
#include "backup/resend/recorded_context.h"
#include "ledger/encoding.h"
#include "ledger/spending.h"
#include "txn/shard/placement.h"

namespace paxledger::backup {

namespace {

// The sections of the spool.
constexpr char kHistoryRows = 'h';
constexpr char kOpenRows = 'o';
constexpr char kOpenTransactionRows = 't';
constexpr char kErasureRows = 'e';
constexpr char kIdRows = 'i';
constexpr char kAnnotationRows = 'n';

std::string EncodePart(std::span<const Booked> part, const FollowUp* open) {
  std::string bytes;
  ByteWriter out(&bytes);
  out.Bytes(part.front().stored_ledger);
  out.I64(part.front().committed_at_us);
  out.I64(open == nullptr ? 0 : open->expires_at.value);
  out.Varint(part.size());
  for (const Booked& booked : part) {
    out.Varint(booked.position());
    WriteAmount(out,
                open == nullptr || open->status != FollowUpStatus::kHeld ? booked.amount() : open->remaining);
    WriteAmount(out, booked.posted);
    out.Bytes(booked.asset);
  }
  WriteWithoutSubmission(out, part.front().transaction);
  return bytes;
}

/// Adds a part to `source`, which is empty or has other parts of the same transaction.
absl::Status DecodePart(std::string_view bytes, std::string* stored_ledger, SourceTransaction* source) {
  struct Leg {
    size_t position;
    Amount amount;
    SourceTransaction::Leg leg;
  };
  ByteReader in(bytes);
  *stored_ledger = in.Bytes();
  RecordedTransaction& recorded = source->recorded;
  recorded.at_us = in.I64();
  source->expires_at_us = in.I64();
  std::vector<Leg> legs;
  for (uint64_t count = in.Varint(); count > 0 && in.ok(); --count)
    legs.push_back({in.Varint(), ReadAmount(in), {ReadAmount(in), std::string(in.Bytes())}});
  if (source->legs.empty()) {
    TransactionView view;
    ReadTransaction(in, &view);
    if (!in.AtEnd())
      return absl::DataLossError("a file in the scratch folder is damaged: run the command again");
    recorded.transaction = view.Own();
    source->legs.resize(view.transfers.size());
    recorded.amounts.resize(view.transfers.size());
  }
  for (Leg& leg : legs) {
    recorded.amounts.at(leg.position) = leg.amount;
    source->legs.at(leg.position) = std::move(leg.leg);
  }
  return absl::OkStatus();
}

std::string KeyInTime(const Booked& booked, std::string_view id) {
  std::string key;
  AppendBigEndian64(&key, static_cast<uint64_t>(booked.committed_at_us));
  AppendLedgerKey(&key, booked.transaction.ledger, id);
  return key;
}

}  // namespace

absl::StatusOr<SourceLedger> SourceLedger::Read(Replayer& replayed, const std::string& ledger,
                                                int64_t after_us, const Workspace& workspace) {
  absl::StatusOr<Spool> spool = Spool::Open(workspace.folder + "/spool");
  if (!spool.ok()) return spool.status();
  SourceLedger source(replayed, ledger, *std::move(spool));
  backup::ForEachAccount(replayed, [&](const AccountRow& row) {
    if (ClientsName(row.key.ledger) != ledger) return true;
    if (source.accounts_++ == 0) source.stored_name_ = row.key.ledger;
    if (row.account.spec.extras->spending.any()) source.has_spending_limits_ = true;
    return true;
  });
  if (source.accounts_ == 0)
    return absl::NotFoundError(
        absl::StrCat("ledger ", ledger, " has no account at that time; nothing was copied"));
  source.rules_ = replayed.machine(ShardOfRules(source.stored_name_, replayed.shards()))
                      .rules()
                      .Of(source.stored_name_)
                      .rules;
  RunProgress progress{"sort"};
  for (ShardId shard; shard.value < replayed.shards(); ++shard.value)
    progress.total += replayed.machine(shard).tree_size();
  absl::Status read = ForEachPart(replayed, [&](std::span<const Booked> part) {
    source.AddPart(part, after_us);
    progress.done += part.size();
    workspace.show_progress(progress);
  });
  read.Update(ForEachChangeToCopy(replayed, ledger,
                                  [&](RecordedChange change) { source.AddChange(std::move(change)); }));
  if (!read.ok()) return read;
  std::ranges::sort(source.changes_, {},
                    [](const RecordedChange& one) { return std::tie(one.at_us, one.kind); });
  return source;
}

bool SourceLedger::Concerns(const Booked& booked) const {
  return booked.transaction.ledger == name_ || booked.transfer.debit_ledger == name_ ||
         booked.transfer.credit_ledger == name_;
}

void SourceLedger::AddPart(std::span<const Booked> part, int64_t after_us) {
  bool is_wanted = false;
  for (const Booked& booked : part) {
    if (!Concerns(booked)) continue;
    is_wanted = true;
    AddIfOpen(booked);
  }
  const Booked& first = part.front();
  if (!is_wanted || first.committed_at_us <= after_us || IsAboutPlan(first.transfer.kind)) return;
  std::string key = KeyInTime(first, first.transaction.id);
  key.push_back('\0');
  AppendBigEndian32(&key, first.shard.value);
  spool_.Put(kHistoryRows, key, EncodePart(part, nullptr));
  transfers_ += part.size();
}

void SourceLedger::AddIfOpen(const Booked& booked) {
  const Transfer& transfer = booked.transfer;
  const bool is_own = booked.transaction.ledger == name_;
  const bool is_scheduled = is_own && transfer.kind == TransferKind::kPlan;
  if (is_own && transfer.kind == TransferKind::kCancel) spool_.Put(kIdRows, transfer.id, "");
  // An adjustment can raise a leg that its order did not book.
  const bool raises_leg = transfer.kind == TransferKind::kAdjust && transfer.extras->reopens.has_value();
  if (transfer.kind != TransferKind::kHold && !is_scheduled && !raises_leg) return;
  const std::string& id = raises_leg ? transfer.of : transfer.id;
  const std::optional<FollowUp> found =
      replayed_->machine(booked.shard).FindFollowUp({std::string(booked.stored_ledger), id}).follow_up;
  if (!found.has_value()) return;
  const FollowUp& row = *found;
  if (row.status == FollowUpStatus::kHeld || row.status == FollowUpStatus::kPlanned) {
    std::string key;
    AppendLedgerKey(&key, booked.transaction.ledger, id);
    spool_.Put(kOpenRows, key, EncodePart({&booked, 1}, &row));
    if (is_own) spool_.Put(kOpenTransactionRows, TransactionPart(id), "");
  } else if (is_scheduled &&
             (row.status == FollowUpStatus::kVoided || row.status == FollowUpStatus::kLapsed)) {
    spool_.Put(kIdRows, id, "");
  }
}

void SourceLedger::AddChange(RecordedChange change) {
  using Kind = RecordedChange::Kind;
  if (change.ledger != name_) return;
  has_closed_period_ = has_closed_period_ || change.kind == Kind::kPeriod;
  has_earlier_calendar_ = has_earlier_calendar_ || (has_closed_period_ && change.kind == Kind::kSettings);
  if (change.kind == Kind::kDeclinedId || change.kind == Kind::kCancelledId) {
    spool_.Put(kIdRows, change.subject, "");
  } else if (change.kind == Kind::kAnnotations) {
    spool_.Put(kAnnotationRows, change.subject, change.after);
  } else if (change.kind == Kind::kErasure) {
    spool_.Put(kErasureRows, change.subject, "");
  } else if (change.kind == Kind::kLedger || change.kind == Kind::kPeriod || change.is_control()) {
    changes_.push_back(std::move(change));
  }
}

absl::Status SourceLedger::ForEachAccount(absl::FunctionRef<absl::Status(const AccountRow&)> take) {
  for (const ShardId shard : ShardsOfLedger(stored_name_, replayed_->shards())) {
    for (std::string after;;) {
      const std::vector<AccountRow> rows =
          replayed_->machine(shard).ListAccounts(stored_name_, "", after, limits::kPageItemsMax);
      if (rows.empty()) break;
      for (const AccountRow& row : rows) {
        if (absl::Status taken = take(row); !taken.ok()) return taken;
      }
      after = rows.back().key.id;
    }
  }
  return absl::OkStatus();
}

absl::StatusOr<SpendingWindows> SourceLedger::WindowsOf(const std::string& id, LogTime at) {
  return replayed_->machine(ShardOfAccount(stored_name_, id, replayed_->shards()))
      .WindowsOf({stored_name_, id}, at);
}

void SourceLedger::AddSpendingLimits(SourceTransaction* source) {
  const SpendingWindows windows = WindowsAt({}, rules_.calendar, LogTime{absl::ToUnixMicros(absl::Now())});
  const Transaction& transaction = source->recorded.transaction;
  for (size_t i = 0; i < transaction.transfers.size(); ++i) {
    int64_t& since_us = source->legs[i].counts_since_us;
    for (const Side side : {Side::kDebit, Side::kCredit}) {
      const LedgerKey key = side == Side::kDebit ? DebitKey(transaction, transaction.transfers[i])
                                                 : CreditKey(transaction, transaction.transfers[i]);
      const Account* account = key.ledger == name_ ? FindAccount(key.id) : nullptr;
      if (account == nullptr || SpendingSide(*account) != side) continue;
      const SpendingLimits& limits = account->spec.extras->spending;
      if (limits.month.has_value()) since_us = windows.month.since.value;
      if (limits.day.has_value() && since_us == 0) since_us = windows.day.since.value;
    }
  }
}

absl::Status SourceLedger::Complete(const std::string& stored_ledger, SourceTransaction* source) {
  Transaction& transaction = source->recorded.transaction;
  if (has_spending_limits_) AddSpendingLimits(source);
  if (transaction.ledger != name_) return absl::OkStatus();
  if (has_spending_limits_ &&
      std::ranges::count(transaction.transfers, TransferKind::kHold, &Transfer::kind) != 0) {
    const absl::StatusOr<bool> is_open = spool_.Has(kOpenTransactionRows, transaction.id);
    if (!is_open.ok()) return is_open.status();
    source->has_open_hold = *is_open;
  }
  absl::Status status = AddContext(*replayed_, stored_ledger, &source->recorded);
  const auto find = [&](std::string_view id) {
    absl::StatusOr<std::optional<Transaction>> found =
        FindCommitted(*replayed_, {stored_ledger, std::string(id)});
    status.Update(found.status());
    return found.ok() && found->has_value() ? (*found)->transfers.front() : Transfer{};
  };
  for (std::string id(FollowedTransaction(transaction)); !id.empty();) {
    source->recorded.first_order = id;
    id = TransactionPart(FollowedId(find(id)));
  }
  Transfer& first = transaction.transfers.front();
  if (const std::string scheduled = first.extras->plan; !scheduled.empty()) {
    transaction.id = first.id = scheduled;
    first.extras.Edit().personal = find(scheduled).extras->personal;
  } else if (const std::string followed(FollowedId(first)); IsIdOfScheduledPayment(followed)) {
    if (const std::string paid = find(followed).extras->plan; !paid.empty())
      RenameOriginal(followed, paid, &source->recorded);
  }
  return status;
}

absl::Status SourceLedger::ForEachTransaction(TakeTransaction take) {
  SourceTransaction source;
  std::string stored_ledger;
  std::string last_key;
  const auto give = [&] {
    if (source.legs.empty()) return absl::OkStatus();
    const absl::Status completed = Complete(stored_ledger, &source);
    return completed.ok() ? take(std::exchange(source, {})) : completed;
  };
  const absl::Status read = spool_.ForEach(kHistoryRows, [&](std::string_view key, std::string_view value) {
    key.remove_suffix(sizeof(uint32_t));  // the shard
    const absl::Status given = key == last_key ? absl::OkStatus() : give();
    last_key = key;
    return given.ok() ? DecodePart(value, &stored_ledger, &source) : given;
  });
  return read.ok() ? give() : read;
}

absl::Status SourceLedger::ForEachOpen(TakeTransaction take) {
  return spool_.ForEach(kOpenRows, [&](std::string_view key, std::string_view value) {
    SourceTransaction all;
    std::string stored_ledger;
    if (absl::Status decoded = DecodePart(value, &stored_ledger, &all); !decoded.ok()) return decoded;
    const auto leg = std::ranges::find_if(all.legs, [](const auto& one) { return !one.asset.empty(); });
    const auto position = static_cast<size_t>(leg - all.legs.begin());
    const Transaction& transaction = all.recorded.transaction;
    Transfer transfer = transaction.transfers.at(position);
    transfer.id = SplitLedgerKey(key).id;
    return take({{{transaction.ledger, std::string(TransactionPart(transfer.id)), {transfer}},
                  all.recorded.at_us,
                  {all.recorded.amounts[position]}},
                 {*leg},
                 all.expires_at_us});
  });
}

absl::Status SourceLedger::ForEachIdAndAnnotation(
    absl::FunctionRef<absl::Status(const RecordedChange&)> take) {
  using Kind = RecordedChange::Kind;
  for (const auto& section :
       {std::pair(kIdRows, Kind::kCancelledId), std::pair(kAnnotationRows, Kind::kAnnotations)}) {
    absl::Status read = spool_.ForEach(section.first, [&](std::string_view id, std::string_view value) {
      return take({.kind = section.second, .subject = std::string(id), .after = std::string(value)});
    });
    if (!read.ok()) return read;
  }
  return absl::OkStatus();
}

absl::Status SourceLedger::ForEachErasure(absl::FunctionRef<absl::Status(RecordedChange)> take) {
  return spool_.ForEach(kErasureRows, [&](std::string_view subject, std::string_view /*value*/) {
    return take({.kind = RecordedChange::Kind::kErasure, .subject = std::string(subject)});
  });
}

}  // namespace paxledger::backup
