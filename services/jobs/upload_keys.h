#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "audit/jobs/jobs.h"
#include "audit/jobs/upload_cipher.h"
#include "services/privacy/cipher.h"
#include "txn/context/ledger_service.h"

namespace paxledger {

class Vault;

/// What a job borrows to reach the cluster's key store.
struct KeyStoreAccess {
  LedgerService& service;
  Clock& clock;
  Vault* vault = nullptr;  // null: this node has no key store
  std::string cluster_id;
};

/// Under which the key store has the key of an upload.
SubjectId SubjectOfUpload(std::string_view cluster_id, const audit::Upload& upload);

/// Gives each upload a key in the store that also has the keys of personal data. It remembers keys, so use it for one job only.
class UploadKeys : public audit::UploadCipher {
 public:
  UploadKeys(KeyStoreAccess access, audit::JobRun& run) : access_(std::move(access)), run_(run) {}

  bool HasExpired(const audit::Upload& upload) const override {
    return access_.clock.WallMicros() >= upload.expires_at_us;
  }
  absl::StatusOr<std::string> Encrypt(const audit::Upload& upload, std::string_view clear) override;
  absl::StatusOr<std::optional<std::string>> Decrypt(const audit::Upload& upload,
                                                     std::string_view encrypted) override;
  absl::StatusOr<std::string> KeyOfBankAccounts() override;
  /// Whether text was encrypted or decrypted, so that the job's result may contain text that expires.
  bool was_used() const { return was_used_; }

 private:
  enum class IfMissing : uint8_t { kCreate, kFail };

  /// nullptr: the upload has expired.
  absl::StatusOr<const SecretKey*> KeyOf(const audit::Upload& upload, IfMissing if_missing);

  const KeyStoreAccess access_;
  audit::JobRun& run_;
  std::map<SubjectId, SecretKey> keys_;
  bool was_used_ = false;
};

}  // namespace paxledger
