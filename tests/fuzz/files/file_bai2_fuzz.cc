// BAI2.
#include "tests/files/any_file.h"

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  paxledger::files::CheckAnyFile("bai2", data, size);
  return 0;
}
