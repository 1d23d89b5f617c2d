#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "absl/status/status.h"
#include "absl/status/statusor.h"

namespace paxledger {

struct StoredObject {
  std::string name;
  uint64_t bytes = 0;
};

/// One level of a store. Both lists are sorted.
struct FolderListing {
  std::vector<StoredObject> objects;  // with their full names
  std::vector<std::string> folders;   // only the last part of each name
};

inline constexpr size_t kAllObjects = SIZE_MAX;

/// Where backups and the archive are kept: objects with names such as "a/b/c", each whole or not there.
/// Threads: one.
/// Errors:  kUnavailable, kDeadlineExceeded  it does not answer, or has no room: it may do so later
///          kPermissionDenied                it does not let us; a person has to mend that
///          kNotFound                        there is no such object
///          kInvalidArgument                 its address is wrong
class ObjectStore {
 public:
  virtual ~ObjectStore() = default;
  /// Durable when it returns. Use each name for one content only; it is safe to repeat a call.
  /// Errors: kAlreadyExists  the name has other content (not every store notices this)
  [[nodiscard]] virtual absl::Status Put(const std::string& name, std::string_view bytes) = 0;
  /// The same for writers that compete for one name: exactly one content wins. An S3 store must support conditional writes for this.
  /// Errors: kAlreadyExists  the name has other content
  [[nodiscard]] virtual absl::Status Create(const std::string& name, std::string_view bytes) {
    return Put(name, bytes);
  }
  [[nodiscard]] virtual absl::StatusOr<std::string> Get(const std::string& name) = 0;
  /// Its first bytes, `bytes` of them where it has so many.
  [[nodiscard]] virtual absl::StatusOr<std::string> GetStart(const std::string& name, size_t bytes) = 0;
  /// `bytes` of its bytes, at least 1, from `offset` on. Fewer if it ends earlier.
  [[nodiscard]] virtual absl::StatusOr<std::string> GetRange(const std::string& name, uint64_t offset,
                                                             size_t bytes);
  /// What has a name that begins so, sorted by name.
  [[nodiscard]] virtual absl::StatusOr<std::vector<StoredObject>> List(const std::string& prefix) = 0;
  /// Fine where there is none.
  [[nodiscard]] virtual absl::Status Remove(const std::string& name) = 0;

  /// Lists `folder` (empty, or ending in '/') without descending. With a limit, `folders` may be incomplete.
  [[nodiscard]] virtual absl::StatusOr<FolderListing> ListFolder(const std::string& folder,
                                                                 size_t objects_max);
  /// Returns those of `names` that exist. The names are sorted and in one folder. The cost depends on the
  /// range from the first name to the last, and not on the size of the folder.
  [[nodiscard]] virtual absl::StatusOr<std::vector<StoredObject>> Find(const std::vector<std::string>& names);
  /// Why the listings so far may have left out objects; empty if there is no such reason.
  virtual std::string listing_warning() const { return ""; }
};

/// Calls `read`, which fetches and checks the object `name`. If that finds it missing or damaged, this looks for the object's first version,
/// which a bucket with versioning still has behind a delete marker or an overwrite (ADR 0034), and calls `read` again.
template <class Read>
auto ReadOriginal(ObjectStore& store, const std::string& name, Read read) {
  auto result = read();
  if (!absl::IsNotFound(result.status()) && !absl::IsDataLoss(result.status())) return result;
  const absl::StatusOr<std::vector<StoredObject>> found = store.Find({name});
  if (absl::IsUnavailable(found.status())) result = found.status();
  if (found.ok() && !found->empty()) result = read();
  return result;
}

enum class StoreUse : uint8_t {
  kReader,
  kWriter,   // gives up on a request sooner, because it has its own retry loop and must report the delay
  kSalvage,  // writes, but is as patient as a reader
};

/// `url`: "file:/path", or "s3://bucket/prefix?endpoint=https://host&region=…". See
/// docs/operating/object-stores.md for the parameters and the credentials.
/// Errors: kInvalidArgument  it is neither, or something is missing
[[nodiscard]] absl::StatusOr<std::unique_ptr<ObjectStore>> OpenStore(std::string_view url,
                                                                     StoreUse use = StoreUse::kReader);

}  // namespace paxledger
