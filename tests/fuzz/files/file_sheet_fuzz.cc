// The rows of a workbook.
#include "tests/files/any_file.h"
#include "tests/files/markup_mutation.h"

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  paxledger::files::CheckAnyFile("xlsx", data, size);
  return 0;
}

extern "C" size_t LLVMFuzzerCustomMutator(uint8_t* data, size_t size, size_t size_max, unsigned seed) {
  return paxledger::files::MutateMarkup(data, size, size_max, seed);
}
