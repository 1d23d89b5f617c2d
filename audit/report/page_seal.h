#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "audit/proof/signer.h"

/// The signature that stands in a report's page, and covers every other byte of it.
/// Format:  docs/reference/proof-formats.md#checking-a-report
namespace paxledger::audit {

/// The signature stands in hexadecimal between this and the next `<`. No text of a journal can look so, since its `<` are escaped.
inline constexpr std::string_view kSignatureMark = "<code id=\"signature\">";
/// And so does the id of the report.
inline constexpr std::string_view kReportIdMark = "<code id=\"report\">";
/// And the id of the signing key.
inline constexpr std::string_view kKeyIdMark = "<code id=\"key\">";

/// `page` has both marks, and nothing behind that of the signature.
std::string SealPage(std::string page, const Signer& signer);

/// What a page says of itself; none of it is checked.
struct PageSeal {
  std::string report_id;
  std::string signed_text;
  std::string signature;  // as bytes
  std::string key_id{};   // empty in pages of earlier releases
};
/// nullopt: the page has no signature.
std::optional<PageSeal> ReadSeal(std::string_view page);

}  // namespace paxledger::audit
