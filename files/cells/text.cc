#include "files/cells/text.h"

#include <unicode/bytestream.h>
#include <unicode/normalizer2.h>
#include <unicode/uchar.h>

#include <cstdint>
#include <numeric>

#include "absl/strings/ascii.h"
#include "absl/strings/str_join.h"
#include "base/check.h"
#include "base/text/characters.h"

namespace paxledger::files {
namespace {

bool IsAscii(std::string_view text) {
  return std::ranges::all_of(text, [](unsigned char c) { return c < 0x80; });
}

bool IsVisibleAscii(char c) { return c > ' ' && c < 0x7F; }

bool Continues(char c) { return (static_cast<uint8_t>(c) & 0xC0) == 0x80; }

std::string Normalized(std::string_view text, const icu::Normalizer2* (*form)(UErrorCode&)) {
  if (IsAscii(text)) return std::string(text);
  UErrorCode error = U_ZERO_ERROR;
  const icu::Normalizer2* normalizer = form(error);
  Check(normalizer != nullptr, "ICU has its tables");
  std::string out;
  icu::StringByteSink<std::string> sink(&out);
  normalizer->normalizeUTF8(0, {text.data(), static_cast<int32_t>(text.size())}, sink, nullptr, error);
  return out;
}

template <class Each>
void ForCharacters(std::string_view text, Each each) {
  while (!text.empty()) {
    const Character first = FirstCharacter(text);
    each(first.code, TakeBytes(&text, first.bytes));
  }
}

}  // namespace

bool IsUtf8(std::string_view text) {
  bool sound = true;
  if (!IsAscii(text))
    ForCharacters(text, [&](char32_t code, std::string_view) { sound = sound && code != kMalformed; });
  return sound;
}

std::optional<int> SmallNumber(std::string_view text) {
  if (text.empty() || text.size() > 9 || !std::ranges::all_of(text, IsDigit)) return std::nullopt;
  return std::accumulate(text.begin(), text.end(), 0, [](int sum, char c) { return sum * 10 + (c - '0'); });
}

bool Take(std::string_view* text, std::string_view prefix) {
  if (!text->starts_with(prefix)) return false;
  text->remove_prefix(prefix.size());
  return true;
}

std::string_view TakeBytes(std::string_view* text, size_t bytes) {
  const std::string_view taken = text->substr(0, bytes);
  text->remove_prefix(taken.size());
  return taken;
}

std::string_view TakeAll(std::string_view* text, std::string_view characters) {
  return TakeBytes(text, text->find_first_not_of(characters));
}

std::string_view TakeUntil(std::string_view* text, std::string_view separator) {
  const std::string_view taken = TakeBytes(text, text->find(separator));
  Take(text, separator);
  return taken;
}

std::vector<std::string_view> Split(std::string_view text, std::string_view separator) {
  std::vector<std::string_view> parts;
  while (!text.empty()) parts.push_back(TakeUntil(&text, separator));
  return parts;
}

bool Listed(std::string_view word, std::string_view words) {
  if (word.empty() || Holds(word, " ")) return false;
  for (size_t at = words.find(word); at != std::string_view::npos; at = words.find(word, at + 1)) {
    const size_t end = at + word.size();
    if ((at == 0 || words[at - 1] == ' ') && (end == words.size() || words[end] == ' ')) return true;
  }
  return false;
}

void AddText(std::string* text, std::string_view more) {
  if (!text->empty() && !more.empty()) text->push_back(' ');
  text->append(more);
}

std::string_view Trim(std::string_view text) {
  if (text.empty() || (IsVisibleAscii(text.front()) && IsVisibleAscii(text.back()))) return text;
  while (!text.empty() && IsBlank(FirstCharacter(text).code)) text.remove_prefix(FirstCharacter(text).bytes);
  while (!text.empty()) {
    size_t last = text.size() - 1;
    while (last > 0 && Continues(text[last])) --last;
    if (!IsBlank(FirstCharacter(text.substr(last)).code)) break;
    text = text.substr(0, last);
  }
  return text;
}

std::string Clipped(std::string_view text, size_t bytes) {
  if (text.size() <= bytes) return std::string(text);
  while (bytes > 0 && Continues(text[bytes])) --bytes;
  return Cat(text.substr(0, bytes), "…");
}

std::string Quoted(std::string_view text) { return Cat("\"", Clipped(text, 80), "\""); }

std::string Tidy(std::string_view text) {
  text = Trim(text);
  if (std::ranges::all_of(text, [](char c) { return c == ' ' || IsVisibleAscii(c); }) && !Holds(text, "  "))
    return std::string(text);
  std::string out;
  ForCharacters(Normalized(text, icu::Normalizer2::getNFCInstance),
                [&](char32_t code, std::string_view bytes) {
                  if (IsVisibleAscii(bytes.front()) || !u_isUWhiteSpace(static_cast<UChar32>(code))) {
                    out.append(bytes);
                  } else if (!out.ends_with(' ')) {
                    out.push_back(' ');
                  }
                });
  return out;
}

std::string Folded(std::string_view text) {
  std::string out = Normalized(text, icu::Normalizer2::getNFKCCasefoldInstance);
  absl::AsciiStrToLower(&out);
  return out;
}

std::string WithoutAccents(std::string_view text) {
  if (IsAscii(text)) return std::string(text);
  std::string out;
  ForCharacters(Normalized(text, icu::Normalizer2::getNFDInstance),
                [&](char32_t code, std::string_view bytes) {
                  if (code < 0x300 || code > 0x36F)
                    out.append(code == U'ł' ? "l" : code == U'ø' ? "o" : bytes);
                });
  return out;
}

std::vector<std::string> Pieces(std::string_view text) {
  std::vector<std::string> pieces;
  bool within = false;
  ForCharacters(Folded(text), [&](char32_t code, std::string_view bytes) {
    const bool belongs =
        code < 0x80
            ? absl::ascii_isalnum(static_cast<unsigned char>(code))
            : (U_GET_GC_MASK(static_cast<UChar32>(code)) & (U_GC_L_MASK | U_GC_M_MASK | U_GC_ND_MASK)) != 0;
    if (belongs) (within ? pieces.back() : pieces.emplace_back()).append(bytes);
    within = belongs;
  });
  return pieces;
}

std::string Key(std::string_view text) {
  if (!IsAscii(text)) return WithoutAccents(absl::StrJoin(Pieces(text), ""));
  std::string key;
  for (const char c : text) {
    const auto byte = static_cast<unsigned char>(c);
    if (absl::ascii_isalnum(byte)) key.push_back(absl::ascii_tolower(byte));
  }
  return key;
}

}  // namespace paxledger::files
