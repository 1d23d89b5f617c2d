// Short tokens and request bodies, which clients send, and the rows that keep keys: nobody gets in, and what is read can be stored.
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "absl/strings/escaping.h"
#include "api/v1/requests/access_requests.h"
#include "api/v1/requests/bodies.gen.h"
#include "base/bytes.h"
#include "base/check.h"
#include "base/limits.h"
#include "services/auth/auth.h"
#include "services/auth/door_key.h"

namespace paxledger {
namespace {

void Store(const AccessChange& change) {
  const std::string row = EncodeAccessChange(change);
  Check(row.size() <= limits::kMetadataBytesMax, "a record fits its row");
  Check(DecodeAccessChange(row) == change, "a record is read as it was written");
}

template <class... Bodies>
void ParseEach(JsonValue json) {
  const auto parse = [json](auto body) {
    std::vector<FieldError> errors;
    ParseBody(json, &errors, &body);
    Check(errors.size() <= limits::kFieldErrorsMax, "a problem names few fields");
  };
  (parse(Bodies()), ...);
}

void ReadBody(JsonValue body) {
  std::vector<FieldError> errors;
  const KeyRecord key = ParseNewKey(body, &errors);
  if (errors.empty()) Store({1, key});
  errors.clear();
  const Rotation rotation = ParseRotation(body, &errors);
  if (errors.empty())
    Store({1, Rotated({.name = "k", .proofs = {{ProofKind::kCertificateName, "a"}}}, rotation, 1)});
  errors.clear();
  TokenBlockBody block;
  ParseBody(body, &errors, &block);
  if (errors.empty())
    Store({1, TokenRefusal{*block.issuer, *block.claim, *block.value, block.until.value_or(0)}});
  ParseEach<ShortTokenBody, ApproveBody, DeclineBody, NewLedgerBody, LedgerChangeBody, EmptySandboxBody,
            ClosePeriodBody>(body);
}

void ReadAll(std::string_view input) {
  Authenticator keys = *Authenticator::Create({{"a", Sha256("a secret"), {"*"}}});
  const DoorKey door_key = DoorKey::Of("a door key of thirty-two bytes or more");
  keys.set_door_key(&door_key);
  const std::string encoded = absl::WebSafeBase64Escape(ToAbsl(input));
  Check(keys.Admit("Bearer pxl_short_" + encoded + ".seal", Scope::kDoorsRead) != Access::kGranted,
        "a token without its seal is not taken");
  if (const std::optional<Permit> permit = keys.Recall(encoded))
    Check(permit->key_name == "a", "nobody else is known");
  if (const std::optional<AccessChange> change = DecodeAccessChange(input))
    Check(DecodeAccessChange(EncodeAccessChange(*change)) == change, "a row is read again");
  JsonDocument json;
  if (json.Parse(input).ok()) ReadBody(json.root());
}

}  // namespace
}  // namespace paxledger

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  paxledger::ReadAll({reinterpret_cast<const char*>(data), size});
  return 0;
}
