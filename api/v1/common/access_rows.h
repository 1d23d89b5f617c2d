#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "absl/status/statusor.h"
#include "api/v1/common/handlers.h"
#include "base/limits.h"

/// What all doors must agree on, as rows with versions: the accounts of a book in shard 0 that no client can name (ADR 0030). A row is never
/// removed, and the journal keeps all that it ever said: it holds no secret.
/// Errors: kCancelled  the server stops; else what the service says. After one of a write the row may be written.
namespace paxledger {

inline constexpr std::string_view kBookOfAccess = "!access!0000";

struct AccessRow {
  std::string id;        // as that of an account; what stands before the first colon says of which kind it is
  uint64_t version = 0;  // 0: it is not there
  std::string json{};    // an object of up to limits::kMetadataBytesMax bytes
};

struct AccessRowPage {
  std::vector<AccessRow> rows;  // by id
  bool has_more = false;
};

/// A strong read.
Task<absl::StatusOr<AccessRow>> ReadAccessRow(ApiContext& context, std::string id, Deadline deadline);
/// Writes it if it still has the version that `row` names. False: somebody else was first; read it again.
Task<absl::StatusOr<bool>> WriteAccessRow(ApiContext& context, AccessRow row, Deadline deadline);
/// A strong read of those whose ids begin with `prefix`, and are above `after`.
Task<absl::StatusOr<AccessRowPage>> ListAccessRows(ApiContext& context, std::string prefix, std::string after,
                                                   size_t limit, Deadline deadline);

/// An id for a row of something whose name may be too long for one: `prefix`, and 24 digits of the name's SHA-256.
std::string HashedRowId(std::string_view prefix, std::string_view name);

}  // namespace paxledger
