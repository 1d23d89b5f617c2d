#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>

#include "absl/status/status.h"
#include "backup/copy/account_copy.h"
#include "backup/copy/copy_position.h"
#include "backup/replay/replayer.h"

namespace paxledger::backup {

struct CopyOptions {
  std::string cluster_id;  // of the backup
  std::string ledger;
  std::string copy;
  std::optional<uint32_t> shard{};
  bool is_sandbox = false;
  bool is_partial = false;          // it sends only the history; a later run adds the rest
  std::string at{};                 // as it was given
  Client* personal_data = nullptr;  // of the source's cluster; null: none is copied
  std::function<absl::Status(const CopyPosition&)> save{};
};

struct CopyResult {
  ResendTally tally;
  AccountComparison comparison;
  bool has_begun = false;  // the copy exists
  bool is_complete = false;
  bool was_source_active = true;  // at the end of the replay
};

/// Call this before the long replay. It resets a position that belongs to another copy.
/// Errors: kAlreadyExists  a ledger with the copy's name has accounts, and is not this copy in an unfinished state; those of `AnswerStatus`
[[nodiscard]] absl::Status CheckCopyName(Client& client, const CopyOptions& options, CopyPosition* position);

/// Builds a new ledger from one of a replayed backup (ADR 0080). The copy stays suspended, unless it is a sandbox. It is safe to repeat.
/// `result` is valid after an error too.
/// Errors: those of `SourceLedger` and `AnswerStatus`
[[nodiscard]] absl::Status CopyLedger(Client& client, Replayer& replayed, const Cut& cut,
                                      const Workspace& workspace, const CopyOptions& options,
                                      CopyPosition position, CopyResult* result);

}  // namespace paxledger::backup
