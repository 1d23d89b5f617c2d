#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "base/system_clock.h"
#include "object_store/aws_credentials.h"
#include "object_store/curl_client.h"
#include "object_store/object_store.h"

namespace paxledger::object_store {

struct S3Options {
  std::string bucket_url;  // "https://s3.example.com/bucket" or "https://bucket.s3.example.com"
  std::string prefix;      // empty, or ends with '/'
  std::string region;
  std::string ca_file;            // who may sign the endpoint's certificate; empty: whom this machine trusts
  int attempts = 1;               // of each request
  bool original_versions = true;  // false: read the current version of each object
  std::optional<int64_t> as_of_us;  // ignore versions that were stored later
  std::string encryption;           // for x-amz-server-side-encryption; empty: the bucket's default
  std::string kms_key_id;           // empty: the key that AWS manages
  CredentialCache::Source credentials;
};

/// A bucket of an object store that speaks S3. Its calls block, so a node uses it only on worker threads.
///
/// It never overwrites an object, and retries transient errors with backoff. In a bucket with versioning, a
/// listing shows the first version of each name, even behind a delete marker or a later upload. `Get` reads
/// the version that the last listing of that name showed (ADR 0034).
class S3Store : public ObjectStore {
 public:
  explicit S3Store(S3Options options);
  /// Fetches the first credentials, so that a mistake in their settings is reported before any work starts.
  /// Errors: kInvalidArgument
  [[nodiscard]] absl::Status CheckSettings();

  absl::Status Put(const std::string& name, std::string_view bytes) override;
  absl::StatusOr<std::string> Get(const std::string& name) override;
  absl::StatusOr<std::string> GetStart(const std::string& name, size_t bytes) override;
  absl::StatusOr<std::string> GetRange(const std::string& name, uint64_t offset, size_t bytes) override;
  absl::StatusOr<std::vector<StoredObject>> List(const std::string& prefix) override;
  absl::Status Remove(const std::string& name) override;
  absl::StatusOr<FolderListing> ListFolder(const std::string& folder, size_t objects_max) override;
  absl::StatusOr<std::vector<StoredObject>> Find(const std::vector<std::string>& names) override;
  std::string listing_warning() const override { return listing_warning_; }

 private:
  struct Request;
  struct Reply;
  struct Range;

  /// With retries.
  Reply Send(const Request& request);
  Reply SendOnce(const Request& request);
  absl::StatusOr<std::string> Download(const std::string& name, std::string range);
  absl::StatusOr<FolderListing> Scan(const Range& range);
  /// The page after `previous`, or the first one if that is null.
  absl::StatusOr<ListingPage> ReadPage(const Range& range, const ListingPage* previous);
  /// Returns false if the range ends before this entry.
  bool AddEntry(const Range& range, const ListingPage::Entry& entry, FolderListing* listing);

  S3Options options_;
  SystemClock clock_;
  CurlClient client_;
  CredentialCache credentials_;
  bool has_responded_ = false;
  bool conditional_puts_ = true;  // until the store says that it lacks them
  bool lists_versions_;           // until that fails where a plain listing works
  std::string listing_warning_;
  std::map<std::string, std::string> versions_;  // by name, where the one to read is not the current one
  int64_t next_delete_us_ = 0;                   // after a denied delete
};

}  // namespace paxledger::object_store
