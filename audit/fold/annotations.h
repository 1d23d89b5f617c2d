#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "audit/fold/findings.h"
#include "audit/fold/journal_format.h"

namespace paxledger::audit {

/// One version of a transaction's annotations. It points into its command.
/// Format:  docs/internals/formats.md#annotations
struct Annotation {
  std::string_view ledger;
  std::string_view transaction;
  uint64_t version = 0;
  std::string_view fields;  // a JSON object
};

inline bool HoldsAnnotations(std::string_view ledger) { return ledger.starts_with("!annotations!"); }

/// nullopt: `metadata` is not a record of a known version.
std::optional<Annotation> ReadAnnotation(std::string_view metadata);

/// Checks an OpenAccount or ChangeAccount that took effect on a ledger of annotations: its record, and the place and version of that record.
/// nullopt: the record cannot be read.
std::optional<Annotation> CheckAnnotation(const Command& command, uint32_t shards, const Place& place,
                                          Findings& findings);

}  // namespace paxledger::audit
