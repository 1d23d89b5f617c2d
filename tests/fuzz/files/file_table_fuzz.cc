// CSV, and whatever else the content says it is.
#include "tests/files/any_file.h"

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  paxledger::files::CheckAnyFile("", data, size);
  return 0;
}
