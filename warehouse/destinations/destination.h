#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "warehouse/destinations/compression.h"
#include "warehouse/windows/schema.h"
#include "warehouse/windows/window.h"

namespace paxledger::warehouse {

/// Where an export keeps its rows and its position.
/// Errors: kUnavailable, kDeadlineExceeded  try again later, with a new object; anything else needs a person
class Destination {
 public:
  virtual ~Destination() = default;

  virtual RowFormat row_format() const = 0;
  /// Whether windows need their `trees`.
  virtual bool keeps_proofs() const = 0;

  /// nullopt: nothing was exported yet. Call it before the first `Commit`.
  [[nodiscard]] virtual absl::StatusOr<std::optional<WindowHead>> ReadLast() = 0;
  [[nodiscard]] virtual absl::StatusOr<WindowHead> Read(uint64_t number) = 0;
  /// For a destination that can lose its newest windows, as a database does in a failover.
  /// Errors: kAlreadyExists  `number` is no longer that of the last window
  [[nodiscard]] virtual absl::Status CheckLast(uint64_t /*number*/) { return absl::OkStatus(); }
  /// Stores the window after the last one, completely or not at all. After an error it may be stored.
  /// Errors: kAlreadyExists  another process has stored a window with this number
  [[nodiscard]] virtual absl::Status Commit(const Window& window) = 0;
  /// Writes the daily files of one day before `today`. Returns whether another day waits. An error does not affect the windows.
  [[nodiscard]] virtual absl::StatusOr<bool> MergeDay(const std::string& /*today*/) { return false; }
};

/// `url`: a folder, which is created if its parent exists, or an S3 URL.
/// Errors: kInvalidArgument  the URL is wrong
[[nodiscard]] absl::StatusOr<std::unique_ptr<Destination>> OpenFileDestination(std::string_view url,
                                                                               Compression compression);

using Warn = std::function<void(const std::string&)>;

bool IsPostgresUrl(std::string_view url);
/// Creates the schema with its tables and views, or adds what it lacks. `warn` is told of text that the database rejects.
[[nodiscard]] absl::StatusOr<std::unique_ptr<Destination>> OpenPostgresDestination(const std::string& url,
                                                                                   const std::string& schema,
                                                                                   Warn warn);

}  // namespace paxledger::warehouse
