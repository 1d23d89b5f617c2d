#pragma once

#include <cstdint>
#include <deque>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "api/v1/common/books_reader.h"
#include "api/v1/exports/export_stream.h"
#include "base/json/json_document.h"

namespace paxledger {

enum class RowsFormat : uint8_t { kCsv, kNdjson };

struct TransferRowsRequest {
  RowsFormat format = RowsFormat::kCsv;
  std::string account;  // empty: all
  LogTime from;
  struct Days {
    Date first;
    Date last;
  };
  std::optional<Days> days{};  // selects by business day, instead of `from`
  Scopes scopes{};             // of the caller
  bool is_sandbox = false;
};

/// The posted transfers of a ledger or an account, one on each line, with the fields that `GET /transfers/{id}` shows.
class TransferRowsExport : public ExportStream {
 public:
  TransferRowsExport(ApiContext& context, Slots::Slot slot, BooksReader books, TransferRowsRequest request);

 protected:
  Task<absl::StatusOr<Step>> Continue(std::string* out) override;
  // These formats have no comments, and their readers may not accept empty lines.
  void ExplainFailure(std::string_view /*cause*/, std::string* /*out*/) const override {}
  void ShowProgress(std::string* out) override;

 private:
  Task<absl::Status> ReadAccounts();
  Task<absl::Status> ReadLines();
  /// Reads the transactions of the first few lines, and writes their rows.
  Task<absl::Status> WriteRows(std::string* out);
  absl::Status WriteRow(const TransferRead& read, size_t transfer, std::string* out);

  ApiContext& api_;
  BooksReader books_;
  TransferRowsRequest request_;
  std::deque<std::string> accounts_;  // the first is being written
  std::string last_account_;
  bool has_more_accounts_ = true;
  std::optional<DayLinesRequest::Place> after_;  // in the first account's statement
  std::deque<StatementLine> lines_;
  std::string held_back_;  // the end of what is written, for `ShowProgress`
  int64_t written_at_us_ = 0;
  JsonDocument document_;
};

}  // namespace paxledger
