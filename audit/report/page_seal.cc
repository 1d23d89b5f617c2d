#include "audit/report/page_seal.h"

#include "absl/strings/escaping.h"
#include "base/check.h"
#include "base/digest.h"
#include "base/text/hex.h"

namespace paxledger::audit {
namespace {

std::string SignedPageText(std::string_view page_without_signature) {
  return "paxledger report page 1\n" + Sha256(page_without_signature).hex();
}

/// The digits behind the first `mark`, as a part of `page`.
std::string_view DigitsBehind(std::string_view mark, std::string_view page) {
  const size_t at = page.find(mark);
  if (at == std::string_view::npos) return {};
  page.remove_prefix(at + mark.size());
  return page.substr(0, page.find_first_not_of("0123456789abcdef"));
}

}  // namespace

std::string SealPage(std::string page, const Signer& signer) {
  const size_t at = page.find(kSignatureMark);
  Check(at != std::string::npos, "a page that is signed has a place for the signature");
  const std::string signature = absl::BytesToHexString(signer.Sign(SignedPageText(page)));
  page.insert(at + kSignatureMark.size(), signature);
  return page;
}

std::optional<PageSeal> ReadSeal(std::string_view page) {
  const std::string_view digits = DigitsBehind(kSignatureMark, page);
  if (digits.empty() || digits.size() % 2 != 0) return std::nullopt;
  std::string rest(page);
  rest.erase(static_cast<size_t>(digits.data() - page.data()), digits.size());
  return PageSeal{std::string(DigitsBehind(kReportIdMark, page)), SignedPageText(rest), FromHex(digits),
                  std::string(DigitsBehind(kKeyIdMark, page))};
}

}  // namespace paxledger::audit
