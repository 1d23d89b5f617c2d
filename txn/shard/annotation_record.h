#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "absl/status/statusor.h"
#include "ledger/account.h"
#include "ledger/transfer.h"

namespace paxledger {

struct CommandView;

inline constexpr size_t kAnnotationChecksumsMax = 8;
/// The system ledgers of the records are named with this and a shard.
inline constexpr std::string_view kAnnotationLedgers = "!annotations!";

/// One version of a transaction's annotations (ADR 0071). It is the metadata of a system account on the transaction's home shard, and has
/// the version of that account.
/// Format:  docs/internals/formats.md#annotations
struct AnnotationRecord {
  LedgerKey transaction;           // with the stored name of its ledger
  uint64_t version = 0;            // 0: the transaction was never annotated, and nothing is stored
  std::string annotations = "{}";  // a JSON object
  Author author{};
  /// Of the versions before this one, newest first. They tell a writer whether its change was applied before another one replaced it.
  std::vector<uint64_t> checksums{};
  friend bool operator==(const AnnotationRecord&, const AnnotationRecord&) = default;
};

inline bool IsAnnotationLedger(std::string_view ledger) { return ledger.starts_with(kAnnotationLedgers); }
/// The account that holds the annotations of `transaction`, whose ledger has its stored name.
LedgerKey AnnotationAccountOf(const LedgerKey& transaction, uint32_t shards);

std::string EncodeAnnotationRecord(const AnnotationRecord& record);
/// nullopt: it is damaged.
std::optional<AnnotationRecord> DecodeAnnotationRecord(std::string_view bytes);
/// The record that a command writes if it takes effect. nullopt: the command is about something else.
std::optional<AnnotationRecord> AnnotationWrittenBy(const CommandView& command);
/// What a read of `AnnotationAccountOf(transaction)` says. Errors: kDataLoss  the record is damaged
absl::StatusOr<AnnotationRecord> AnnotationsIn(const std::optional<Account>& account, LedgerKey transaction);

/// The version that follows `current`.
AnnotationRecord NextAnnotationRecord(const AnnotationRecord& current, std::string annotations,
                                      Author author);
/// Whether `candidate` is `current` or one of its predecessors. nullopt: it is too old to tell.
std::optional<bool> IsInHistoryOf(const AnnotationRecord& current, const AnnotationRecord& candidate);

}  // namespace paxledger
