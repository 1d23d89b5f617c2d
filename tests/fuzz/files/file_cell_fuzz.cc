// Amounts, days, templates, mappings and stored claims.
#include "tests/files/any_file.h"

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  paxledger::files::CheckAnyCell(data, size);
  return 0;
}
