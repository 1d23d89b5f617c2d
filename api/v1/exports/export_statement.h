#pragma once

#include <optional>
#include <string>
#include <utility>

#include "api/v1/common/books_reader.h"
#include "api/v1/exports/export_stream.h"
#include "audit/export/camt053.h"
#include "base/async/task.h"

namespace paxledger {

/// One account's statement as camt.053. It is whole only where the opening balance and the entries make the closing one.
class StatementExport : public ExportStream {
 public:
  StatementExport(ApiContext& context, Slots::Slot slot, BooksReader books, audit::Camt053Writer writer)
      : ExportStream(context, std::move(slot)),
        books_(std::move(books)),
        writer_(std::move(writer)),
        sums_(writer_.head().opening) {}

 protected:
  Task<absl::StatusOr<Step>> Continue(std::string* out) override;
  void ExplainFailure(std::string_view cause, std::string* out) const override;

 private:
  Task<absl::StatusOr<StatementPage>> ReadNext();

  BooksReader books_;
  const audit::Camt053Writer writer_;
  audit::PostedSums sums_;  // opening, and all entries that were written
  bool has_head_ = false;
  std::optional<DayLinesRequest::Place> after_;
};

}  // namespace paxledger
