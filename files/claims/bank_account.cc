#include "files/claims/bank_account.h"

#include <algorithm>
#include <string>

#include "base/bytes.h"
#include "base/digest.h"
#include "files/cells/currency.h"
#include "files/cells/text.h"

namespace paxledger::files {
namespace {

constexpr size_t kWithBankCodeBytesMin = 12;
constexpr size_t kUnpaddedBytesMin = 6;  // a shorter number ends another by chance, unless zeros pad it
constexpr size_t kIbanBytesMax = 34;
constexpr size_t kSuffixBytesMax = 4;  // of a sub-account, or of a bank code that is written last

std::string_view WithoutCurrency(std::string_view account) {
  const size_t code = account.size() - std::min<size_t>(3, account.size());
  const bool has_code = code > 0 && account.find_last_of(kDigits) < code && IsCurrency(account.substr(code));
  return has_code ? account.substr(0, account.find_last_not_of("/ -", code - 1) + 1) : account;
}

}  // namespace

AccountFingerprint AccountFingerprint::Of(std::string_view account, std::string_view key) {
  const auto hash = [key](std::string_view number) {
    TakeAll(&number, "0");
    return ReadBigEndian64(Sha256(Cat(key, "\n", number)).view());
  };
  account = WithoutCurrency(Trim(account));
  const std::string whole = Key(account);
  const std::string last_part = Key(account.substr(account.rfind('/') + 1));
  AccountFingerprint made{hash(last_part.size() > kSuffixBytesMax ? last_part : whole)};
  made.endings.push_back(made.number);
  if (whole.size() < kWithBankCodeBytesMin || whole.size() > kIbanBytesMax) return made;
  for (size_t start = 0; start < whole.size(); ++start) {
    const bool is_padded = start >= 2 && whole.compare(start - 2, 2, "00") == 0;
    if (whole[start] != '0' && (is_padded || whole.size() - start >= kUnpaddedBytesMin))
      made.endings.push_back(hash(std::string_view(whole).substr(start)));
  }
  return made;
}

bool IsSameAccount(const AccountFingerprint& one, const AccountFingerprint& other) {
  return std::ranges::count(one.endings, other.number) + std::ranges::count(other.endings, one.number) > 0;
}

bool IsSameAccount(std::string_view one, std::string_view other) {
  return IsSameAccount(AccountFingerprint::Of(one), AccountFingerprint::Of(other));
}

}  // namespace paxledger::files
