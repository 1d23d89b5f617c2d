#pragma once

#include <source_location>
#include <string>
#include <vector>

#include "base/check.h"
#include "object_store/object_store.h"

namespace paxledger {

/// The base of the archive's fakes. A node may only add objects and read ranges of them.
class WriteOnceStore : public ObjectStore {
 public:
  absl::StatusOr<std::string> Get(const std::string& /*name*/) final { Forbidden(); }
  absl::StatusOr<std::string> GetStart(const std::string& /*name*/, size_t /*bytes*/) final { Forbidden(); }
  absl::StatusOr<std::vector<StoredObject>> List(const std::string& /*prefix*/) final { Forbidden(); }
  /// There are no earlier versions to find.
  absl::StatusOr<std::vector<StoredObject>> Find(const std::vector<std::string>& /*names*/) override {
    return std::vector<StoredObject>();
  }
  absl::Status Remove(const std::string& /*name*/) final { Forbidden(); }

 private:
  [[noreturn]] static void Forbidden() {
    CheckFailed("a node only adds objects and reads ranges", std::source_location::current());
  }
};

}  // namespace paxledger
