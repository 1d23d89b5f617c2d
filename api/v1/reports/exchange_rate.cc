#include "api/v1/reports/exchange_rate.h"

#include <algorithm>
#include <vector>

namespace paxledger {
namespace {

bool IsRatePart(std::string_view digits) {
  return !digits.empty() && digits.size() <= ExchangeRate::kDigitsMax &&
         std::ranges::all_of(digits, [](char c) { return c >= '0' && c <= '9'; });
}

/// Long multiplication. The result has its least significant digit first, and no leading zeros.
std::vector<uint32_t> MultiplyDigits(std::string_view a, std::string_view b) {
  std::vector<uint32_t> product(a.size() + b.size());
  for (size_t i = 0; i < a.size(); ++i) {
    for (size_t k = 0; k < b.size(); ++k)
      product[i + k] += static_cast<uint32_t>((a[a.size() - 1 - i] - '0') * (b[b.size() - 1 - k] - '0'));
  }
  for (size_t i = 0; i + 1 < product.size(); ++i) {
    product[i + 1] += product[i] / 10;
    product[i] %= 10;
  }
  while (!product.empty() && product.back() == 0) product.pop_back();
  return product;
}

WideAmount TimesTen(const WideAmount& amount) {
  const WideAmount twice = amount + amount;
  const WideAmount four_times = twice + twice;
  return four_times + four_times + twice;
}

}  // namespace

std::optional<ExchangeRate> ExchangeRate::Parse(std::string_view text) {
  const size_t point = text.find('.');
  if (!IsRatePart(text.substr(0, point)) ||
      (point != std::string_view::npos && !IsRatePart(text.substr(point + 1))))
    return std::nullopt;
  ExchangeRate rate;
  rate.text_ = text;
  return rate;
}

// The divisor is a power of ten, so decimal digits need no division, and no intermediate result can overflow.
std::optional<WideAmount> ExchangeRate::Convert(const WideAmount& amount, uint32_t from_scale,
                                                uint32_t to_scale) const {
  const size_t point = text_.find('.');
  const size_t dropped = from_scale + (point == std::string::npos ? 0 : text_.size() - point - 1);
  std::string factor = text_;
  std::erase(factor, '.');
  factor.append(to_scale, '0');
  const WideAmount size = amount.is_negative() ? WideAmount{} - amount : amount;
  const std::vector<uint32_t> digits = MultiplyDigits(size.Text(), factor);
  if (digits.size() > dropped + kResultDigitsMax) return std::nullopt;
  WideAmount result;
  for (size_t i = digits.size(); i > dropped; --i) result = TimesTen(result) + WideAmount(digits[i - 1]);
  if (dropped > 0 && dropped <= digits.size() && digits[dropped - 1] >= 5) result.Add(WideAmount(1));
  return amount.is_negative() ? WideAmount{} - result : result;
}

}  // namespace paxledger
