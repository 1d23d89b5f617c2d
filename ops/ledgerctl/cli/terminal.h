#pragma once

#include <concepts>
#include <cstdint>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>
#include <vector>

#include "absl/strings/str_format.h"
#include "absl/strings/string_view.h"
#include "base/bytes.h"
#include "base/text/arguments.h"
#include "ops/ledgerctl/cli/table.h"

/// All that the tools write goes through here, so that nothing that others wrote (references, ids, error texts) moves the cursor or forges
/// a line: tests/unit/ops/tools_output_test.py sees to it. What is for programs, as JSON, is written as it is.
namespace paxledger {

/// As one line in which everything is seen: a line end is `\n`, an escape `\u001b`, a byte that is no UTF-8 `\x9b`.
std::string Shown(std::string_view text);

enum class Stream : uint8_t { kOut, kErr };

/// Bytes as they are: JSON, files, and what Table or DescribeFlags made. False: they cannot be written.
bool WriteDocument(std::string_view document);
/// With a line end.
void WriteJson(std::string_view json);
void WriteTable(const TextTable& table);
void WriteHelp(std::string_view what, const std::vector<Flag>& flags, std::string_view exit_codes);
/// False: not all of it could be written.
bool FlushOutput();
/// In the place of the line that was drawn last, on standard error where that is a terminal; else as a line of its own.
void Redraw(std::string_view line);
void ClearScreen();

namespace terminal {
void Put(Stream stream, std::string_view text);
template <class T>
  requires std::convertible_to<const T&, std::string_view>
std::string Argument(const T& text) {
  return Shown(text);
}
template <class T>
  requires(std::same_as<T, absl::string_view> && !std::convertible_to<const T&, std::string_view>)
std::string Argument(const T& text) {
  return Shown(ToStd(text));
}
template <class T>
  requires std::is_arithmetic_v<T>
T Argument(T number) {
  return number;
}
template <class T>
using Argued = decltype(Argument(std::declval<const T&>()));
}  // namespace terminal

/// A text for people. The format is ours and may have several lines; each argument is Shown.
template <class... Args>
void Say(const absl::FormatSpec<terminal::Argued<Args>...>& format, const Args&... args) {
  terminal::Put(Stream::kOut, absl::StrFormat(format, terminal::Argument(args)...));
}
/// The same on standard error.
template <class... Args>
void Complain(const absl::FormatSpec<terminal::Argued<Args>...>& format, const Args&... args) {
  terminal::Put(Stream::kErr, absl::StrFormat(format, terminal::Argument(args)...));
}

}  // namespace paxledger
