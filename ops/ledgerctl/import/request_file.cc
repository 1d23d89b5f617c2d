#include "ops/ledgerctl/import/request_file.h"

#include <optional>
#include <string>
#include <utility>

#include "absl/strings/str_cat.h"
#include "files/cells/bounds.h"
#include "files/cells/text.h"

namespace paxledger {
namespace {

using std::string_view_literals::operator""sv;

constexpr std::string_view kByteOrderMark = "\xEF\xBB\xBF";

/// What the file is instead of UTF-8 text, by its first bytes. JSON begins with ASCII, so zeros give away a wide encoding without a mark.
std::string_view OtherEncoding(std::string_view start) {
  constexpr std::pair<std::string_view, std::string_view> kMarks[] = {
      {"\xFF\xFE\0\0"sv, "UTF-32"}, {"\0\0\xFE\xFF"sv, "UTF-32"},         {"\xFF\xFE", "UTF-16"},
      {"\xFE\xFF", "UTF-16"},       {"\x1F\x8B", "compressed with gzip"}, {"PK\x03\x04", "a ZIP archive"}};
  for (const auto& [mark, name] : kMarks) {
    if (start.starts_with(mark)) return name;
  }
  start = start.substr(0, 4);
  if (start.find("\0\0\0"sv) != std::string_view::npos) return "UTF-32";
  return start.find('\0') != std::string_view::npos ? "UTF-16" : "";
}

}  // namespace

absl::Status ForEachRequestLine(const files::Spool& file,
                                absl::FunctionRef<void(uint64_t, std::string_view)> each) {
  files::SpoolReader reader(file);
  if (const std::string_view other = OtherEncoding(reader.Peek(4)); !other.empty()) {
    return absl::FailedPreconditionError(
        absl::StrCat("the file is ", std::string(other), ", but --format requests needs UTF-8 text"));
  }
  uint64_t number = 0;
  bool has_lines = false;
  while (std::optional<std::string_view> line = reader.NextLine()) {
    ++number;
    if (line->size() > files::kRecordBytesMax) {
      return absl::FailedPreconditionError(absl::StrCat("line ", number, " has more than ",
                                                        files::kRecordBytesMax,
                                                        " bytes: write one request on each line"));
    }
    // Each part of a concatenated file can have a mark.
    if (line->starts_with(kByteOrderMark)) line->remove_prefix(kByteOrderMark.size());
    if (!files::IsUtf8(*line)) {
      return absl::FailedPreconditionError(absl::StrCat(
          "line ", number,
          " is not UTF-8, and may be in a code page such as Latin-1: convert the file with iconv, or export "
          "it with PGCLIENTENCODING=UTF8"));
    }
    if (line->find_first_not_of(" \t") == std::string_view::npos) continue;
    has_lines = true;
    each(number, *line);
  }
  if (!file.status().ok() || has_lines) return file.status();
  // An export that failed must not pass a check.
  return absl::FailedPreconditionError("the file has no lines");
}

}  // namespace paxledger
