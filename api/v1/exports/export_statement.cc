#include "api/v1/exports/export_statement.h"

namespace paxledger {

Task<absl::StatusOr<ExportStream::Step>> StatementExport::Continue(std::string* out) {
  const audit::Camt053Head& head = writer_.head();
  if (!std::exchange(has_head_, true)) {
    writer_.Begin(out);
    co_return Step::kMore;
  }
  absl::StatusOr<StatementPage> page = co_await books_.ReadLines(head.account, LogTime{head.from_us}, after_);
  if (!page.ok()) co_return page.status();
  const LedgerKey account{head.ledger, head.account};
  for (const StatementLine& line : page->lines) {
    (line.line.side == Side::kDebit ? sums_.debits : sums_.credits) += line.line.amount;
    writer_.AddEntry(ExportedLine(line, account, head.asset), out);
  }
  if (page->has_more && !page->lines.empty()) {
    after_ = page->lines.back().line.key;
    co_return Step::kMore;
  }
  if (sums_ != head.closing)
    co_return absl::DataLossError("the entries do not add up to the closing balance");
  writer_.End(out);
  co_return Step::kLast;
}

}  // namespace paxledger
