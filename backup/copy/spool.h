#pragma once

#include <memory>
#include <string>
#include <string_view>

#include "absl/functional/function_ref.h"
#include "absl/status/statusor.h"

namespace rocksdb {
class DB;
}

namespace paxledger::backup {

/// Sorts rows on disk, in bounded memory. It survives no restart.
/// Errors: kFailedPrecondition  the folder cannot be written or read
class Spool {
 public:
  [[nodiscard]] static absl::StatusOr<Spool> Open(const std::string& folder);
  Spool(Spool&&) noexcept;
  Spool& operator=(Spool&&) noexcept;
  ~Spool();

  /// Replaces a row with the same key. The next `ForEach` returns an error of this.
  void Put(char section, std::string_view key, std::string_view value);
  [[nodiscard]] absl::StatusOr<bool> Has(char section, std::string_view key);
  /// Visits the rows of a section in the order of their keys, until `take` returns an error.
  [[nodiscard]] absl::Status ForEach(
      char section, absl::FunctionRef<absl::Status(std::string_view key, std::string_view value)> take);

 private:
  explicit Spool(std::unique_ptr<rocksdb::DB> db);

  std::unique_ptr<rocksdb::DB> db_;
  absl::Status status_;
  std::string key_;
};

}  // namespace paxledger::backup
