#include "audit/report/html.h"

#include <algorithm>
#include <cmath>

#include "absl/strings/str_cat.h"
#include "absl/strings/str_format.h"
#include "audit/report/text.h"
#include "base/text/characters.h"

namespace paxledger::audit {
namespace {

constexpr double kWidth = 960;
constexpr double kHeight = 220;
constexpr double kLeft = 64;
constexpr double kTop = 12;
constexpr double kBottom = 190;
constexpr double kLabelHalf = 45;  // of its width
constexpr size_t kLabelsMax = 8;

double Largest(const std::vector<double>& values) {
  return values.empty() ? 0 : *std::max_element(values.begin(), values.end());
}

/// The least 1, 2 or 5 times a power of ten that divides `largest` into at most four steps.
double StepFor(double largest) {
  if (largest <= 4) return 1;
  const double power = std::pow(10, std::floor(std::log10(largest / 4)));
  for (double factor : {1.0, 2.0, 5.0}) {
    if (largest / (factor * power) <= 4) return factor * power;
  }
  return 10 * power;
}

std::string TickText(double value) {
  struct Unit {
    double of;
    const char* sign;
  };
  for (const Unit& unit : {Unit{1e12, "T"}, Unit{1e9, "G"}, Unit{1e6, "M"}, Unit{1e3, "k"}}) {
    if (value >= unit.of) return absl::StrFormat("%g%s", value / unit.of, unit.sign);
  }
  return absl::StrFormat("%g", value);
}

void AppendText(double x, double y, const char* anchor, std::string_view text, std::string* out) {
  absl::StrAppendFormat(out, "<text x=\"%.1f\" y=\"%.1f\" text-anchor=\"%s\">", x, y, anchor);
  out->append(Html(text)).append("</text>");
}

void OpenChart(std::string_view name, double height, std::string* out) {
  absl::StrAppendFormat(out, "<svg class=\"chart\" viewBox=\"0 0 %g %g\" role=\"img\" aria-label=\"", kWidth,
                        height);
  out->append(Html(name)).append("\">");
}

}  // namespace

std::string Html(std::string_view text) {
  std::string out;
  while (!text.empty()) {
    const Character first = FirstCharacter(text);
    const std::string_view bytes = text.substr(0, first.bytes);
    text.remove_prefix(first.bytes);
    if (first.code == '&') {
      out.append("&amp;");
    } else if (first.code == '<') {
      out.append("&lt;");
    } else if (first.code == '>') {
      out.append("&gt;");
    } else if (first.code == '"') {
      out.append("&quot;");
    } else if (first.code == kMalformed || (IsActing(first.code) && first.code != '\n')) {
      out.append("\xEF\xBF\xBD");
    } else {
      out.append(bytes);
    }
  }
  return out;
}

void HtmlTable::AppendTo(std::string* out) const {
  out->append("<div class=\"scroll\" tabindex=\"0\"><table><caption>").append(Html(caption_));
  out->append("</caption><thead><tr>");
  for (const ColumnHead& head : head_) {
    out->append(head.number ? "<th scope=\"col\" class=\"n\">" : "<th scope=\"col\">");
    out->append(Html(head.name)).append("</th>");
  }
  out->append("</tr></thead><tbody>");
  for (const std::vector<std::string>& row : rows_) {
    out->append("<tr>");
    for (size_t i = 0; i < row.size(); ++i)
      out->append(head_[i].number ? "<td class=\"n\">" : "<td>").append(row[i]).append("</td>");
    out->append("</tr>");
  }
  out->append("</tbody></table></div>\n");
}

void AppendColumnChart(std::string_view name, const std::vector<ChartColumn>& columns, std::string* out) {
  std::vector<double> values;
  for (const ChartColumn& column : columns) values.push_back(column.value);
  const double step = StepFor(Largest(values));
  const double top = std::max(1.0, std::ceil(Largest(values) / step)) * step;
  const double scale = (kBottom - kTop) / top;
  OpenChart(name, kHeight, out);
  for (double tick = 0; tick <= top + step / 2; tick += step) {
    const double y = kBottom - tick * scale;
    absl::StrAppendFormat(out, "<path class=\"%s\" d=\"M%g %.1fH%g\"/>", tick == 0 ? "axis" : "grid", kLeft,
                          y, kWidth);
    AppendText(kLeft - 8, y + 4, "end", TickText(tick), out);
  }
  const double pitch = (kWidth - kLeft) / static_cast<double>(std::max<size_t>(columns.size(), 1));
  const double width = std::min(pitch * 0.8, 48.0);
  const size_t every = (columns.size() + kLabelsMax - 1) / kLabelsMax;
  for (size_t i = 0; i < columns.size(); ++i) {
    const double middle = kLeft + pitch * (static_cast<double>(i) + 0.5);
    const double height = columns[i].value > 0 ? std::max(columns[i].value * scale, 1.0) : 0;
    absl::StrAppendFormat(
        out, "<rect class=\"bar\" x=\"%.1f\" y=\"%.1f\" width=\"%.1f\" height=\"%.1f\" rx=\"%.1f\"><title>",
        middle - width / 2, kBottom - height, width, height, std::min(2.0, width / 4));
    out->append(Html(columns[i].text)).append("</title></rect>");
    const bool fits = middle + kLabelHalf < kWidth;
    if (i % every == 0 && fits) AppendText(middle, kBottom + 20, "middle", columns[i].label, out);
  }
  out->append("</svg>\n");
}

void AppendBarChart(std::string_view name, const std::vector<ChartBar>& bars, std::string* out) {
  constexpr double kRow = 30;
  constexpr double kLabels = 210;
  constexpr double kTexts = 260;
  std::vector<double> values;
  for (const ChartBar& bar : bars) values.push_back(bar.value);
  const double scale = (kWidth - kLabels - kTexts) / std::max(Largest(values), 1e-9);
  OpenChart(name, kRow * static_cast<double>(bars.size()) + 4, out);
  double y = 4;
  for (const ChartBar& bar : bars) {
    const double width = std::max(bar.value * scale, 2.0);
    AppendText(kLabels - 12, y + 17, "end", bar.label, out);
    absl::StrAppendFormat(out,
                          "<rect class=\"bar\" x=\"%g\" y=\"%.1f\" width=\"%.1f\" height=\"20\" rx=\"3\"/>",
                          kLabels, y + 2, width);
    AppendText(kLabels + width + 10, y + 17, "start", bar.text, out);
    y += kRow;
  }
  out->append("</svg>\n");
}

}  // namespace paxledger::audit
