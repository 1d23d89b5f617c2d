#include "base/json/quote_numbers.h"

#include <algorithm>

namespace paxledger {

std::string QuoteNumbers(std::string_view json, bool (*is_chosen)(std::string_view number),
                         std::string_view prefix) {
  std::string quoted;
  size_t copied = 0;
  for (size_t at = 0; at < json.size();) {
    const size_t begin = at++;
    const char first = json[begin];
    if (first == '"') {
      while (at < json.size() && json[at] != '"') at += json[at] == '\\' ? 2U : 1U;
      ++at;
    } else if (first == '-' || (first >= '0' && first <= '9')) {
      at = std::min(json.find_first_not_of("0123456789.eE+-", at), json.size());
      const std::string_view number = json.substr(begin, at - begin);
      if (!is_chosen(number)) continue;
      quoted.append(json.substr(copied, begin - copied))
          .append("\"")
          .append(prefix)
          .append(number)
          .append("\"");
      copied = at;
    }
  }
  quoted.append(json.substr(copied));
  return quoted;
}

}  // namespace paxledger
