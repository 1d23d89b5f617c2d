#pragma once

#include <mutex>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "services/privacy/key_words.h"

namespace paxledger {

struct KeyStorePaths {
  std::string folder;    // made with the first key; its parent is there
  std::string key_file;  // made where neither is there; never within `folder`
};

/// The keys of subjects on one disk: a file for each bucket, sealed under a key of its own that stands in the key file. A new tombstone gives its
/// bucket a new key, so that no earlier copy of the folder opens any more (corrections.md rules 15 and 16). A bucket that does not open is set
/// aside and counts as empty.
/// Owns:    the folder and the key file, which it locks. Only digests and tombstones stay in memory.
/// Threads: any, one at a time; every call may wait for the disk.
/// Errors:  kInvalidArgument  folder and key file do not belong together, or the key file is damaged or in use
///          else as of base/durable_file.h. A change that failed may have happened; the next call reads all anew.
/// Format:  docs/internals/personal-data-formats.md
class KeyStore {
 public:
  explicit KeyStore(KeyStorePaths paths) : paths_(std::move(paths)) {}
  ~KeyStore();
  KeyStore(const KeyStore&) = delete;
  KeyStore& operator=(const KeyStore&) = delete;

  /// Durable when it returns.
  [[nodiscard]] absl::Status Keep(KeyEntries entries);
  /// All entries of these, in order.
  absl::StatusOr<KeyEntries> Find(std::vector<SubjectId> subjects);
  /// In order. It ends with the subject at which there are `enough`.
  absl::StatusOr<KeyEntries> List(std::span<const Bucket> buckets, std::optional<SubjectId> after,
                                  size_t enough);
  absl::StatusOr<BucketDigests> Digests();
  /// The first `count` behind `after`.
  absl::StatusOr<std::vector<SubjectId>> Tombstones(std::optional<SubjectId> after, size_t count);

  /// Makes the next call read the disk again if the key file or a bucket was removed, as when a volume is unmounted. Each call checks
  /// the key file and the next few buckets.
  void CheckFiles();
  /// If this store's key file was moved away and now serves `other`, writes it again from the keys of `other`. Otherwise does nothing.
  [[nodiscard]] absl::Status RecoverKeyFileFrom(KeyStore& other);

 private:
  struct Change {
    Bucket bucket = 0;
    KeyEntries entries;
    std::optional<SecretKey> new_key;
  };

  absl::Status Load();
  absl::Status Lock();
  absl::Status ReadKeyFile();
  std::string EncodeKeyFile() const;
  absl::Status WriteKeyFile();
  absl::Status Recover(Bucket bucket);
  absl::StatusOr<KeyEntries> Read(Bucket bucket);
  absl::Status Write(std::span<const Change> changes);
  void Note(Bucket bucket, const KeyEntries& entries);
  std::optional<KeyEntries> Open(Bucket bucket, std::string_view file) const;
  std::string HeadOf(Bucket bucket) const;
  std::string PathOf(Bucket bucket) const;

  const KeyStorePaths paths_;
  std::mutex mutex_;  // guards all below
  int lock_ = -1;
  bool loaded_ = false;
  bool has_folder_ = false;
  Bucket next_to_check_ = 0;
  std::string id_;  // of the store, in each of its files
  std::vector<SecretKey> bucket_keys_;
  BucketDigests digests_;
  std::set<SubjectId> tombstones_;
};

}  // namespace paxledger
