#include "audit/export/journal.h"

#include "absl/strings/str_cat.h"
#include "audit/report/text.h"
#include "base/text/decimal.h"

namespace paxledger::audit {

namespace {

constexpr int64_t kDayUs = int64_t{86'400} * 1'000'000;

constexpr int32_t kLastWrittenDay = 2'932'896;  // 9999-12-31

uint32_t ScaleOf(std::string_view asset) { return AssetScale(asset).value_or(0); }

}  // namespace

void JournalWriter::Begin(std::string_view title, int64_t at_us, std::string* out) const {
  absl::StrAppend(out, "; ", JournalText(format_, title), "\n; as of ", TimeText(at_us), "\n");
  if (days_.has_value())
    absl::StrAppend(out, "; business days ", DateOfDay(days_->first), " through ", DateOfDay(days_->last),
                    "\n");
  switch (format_) {
    case JournalFormat::kHledger:
      out->append("decimal-mark .\n");
      break;
    case JournalFormat::kLedger:
      break;
    case JournalFormat::kBeancount:
      // Of transfers to what is not exported, the other account is declared by nobody.
      out->append("plugin \"beancount.plugins.auto_accounts\"\n");
      break;
  }
  out->push_back('\n');
}

void JournalWriter::DeclareAccount(AccountName account, int64_t opened_at_us, std::string* out) const {
  const std::string name = JournalAccount(format_, account);
  if (format_ == JournalFormat::kBeancount) {
    absl::StrAppend(out, FirstDate(opened_at_us), " open ", name, "\n  id: \"", ToAbsl(account.id), "\"\n");
  } else {
    absl::StrAppend(out, "account ", name, "\n");
  }
}

// Only the roots have types: hledger 1.25 tests every posting against every account that has one.
void JournalWriter::DeclareTypes(std::string* out) const {
  if (format_ != JournalFormat::kHledger) return;
  out->append(
      "account assets  ; type: A\naccount liabilities  ; type: L\naccount equity  ; type: E\n"
      "account revenues  ; type: R\naccount expenses  ; type: X\naccount brought forward  ; type: E\n");
}

std::string JournalWriter::FirstDate(int64_t at_us) const {
  return days_.has_value() ? DateOfDay(days_->first) : DateOf(at_us);
}

void JournalWriter::BringForward(AccountName account, std::string_view asset, const PostedSums& sums,
                                 int64_t from_us, std::string* out) const {
  const bool beancount = format_ == JournalFormat::kBeancount;
  absl::StrAppend(out, "\n", FirstDate(from_us),
                  beancount ? " * \"brought forward\"\n  " : " brought forward\n    ",
                  JournalAccount(format_, account), "  ");
  AppendBalance(sums, asset, out);
  // No account of the books has such a name.
  absl::StrAppend(out, beancount ? "\n  Equity:Brought-Forward  " : "\n    brought forward  ");
  AppendBalance(PostedSums{sums.credits, sums.debits}, asset, out);
  out->push_back('\n');
}

void JournalWriter::AddTransfer(const ExportedTransfer& transfer, std::string* out) const {
  const bool beancount = format_ == JournalFormat::kBeancount;
  const std::string_view indent = beancount ? "  " : "    ";
  const bool by_day = days_.has_value() && transfer.business_day.has_value();
  absl::StrAppend(out, "\n", by_day ? DateOfDay(*transfer.business_day) : DateOf(transfer.committed_at_us));
  if (beancount) {
    absl::StrAppend(out, " * \"", JournalText(format_, transfer.code), "\"\n");
    AppendTag("transfer", transfer.id, out);
  } else {
    absl::StrAppend(out, " (", ToAbsl(transfer.id), ")", transfer.code.empty() ? "" : " ",
                    JournalText(format_, transfer.code), "\n");
  }
  if (!transfer.reference.empty()) AppendTag("reference", transfer.reference, out);
  if (!transfer.name.empty()) AppendTag("name", transfer.name, out);
  if (!transfer.original_id.empty()) AppendTag("original", transfer.original_id, out);
  if (!transfer.original_reference.empty()) AppendTag("original_reference", transfer.original_reference, out);
  AppendTag("committed", TimeText(transfer.committed_at_us), out);
  if (transfer.effective_at_us != 0) AppendTag("effective", TimeText(transfer.effective_at_us), out);
  if (transfer.effective_day.has_value()) AppendTag("effective", DateOfDay(*transfer.effective_day), out);
  if (transfer.concerns.has_value()) AppendTag("concerns", DateOfDay(*transfer.concerns), out);
  absl::StrAppend(out, ToAbsl(indent), JournalAccount(format_, transfer.debit_account), "  ");
  AppendAmount(Sign::kPlus, transfer.amount, transfer.asset, out);
  absl::StrAppend(out, "\n", ToAbsl(indent), JournalAccount(format_, transfer.credit_account), "  ");
  AppendAmount(Sign::kMinus, transfer.amount, transfer.asset, out);
  out->push_back('\n');
}

void JournalWriter::AssertBalance(AccountName account, std::string_view asset, const PostedSums& sums,
                                  int64_t at_us, std::string* out) const {
  if (days_.has_value() && days_->last == kLastWrittenDay) return;  // the next day has no date
  const std::string date = days_.has_value() ? DateOfDay(days_->last + 1) : DateOf(at_us + kDayUs);
  const std::string name = JournalAccount(format_, account);
  if (format_ == JournalFormat::kBeancount) {
    // Without "~ 0" a minor unit more or less would pass.
    absl::StrAppend(out, date, " balance ", name, "  ");
    std::string balance;
    AppendBalance(sums, asset, &balance);
    balance.insert(balance.find(' '), " ~ 0");
    absl::StrAppend(out, balance, "\n");
    return;
  }
  absl::StrAppend(out, "\n", date, " balance\n    ", name, "  ");
  AppendAmount(Sign::kPlus, 0, asset, out);
  out->append(" = ");
  AppendBalance(sums, asset, out);
  out->push_back('\n');
}

void JournalWriter::AppendAmount(Sign sign, Uint128 amount, std::string_view asset, std::string* out) const {
  absl::StrAppend(out, sign == Sign::kMinus && amount != 0 ? "-" : "", FormatDecimal(amount, ScaleOf(asset)),
                  " ", JournalCommodity(format_, asset));
}

void JournalWriter::AppendBalance(const PostedSums& sums, std::string_view asset, std::string* out) const {
  const bool credit = sums.credits > sums.debits;
  AppendAmount(credit ? Sign::kMinus : Sign::kPlus,
               credit ? sums.credits - sums.debits : sums.debits - sums.credits, asset, out);
}

void JournalWriter::AppendTag(std::string_view name, std::string_view text, std::string* out) const {
  const std::string written = JournalText(format_, text);
  if (format_ == JournalFormat::kBeancount) {
    absl::StrAppend(out, "  ", ToAbsl(name), ": \"", written, "\"\n");
  } else {
    absl::StrAppend(out, "    ; ", ToAbsl(name), ": ", written, "\n");
  }
}

}  // namespace paxledger::audit
