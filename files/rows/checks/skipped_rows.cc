#include <algorithm>
#include <array>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>

#include "files/cells/asked_options.h"
#include "files/cells/column_hints.h"
#include "files/cells/text.h"
#include "files/rows/checks/checks.h"
#include "files/rows/reader.h"
#include "files/rows/row_selection.h"

namespace paxledger::files {
namespace {

constexpr size_t kKindsOfRowsMax = 1024;

/// Of the skipped rows with one status and type, as positions of the first such record.
struct Evidence {
  std::optional<uint64_t> moved;       // the balance changed by its amount or its fee
  std::optional<uint64_t> with_money;  // it has a fee or a net amount, and the balance does not clear it
  bool unmoved = false;                // the balance stayed the same
};

/// A row that has a balance.
struct BalanceRow {
  uint64_t position = 0;
  Number balance{}, change{}, fee{};
  std::optional<std::string> kind{};  // of a skipped row
  bool with_money = false;
};

Number MagnitudeOf(const File& file, const Record& record, Role role) {
  const std::optional<AmountCell> cell = file.AmountOf(record, role);
  return cell.has_value() ? cell->any() : Number();
}

bool BooksNetAmount(const File& file) {
  return std::ranges::any_of(file.roles[kAmount].columns(),
                             [&](size_t column) { return SuggestsNet(file.header[column]); });
}

/// Some reports repeat the amount of a declined payment as its net amount. That alone says nothing.
bool HasMoney(const File& file, const Record& record, size_t status_column) {
  const bool books_net = BooksNetAmount(file);
  for (size_t i = 0; i < file.header.size() && books_net; ++i) {
    const std::optional<AmountCell> fee = SuggestsFee(file.header[i]) ? AmountIn(record, i) : std::nullopt;
    if (fee.has_value() && fee->any().sign() != 0) return true;
  }
  const Number net = MagnitudeOf(file, record, books_net ? kAmount : kNet);
  return MagnitudeOf(file, record, kFee).sign() != 0 ||
         (net.sign() != 0 &&
          (net != MagnitudeOf(file, record, kAmount) || SuggestsUnsettled(record.cells[status_column])));
}

/// Collects the evidence for both orders of rows, because the order is known only at the end.
class SkippedRows {
 public:
  explicit SkippedRows(const File& file) : file_(file) {}

  void See(const Row& row) {
    if (row.other_currency) return;
    BalanceRow now{.position = row.position, .change = row.BalanceChange(file_)};
    if (row.status_column.has_value()) {
      now.kind = StatusAndType(file_, row.record);
      if (kinds_[0].size() >= kKindsOfRowsMax && !kinds_[0].contains(*now.kind)) now.kind = "";
      now.fee = MagnitudeOf(file_, row.record, kFee);
      now.with_money = HasMoney(file_, row.record, *row.status_column);
      for (auto& kinds : kinds_) kinds.try_emplace(*now.kind);
    }
    if (!row.balance.has_value()) {
      // Where other rows have a balance, a row without one is not booked yet.
      if (!file_.Has(kBalance)) {
        for (auto& kinds : kinds_) Judge(now, std::nullopt, &kinds);
      }
      return;
    }
    now.balance = *row.balance;
    const std::optional<Number> step =
        above_.has_value() ? std::optional(now.balance - above_->balance) : std::nullopt;
    Judge(now, step, &kinds_[0]);
    if (above_.has_value()) {
      Judge(*above_, -*step, &kinds_[1]);
      fits_[0] += step == now.change ? 1 : 0;
      fits_[1] += -*step == above_->change ? 1 : 0;
    }
    above_ = std::move(now);
  }

  const std::map<std::string, Evidence>& End(bool dates_descend) {
    if (above_.has_value()) Judge(*above_, std::nullopt, &kinds_[1]);
    return kinds_[(fits_[0] != fits_[1] ? fits_[1] > fits_[0] : dates_descend) ? 1 : 0];
  }

 private:
  /// `step`: by how much the balance differs from that of the row before it in time; nullopt: not known.
  static void Judge(const BalanceRow& row, const std::optional<Number>& step,
                    std::map<std::string, Evidence>* kinds) {
    if (!row.kind.has_value()) return;
    Evidence& evidence = (*kinds)[*row.kind];
    if (step.has_value() && step->sign() == 0) {
      evidence.unmoved = evidence.unmoved || row.change.sign() != 0;
    } else if (step.has_value() && (step == row.change || step->Abs() == row.fee)) {
      evidence.moved = evidence.moved.value_or(row.position);
    } else if (row.with_money) {
      evidence.with_money = evidence.with_money.value_or(row.position);
    }
  }

  const File& file_;
  std::optional<BalanceRow> above_;
  std::array<std::map<std::string, Evidence>, 2> kinds_;  // oldest first, newest first
  std::array<uint64_t, 2> fits_{};
};

absl::Status AskAboutRow(const File& file, uint64_t position, std::string_view why) {
  const Record record = file.RecordAt(position);
  Selection selection = Select(file, record);
  // Otherwise the status was written in place of the date.
  if (selection.kind == Selection::Kind::kMoves) selection.column = file.roles[kDate].columns().front();
  return AskFor("moves skip", CiteSelection(file, record, selection), " would be skipped, but ", why, ": ",
                AdviseMovesOrSkip(file, record, selection));
}

}  // namespace

absl::Status CheckSkippedRows(const ColumnCensus& census, File* file) {
  if (!census.may_skip ||
      !(file->Has(kFee) || file->Has(kNet) || file->Has(kBalance) || BooksNetAmount(*file)))
    return absl::OkStatus();
  SkippedRows rows(*file);
  const Balances balances = Read(*file, [&](const Row& row) {
    rows.See(row);
    return true;
  });
  const bool by_balance = file->mapping.On("by-balance");
  std::map<std::string, bool> proven;
  for (const auto& [kind, evidence] : rows.End(balances.newest_first)) {
    if (evidence.moved.has_value() && !by_balance)
      return AskAboutRow(*file, *evidence.moved, "the row changes the balance");
    if (evidence.moved.has_value() || evidence.unmoved) {
      if (by_balance) proven[kind] = evidence.moved.has_value();
    } else if (evidence.with_money.has_value()) {
      return AskAboutRow(
          *file, *evidence.with_money,
          "the row has a fee or a net amount, and no balance shows whether its money has moved");
    }
  }
  file->moves_by_balance = std::move(proven);
  return absl::OkStatus();
}

}  // namespace paxledger::files
