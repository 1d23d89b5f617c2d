#include "base/json/exact_json.h"

#include <cstdint>
#include <random>

#include "absl/strings/numbers.h"
#include "absl/strings/str_format.h"
#include "base/bytes.h"
#include "base/json/quote_numbers.h"
#include "base/limits.h"

namespace paxledger {
namespace {

/// Random, so that no user's text begins with it.
const std::string& NumberMark() {
  static const std::string mark = [] {
    std::random_device random;
    return absl::StrFormat("%08x%08x%08x%08x:", random(), random(), random(), random());
  }();
  return mark;
}

bool WouldChange(std::string_view number) {
  int64_t negative = 0;
  uint64_t positive = 0;
  return number == "-0" ||
         !(absl::SimpleAtoi(ToAbsl(number), &negative) || absl::SimpleAtoi(ToAbsl(number), &positive));
}

}  // namespace

boost::json::value ParseExactJson(std::string_view text) {
  boost::json::parse_options options;
  options.max_depth = 2 * limits::kJsonDepthMax;
  boost::json::error_code error;
  return boost::json::parse(QuoteNumbers(text, WouldChange, NumberMark()), error, {}, options);
}

std::string ExactJsonText(const boost::json::value& value) {
  const std::string marked = boost::json::serialize(value);
  const std::string opening = "\"" + NumberMark();
  std::string text;
  size_t copied = 0;
  for (size_t at = marked.find(opening); at != std::string::npos; at = marked.find(opening, copied)) {
    const size_t digits = at + opening.size();
    text.append(marked, copied, at - copied);
    copied = marked.find('"', digits) + 1;
    text.append(marked, digits, copied - 1 - digits);
  }
  text.append(marked, copied);
  return text;
}

std::string TextMember(const boost::json::value& object, std::string_view name) {
  const boost::json::value* member = object.is_object() ? object.get_object().if_contains(name) : nullptr;
  return member != nullptr && member->is_string() ? std::string(member->get_string()) : "";
}

}  // namespace paxledger
