#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "absl/status/status.h"
#include "absl/status/statusor.h"

namespace paxledger::backup {

struct StoredObject {
  std::string name;
  uint64_t bytes = 0;
};

/// Where backups are kept: objects with names such as "a/b/c", each whole or not there.
/// Threads: one.
/// Errors:  kUnavailable, kDeadlineExceeded  it does not answer, or has no room: it may do so later
///          kPermissionDenied                it does not let us; a person has to mend that
///          kNotFound                        there is no such object
///          kInvalidArgument                 its address is wrong
class Store {
 public:
  virtual ~Store() = default;
  /// Durable when it returns, in the place of what had the name.
  [[nodiscard]] virtual absl::Status Put(const std::string& name, std::string_view bytes) = 0;
  [[nodiscard]] virtual absl::StatusOr<std::string> Get(const std::string& name) = 0;
  /// Its first bytes, `bytes` of them where it has so many.
  [[nodiscard]] virtual absl::StatusOr<std::string> GetStart(const std::string& name, size_t bytes) = 0;
  /// What has a name that begins so, sorted by name.
  [[nodiscard]] virtual absl::StatusOr<std::vector<StoredObject>> List(const std::string& prefix) = 0;
  /// Fine where there is none.
  [[nodiscard]] virtual absl::Status Remove(const std::string& name) = 0;
};

/// `url`: "file:/path", or "s3://bucket/prefix?endpoint=https://host&region=…", with the keys in the environment.
/// Errors: kInvalidArgument  it is neither, or something is missing
[[nodiscard]] absl::StatusOr<std::unique_ptr<Store>> OpenStore(std::string_view url);

}  // namespace paxledger::backup
