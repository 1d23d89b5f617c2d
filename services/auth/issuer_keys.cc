#include "services/auth/issuer_keys.h"

#include <utility>

#include "base/check.h"

namespace paxledger {
namespace {

constexpr int64_t kSecondUs = 1'000'000;

}  // namespace

absl::StatusOr<IssuerKey> IssuerKeys::Find(std::string_view kid, jose::Algorithm algorithm, int64_t now_us) {
  if (!Serves(now_us))
    return absl::UnavailableError(
        "unable to verify the token: this node has no recent copy of the issuer's key set (JWKS). Retry "
        "later or at another endpoint");
  if (const IssuerKey* key = set_->Find(kid, algorithm))
    return IssuerKey{.kid = key->kid, .algorithm = algorithm, .key = key->key};
  if (kid.empty() || set_->Names(kid))
    return absl::UnauthenticatedError(
        "the token's `kid` and `alg` do not match exactly one key of its issuer");
  if (requested_ == Wish::kNone && now_us >= next_request_us_) requested_ = Wish::kWaiting;
  if (requested_ != Wish::kNone)
    return absl::UnavailableError(
        "unable to verify the token yet: this node is refreshing the issuer's key set (JWKS). Retry shortly");
  return absl::UnauthenticatedError("the token's signing key is not in its issuer's key set (JWKS)");
}

int64_t IssuerKeys::due_us() const {
  if (reading_) return INT64_MAX;
  return requested_ == Wish::kWaiting ? INT64_MIN : next_us_;
}

void IssuerKeys::Begin() {
  Check(!reading_, "a key set is read once at a time");
  reading_ = true;
  if (requested_ == Wish::kWaiting) requested_ = Wish::kBeingRead;
}

void IssuerKeys::End(std::unique_ptr<const KeySet> set, int64_t now_us) {
  Check(reading_, "a reading ends that has begun");
  reading_ = false;
  if (requested_ == Wish::kBeingRead) {
    requested_ = Wish::kNone;
    next_request_us_ = now_us + options_.reread_s_min * kSecondUs;
  }
  next_us_ = now_us + (set == nullptr ? options_.reread_s_min : options_.reread_s) * kSecondUs;
  if (set != nullptr) Restore(std::move(set), now_us);
}

void IssuerKeys::Restore(std::unique_ptr<const KeySet> set, int64_t read_us) {
  set_ = std::move(set);
  // An outage counts from the first reading that is missed.
  serves_until_us_ = read_us + (options_.reread_s + options_.outage_s_max) * kSecondUs;
}

}  // namespace paxledger
