#pragma once

#include <memory>
#include <string>
#include <string_view>

#include "absl/status/statusor.h"
#include "audit/proof/signer.h"

struct evp_pkey_st;  // OpenSSL's EVP_PKEY

namespace paxledger::audit {

// Ed25519 (RFC 8032). Each text that is signed begins with a line that says of what kind it is, so that no signature can be taken for
// one of something else: "paxledger tree head 1" (proof.h), "paxledger report 1" (report/store.h), "paxledger audit checkpoint 1"
// (scratch.h), "paxledger report page 1" (report/page_seal.h).

/// The public half of a key: whoever has it can check what the owner said.
/// Threads: any.
/// Units:   signatures are 64 bytes, as they are; keys are PEM.
class PublicKey {
 public:
  /// Errors: kInvalidArgument  not the PEM of an Ed25519 public key
  [[nodiscard]] static absl::StatusOr<PublicKey> FromPem(std::string_view pem);

  /// False also where `signature` is none, of whatever length.
  bool Verifies(std::string_view text, std::string_view signature) const;
  const std::string& pem() const { return pem_; }
  friend bool operator==(const PublicKey& a, const PublicKey& b) { return a.pem_ == b.pem_; }

 private:
  friend class SigningKey;
  explicit PublicKey(std::shared_ptr<evp_pkey_st> key);
  std::shared_ptr<evp_pkey_st> key_;
  std::string pem_;  // as OpenSSL writes it, so that equal keys have equal texts
};

/// A private key: a data centre's, or an auditor's own.
/// Owns:    the key in memory; its file is read once.
/// Threads: any.
class SigningKey : public Signer {
 public:
  /// Errors: kInvalidArgument  there is no such file, or it is not the PEM of an Ed25519 private key
  [[nodiscard]] static absl::StatusOr<SigningKey> Read(const std::string& path);
  /// Makes a key there that only its owner can read, where there is no file.
  /// Errors: kInvalidArgument  as `Read`, or the file cannot be written
  [[nodiscard]] static absl::StatusOr<SigningKey> ReadOrMake(const std::string& path);

  std::string Sign(std::string_view text) const override;
  const PublicKey& public_key() const { return public_key_; }

 private:
  explicit SigningKey(std::shared_ptr<evp_pkey_st> key) : key_(key), public_key_(std::move(key)) {}
  std::shared_ptr<evp_pkey_st> key_;
  PublicKey public_key_;
};

}  // namespace paxledger::audit
