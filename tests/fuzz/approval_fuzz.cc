// What four eyes read, from clients and from rows: any bytes are read without harm, and what was read is written so that it reads the same.
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "base/check.h"
#include "base/limits.h"
#include "services/approvals/approval.h"
#include "services/approvals/four_eyes.h"

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  using namespace paxledger;
  const std::string_view input(reinterpret_cast<const char*>(data), size);
  if (const std::optional<FourEyes> rules = DecodeFourEyes(input)) {
    const std::string json = EncodeFourEyes(*rules);
    Check(json.size() <= limits::kMetadataBytesMax && DecodeFourEyes(json) == rules,
          "rules fit a row, and read the same");
  }
  if (const std::optional<WaitingRequest> request = WaitingRequest::Decode(input)) {
    const std::optional<WaitingRequest> again = WaitingRequest::Decode(request->Encode());
    Check(again.has_value() && again->Meaning() == request->Meaning(), "a request keeps its digest");
  }
  if (const std::optional<Approval> approval = Approval::Decode(input)) {
    const std::optional<Approval> again = Approval::Decode(approval->Encode());
    Check(again.has_value() && again->status == approval->status && again->at_version == approval->at_version,
          "an approval reads the same");
  }
  if (std::optional<SmallRefunds> refunds = SmallRefunds::Decode(input)) {
    refunds->Add("one more", 1, kTransferAmountMax);
    Check(SmallRefunds::Decode(refunds->Encode()).has_value(), "a sum of refunds stays an amount");
  }
  return 0;
}
