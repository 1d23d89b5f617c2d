#include "base/json/json_string.h"

#include <cstdint>

#include "base/text/utf8.h"

namespace paxledger {

void AppendJsonString(std::string* out, std::string_view text) {
  constexpr std::string_view kHex = "0123456789abcdef";
  out->push_back('"');
  size_t done = 0;
  for (size_t i = SkipPlainJson(text, 0); i < text.size(); i = SkipPlainJson(text, i + 1)) {
    const auto c = static_cast<uint8_t>(text[i]);
    const size_t sequence = c < 0x80 ? 0 : Utf8Sequence(text.substr(i));
    if (sequence > 0) {
      i += sequence - 1;
      continue;
    }
    out->append(text.substr(done, i - done));
    done = i + 1;
    switch (c) {
      case '"':
        out->append("\\\"");
        break;
      case '\\':
        out->append("\\\\");
        break;
      case '\n':
        out->append("\\n");
        break;
      case '\r':
        out->append("\\r");
        break;
      case '\t':
        out->append("\\t");
        break;
      default:
        if (c >= 0x80) {
          out->append("\\ufffd");
          break;
        }
        out->append("\\u00");
        out->push_back(kHex[c >> 4]);
        out->push_back(kHex[c & 15]);
        break;
    }
  }
  out->append(text.substr(done));
  out->push_back('"');
}

}  // namespace paxledger
