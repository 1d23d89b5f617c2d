// The rates of a translated report, the start of a fiscal year, and the cursor of an account's totals.
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "api/v1/accounts/code_totals.h"
#include "api/v1/reports/translation.h"
#include "base/check.h"
#include "ledger/fiscal_year.h"
#include "tests/fuzz/words.h"

namespace paxledger {
namespace {

void ReadAsRate(std::string_view input) {
  const std::optional<ExchangeRate> rate = ExchangeRate::Parse(input);
  if (!rate.has_value()) return;
  for (const WideAmount amount : {WideAmount(1), WideAmount(kTransferAmountMax), WideAmount(UINT32_MAX, 7)}) {
    const auto scale = static_cast<uint32_t>(input.size() % 31);
    const std::optional<WideAmount> up = rate->Convert(amount, scale, 30 - scale);
    const std::optional<WideAmount> down = rate->Convert(WideAmount{} - amount, scale, 30 - scale);
    Check(up.has_value() == down.has_value(), "the limit holds for both signs");
    if (up.has_value()) Check(!up->is_negative() && *up + *down == WideAmount{}, "rounding is symmetric");
  }
}

void ReadAsQuery(std::string_view input) {
  std::vector<QueryParameter> query;
  (void)ParseQuery(
      ExpandWords(input,
                  {"in=USD/2", "&rate=", "&average_rate=", "&historical_rate=", "EUR/2:", "USD/2:", "1.5"}),
      &query);
  std::vector<FieldError> errors;
  const std::optional<Translation> translation = ReadTranslation(query, &errors);
  if (translation.has_value())
    Check(!translation->rates.contains(translation->asset), "the asset of the report has no rate");
}

void ReadAsCursor(std::string_view input) {
  const std::optional<CodeTotals> totals = CodeTotals::Decode(input);
  if (!totals.has_value()) return;
  const std::optional<CodeTotals> again = CodeTotals::Decode(totals->Encode());
  Check(again.has_value() && again->rows == totals->rows, "a cursor keeps its sums");
  if (totals->has_later_codes) Check(totals->NextPass().rows.empty(), "a pass begins without sums");
}

}  // namespace
}  // namespace paxledger

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  const std::string_view input(reinterpret_cast<const char*>(data), size);
  paxledger::ReadAsRate(input);
  paxledger::ReadAsQuery(input);
  paxledger::ReadAsCursor(input);
  if (const std::optional<paxledger::YearStart> start = paxledger::YearStart::Parse(input))
    paxledger::Check(start->Text() == input, "the start of a year has one spelling");
  return 0;
}
