#include "ledger/formats/settlement_json.h"

#include <string>

#include "absl/strings/str_cat.h"
#include "base/json/json_time.h"
#include "ledger/formats/request_fields.h"
#include "ledger/settlement.h"

namespace paxledger {
namespace {

std::string SignedText(const WideAmount& amount) {
  return amount.is_negative() ? "-" + (WideAmount{} - amount).Text() : amount.Text();
}

void AppendFailed(const FailedSettlement& failed, std::string* out) {
  JsonFields(out).Text("id", failed.id).Amount("amount", failed.amount);
}

}  // namespace

void AddSettlementTerms(JsonFields& to, const SettlementTerms& terms) {
  AddTime(to, "until", terms.until.value);
  if (const ReserveRule& reserve = terms.reserve; reserve.any()) {
    JsonFields(to.Value("reserve"))
        .Text("rate", absl::StrCat(reserve.numerator, "/", reserve.denominator))
        .Number("days", reserve.window_us / kDayUs)
        .TextIfAny("of", reserve.of_net ? "net" : "");
  }
  if (terms.min_amount != 0) to.Amount("min_amount", terms.min_amount);
  if (terms.fee.any()) {
    JsonFields fee(to.Value("fee"));
    AddRateAndBounds(fee.Text("credit_account", terms.fee.credit_account), terms.fee.rule);
  }
  if (terms.recorded_fee != 0) to.Amount("recorded_fee", terms.recorded_fee);
  if (terms.recorded_amount.has_value()) to.Amount("recorded_amount", *terms.recorded_amount);
}

void AddSettlementFigures(JsonFields& to, const Transfer& settlement) {
  const SettlementTerms& terms = *settlement.extras->settlement;
  if (!terms.figures.has_value()) return;
  const SettlementFigures& figures = *terms.figures;
  JsonFields object(to.Value("settlement"));
  AddTime(object.TextOrNull("previous", figures.previous), "after", figures.after.value);
  AddTime(object, "until", terms.until.value);
  object.Text("brought_forward", SignedText(figures.brought_forward))
      .Amount("credits", figures.credits)
      .Amount("debits", figures.debits)
      .Amount("reserved", figures.reserved)
      .Amount("fee", figures.fee)
      .Text("carried_forward", SignedText(CarriedForward(figures, settlement.amount)))
      .List("failed", figures.failed, AppendFailed);
}

}  // namespace paxledger
