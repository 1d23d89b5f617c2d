// The part of RowReader that reads the amount, the fee and their signs.
#include <algorithm>
#include <array>
#include <optional>
#include <string>
#include <utility>

#include "files/cells/currency.h"
#include "files/cells/text.h"
#include "files/rows/row.h"
#include "files/rows/row_outcome.h"

namespace paxledger::files {
namespace {

/// Whether the number has so many digits that floating-point arithmetic must have made them.
bool MayHaveResidue(const AmountCell& cell, const Number& number) {
  return cell.binary ? number.decimals() >= 8 : number.decimals() >= 13 || number.digits() >= 15;
}

}  // namespace

std::optional<Number> RowReader::Decided(const std::optional<AmountCell>& cell) const {
  if (!cell.has_value() || (mark_.has_value() ? !cell->With(*mark_).has_value() : cell->open()))
    return std::nullopt;
  const Number& written = mark_.has_value() ? *cell->With(*mark_) : cell->any();
  Number number = written.Shifted(shift_);
  if (scale_.has_value() && number.decimals() > *scale_ && MayHaveResidue(*cell, written))
    number = number.WithoutResidue(*scale_);
  return cell->minus || cell->direction < 0 ? -number : number;
}

bool RowReader::ReadCell(Role role, Row* row, std::optional<AmountCell>* cell) const {
  *cell = file_.AmountOf(row->record, role);
  const auto wrong = [&](const auto&... why) {
    return Refuse(row, "invalid_amount", file_.Cite(row->record, role), why...);
  };
  if (!cell->has_value()) {
    const std::string text = file_.TextOf(row->record, role);
    return text.empty() || Listed(text, "- –") ||
           wrong(Damage(text).empty() ? " is not a valid amount" : Damage(text));
  }
  const std::optional<Number> number = Decided(*cell);
  if (!number.has_value() && !mark_.has_value())
    return wrong(" is ambiguous, because the file uses both decimal marks: write it with all its decimals");
  if (!number.has_value())
    return wrong(" is not a valid amount with a decimal ", file_.mapping.Get("decimal"));
  if (!scale_.has_value()) return true;
  if (!(*cell)->currency.empty() && !MayBeCurrency((*cell)->currency, code_))
    return Refuse(row, "other_currency", file_.Cite(row->record, role), " is in a different currency from ",
                  code_);
  if (number->decimals() > *scale_)
    return wrong(" has more decimals than the asset allows; amounts are never rounded");
  return number->MinorUnits(*scale_).has_value() || wrong(" is too large");
}

bool RowReader::ReadAmount(Row* row) const {
  const Record& record = row->record;
  std::optional<AmountCell> in, out;
  if (!ReadCell(kAmount, row, &in) || !ReadCell(kAmountOut, row, &out)) return false;
  if (!in.has_value() && !out.has_value()) {
    const bool names_a_payment = std::ranges::any_of(std::array{kReference, kBankId, kCounterparty},
                                                     [&](Role role) { return IsFilled(row->texts[role]); });
    // A trial balance leaves both of its columns empty for a balance of zero.
    if (file_.purpose == Purpose::kAccounts ? file_.Has(kAmountOut)
                                            : row->balance.has_value() && !names_a_payment)
      return true;
    return Refuse(row, "invalid_amount", file_.Cite(record, kAmount), ": the amount is empty");
  }
  const auto moves = [](const std::optional<AmountCell>& cell) {
    return cell.has_value() && cell->any().sign() != 0;
  };
  if (moves(in) && moves(out))
    return Refuse(row, "invalid_amount", file_.Cite(record, kAmountOut),
                  " is a debit, but the row also has a credit");
  if (!moves(in) && !moves(out)) return true;
  const Role role = moves(out) ? kAmountOut : kAmount;
  const AmountCell& cell = moves(out) ? *out : *in;
  const int told = moves(out)              ? -1
                   : file_.Has(kDirection) ? file_.DirectionOfWord(file_.TextOf(record, kDirection))
                                           : 0;
  int direction = told != 0 ? told : cell.direction;
  const bool reversal = cell.minus && direction != 0 && file_.mapping.Get("minus-in-debit") == "reversal";
  if (told * cell.direction < 0 || (direction > 0 && cell.minus && !reversal))
    return Refuse(row, "no_direction", file_.Cite(record, role), " is marked as both a credit and a debit");
  if (direction == 0 && !cell.minus && file_.both_marks && !file_.mapping.Has("unmarked"))
    return Refuse(row, "no_direction", file_.Cite(record, file_.Has(kDirection) ? kDirection : role),
                  " is not recognised as a debit or a credit",
                  file_.Has(kDirection) ? "; use --credit-words and --debit-words" : "");
  row->has_side = !file_.turned && (direction != 0 || file_.Has(kAmountOut) || file_.mapping.Has("unmarked"));
  if (direction == 0) direction = cell.minus || unmarked_is_debit_ ? -1 : 1;
  if (reversal != file_.turned) direction = -direction;
  const Number number = *Decided(cell);
  row->amount = number.sign() == direction ? number : -number;
  return true;
}

bool RowReader::ReadFee(Row* row) const {
  std::optional<AmountCell> fee_cell, net_cell;
  if (!ReadCell(kFee, row, &fee_cell) || !ReadCell(kNet, row, &net_cell)) return false;
  const Number fee = Decided(fee_cell).value_or(Number());
  if (fee.sign() != 0 && file_.fee_currency.has_value() && !code_.empty()) {
    const std::string& written = row->record.cells[*file_.fee_currency];
    if (!written.empty() && !MayBeCurrency(written, code_))
      return Refuse(row, "other_currency", file_.Place(row->record, file_.fee_currency), ": the fee is in ",
                    Quoted(written), ", not ", code_);
  }
  const bool is_marked =
      fee_cell.has_value() && fee_cell->direction != 0 && charges_.empty() && !net_cell.has_value();
  const std::optional<Number> signed_fee =
      is_marked ? (file_.turned ? -fee : fee) : SignedFee(row->record, fee);
  if (!signed_fee.has_value() && !file_.fee_direction.empty() && fee.sign() != 0)
    return Refuse(row, "no_direction", file_.Cite(row->record, kFee),
                  " is a fee, but --fee-direction does not say whether it is charged or returned");
  row->fee = signed_fee.value_or(-fee.Abs());
  if (fee_included_ == "all" || (fee_included_ == "credits" && row->amount.sign() > 0)) {
    row->amount = row->amount - row->fee;
    return true;
  }
  if (!net_cell.has_value())
    return file_.Has(kFee) || !file_.Has(kNet) || row->amount.sign() == 0 ||
           Refuse(row, "invalid_amount", file_.Cite(row->record, kNet), ": the net amount is empty");
  row->fee = SignedNet(*row, *net_cell) - row->amount;
  if (!file_.Has(kFee) || row->fee == signed_fee || (!signed_fee.has_value() && row->fee.Abs() == fee.Abs()))
    return true;
  return Refuse(row, "invalid_amount", file_.Cite(row->record, kNet), " does not match the amount ",
                row->amount.Text(), " and the fee ", fee.Text(),
                file_.Proposed(kNet) ? "; add --net '' if that column is not the amount less the fee" : "");
}

std::optional<Number> RowReader::SignedFee(const Record& record, const Number& fee) const {
  if (!file_.fee_direction.empty()) {
    const int direction = file_.DirectionOfWord(Trim(file_.fee_direction.Render(record.cells, 0)));
    if (direction == 0) return std::nullopt;
    return direction > 0 ? fee.Abs() : -fee.Abs();
  }
  if (charges_.empty()) return std::nullopt;
  return charges_ == "positive" ? -fee : fee;
}

Number RowReader::SignedNet(const Row& row, const AmountCell& cell) const {
  const Number net = *Decided(cell);
  if (file_.turned) return -net;
  // Where a column gives the direction of an unsigned amount, it gives that of the net amount too.
  const std::optional<AmountCell> amount =
      row.amount.sign() < 0 ? file_.AmountOf(row.record, kAmount) : std::nullopt;
  const bool unsigned_debit = row.amount.sign() < 0 && !(amount.has_value() && amount->minus);
  return unsigned_debit && net.sign() > 0 && cell.direction == 0 ? -net : net;
}

void RowReader::ReadUnbooked(Row* row) const {
  if (!file_.Has(kBalance)) return;
  const Standing standing = row->standing;
  std::string code = std::move(row->code), why = std::move(row->why);
  if (ReadAmount(row) && ReadFee(row)) row->unbooked = row->BalanceChange(file_);
  row->amount = row->fee = Number();
  row->standing = standing;
  row->code = std::move(code);
  row->why = std::move(why);
}

}  // namespace paxledger::files
