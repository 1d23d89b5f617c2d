#include "api/v1/exports/export_statement.h"

#include "absl/strings/str_cat.h"
#include "absl/strings/str_replace.h"
#include "api/v1/exports/day_journal.h"

namespace paxledger {

Task<absl::StatusOr<StatementPage>> StatementExport::ReadNext() {
  const audit::Camt053Head& head = writer_.head();
  if (!head.days.has_value()) {
    const std::optional<LineKey> after = after_.has_value() ? std::optional(after_->key) : std::nullopt;
    absl::StatusOr<StatementPage> page =
        co_await books_.ReadLines(head.account, LogTime{head.from_us}, after);
    co_return page;
  }
  const DayLinesRequest request{{}, head.account, Date{head.days->first}, Date{head.days->last}, {}, after_};
  absl::StatusOr<DayLinesPage> lines = co_await books_.ReadDayLines(request);
  if (!lines.ok()) co_return lines.status();
  co_return std::move(lines->page);
}

Task<absl::StatusOr<ExportStream::Step>> StatementExport::Continue(std::string* out) {
  const audit::Camt053Head& head = writer_.head();
  if (!std::exchange(has_head_, true)) {
    writer_.Begin(out);
    co_return Step::kMore;
  }
  absl::StatusOr<StatementPage> page = co_await ReadNext();
  if (!page.ok()) co_return page.status();
  for (const StatementLine& line : page->lines) {
    (line.line.side == Side::kDebit ? sums_.debits : sums_.credits) += line.line.amount;
    writer_.AddEntry(ExportedLine(books_, line, head.account, head.asset), out);
  }
  if (page->has_more && !page->lines.empty()) {
    after_ = PlaceAfter(page->lines.back());
    co_return Step::kMore;
  }
  if (sums_ != head.closing)
    co_return absl::DataLossError("the entries do not add up to the closing balance");
  writer_.End(out);
  co_return Step::kLast;
}

void StatementExport::ExplainFailure(std::string_view cause, std::string* out) const {
  // An XML comment cannot contain two hyphens in a row.
  absl::StrAppend(out, "<!-- the export failed: ", absl::StrReplaceAll(ToAbsl(cause), {{"--", "- - "}}),
                  " -->\n");
}

}  // namespace paxledger
