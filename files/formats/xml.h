#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "absl/functional/function_ref.h"
#include "absl/status/status.h"
#include "files/formats/spool.h"

namespace paxledger::files {

/// An element at its end. Names are local: versions of a format differ in their namespaces.
struct XmlElement {
  std::string_view path;  // "/Document/BkToCstmrStmt/Stmt"
  uint64_t line = 0;      // where it began
  std::string text;       // behind its last child
  std::vector<std::pair<std::string, std::string>> attributes;

  std::string_view Attribute(std::string_view name) const;
};

using OnElement = absl::FunctionRef<absl::Status(const XmlElement&)>;

/// Streams UTF-8, whatever it declares. A DOCTYPE stops it, so there are no entities to expand.
/// Errors: kFailedPrecondition, with the line; the first of `each`
[[nodiscard]] absl::Status ReadXml(const Spool& text, OnElement each);

}  // namespace paxledger::files
