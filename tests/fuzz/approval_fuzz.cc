// What four eyes read, from clients and from rows: any bytes are read without harm, and what was read is written so that it reads the same.
#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "base/check.h"
#include "base/json/json_document.h"
#include "base/limits.h"
#include "services/approvals/approval.h"
#include "services/approvals/four_eyes.h"
#include "services/approvals/visible_body.h"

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
  const Permit tenant{.principal =
                          std::make_shared<const Principal>(Principal{.name = "t", .ledgers = {"a"}})};
  for (const auto& [ledger, pattern] :
       {std::pair("", "/v1/access/keys"), std::pair("hub", "/v1/ledgers/{ledger}/transfers"),
        std::pair("hub", "/v1/ledgers/{ledger}/transactions")}) {
    WaitingRequest request;
    request.ledger = ledger;
    request.pattern = pattern;
    request.body = input;
    const VisibleBody visible = VisibleBodyOf(request, tenant);
    Check(JsonDocument().ParseRecord(visible.json).ok(), "what a reader sees of a body is JSON");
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
