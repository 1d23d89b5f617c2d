#include "api/v1/reports/translation.h"

#include <algorithm>
#include <string_view>
#include <utility>

#include "absl/strings/str_cat.h"
#include "api/http/wire/limits.h"
#include "api/v1/common/query.h"
#include "base/text/decimal.h"

namespace paxledger {
namespace {

using RatesByAsset = std::map<std::string, ExchangeRate>;

/// Returns what is wrong with "EUR/2:1.0850", or an empty text.
std::string AddRate(std::string_view text, std::string_view target, RatesByAsset* rates) {
  const size_t colon = text.find(':');
  const std::string asset(text.substr(0, colon));
  if (colon == std::string_view::npos || !IsAsset(asset))
    return "must be an asset, a colon and a rate, such as EUR/2:1.0850";
  const std::optional<ExchangeRate> rate = ExchangeRate::Parse(text.substr(colon + 1));
  if (!rate.has_value()) {
    return absl::StrCat("of ", asset, " must be a decimal number such as 1.0850, with at most ",
                        ExchangeRate::kDigitsMax, " digits on each side of the point");
  }
  if (asset == target) return absl::StrCat("cannot be given for ", asset, ", the asset of the report");
  if (!rates->emplace(asset, *rate).second) return absl::StrCat("is given twice for ", asset);
  return rates->size() > limits::kReportRatesMax
             ? absl::StrCat("can be given at most ", limits::kReportRatesMax, " times")
             : "";
}

RatesByAsset ReadRates(const std::vector<QueryParameter>& query, std::string_view name,
                       std::string_view target, std::vector<FieldError>* errors) {
  RatesByAsset rates;
  for (const QueryParameter& parameter : query) {
    if (parameter.name != name) continue;
    const std::string wrong = target.empty() ? "needs the parameter in, such as in=USD/2"
                                             : AddRate(parameter.value, target, &rates);
    if (wrong.empty()) continue;
    errors->push_back(WrongParameter(name, wrong));
    break;
  }
  return rates;
}

}  // namespace

std::optional<Translation> ReadTranslation(const std::vector<QueryParameter>& query,
                                           std::vector<FieldError>* errors) {
  const auto in = std::ranges::find(query, "in", &QueryParameter::name);
  if (in != query.end() && !IsAsset(in->value)) {
    errors->push_back(WrongParameter("in", "must be an asset, such as USD/2"));
    return std::nullopt;
  }
  Translation translation{in == query.end() ? "" : in->value, {}};
  for (const auto& [asset, rate] : ReadRates(query, "rate", translation.asset, errors))
    translation.rates[asset] = {rate, rate, rate};
  for (const auto& [name, member] : {std::pair("average_rate", &AssetRates::average),
                                     std::pair("historical_rate", &AssetRates::historical)}) {
    for (const auto& [asset, rate] : ReadRates(query, name, translation.asset, errors)) {
      if (const auto found = translation.rates.find(asset); found != translation.rates.end()) {
        found->second.*member = rate;
      } else if (errors->empty()) {
        errors->push_back(WrongParameter(name, absl::StrCat("of ", asset, " also needs a rate for ", asset)));
      }
    }
  }
  return in == query.end() ? std::nullopt : std::optional(std::move(translation));
}

}  // namespace paxledger
