#pragma once

#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "object_store/object_store.h"

namespace paxledger {

/// Takes the place of a store that could not be opened: every call returns that error.
class FailingStore : public ObjectStore {
 public:
  explicit FailingStore(absl::Status error) : error_(std::move(error)) {}

  absl::Status Put(const std::string& /*name*/, std::string_view /*bytes*/) override { return error_; }
  absl::StatusOr<std::string> Get(const std::string& /*name*/) override { return error_; }
  absl::StatusOr<std::string> GetStart(const std::string& /*name*/, size_t /*bytes*/) override {
    return error_;
  }
  absl::StatusOr<std::vector<StoredObject>> List(const std::string& /*prefix*/) override { return error_; }
  absl::Status Remove(const std::string& /*name*/) override { return error_; }

 private:
  absl::Status error_;
};

}  // namespace paxledger
