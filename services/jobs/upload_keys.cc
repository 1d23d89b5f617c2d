#include "services/jobs/upload_keys.h"

#include <span>

#include "absl/strings/str_cat.h"
#include "services/jobs/upload_expiry.h"
#include "services/privacy/key_coordinator.h"
#include "services/runtime/run_blocking.h"

namespace paxledger {
namespace {

/// In the place of a subject's ledger. No client can use this name, so no request can erase such a key or encrypt under it.
constexpr std::string_view kUploadSubjects = "!uploads";
constexpr std::string_view kUploadContext = "paxledger upload 1";
constexpr int64_t kForEver = INT64_MAX;

/// With `create_until_us`, a subject that has no key gets one, which lasts until then.
Task<absl::Status> FindUploadKey(NodeClient& node, Vault& vault, std::optional<int64_t> create_until_us,
                                 Subject* subject) {
  const Deadline deadline = node.DefaultDeadline();
  KeyCoordinator key_coordinator(node.service(), vault, node.clock(), node.queue(), deadline);
  const std::span<Subject> subjects(subject, 1);
  absl::Status status = co_await key_coordinator.LookUp(subjects);
  if (status.ok() && create_until_us.has_value() && subject->key_id.empty()) {
    // In this order, no crash leaves a key that is never destroyed.
    if (*create_until_us != kForEver)
      status = co_await ScheduleKeyExpiry(node, subject->id, *create_until_us, deadline);
    if (status.ok()) status = co_await key_coordinator.Provide(subjects);
  }
  if (status.ok()) status = co_await key_coordinator.Fetch(subjects);
  co_return status;
}

}  // namespace

SubjectId SubjectOfUpload(std::string_view cluster_id, const audit::Upload& upload) {
  // The time is part of the name, because an id can be used again after a failed attempt or a restore.
  return IdOfSubject(cluster_id, kUploadSubjects, absl::StrCat(upload.id, " ", upload.expires_at_us));
}

absl::StatusOr<const SecretKey*> UploadKeys::KeyOf(const audit::Upload& upload, IfMissing if_missing) {
  was_used_ = true;
  if (HasExpired(upload)) return nullptr;
  Subject subject{SubjectOfUpload(access_.cluster_id, upload)};
  if (const auto known = keys_.find(subject.id); known != keys_.end()) return &known->second;
  if (access_.vault == nullptr)
    return absl::UnavailableError(
        "the text of a statement is encrypted, and this node has no key store. Use another endpoint");
  std::optional<int64_t> create_until_us;
  if (if_missing == IfMissing::kCreate) create_until_us = upload.expires_at_us;
  const absl::Status found = RunBlocking(
      access_.service, access_.clock, [this] { return run_.stopped(); },
      [&](NodeClient& node) { return FindUploadKey(node, *access_.vault, create_until_us, &subject); });
  if (!found.ok())
    return absl::Status(found.code(), absl::StrCat("the encryption key of statement ", upload.id,
                                                   " is unavailable: ", found.message()));
  if (subject.forgotten) return nullptr;
  const SecretKey* key = subject.key();
  if (key == nullptr)
    return absl::DataLossError(absl::StrCat("no encryption key is recorded for statement ", upload.id));
  return &keys_.emplace(subject.id, *key).first->second;
}

absl::StatusOr<std::string> UploadKeys::Encrypt(const audit::Upload& upload, std::string_view clear) {
  const absl::StatusOr<const SecretKey*> key = KeyOf(upload, IfMissing::kCreate);
  if (!key.ok()) return key.status();
  // If it has just expired, a key that nobody keeps has the same effect.
  return Encipher(*key == nullptr ? NewSecretKey() : **key, kUploadContext, clear);
}

absl::StatusOr<std::string> UploadKeys::KeyOfBankAccounts() {
  const bool was_used = was_used_;
  absl::StatusOr<std::string> key =
      Encrypt({"bank accounts", kForEver}, "key");  // the cipher is deterministic
  was_used_ = was_used;
  return key;
}

absl::StatusOr<std::optional<std::string>> UploadKeys::Decrypt(const audit::Upload& upload,
                                                               std::string_view encrypted) {
  const absl::StatusOr<const SecretKey*> key = KeyOf(upload, IfMissing::kFail);
  if (!key.ok()) return key.status();
  if (*key == nullptr) return std::nullopt;
  std::optional<std::string> clear = Decipher(**key, kUploadContext, encrypted);
  if (!clear.has_value())
    return absl::DataLossError(
        absl::StrCat("the text of statement ", upload.id, " cannot be decrypted with its key"));
  return clear;
}

}  // namespace paxledger
