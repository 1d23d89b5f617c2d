#include "audit/report/page_words.h"

#include "absl/strings/str_cat.h"
#include "absl/strings/str_replace.h"
#include "absl/time/time.h"
#include "audit/report/html.h"
#include "audit/report/text.h"

namespace paxledger::audit {
namespace {

std::string Spaced(const std::string& grouped) { return absl::StrReplaceAll(grouped, {{",", "\u202F"}}); }

}  // namespace

std::string Count(uint64_t number) { return Spaced(GroupedText(absl::StrCat(number))); }
std::string Money(const WideAmount& amount, std::string_view asset) {
  return Spaced(MoneyText(amount, asset));
}
std::string Currency(std::string_view asset) { return std::string(asset.substr(0, asset.find('/'))); }
std::string Code(std::string_view text) { return "<code>" + Html(text) + "</code>"; }

std::string Moment(int64_t at_us) {
  const std::string text =
      absl::FormatTime("%d %b %Y, %H:%M:%S", absl::FromUnixMicros(at_us), absl::UTCTimeZone());
  return text.starts_with('0') ? text.substr(1) : text;
}

void Section(std::string_view title, std::string_view lead, std::string* out) {
  out->append("<section><h2>").append(Html(title)).append("</h2>");
  if (!lead.empty()) out->append("<p class=\"lead\">").append(Html(lead)).append("</p>");
}

}  // namespace paxledger::audit
