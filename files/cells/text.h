#pragma once

#include <algorithm>
#include <optional>
#include <string>
#include <string_view>
#include <type_traits>
#include <vector>

#include "absl/status/status.h"
#include "absl/strings/str_cat.h"
#include "base/bytes.h"

/// Text in UTF-8, as people write it.
namespace paxledger::files {

/// absl::StrCat, for std::string_view too.
template <class... Parts>
std::string Cat(const Parts&... parts) {
  const auto taken = []<class Part>(const Part& part) {
    if constexpr (std::is_convertible_v<const Part&, std::string_view>) {
      return ToAbsl(part);
    } else {
      return part;
    }
  };
  return absl::StrCat(taken(parts)...);
}

/// What an option answers: kInvalidArgument.
template <class... Parts>
absl::Status Question(const Parts&... parts) {
  return absl::InvalidArgumentError(Cat(parts...));
}
/// What only another file mends: kFailedPrecondition.
template <class... Parts>
absl::Status Unreadable(const Parts&... parts) {
  return absl::FailedPreconditionError(Cat(parts...));
}

inline constexpr std::string_view kDigits = "0123456789";
inline bool IsDigit(char c) { return c >= '0' && c <= '9'; }
inline bool Holds(std::string_view text, std::string_view part) {
  return text.find(part) != std::string_view::npos;
}
inline bool HasDigit(std::string_view text) { return std::ranges::any_of(text, IsDigit); }
bool IsUtf8(std::string_view text);
/// Of 1 to 9 digits, and nothing else.
std::optional<int> SmallNumber(std::string_view text);

// These take from the beginning of `text`.
bool Take(std::string_view* text, std::string_view prefix);
std::string_view TakeBytes(std::string_view* text, size_t bytes);
std::string_view TakeAll(std::string_view* text, std::string_view characters);
/// The separator is dropped.
std::string_view TakeUntil(std::string_view* text, std::string_view separator);

std::vector<std::string_view> Split(std::string_view text, std::string_view separator);
/// Whether `word` is among `words`, which have a blank between them.
bool Listed(std::string_view word, std::string_view words);
/// With a blank between.
void AddText(std::string* text, std::string_view more);

/// Without blanks of any kind around it.
std::string_view Trim(std::string_view text);
/// Up to so many bytes and "…"; no character is cut.
std::string Clipped(std::string_view text, size_t bytes);
/// For a message.
std::string Quoted(std::string_view text);
/// NFC, with single blanks.
std::string Tidy(std::string_view text);
/// NFKC without case.
std::string Folded(std::string_view text);
std::string WithoutAccents(std::string_view text);
/// Its runs of letters and digits, folded.
std::vector<std::string> Pieces(std::string_view text);
/// As words are looked up: "Date d'opération" is "datedoperation".
std::string Key(std::string_view text);

}  // namespace paxledger::files
