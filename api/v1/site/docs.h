#pragma once

#include <string_view>

/// What api/reference_page.py makes of the contract when the program is built.
namespace paxledger {

std::string_view ReferencePage();
/// Its Content-Security-Policy: its own style, by hash, and nothing else.
std::string_view ReferencePagePolicy();

}  // namespace paxledger
