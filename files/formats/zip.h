#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "absl/status/statusor.h"
#include "files/formats/spool.h"

namespace paxledger::files {

/// The files in a ZIP, whose bytes it borrows. What comes out is counted, whatever the headers say.
/// Errors: kFailedPrecondition
class Zip {
 public:
  [[nodiscard]] static absl::StatusOr<Zip> Open(const Spool& bytes);
  const std::vector<std::string>& names() const { return names_; }
  [[nodiscard]] absl::StatusOr<Spool> Extract(std::string_view name);

 private:
  struct Source;
  std::shared_ptr<Source> source_;
  std::vector<std::string> names_;
  uint64_t extracted_ = 0;
};

}  // namespace paxledger::files
