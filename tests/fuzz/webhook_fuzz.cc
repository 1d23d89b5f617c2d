// Rows of webhooks and bodies about them: what is taken fits a row, and is read back as it was written.
#include <cstddef>
#include <cstdint>
#include <string_view>

#include "api/v1/requests/bodies.gen.h"
#include "api/v1/webhooks/webhook_requests.h"
#include "base/check.h"
#include "base/limits.h"

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  using namespace paxledger;
  const std::string_view text(reinterpret_cast<const char*>(data), size);
  if (const std::optional<Subscription> subscription = DecodeSubscription(text))
    Check(DecodeSubscription(EncodeRow(*subscription)) == subscription, "a subscription is read back");
  if (const std::optional<Lease> lease = DecodeLease(text))
    Check(DecodeLease(EncodeRow(*lease)) == lease, "a lease is read back");
  if (const std::optional<DeadLetter> letter = DecodeDeadLetter(text))
    Check(DecodeDeadLetter(EncodeRow(*letter)) == letter, "a dead letter is read back");
  JsonDocument body;
  if (!body.Parse(text).ok()) return 0;
  std::vector<FieldError> errors;
  Subscription made = ReadNewWebhook(body.root(), &errors);
  Check(!errors.empty() || (DecodeSubscription(EncodeRow(made)) == made &&
                            EncodeRow(made).size() <= limits::kMetadataBytesMax),
        "what may be asked for can be stored");
  ReadWebhookChange(body.root(), &made, &errors);
  SecretRotationBody rotation;
  ParseBody(body.root(), &errors, &rotation);
  ReplayBody replay;
  ParseBody(body.root(), &errors, &replay);
  return 0;
}
