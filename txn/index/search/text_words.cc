#include "txn/index/search/text_words.h"

#include <unicode/normalizer2.h>
#include <unicode/uchar.h>
#include <unicode/unistr.h>

#include <algorithm>
#include <utility>

#include "absl/strings/ascii.h"
#include "absl/strings/str_replace.h"
#include "base/check.h"
#include "base/text/utf8.h"

namespace paxledger {
namespace {

// --- before level 7 -------------------------------------------------------------------------------------------------

constexpr size_t kWordBytesMax = 32;

/// Of the Latin, Greek and Cyrillic letters that take two bytes.
uint32_t Small(uint32_t point) {
  const auto within = [point](uint32_t first, uint32_t last) { return point >= first && point <= last; };
  if (within(0xC0, 0xDE) || within(0x391, 0x3AB) || within(0x410, 0x42F)) return point + 0x20;
  if (within(0x400, 0x40F)) return point + 0x50;
  if (within(0x100, 0x137) || within(0x14A, 0x177)) return point | 1;
  if (within(0x139, 0x148) || within(0x179, 0x17E)) return point + (point & 1);
  return point == 0x3C2 ? 0x3C3 : point;
}

/// False: it stands between words.
bool AppendLetter(std::string_view letter, std::string* word) {
  const auto first = static_cast<unsigned char>(letter.front());
  if (letter.size() == 1) {
    if (absl::ascii_isalnum(first)) word->push_back(absl::ascii_tolower(first));
    return absl::ascii_isalnum(first);
  }
  if (letter.size() > 2) {
    const bool punctuation = letter.starts_with("\xE2\x80") || letter.starts_with("\xE3\x80");
    if (!punctuation) word->append(letter);
    return !punctuation;
  }
  const uint32_t point = (first & 0x1FU) << 6 | (static_cast<unsigned char>(letter[1]) & 0x3FU);
  if (point < 0xC0 || point == 0xD7 || point == 0xF7) return false;
  const uint32_t small = Small(point);
  word->append({static_cast<char>(0xC0 | small >> 6), static_cast<char>(0x80 | (small & 0x3F))});
  return true;
}

std::vector<std::string> ShortWords(std::string_view text) {
  std::vector<std::string> words(1);
  while (!text.empty()) {
    const size_t bytes = std::max<size_t>(Utf8Sequence(text), 1);
    if (!AppendLetter(text.substr(0, bytes), &words.back()) && !words.back().empty()) words.emplace_back();
    words.back().resize(std::min(words.back().size(), kWordBytesMax));
    text.remove_prefix(bytes);
  }
  if (words.back().empty()) words.pop_back();
  return words;
}

// --- from level 7 on ------------------------------------------------------------------------------------------------

std::string Folded(const icu::UnicodeString& word) {
  UErrorCode error = U_ZERO_ERROR;
  const icu::Normalizer2* folding = icu::Normalizer2::getNFKCCasefoldInstance(error);
  Check(folding != nullptr, "ICU has its data for case folding");
  std::string folded;
  folding->normalize(word, error).toUTF8String(folded);
  // Folding knows no language: it makes "İ" an i with a second dot, and leaves "ı" apart from "I".
  return absl::StrReplaceAll(folded, {{"i\u0307", "i"}, {"\u0131", "i"}});
}

/// It gives the same words as ICU, much faster.
std::vector<std::string> AsciiWords(std::string_view text) {
  std::vector<std::string> words;
  words.reserve(4);
  bool in_word = false;
  for (const char letter : text) {
    const bool was_in_word = std::exchange(in_word, absl::ascii_isalnum(static_cast<unsigned char>(letter)));
    if (in_word)
      (was_in_word ? words.back() : words.emplace_back())
          .push_back(absl::ascii_tolower(static_cast<unsigned char>(letter)));
  }
  return words;
}

std::vector<std::string> UnicodeWords(std::string_view text) {
  if (std::ranges::all_of(text, [](char letter) { return static_cast<unsigned char>(letter) < 0x80; }))
    return AsciiWords(text);
  const icu::UnicodeString all =
      icu::UnicodeString::fromUTF8({text.data(), static_cast<int32_t>(text.size())});
  const auto in_word = [&all](int32_t at) {
    return (U_GET_GC_MASK(all.char32At(at)) & (U_GC_L_MASK | U_GC_N_MASK | U_GC_M_MASK)) != 0;
  };
  std::vector<std::string> words;
  for (int32_t begin = 0; begin < all.length();) {
    int32_t end = begin;
    while (end < all.length() && in_word(end)) ++end;
    if (std::string word = Folded(all.tempSubStringBetween(begin, end)); !word.empty())
      words.push_back(std::move(word));
    begin = end + 1;
  }
  return words;
}

}  // namespace

std::vector<std::string> WordsOfText(std::string_view text, uint32_t level) {
  return IsActive(Feature::kStrictOrder, level) ? UnicodeWords(text) : ShortWords(text);
}

}  // namespace paxledger
