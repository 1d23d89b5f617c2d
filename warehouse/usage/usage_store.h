#pragma once

#include <map>
#include <memory>
#include <string>
#include <string_view>

#include "absl/functional/function_ref.h"
#include "absl/status/status.h"
#include "absl/status/statusor.h"

namespace paxledger::warehouse {

/// Sorted keys with values, in which a UsageMeter keeps its state. No value is empty.
/// Errors: kInternal  the storage failed
class UsageStore {
 public:
  using Rows = std::map<std::string, std::string, std::less<>>;
  using Visitor = absl::FunctionRef<void(std::string_view key, std::string_view value)>;

  virtual ~UsageStore() = default;

  /// Empty: there is no such key.
  [[nodiscard]] virtual absl::StatusOr<std::string> Get(std::string_view key) = 0;
  /// Visits the keys from `first` to just before `end`.
  [[nodiscard]] virtual absl::Status Scan(std::string_view first, std::string_view end, Visitor visit) = 0;
  /// Durably, and completely or not at all.
  [[nodiscard]] virtual absl::Status Write(const Rows& rows) = 0;
  /// Likewise.
  [[nodiscard]] virtual absl::Status Clear() = 0;
};

/// A database in `folder`, which is created if its parent exists. Its memory does not grow with its size.
/// Errors: kFailedPrecondition  another process uses it, or it cannot be opened
[[nodiscard]] absl::StatusOr<std::unique_ptr<UsageStore>> OpenUsageFolder(const std::string& folder);

}  // namespace paxledger::warehouse
