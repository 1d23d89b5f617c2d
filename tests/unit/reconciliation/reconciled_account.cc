#include "tests/unit/reconciliation/reconciled_account.h"

#include <algorithm>
#include <cstdlib>

#include "api/v1/requests/reconciliation_settings_body.h"
#include "audit/reconcile/statement_lines.h"
#include "audit/reconcile/stored_rules.h"
#include "base/check.h"
#include "base/digest.h"
#include "files/cells/text.h"

namespace paxledger::audit {

std::string ReconciledAccount::Post(const Payment& transfer) {
  MoneyLine& line = postings_.emplace_back(
      MoneyLine{transfer.reference, transfer.amount < 0 ? Flow::kDebit : Flow::kCredit,
                static_cast<Uint128>(std::abs(transfer.amount)), kMonthStart + transfer.day,
                transfer.id.empty() ? files::Cat("t", postings_.size()) : transfer.id});
  if (line.reference.empty()) line.reference = line.id;
  line.registered.committed_at_us = ++end_.at_us;
  line.registered.fields = transfer.fields;
  (transfer.amount < 0 ? end_.debits : end_.credits) += line.amount;
  return line.id;
}

void ReconciledAccount::SetRules(std::string_view json) {
  JsonDocument document;
  std::vector<FieldError> errors;
  Check(document.Parse(json).ok(), "the settings are JSON");
  const ReconciliationSettings settings = ParseReconciliationSettings(document.root(), &errors).settings;
  Check(errors.empty(), "the settings are valid");
  options.rules = {settings.rules.list, options.rules.version + 1};
  options.bank_accounts = settings.bank_accounts;
}

ReconciledBooks ReconciledAccount::Run(Worksheet statement, ReconcileOptions run) {
  statement.account = "bank";
  statement.asset = asset_;
  run.id = files::Cat("r", entries_.size());
  options.replaces.reset();
  const Worksheet entry =
      ReconcileStatement(std::move(statement), run, entries_.empty() ? Worksheet() : newest(), *this, *this)
          .value();
  entries_.push_back(DecodeWorksheet(EncodeWorksheet(entry)).value_or(Worksheet()));
  Check(DecodeRegisterPart(EncodeRegisterPart(entry), &entries_.back()) &&
            DecodeClaimsPart(EncodeClaimsPart(entry), &entries_.back()),
        "a stored worksheet can be read");
  return BooksOf(run.id, newest());
}

absl::StatusOr<ReconciledBooks> ReconciledAccount::Reconcile(const std::string& file,
                                                             std::string_view mapping) {
  absl::StatusOr<Worksheet> statement =
      ReadStatementLines(files::Spool(file), files::Mapping::Parse(mapping).value(), asset_,
                         options.is_opposite ? Perspective::kOpposite : Perspective::kSame);
  if (!statement.ok()) return statement.status();
  ReconcileOptions run = options;
  run.file = Checksum64(files::Cat(file, mapping));
  return Run(*std::move(statement), std::move(run));
}

ReconciledBooks ReconciledAccount::ReconcileAgain() {
  ReconcileOptions run = options;
  run.has_file = false;
  Worksheet none;
  none.first_day = INT32_MAX;
  return Run(std::move(none), std::move(run));
}

ReconciledBooks ReconciledAccount::BookFees(const ReconciledBooks& result) {
  const size_t before = postings_.size();
  for (const LineGroup& group : result.sheet.groups) {
    if (group.fee_account.empty() || group.is_ambiguous) continue;
    const SuggestedTransfer fee = SuggestionFor(result, group);
    Post({"",
          static_cast<int64_t>(fee.amount) * (fee.debit_account == "bank" ? -1 : 1),
          fee.day - kMonthStart,
          {},
          fee.id});
  }
  return postings_.size() == before ? result : ReconcileAgain();
}

ReconciledBooks ReconciledAccount::Decide(LineDecision decision) {
  decision.number = decisions_.size() + 1;
  decisions_.push_back(std::move(decision));
  return Review();
}

ReconciledBooks ReconciledAccount::Review(const ReviewOptions& review) {
  return BooksOf("newest", ReviewRegister(newest(), review, *this).value());
}

absl::Status ReconciledAccount::ForEachEarlier(uint64_t /*first_entry*/, DayRange days,
                                               absl::FunctionRef<void(const Worksheet&)> visit) {
  for (size_t i = entries_.size() - 1; i-- > 0;) {
    if (SettledDays(entries_[i]).Overlaps(days)) visit(entries_[i]);
  }
  return absl::OkStatus();
}

absl::StatusOr<RegisterStore::Decisions> ReconciledAccount::ReadDecisions(uint64_t after, DayRange days) {
  Decisions found{.list = {}, .newest = decisions_.size()};
  for (size_t i = after; i < decisions_.size() && !days.empty(); ++i) {
    if (files::Listed(found.list.emplace_back(decisions_[i]).action, "reopen withdraw"))
      found.undone = kAllDays;
  }
  return found;
}

absl::StatusOr<AccountPostings::End> ReconciledAccount::Read(
    int64_t from_us, absl::FunctionRef<absl::Status(MoneyLine)> visit) {
  const std::vector<std::string> names = TransferFieldsOf(options.rules);
  for (MoneyLine line : postings_) {
    if (line.registered.committed_at_us < from_us) continue;
    std::erase_if(line.registered.fields,
                  [&](const auto& field) { return std::ranges::count(names, field.first) == 0; });
    if (absl::Status visited = visit(std::move(line)); !visited.ok()) return visited;
  }
  return end_;
}

std::vector<std::string> OpenItemsOf(const ReconciledBooks& result) {
  std::vector<std::string> items = result.sheet.findings;
  const auto name = [&](size_t line) {
    return result.there.lines[line].reference.empty() ? result.there.lines[line].text
                                                      : result.there.lines[line].reference;
  };
  for (const size_t line : result.result.missing_here) items.push_back("bank " + name(line));
  for (const size_t line : result.result.missing_there)
    items.push_back("ledger " + result.here[line].reference);
  for (const LinePair& pair : result.result.differing) items.push_back("unsettled " + name(pair.there));
  for (const LineGroup& group : result.sheet.groups) {
    if (!group.settled())
      items.push_back((group.fee_account.empty() ? "unsettled " : "fee ") + name(group.there.front()));
  }
  Check(items.size() == result.open_items(), "every open item is listed");
  return items;
}

}  // namespace paxledger::audit
