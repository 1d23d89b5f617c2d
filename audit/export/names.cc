#include "audit/export/names.h"

#include <algorithm>

#include "absl/strings/ascii.h"
#include "absl/strings/str_cat.h"
#include "absl/time/time.h"
#include "base/bytes.h"
#include "base/text/characters.h"
#include "base/text/decimal.h"

namespace paxledger::audit {

namespace {

bool IsDigit(char c) { return c >= '0' && c <= '9'; }
bool IsLower(char c) { return c >= 'a' && c <= 'z'; }
bool IsLetter(char c) { return IsLower(c) || (c >= 'A' && c <= 'Z'); }

void AppendCode(char prefix, char c, std::string* out) {
  constexpr std::string_view kDigits = "0123456789ABCDEF";
  const auto byte = static_cast<uint8_t>(c);
  out->push_back(prefix);
  out->push_back(kDigits[byte >> 4]);
  out->push_back(kDigits[byte & 15]);
}

/// A ledger or an account, as a part of a name for beancount.
void AppendPart(std::string_view part, std::string* out) {
  if (!part.empty() && IsLower(part.front())) {
    out->push_back(absl::ascii_toupper(static_cast<unsigned char>(part.front())));
    part.remove_prefix(1);
  } else if (part.empty() || !IsDigit(part.front())) {
    out->append("X-0");
  }
  for (const char c : part) {
    if (IsLetter(c) || IsDigit(c)) {
      out->push_back(c);
    } else if (c == ':') {
      out->append("--");
    } else {
      AppendCode('-', c, out);
    }
  }
}

/// In capitals, and with a hexadecimal mask of the letters that were small, so that no two codes share a name.
std::string BeancountToken(std::string_view code) {
  uint32_t small = 0;
  for (size_t i = 0; i < code.size(); ++i) small |= IsLower(code[i]) ? 1U << i : 0;
  return absl::AsciiStrToUpper(
      absl::StrCat(IsDigit(code.front()) ? "X-" : "", ToAbsl(code), "-", absl::Hex(small)));
}

std::string BeancountAccount(AccountName account) {
  constexpr std::string_view kRoots[] = {
      "Liabilities:", "Assets:",   "Liabilities:",         "Equity:",
      "Income:",      "Expenses:", "Equity:Unclassified:", "Equity:Other-Ledgers:"};
  std::string out(kRoots[static_cast<size_t>(account.type)]);
  AppendPart(account.ledger, &out);
  out.push_back(':');
  AppendPart(account.id, &out);
  return out;
}

}  // namespace

std::string JournalAccount(JournalFormat format, AccountName account) {
  if (format == JournalFormat::kBeancount) return BeancountAccount(account);
  std::string out(account.ledger);
  std::replace(out.begin(), out.end(), ':', '~');
  out.push_back(':');
  for (const char c : account.id) {
    if (c == ':' && out.back() == ':') out.push_back('~');
    out.push_back(c);
  }
  if (out.back() == ':') out.push_back('~');
  constexpr std::string_view kRoots[] = {
      "", "assets:", "liabilities:", "equity:", "revenues:", "expenses:", "unclassified:", "other-ledgers:"};
  return out.insert(0, kRoots[static_cast<size_t>(account.type)]);
}

std::string JournalCommodity(JournalFormat format, std::string_view asset) {
  const std::string_view code = asset.substr(0, asset.find('/'));
  if (format == JournalFormat::kBeancount) {
    const bool taken = code.size() == 1 || code == "TRUE" || code == "FALSE" || code == "NULL";
    return HasPlainCode(code) ? absl::StrCat(ToAbsl(code), taken ? ".X" : "") : BeancountToken(code);
  }
  if (HasPlainCode(code) && std::ranges::all_of(code, IsLetter)) return std::string(code);
  const bool is_time_unit = code == "h" || code == "m" || code == "s";  // ledger converts between them
  return absl::StrCat("\"", ToAbsl(code), is_time_unit ? "-" : "", "\"");
}

std::string JournalText(JournalFormat format, std::string_view text) {
  // A comma ends a tag's value for hledger, a semicolon begins a comment, and ledger looks for dates in brackets.
  const std::string_view misread = format == JournalFormat::kBeancount ? "%\"\\" : "%,;[";
  std::string out;
  while (!text.empty()) {
    const Character first = FirstCharacter(text);
    const std::string_view bytes = text.substr(0, first.bytes);
    if (IsActing(first.code) || first.code == kMalformed ||
        misread.find(text.front()) != std::string_view::npos) {
      for (const char c : bytes) AppendCode('%', c, &out);
    } else {
      out.append(bytes);
    }
    text.remove_prefix(first.bytes);
  }
  return out;
}

std::string DateOf(int64_t unix_us) {
  return absl::FormatTime("%Y-%m-%d", absl::FromUnixMicros(unix_us), absl::UTCTimeZone());
}

std::string DateOfDay(int32_t day) {
  return absl::FormatTime("%E4Y-%m-%d", absl::UnixEpoch() + absl::Hours(24) * day, absl::UTCTimeZone());
}

}  // namespace paxledger::audit
