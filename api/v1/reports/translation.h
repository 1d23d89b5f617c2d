#pragma once

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "api/http/routing/router.h"
#include "api/http/wire/problem.h"
#include "api/v1/reports/exchange_rate.h"

namespace paxledger {

struct AssetRates {
  ExchangeRate closing;     // for assets and liabilities
  ExchangeRate average;     // for revenue and expenses
  ExchangeRate historical;  // for equity and the earnings of earlier years
};

/// The asset into which a report is translated, and the caller's rates (accounting.md rule 14).
struct Translation {
  std::string asset;
  std::map<std::string, AssetRates, std::less<>> rates;  // of the other assets
};

/// Reads `in`, `rate`, `average_rate` and `historical_rate`. Returns nullopt without `in`.
std::optional<Translation> ReadTranslation(const std::vector<QueryParameter>& query,
                                           std::vector<FieldError>* errors);

}  // namespace paxledger
