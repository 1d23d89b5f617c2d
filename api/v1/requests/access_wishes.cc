#include "api/v1/requests/access_wishes.h"

#include <algorithm>
#include <utility>

#include "absl/functional/function_ref.h"
#include "absl/strings/str_cat.h"
#include "api/v1/requests/body_fields.h"
#include "base/text/fields.h"
#include "cluster/limits.h"
#include "services/auth/key_forms.h"

namespace paxledger {

namespace {

constexpr int64_t kSecondUs = 1'000'000;
constexpr int64_t kOverlapUs = 86'400 * kSecondUs;
constexpr int64_t kOverlapSecondsMax = int64_t{30} * 86'400;
constexpr int64_t kShortTokenSecondsMax = 900;
constexpr int64_t kRateMax = 1'000'000'000;
constexpr size_t kScopesMax = 32;
constexpr size_t kLedgersMax = 16;

/// The members of a body, with the kinds of values that these requests have.
class WishFields : public BodyFields {
 public:
  explicit WishFields(std::vector<FieldError>* errors) : BodyFields(&kTop, errors) {}

  /// `read` gives false for a name that it does not know.
  void ForEach(JsonValue body, absl::FunctionRef<bool(std::string_view name, JsonValue value)> read) {
    if (!body.is_object()) return NotAnObject(kTop, errors());
    for (auto at = body.begin(); at != body.end(); ++at) {
      const std::string_view name = (*at).text();
      if (!read(name, *++at)) Unknown(name);
    }
  }
  /// Where nothing else is wrong.
  void Missing(std::string_view name) {
    if (errors()->empty()) Wrong(name, "is missing");
  }

  int64_t Integer(std::string_view name, JsonValue value, int64_t least, int64_t most) {
    const std::optional<uint64_t> number = value.is_number() ? ParseUint64(value.raw()) : std::nullopt;
    if (number.has_value() && std::cmp_greater_equal(*number, least) && std::cmp_less_equal(*number, most))
      return static_cast<int64_t>(*number);
    Wrong(name, absl::StrCat("must be an integer from ", least, " to ", most));
    return least;
  }
  /// 0: null.
  int64_t End(std::string_view name, JsonValue value) {
    if (value.kind() == JsonKind::kNull) return 0;
    const int64_t at_us = value.is_string() ? ParseTime(value.text()).value_or(0) : 0;
    if (at_us <= 0) Wrong(name, "must be null or a time after 1970, such as 2027-01-31T00:00:00Z");
    return at_us;
  }
  std::string Line(std::string_view name, JsonValue value) {
    const std::string_view text = value.is_string() ? value.text() : "";
    const bool has_control = std::ranges::any_of(text, [](unsigned char c) { return c < 0x20 || c == 0x7F; });
    if (text.empty() || text.size() > limits::kRemarkBytesMax || has_control)
      Wrong(name, "must be 1 to 255 bytes without control characters");
    return std::string(text);
  }
  std::vector<std::string> Rights(JsonValue value) {
    std::vector<std::string> names = Texts("scopes", value, kScopesMax);
    if (!ReadRights(names).ok())
      Wrong("scopes",
            "must be scopes such as accounts:read, or the roles reader, payer, opener, corrector, auditor, "
            "operator, admin");
    return names;
  }
  /// Empty: all.
  std::vector<std::string> Ledgers(JsonValue value) {
    std::vector<std::string> patterns = Texts("ledgers", value, kLedgersMax);
    if (!std::ranges::all_of(patterns, IsLedgerPattern))
      Wrong("ledgers", "must be ledger names, name prefixes such as shop-*, or *");
    if (LedgersCover(patterns, "*")) patterns.clear();
    return patterns;
  }
  /// False: that member is no proof.
  bool Proof(std::string_view name, JsonValue value, KeyProof* out) {
    const std::optional<ProofKind> kind = ProofKindNamed(name);
    if (!kind.has_value()) return false;
    if (!out->value.empty())
      Wrong(name,
            "cannot be given together with another credential: a key has one secret or one certificate");
    *out = {*kind, std::string(value.is_string() ? value.text() : "")};
    if (!out->IsWellFormed())
      Wrong(name, *kind == ProofKind::kCertificateName ? "must be 1 to 255 ASCII characters, without spaces"
                                                       : "must be 64 hexadecimal digits in lower case");
    return true;
  }

 private:
  static constexpr BodyPath kTop{};

  /// Sorted, and each once.
  std::vector<std::string> Texts(std::string_view name, JsonValue value, size_t count_max) {
    std::vector<std::string> texts;
    bool fits = value.is_array() && value.begin() != value.end();
    for (auto at = value.begin(); fits && at != value.end(); ++at) {
      fits = (*at).is_string() && texts.size() < count_max;
      if (fits) texts.emplace_back((*at).text());
    }
    if (!fits) Wrong(name, absl::StrCat("must be a list of 1 to ", count_max, " strings"));
    std::sort(texts.begin(), texts.end());
    texts.erase(std::unique(texts.begin(), texts.end()), texts.end());
    return texts;
  }
};

}  // namespace

KeyRecord ParseNewKey(JsonValue body, std::vector<FieldError>* errors) {
  WishFields fields(errors);
  KeyRecord key;
  KeyProof proof;
  bool names_ledgers = false;
  fields.ForEach(body, [&](std::string_view name, JsonValue value) {
    if (name == "name") {
      fields.Id(name, value, &key.name);
    } else if (name == "person") {
      key.person = fields.Line(name, value);
    } else if (name == "scopes") {
      key.scopes = fields.Rights(value);
    } else if (name == "ledgers") {
      key.ledgers = fields.Ledgers(value);
      names_ledgers = true;
    } else if (name == "test") {
      fields.Flag(name, value, &key.test);
    } else if (name == "expires_at") {
      key.expires_us = fields.End(name, value);
    } else if (name == "rate" || name == "burst") {
      (name == "rate" ? key.quota.rate : key.quota.burst) =
          static_cast<uint32_t>(fields.Integer(name, value, 1, kRateMax));
    } else {
      return fields.Proof(name, value, &proof);
    }
    return true;
  });
  if (key.name.empty()) fields.Missing("name");
  if (key.scopes.empty()) fields.Missing("scopes");
  if (proof.value.empty()) fields.Missing("sha256");
  if (key.quota.burst != 0 && key.quota.rate == 0) fields.Missing("rate");
  if (key.person.empty()) key.person = key.name;
  const std::vector<std::string> sandboxes{std::string(kLedgersOfTests)};
  if (key.test && !names_ledgers) key.ledgers = sandboxes;
  if (key.test && !LedgersInclude(sandboxes, key.ledgers))
    fields.Wrong("ledgers", "must begin with sandbox- for a test key");
  key.proofs.push_back(std::move(proof));
  return key;
}

Rotation ParseRotation(JsonValue body, std::vector<FieldError>* errors) {
  WishFields fields(errors);
  Rotation rotation;
  fields.ForEach(body, [&](std::string_view name, JsonValue value) {
    if (name == "overlap_seconds") {
      rotation.overlap_us = kSecondUs * fields.Integer(name, value, 0, kOverlapSecondsMax);
    } else if (name == "expires_at") {
      rotation.expires_us = fields.End(name, value);
    } else {
      return fields.Proof(name, value, &rotation.proof);
    }
    return true;
  });
  if (rotation.proof.value.empty()) fields.Missing("sha256");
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

TokenRefusal ParseTokenRefusal(JsonValue body, std::vector<FieldError>* errors) {
  WishFields fields(errors);
  TokenRefusal refusal;
  fields.ForEach(body, [&](std::string_view name, JsonValue value) {
    if (name == "issuer" || name == "value") {
      (name == "issuer" ? refusal.issuer : refusal.value) = fields.Line(name, value);
    } else if (name == "claim") {
      refusal.claim = value.text();
      if (refusal.claim != "sub" && refusal.claim != "client_id" && refusal.claim != "jti")
        fields.Wrong(name, "must be sub, client_id or jti");
    } else if (name == "until") {
      refusal.until_us = fields.End(name, value);
    } else {
      return false;
    }
    return true;
  });
  if (refusal.issuer.empty()) fields.Missing("issuer");
  if (refusal.claim.empty()) fields.Missing("claim");
  if (refusal.value.empty()) fields.Missing("value");
  return refusal;
}

ShortTokenWish ParseShortTokenWish(JsonValue body, std::vector<FieldError>* errors) {
  WishFields fields(errors);
  ShortTokenWish wish;
  fields.ForEach(body, [&](std::string_view name, JsonValue value) {
    if (name == "seconds") {
      wish.seconds = fields.Integer(name, value, 1, kShortTokenSecondsMax);
    } else if (name == "scopes") {
      wish.scopes = KnownRights(fields.Rights(value));
    } else if (name == "ledgers") {
      wish.ledgers = fields.Ledgers(value);
    } else {
      return false;
    }
    return true;
  });
  return wish;
}

}  // namespace paxledger
