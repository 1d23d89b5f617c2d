// The metrics that `ledgerctl doctor` reads from a node: any text is diagnosed, and every finding names a fix.
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

#include "base/check.h"
#include "ops/ledgerctl/cluster/doctor_checks.h"

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  using namespace paxledger;
  const std::string text(reinterpret_cast<const char*>(data), size);
  // The prefixes lead the fuzzer to the checks that compute with labels and values.
  const std::string guided = "paxledger_certificate_expires_timestamp_seconds{" + text +
                             "\npaxledger_certificate_left_seconds" + text + "\npaxledger_tzdata_info{" +
                             text;
  for (const doctor::Finding& finding :
       doctor::Diagnose({doctor::ParseMetrics("dc1", text), doctor::ParseMetrics("dc2", guided)}))
    Check(!finding.problem.empty() && !finding.fix.empty(), "a finding has a problem and a fix");
  return 0;
}
