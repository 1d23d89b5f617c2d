#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "audit/fold/ids.h"
#include "audit/proof/signing.h"

namespace rocksdb {
class DB;
class Status;
}  // namespace rocksdb

namespace paxledger::audit {

/// A folder of an auditor: the ids that a fold has met, in a database of about 50 bytes each, and where the last audit ended, signed. An
/// audit that ended without `Save` leaves nothing that the next one would believe. Whoever can write there and has not the key can make
/// the next audit forget ids, but not believe other books, or skip entries.
/// Owns:    the folder, while it is open.
/// Threads: one.
/// Format:  docs/formats.md#audit-checkpoint
class Scratch : public IdBook, private RowStore {
 public:
  /// `key` signs what `Save` leaves; without one nothing can be saved, and what was saved is not looked at.
  /// Errors: kInvalidArgument, naming the folder  it cannot be used
  ///         kDataLoss                            the checkpoint there is not as this key signed it
  [[nodiscard]] static absl::StatusOr<std::unique_ptr<Scratch>> Open(const std::string& folder,
                                                                     std::optional<SigningKey> key);
  ~Scratch() override;

  std::optional<IdFate> Find(std::string_view key) override;
  void Put(std::string_view key, const IdFate& fate) override;
  RowStore& rows() override { return *this; }
  bool Clear() override;
  /// Not OK: what was found is not to be relied on.
  const absl::Status& status() const { return status_; }

  /// What the last audit saved; empty: there is none.
  const std::string& saved() const { return saved_; }
  /// Durably: the next audit goes on from here. Only with a key.
  /// Errors: kUnavailable, kDataLoss  the next audit goes on from where this one did
  [[nodiscard]] absl::Status Save(std::string_view saved);
  /// Like `Save`, in the middle of an audit. Ids that are put afterwards count only after another save.
  [[nodiscard]] absl::Status SaveAndContinue(std::string_view saved);

 private:
  Scratch(std::string folder, std::unique_ptr<rocksdb::DB> db, std::optional<SigningKey> key);
  absl::Status ReadCheckpoint();
  absl::Status BeginRun();
  class Cursor;
  std::string GetRow(std::string_view key) override;
  void PutRow(std::string_view key, std::string_view value, RowAge age) override;
  std::unique_ptr<RowCursor> ScanRows(std::string_view prefix, std::string_view first) override;
  void DiscardRows(std::string_view begin, std::string_view end) override;
  /// A stored row also has its value from before the audit that wrote it, which counts if that audit was lost or is `ignored_run`.
  std::string_view VisibleValue(std::string_view stored, uint64_t ignored_run = 0);
  std::string_view ReadStored(const std::string& key);
  void NoteError(const rocksdb::Status& status);
  Digest HashAccounts();
  bool HasCheckpoint() const { return run_ > lost_.size() + 1; }

  std::string folder_;
  std::unique_ptr<rocksdb::DB> db_;
  std::optional<SigningKey> key_;
  std::string saved_;
  std::optional<Digest> saved_accounts_;
  uint64_t run_ = 0;            // of this audit
  std::vector<uint64_t> lost_;  // ended without a checkpoint: their ids do not count; ascending
  std::string value_;
  bool has_erased_ = false;
  absl::Status status_;
};

}  // namespace paxledger::audit
