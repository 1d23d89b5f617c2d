#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "services/runtime/node_client.h"
#include "txn/shard/notice.h"

namespace paxledger {

template <class T>
struct SystemRow {
  std::string id;        // has the syntax of an account id; the part before the first colon names the table
  uint64_t version = 0;  // 0: the row does not exist
  std::optional<T> value{};  // nullopt: it does not exist, or cannot be decoded

  bool is_damaged() const { return version != 0 && !value.has_value(); }
};

template <class T>
struct SystemPage {
  std::vector<SystemRow<T>> rows;  // by id
  bool has_more = false;
};

template <class T>
struct SystemChanges {
  std::vector<SystemRow<T>> rows;
  LogIndex next;             // where the next call goes on; 0: it has to read all rows again
  bool is_complete = false;  // otherwise the changes were not known
};

/// State that all nodes share, as versioned rows of JSON. Services use it through `SystemTable`.
/// A row is never removed, and the journal keeps its earlier values, so it must not hold a secret.
/// Errors:  those of `NodeClient::Ask`. After a failed write, the row may have been written.
/// Threads: that of the client.
class SystemRows {
 public:
  explicit SystemRows(NodeClient& node) : node_(node) {}

  Task<absl::StatusOr<SystemRow<std::string>>> Get(std::string id, Deadline deadline, ReadMode mode);
  /// Writes the row if it still has `version`. False: another writer was first.
  /// `json` is an object of up to limits::kMetadataBytesMax bytes.
  Task<absl::StatusOr<bool>> Put(std::string id, uint64_t version, std::string json, Deadline deadline);
  /// A strong read of the rows whose ids begin with `prefix` and are greater than `after`.
  Task<absl::StatusOr<SystemPage<std::string>>> List(std::string prefix, std::string after, size_t limit,
                                                     Deadline deadline);

  /// A strong read of the rows of a table, such as "hook:", that have changed from the log entry `from` on.
  Task<absl::StatusOr<SystemChanges<std::string>>> ListChanges(std::string table, LogIndex from,
                                                               Deadline deadline);
  /// Strong reads, all at once.
  Task<absl::StatusOr<std::vector<SystemRow<std::string>>>> GetMany(std::vector<std::string> ids,
                                                                    Deadline deadline);

  /// Stores bytes that do not fit one row. A blob never changes, so `prefix` must depend on its contents.
  Task<absl::Status> PutBlob(std::string prefix, std::string bytes, Deadline deadline);
  /// Empty if there is none. A blob whose write failed may be incomplete.
  /// Errors: kDataLoss  a part cannot be decoded
  Task<absl::StatusOr<std::string>> GetBlob(std::string prefix, Deadline deadline);

 private:
  NodeClient& node_;
};

absl::Status DamagedRowError(std::string_view id);

/// An id for a row of something whose name may be too long for one: `prefix`, and 24 digits of the name's SHA-256.
std::string HashedRowId(std::string_view prefix, std::string_view name);

}  // namespace paxledger
