#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <string_view>

#include "absl/status/status.h"
#include "absl/status/statusor.h"

namespace paxledger::warehouse {

enum class Compression : uint8_t { kZstd, kGzip };

[[nodiscard]] absl::StatusOr<std::string> Compress(std::string_view text,
                                                   Compression compression = Compression::kZstd);

using LineVisitor = std::function<absl::Status(std::string_view)>;
/// Calls `visit` with each line of a file in either compression, until it fails.
/// Errors: kDataLoss  the file is damaged; those of `visit`
[[nodiscard]] absl::Status ForEachLine(std::string_view compressed, const LineVisitor& visit);

}  // namespace paxledger::warehouse
