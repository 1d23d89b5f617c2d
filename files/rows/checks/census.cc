#include "files/rows/checks/census.h"

#include "files/cells/asked_options.h"
#include "files/cells/text.h"
#include "files/rows/row_selection.h"

namespace paxledger::files {
namespace {

constexpr uint32_t kWitnessesOfAColumn = 8;
constexpr uint32_t kWitnessesOfZero = 64;
constexpr size_t kValueBytesKept = 64;

}  // namespace

CensusTaker::CensusTaker(const File& file) : file_(file), numbers_seen_(file.header.size()) {
  census_.values.resize(file.header.size());
}

absl::Status CensusTaker::See(const Record& record, uint64_t position,
                              const std::optional<AmountCell>& amount, const std::optional<DayCell>& date) {
  const Selection selection = Select(file_, record);
  if (selection.kind == Selection::Kind::kUnlisted && amount.has_value() && !file_.rejects)
    return AskFor("moves skip", CiteSelection(file_, record, selection),
                  " is not a known kind of row: ", AdviseMovesOrSkip(file_, record, selection));
  if (selection.kind != Selection::Kind::kMoves) return absl::OkStatus();
  const bool zero = !amount.has_value() || amount->any().sign() == 0;
  if (!zero) {
    census_.signed_amounts = census_.signed_amounts || amount->minus || amount->direction != 0;
    census_.decimals =
        census_.decimals || file_.TextOf(record, kAmount).find_first_of(".,") != std::string::npos;
  }
  if (date.has_value()) {
    census_.local_times = census_.local_times || (date->time_us.value_or(0) != 0 &&
                                                  !date->offset_s.has_value() && date->zone.empty());
  } else {
    census_.may_skip = census_.may_skip || file_.Has(kDate);  // the date may say "Pending"
  }
  bool is_witness =
      zero && census_.rows >= ColumnCensus::kLeadingRows / 2 && ++zeros_seen_ <= kWitnessesOfZero;
  for (size_t i = 0; i < census_.values.size(); ++i) {
    const std::string& cell = record.cells[i];
    if (cell.empty()) continue;
    if (census_.values[i].size() <= ColumnCensus::kValuesMax && !census_.values[i].contains(cell))
      census_.values[i].try_emplace(Clipped(cell, kValueBytesKept), position);
    if (numbers_seen_[i] < kWitnessesOfAColumn && cell.find_first_of("123456789") != std::string::npos) {
      ++numbers_seen_[i];
      is_witness = true;
    }
  }
  if (is_witness) census_.witnesses.push_back(position);
  ++census_.rows;
  return absl::OkStatus();
}

}  // namespace paxledger::files
