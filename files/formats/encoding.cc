#include "files/formats/encoding.h"

#include <unicode/uchar.h>
#include <unicode/ucnv.h>
#include <unicode/unistr.h>

#include <algorithm>
#include <array>
#include <cstdint>
#include <set>
#include <utility>
#include <vector>

#include "absl/strings/str_format.h"
#include "base/text/utf8.h"
#include "files/cells/asked_options.h"
#include "files/cells/text.h"
#include "files/cells/words.h"

namespace paxledger::files {
namespace {

using namespace std::string_view_literals;

constexpr size_t kHeadBytes = 4096;
constexpr const char* kPages[] = {"windows-1252", "windows-1250", "windows-1251", "windows-1253",
                                  "windows-1254", "windows-1257", "ISO-8859-15",  "ISO-8859-2",
                                  "cp850",        "cp437",        "cp852",        "macintosh"};

icu::LocalUConverterPointer Converter(const std::string& name) {
  UErrorCode error = U_ZERO_ERROR;
  // ICU takes other names for paths of tables.
  const bool known =
      ucnv_countAliases(name.c_str(), &error) > 0 && name.find_first_of("/,") == std::string::npos;
  icu::LocalUConverterPointer converter(known ? ucnv_open(name.c_str(), &error) : nullptr);
  if (converter.isValid())
    ucnv_setToUCallBack(converter.getAlias(), UCNV_TO_U_CALLBACK_STOP, nullptr, nullptr, nullptr, &error);
  return converter;
}

absl::StatusOr<DecodedText> Convert(const Spool& bytes, size_t from, Encoding encoding) {
  const icu::LocalUConverterPointer source = Converter(encoding.name), target = Converter("UTF-8");
  if (source.isNull())
    return AskFor("encoding", "the encoding ", Quoted(encoding.name),
                  " is unknown: set --encoding to a name such as windows-1252");
  UErrorCode error = U_ZERO_ERROR;
  ucnv_setFromUCallBack(target.getAlias(), UCNV_FROM_U_CALLBACK_STOP, nullptr, nullptr, nullptr, &error);
  Spool text = bytes.Another();
  std::array<UChar, 1024> pivot{};
  UChar *pivot_from = pivot.data(), *pivot_to = pivot.data();
  std::string out;
  int64_t line = 1;
  SpoolReader reader(bytes, from);
  for (bool last = false; !last;) {
    const std::string_view piece = reader.Take(reader.Peek().size());
    last = piece.empty();
    out.resize(8 * piece.size() + 64);
    const char* read = piece.data();
    char* written = out.data();
    ucnv_convertEx(target.getAlias(), source.getAlias(), &written, out.data() + out.size(), &read,
                   read + piece.size(), pivot.data(), &pivot_from, &pivot_to, pivot.data() + pivot.size(), 0,
                   static_cast<UBool>(last), &error);
    const std::string_view made(out.data(), written);
    line += std::ranges::count(made.substr(0, made.find('\0')), '\n');
    if (Holds(made, "\0"sv))
      return Unreadable("line ", line, " has a zero byte: the file is not a text file, or it is damaged");
    if (U_FAILURE(error))
      return Unreadable("line ", line, " has bytes that are not valid in the encoding ", encoding.name,
                        ": save the file again as UTF-8");
    text.Append(made);
  }
  return DecodedText{std::move(text), std::move(encoding)};
}

/// A code page, and whether the words that were seen can be of it.
struct Page {
  explicit Page(const char* called) : name(called) {
    const icu::LocalUConverterPointer converter = Converter(name);
    for (size_t byte = 0; byte < codes.size(); ++byte) {
      UErrorCode error = U_ZERO_ERROR;
      const auto c = static_cast<char>(byte);
      ucnv_toUChars(converter.getAlias(), &codes[byte], 1, &c, 1, &error);
    }
  }

  std::string Character(uint8_t byte) const {
    std::string text;
    return icu::UnicodeString(codes[byte]).toUTF8String(text);
  }

  bool Allows(uint8_t byte_before, uint8_t byte, uint8_t byte_behind) const {
    const auto letter = [](UChar c) {
      return (u_islower(c) || u_isupper(c)) && c < 0x500 && c != u'ƒ' && c != u'µ';
    };
    const auto among = [](UChar c, std::u16string_view signs) {
      return signs.find(c) != std::u16string_view::npos;
    };
    const UChar before = codes[byte_before], c = codes[byte], behind = codes[byte_behind];
    if (!letter(c))
      return among(c, u"\u00A0’´–—") ||
             (among(c, u"€£¥¢§°«»‘“”„…•·©®™×ºª¿¡²³½µ№") && !(letter(before) && letter(behind)));
    // Where the pages of Windows have €, £ and the blank between thousands, a letter alone is none.
    if (!letter(before) && !letter(behind)) return byte != 0x80 && byte != 0xA0 && byte != 0xA3;
    for (UChar beside : {before, behind}) {
      if (letter(beside) && (beside >= 0x370) != (c >= 0x370)) return false;
    }
    if (u_isupper(c))
      return !u_islower(before) && !(u_isupper(before) && u_islower(behind) && behind != u'ß');
    return c == u'ß' || !u_isupper(before) || !u_isupper(behind);
  }

  const char* name;
  std::array<UChar, 256> codes{};
};

/// Of the bytes above ASCII.
struct Census {
  uint64_t sequences = 0;  // of UTF-8
  uint64_t strays = 0;
  uint64_t first_stray_line = 0;
  std::set<uint8_t> bytes;
  std::vector<Page> pages;  // that are left
};

Census Count(const Spool& bytes) {
  static const std::vector<Page> kAll(std::begin(kPages), std::end(kPages));
  Census census;
  census.pages = kAll;
  SpoolReader reader(bytes);
  uint64_t line = 1;
  uint8_t before = ' ';
  size_t within = 0;  // bytes of a sequence still to come
  for (std::string_view piece = reader.Peek(8); !piece.empty(); piece = reader.Peek(8)) {
    const size_t end = piece.size() < 8 ? piece.size() : piece.size() - 4;
    for (size_t i = 0; i < end; before = static_cast<uint8_t>(piece[i++])) {
      const auto byte = static_cast<uint8_t>(piece[i]);
      line += byte == '\n';
      if (byte < 0x80) continue;
      census.bytes.insert(byte);
      const auto behind = static_cast<uint8_t>(i + 1 < piece.size() ? piece[i + 1] : ' ');
      std::erase_if(census.pages, [&](const Page& page) { return !page.Allows(before, byte, behind); });
      if (within > 0) {
        --within;
      } else if (const size_t length = Utf8Sequence(piece.substr(i)); length > 0) {
        ++census.sequences;
        within = length - 1;
      } else if (census.strays++ == 0) {
        census.first_stray_line = line;
      }
    }
    reader.Take(end);
  }
  return census;
}

std::string Declared(std::string_view head) {
  const bool xml = Trim(head).starts_with("<?xml");
  if (!xml && !Holds(head, "OFXHEADER")) return "";
  TakeUntil(&head, xml ? "encoding=" : "CHARSET:");
  TakeAll(&head, "\"' ");
  const std::string name = Folded(head.substr(0, head.find_first_of("\"' \r\n")));
  if (!IsUtf8(name) || Listed(name, "none utf-8 us-ascii")) return "";
  return name.starts_with("125") ? "windows-" + name : name.starts_with("8859") ? "iso-" + name : name;
}

/// GB18030 (which includes GBK) or Shift-JIS, if `head` has a usual word of statements in it. Empty: neither.
std::string EastAsianEncoding(std::string_view head) {
  constexpr std::pair<const char*, std::string_view> kWords[] = {
      {"GB18030", "金额 交易 时间 日期 收入 支出 余额 备注 摘要 账户 账号 订单"},
      {"Shift_JIS", "日付 金額 取引 入金 出金 残高 摘要 年月日 利用 手数料 内容 支払"}};
  for (const auto& [name, words] : kWords) {
    for (const std::string_view word : Split(words, " ")) {
      std::array<char, 16> encoded{};
      UErrorCode error = U_ZERO_ERROR;
      const int32_t size = ucnv_convert(name, "UTF-8", encoded.data(), encoded.size(), word.data(),
                                        static_cast<int32_t>(word.size()), &error);
      if (U_SUCCESS(error) && Holds(head, {encoded.data(), static_cast<size_t>(size)})) return name;
    }
  }
  return "";
}

Encoding ChoosePage(Census census, std::string_view head) {
  const bool mixed = census.sequences >= census.strays;
  if (mixed) census.pages.clear();
  const Page first = census.pages.empty() ? Page(kPages[0]) : census.pages.front();
  std::string words;
  for (char byte : head) words += first.Character(static_cast<uint8_t>(byte));
  const std::string_view of_language = PageOfLanguage(words);
  if (std::ranges::any_of(census.pages, [&](const Page& page) { return page.name == of_language; }))
    return {std::string(of_language)};
  Encoding encoding{first.name};
  for (uint8_t byte : census.bytes) {
    const auto other = std::ranges::find_if(
        census.pages, [&](const Page& page) { return page.codes[byte] != first.codes[byte]; });
    const std::string seen =
        absl::StrFormat("byte %02X is \"%s\" in %s", byte, first.Character(byte), first.name);
    if (mixed) {
      encoding.doubts[first.Character(byte)] =
          Cat("the file is UTF-8, but line ", census.first_stray_line,
              " has a different encoding: fix that line, or add --encoding");
    } else if (census.pages.empty()) {
      encoding.doubts[first.Character(byte)] = Cat(
          "the file is not UTF-8, and no common code page fits all of its text; ", seen, ": add --encoding");
    } else if (other != census.pages.end()) {
      encoding.doubts[first.Character(byte)] =
          Cat(seen, " and ", Quoted(other->Character(byte)), " in ", other->name, ": add --encoding");
    }
  }
  return encoding;
}

}  // namespace

absl::Status Encoding::Doubt(std::string_view text) const {
  for (const auto& [character, question] : doubts) {
    if (Holds(text, character)) return AskFor("encoding", question);
  }
  return absl::OkStatus();
}

absl::StatusOr<DecodedText> Decode(const Spool& bytes, std::string_view told, std::string_view usual) {
  constexpr std::pair<std::string_view, const char*> kMarks[] = {{"\xEF\xBB\xBF", "UTF-8"},
                                                                 {"\xFF\xFE\0\0"sv, "UTF-32LE"},
                                                                 {"\0\0\xFE\xFF"sv, "UTF-32BE"},
                                                                 {"\xFF\xFE", "UTF-16LE"},
                                                                 {"\xFE\xFF", "UTF-16BE"}};
  const std::string head = bytes.Read(0, kHeadBytes);
  for (const auto& [mark, name] : kMarks) {
    if (head.starts_with(mark)) return Convert(bytes, mark.size(), {name});
  }
  if (!told.empty() && Key(told) != "utf16") return Convert(bytes, 0, {std::string(told)});
  std::array<size_t, 2> zeros{};
  for (size_t i = 0; i < head.size(); ++i) zeros[i % 2] += head[i] == '\0';
  if (std::ranges::max(zeros) > head.size() / 8 + 8 * std::ranges::min(zeros))
    return Convert(bytes, 0, {zeros[0] > zeros[1] ? "UTF-16BE" : "UTF-16LE"});
  Census census = Count(bytes);
  if (census.strays == 0) return Convert(bytes, 0, {"UTF-8"});
  if (std::string declared = Declared(head); !declared.empty())
    return Convert(bytes, 0, {std::move(declared)});
  // Mostly valid UTF-8 is UTF-8 with a damaged line. Two-byte encodings form few valid sequences by chance.
  if (census.sequences < census.strays) {
    if (std::string known = usual.empty() ? EastAsianEncoding(head) : std::string(usual); !known.empty())
      return Convert(bytes, 0, {std::move(known)});
  }
  return Convert(bytes, 0, ChoosePage(std::move(census), head));
}

}  // namespace paxledger::files
