#include "ops/ledgerctl/cli/terminal.h"

#include <unistd.h>

#include <cstdio>

#include "absl/strings/str_cat.h"
#include "base/bytes.h"
#include "base/text/characters.h"

namespace paxledger {
namespace {

constexpr std::string_view kToLineStart = "\r";
constexpr std::string_view kClearToLineEnd = "\x1b[K";
constexpr std::string_view kClearScreen = "\x1b[H\x1b[2J";

}  // namespace

namespace terminal {

void Put(Stream stream, std::string_view text) {
  std::fwrite(text.data(), 1, text.size(), stream == Stream::kOut ? stdout : stderr);
}

}  // namespace terminal

std::string Shown(std::string_view text) {
  std::string out;
  out.reserve(text.size());
  while (!text.empty()) {
    const Character first = FirstCharacter(text);
    if (first.code == kMalformed) {
      absl::StrAppendFormat(&out, "\\x%02x", static_cast<unsigned>(static_cast<uint8_t>(text.front())));
    } else if (!IsActing(first.code)) {
      out.append(text.substr(0, first.bytes));
    } else if (first.code == '\n') {
      out.append("\\n");
    } else if (first.code == '\r') {
      out.append("\\r");
    } else if (first.code == '\t') {
      out.append("\\t");
    } else {
      absl::StrAppendFormat(&out, "\\u%04x", static_cast<unsigned>(first.code));
    }
    text.remove_prefix(first.bytes);
  }
  return out;
}

bool WriteDocument(std::string_view document) {
  return std::fwrite(document.data(), 1, document.size(), stdout) == document.size();
}

void WriteJson(std::string_view json) { WriteDocument(absl::StrCat(ToAbsl(json), "\n")); }

void WriteTable(const TextTable& table) { WriteDocument(table.Render()); }

void WriteHelp(std::string_view what, const std::vector<Flag>& flags, std::string_view exit_codes) {
  WriteDocument(absl::StrCat(ToAbsl(what), DescribeFlags(flags), ToAbsl(exit_codes)));
}

bool FlushOutput() { return std::fflush(stdout) == 0 && std::ferror(stdout) == 0; }

void Redraw(std::string_view line) {
  const std::string shown = Shown(line);
  if (isatty(STDERR_FILENO) == 1) {
    terminal::Put(Stream::kErr, absl::StrCat(ToAbsl(kToLineStart), shown, ToAbsl(kClearToLineEnd)));
  } else {
    terminal::Put(Stream::kErr, shown + "\n");
  }
}

void ClearScreen() { WriteDocument(kClearScreen); }

}  // namespace paxledger
