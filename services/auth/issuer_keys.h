#pragma once

#include <cstdint>
#include <memory>
#include <string_view>

#include "absl/status/statusor.h"
#include "services/auth/issuer.h"
#include "services/auth/key_set.h"

namespace paxledger {

/// The key set of one issuer, and when it is to be read. Pure: its owner does the reading, one at a time.
/// Borrows the options.
/// Units:   monotonic microseconds.
class IssuerKeys {
 public:
  explicit IssuerKeys(const IssuerOptions& options) : options_(options) {}

  /// The key for a token. One that is not known makes a reading due, unless another did so within `reread_s_min`.
  /// Errors: kUnauthenticated  there is no such key
  ///         kUnavailable      there is no set that serves, or it is being read for this key
  absl::StatusOr<IssuerKey> Find(std::string_view kid, jose::Algorithm algorithm, int64_t now_us);
  bool Serves(int64_t now_us) const { return set_ != nullptr && now_us < serves_until_us_; }
  /// None while there is no set.
  Digest digest() const { return set_ == nullptr ? Digest{} : set_->digest; }

  /// When the next reading is to begin; INT64_MAX while one is under way.
  int64_t due_us() const;
  void Begin();
  /// `set`: null if the reading failed.
  void End(std::unique_ptr<const KeySet> set, int64_t now_us);
  /// A set of an earlier process, which had read it at `read_us`. It puts off no reading.
  void Restore(std::unique_ptr<const KeySet> set, int64_t read_us);

 private:
  // A reading that was under way when an unknown key came may be older than the key, and does not count for it.
  enum class Wish : uint8_t { kNone, kWaiting, kBeingRead };

  const IssuerOptions& options_;
  std::unique_ptr<const KeySet> set_;
  int64_t serves_until_us_ = 0;
  int64_t next_us_ = INT64_MIN;
  bool reading_ = false;
  Wish requested_ = Wish::kNone;
  int64_t next_request_us_ = INT64_MIN;
};

}  // namespace paxledger
