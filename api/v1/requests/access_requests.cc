#include "api/v1/requests/access_requests.h"

#include <algorithm>

#include "api/v1/requests/bodies.gen.h"
#include "services/auth/key_forms.h"

namespace paxledger {

namespace {

constexpr int64_t kSecondUs = 1'000'000;
constexpr int64_t kOverlapUs = 86'400 * kSecondUs;

}  // namespace

KeyRecord ParseNewKey(JsonValue body, std::vector<FieldError>* errors) {
  NewKeyBody given;
  ParseBody(body, errors, &given);
  KeyRecord key{.name = given.name.value_or(""),
                .scopes = given.scopes.value_or(std::vector<std::string>()),
                .test = given.test.value_or(false),
                .expires_us = given.expires_at.value_or(0),
                .quota = {static_cast<uint32_t>(given.rate.value_or(0)),
                          static_cast<uint32_t>(given.burst.value_or(0))},
                .proofs = {given.proof.value_or(KeyProof())}};
  key.person = given.person.value_or(key.name);
  const std::vector<std::string> sandboxes{std::string(kLedgersOfTests)};
  key.ledgers = given.ledgers.value_or(key.test ? sandboxes : std::vector<std::string>());
  BodyFields fields(errors);
  if (!given.proof.has_value()) fields.Missing("sha256");
  if (given.burst.has_value() && !given.rate.has_value()) fields.Missing("rate");
  if (key.test && !LedgersInclude(sandboxes, key.ledgers))
    fields.Wrong("ledgers", "must begin with sandbox- for a test key");
  return key;
}

Rotation ParseRotation(JsonValue body, std::vector<FieldError>* errors) {
  KeyRotationBody given;
  ParseBody(body, errors, &given);
  if (!given.proof.has_value()) BodyFields(errors).Missing("sha256");
  Rotation rotation{given.proof.value_or(KeyProof()), std::nullopt, given.expires_at};
  if (given.overlap_seconds.has_value())
    rotation.overlap_us = kSecondUs * static_cast<int64_t>(*given.overlap_seconds);
  return rotation;
}

KeyRecord Rotated(KeyRecord key, const Rotation& rotation, int64_t now_us) {
  KeyProof newest = key.proofs.front();
  if (newest.kind != rotation.proof.kind || newest.value != rotation.proof.value) {
    // A later end of the key is for the new proof alone.
    newest.ends_us = now_us + rotation.overlap_us.value_or(kOverlapUs);
    if (key.expires_us != 0) newest.ends_us = std::min(newest.ends_us, key.expires_us);
    key.proofs = {KeyProof{rotation.proof.kind, rotation.proof.value, newest.number + 1, now_us}, newest};
  } else if (key.proofs.size() > 1 && rotation.overlap_us.has_value()) {
    key.proofs.back().ends_us = std::min(key.proofs.back().ends_us, newest.made_at_us + *rotation.overlap_us);
  }
  key.expires_us = rotation.expires_us.value_or(key.expires_us);
  return key;
}

}  // namespace paxledger
