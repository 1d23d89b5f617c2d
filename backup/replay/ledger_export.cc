#include "backup/replay/ledger_export.h"

#include <array>
#include <functional>
#include <map>
#include <optional>

#include "absl/strings/str_cat.h"
#include "audit/export/camt053.h"
#include "audit/export/journal.h"
#include "audit/export/sandbox_mark.h"
#include "audit/report/text.h"
#include "backup/replay/recorded_changes.h"
#include "base/text/csv.h"
#include "base/text/decimal.h"

namespace paxledger::backup {
namespace {

audit::ExportedTransfer Exported(const Booked& booked) {
  const Transfer& transfer = booked.transfer;
  const auto ledger = [&](const std::string& named) -> std::string_view {
    return named.empty() ? booked.transaction.ledger : named;
  };
  const std::optional<Date> day = transfer.extras->effective_on;
  return {transfer.id,
          {ledger(transfer.debit_ledger), transfer.debit_account},
          {ledger(transfer.credit_ledger), transfer.credit_account},
          booked.posted,
          booked.asset,
          booked.committed_at_us,
          transfer.effective_at_us,
          transfer.code,
          transfer.reference,
          day.has_value() ? std::optional(day->value) : std::nullopt};
}

bool Concerns(const LedgerPart& part, const audit::ExportedTransfer& transfer) {
  const auto is_of = [&](audit::AccountName name) {
    return name.ledger == part.ledger && (part.account.empty() || name.id == part.account);
  };
  return is_of(transfer.debit_account) || is_of(transfer.credit_account);
}

/// Gives `take` each posted transfer of the part, with the payment or hold that began its chain.
absl::Status ForEachPosted(const LedgerPart& part,
                           const std::function<void(const audit::ExportedTransfer&)>& take) {
  struct Link {
    std::string follows;
    std::string code;
    std::string reference;
    std::string drawn_for{};  // of a standby leg: the leg that has its texts
  };
  std::map<LedgerKey, Link> followed;
  // Shards are read one after the other, so a transfer can come before the one that it follows.
  absl::Status read = ForEachTransfer(part.replayed, [&](const Booked& booked) {
    const std::string id(FollowedId(booked.transfer));
    if (id.empty() || !Concerns(part, Exported(booked))) return;
    Link& link = followed[{booked.transaction.ledger, id}];
    const std::string drawn_for = booked.transfer.extras->reopens.value_or(Reopening{}).drawn_for;
    if (drawn_for.empty()) return;
    link.drawn_for = drawn_for;
    followed.try_emplace({booked.transaction.ledger, drawn_for});
  });
  if (read.ok() && !followed.empty()) {
    read = ForEachTransfer(part.replayed, [&](const Booked& booked) {
      const Transfer& one = booked.transfer;
      const auto link = followed.find({booked.transaction.ledger, one.id});
      if (link != followed.end()) link->second = {std::string(FollowedId(one)), one.code, one.reference};
    });
  }
  if (!read.ok()) return read;
  return ForEachTransfer(part.replayed, [&](const Booked& booked) {
    audit::ExportedTransfer transfer = Exported(booked);
    if (transfer.amount == 0 || !Concerns(part, transfer)) return;
    transfer.name = booked.transfer.extras->name;
    const Link* original = nullptr;
    for (std::string_view id = FollowedId(booked.transfer); !id.empty(); id = original->follows) {
      original = &followed[{booked.transaction.ledger, std::string(id)}];
      if (!original->drawn_for.empty())
        original = &followed[{booked.transaction.ledger, original->drawn_for}];
      transfer.original_id = id;
      transfer.original_reference = original->reference;
    }
    if (original != nullptr && transfer.code.empty()) transfer.code = original->code;
    take(transfer);
  });
}

audit::PostedSums SumsOf(const Account& account) {
  return {account.totals.debits_posted, account.totals.credits_posted};
}

std::string EndOfRow(const LedgerPart& part, std::string_view ledger, std::string row) {
  if (part.ledger.empty()) AppendCsvField(&row.append(","), ledger);
  return row.append("\n");
}

absl::Status WriteChangeRows(const LedgerPart& part, int64_t after_us, WritePiece write) {
  const absl::StatusOr<std::vector<RecordedChange>> changes =
      ChangesOf(part.replayed, after_us, [&part](const RecordedChange& change) {
        const bool is_of_account =
            change.subject == part.account &&
            (change.kind == RecordedChange::Kind::kOpening || change.kind == RecordedChange::Kind::kAccount);
        return (part.ledger.empty() || change.ledger == part.ledger) &&
               (part.account.empty() || is_of_account);
      });
  if (!changes.ok()) return changes.status();
  for (const RecordedChange& change : *changes) {
    std::string row;
    AppendCsvField(&row, change.id());
    absl::StrAppend(&row, ",", audit::TimeText(change.at_us), ",", ToAbsl(change.kind_name()), ",,,,,,,,0");
    write(EndOfRow(part, change.ledger, std::move(row)));
  }
  return absl::OkStatus();
}

void MarkIfSandbox(const LedgerPart& part, std::string* first) {
  if (GenerationOfSandbox(part.replayed, part.ledger) != 0) *first = audit::MarkedAsSandbox(*first);
}

}  // namespace

absl::Status ExportJournal(const LedgerPart& part, audit::JournalFormat format, WritePiece write) {
  const audit::JournalWriter writer(format);
  std::string out;
  const auto flush = [&] {
    write(out);
    out.clear();
  };
  writer.Begin(absl::StrCat("ledger ", part.ledger, " (from a backup)"), part.at_us, &out);
  MarkIfSandbox(part, &out);
  for (const auto& [id, account] : part.accounts) {
    writer.DeclareAccount({part.ledger, id}, account.opened_at.value, &out);
    flush();
  }
  absl::Status read = ForEachPosted(part, [&](const audit::ExportedTransfer& transfer) {
    writer.AddTransfer(transfer, &out);
    flush();
  });
  if (!read.ok()) return read;
  for (const auto& [id, account] : part.accounts) {
    writer.AssertBalance({part.ledger, id}, account.spec.asset, SumsOf(account), part.at_us, &out);
    flush();
  }
  write("; end of the export\n");
  return absl::OkStatus();
}

absl::Status ExportCamt053(const LedgerPart& part, WritePiece write) {
  const Account& account = part.accounts.front().account;
  const audit::Camt053Writer writer({part.ledger,
                                     part.account,
                                     account.spec.asset,
                                     account.opened_at.value,
                                     part.at_us,
                                     {},
                                     SumsOf(account)});
  if (absl::Status fits = writer.Fits(); !fits.ok()) return fits;
  std::map<int64_t, std::string> pieces;  // by time
  absl::Status read = ForEachPosted(part, [&](const audit::ExportedTransfer& transfer) {
    writer.AddEntry(transfer, &pieces[transfer.committed_at_us]);
  });
  if (!read.ok()) return read;
  writer.Begin(&pieces[INT64_MIN]);
  MarkIfSandbox(part, &pieces[INT64_MIN]);
  writer.End(&pieces[INT64_MAX]);
  for (const auto& [at_us, piece] : pieces) write(piece);
  return absl::OkStatus();
}

absl::Status ExportCsv(const LedgerPart& part, int64_t after_us, WritePiece write) {
  static constexpr std::array<std::string_view, 9> kKinds = {"move",    "hold", "post", "void",  "expire",
                                                             "reverse", "plan", "void", "adjust"};
  write(EndOfRow(
      part, "ledger",
      "transaction_id,committed_at,kind,debit_ledger,debit_account,credit_ledger,credit_account,code,"
      "reference,asset,amount"));
  const absl::Status read = ForEachTransfer(part.replayed, [&](const Booked& booked) {
    const audit::ExportedTransfer transfer = Exported(booked);
    const bool own = booked.transaction.ledger == part.ledger;
    const bool wanted = part.ledger.empty() ? !IsSystemLedger(booked.transaction.ledger)
                        : after_us == 0     ? Concerns(part, transfer)
                                            : own && (part.account.empty() || Concerns(part, transfer));
    if (!wanted || booked.committed_at_us <= after_us) return;
    const std::string time = audit::TimeText(booked.committed_at_us);
    std::string row;
    for (std::string_view cell :
         {std::string_view(booked.transaction.id), std::string_view(time),
          kKinds.at(static_cast<size_t>(booked.transfer.kind)), transfer.debit_account.ledger,
          transfer.debit_account.id, transfer.credit_account.ledger, transfer.credit_account.id,
          transfer.code, transfer.reference, transfer.asset}) {
      AppendCsvField(&row, cell);
      row.push_back(',');
    }
    row += FormatDecimal(booked.amount(), AssetScale(booked.asset).value_or(0));
    write(EndOfRow(part, booked.transaction.ledger, std::move(row)));
  });
  return read.ok() && after_us != 0 ? WriteChangeRows(part, after_us, write) : read;
}

}  // namespace paxledger::backup
