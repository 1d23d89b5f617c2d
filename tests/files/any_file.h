#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

namespace paxledger::files {

/// A workbook with these rows. Shared string 0 is "date"; style 1 is a day, 2 has five digits.
std::string WorkbookOf(std::string_view rows, std::string_view properties = "");

/// What holds whatever the bytes are: texts and messages are UTF-8, places are in the file, and a text gives the same rows in UTF-16 and
/// wherever it is cut into pieces. PAXLEDGER_PLANTED names a fault to be found (tests/README.md).
void CheckAnyFile(std::string_view format, const uint8_t* data, size_t size);
/// The same of a cell, a template, a mapping and stored claims.
void CheckAnyCell(const uint8_t* data, size_t size);

}  // namespace paxledger::files
