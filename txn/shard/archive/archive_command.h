#pragma once

#include <compare>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "base/amount.h"
#include "base/bytes.h"
#include "base/digest.h"
#include "base/strong_id.h"

/// The commands of MachineId::kArchive.
/// Format:  docs/internals/archive.md#commands
namespace paxledger {

/// Describes an object in the archive that holds the history of the entries `after` + 1 to `through` of one shard.
struct SegmentRecord {
  std::string cluster_id;  // of the cluster that wrote the object
  ReplicaId writer;
  LogIndex after;
  LogIndex through;
  Digest chain;            // of the journal, at `through`
  LogTime until;           // the latest stamp of any entry up to `through`
  uint64_t transfers = 0;  // the size of the transfer tree at `through`
  LogIndex
      events_from;  // the events of earlier entries were trimmed before they could be archived; 0: none was
  uint64_t bytes = 0;
  uint64_t index_bytes = 0;
  Digest name;  // SHA-256 of the object's index, which covers the rest of the object
  Digest
      replaces;  // the name of an earlier object for the same entries; none: they are archived for the first time

  friend bool operator==(const SegmentRecord&, const SegmentRecord&) = default;
};

/// The lines of an account that were committed at `since` or later, among the line at (`entry`, `slot`) and those before it in the log.
struct LineRange {
  LogIndex entry;
  uint32_t slot = 0;
  LogTime since;

  friend auto operator<=>(const LineRange&, const LineRange&) = default;
};

struct LineSum {
  LineRange range;
  Amount debits = 0;
  Amount credits = 0;
};

inline constexpr size_t kLineSumsPerCommandMax = 1024;
inline constexpr uint64_t kSegmentBytesMax = uint64_t{1} << 30;

using ArchiveCommand = std::variant<SegmentRecord, std::vector<LineSum>>;

std::string EncodeArchiveCommand(const ArchiveCommand& command);
/// nullopt: the bytes are malformed.
std::optional<ArchiveCommand> DecodeArchiveCommand(std::string_view bytes);
/// The same for a command that must be a segment's record.
std::optional<SegmentRecord> DecodeSegmentRecord(std::string_view bytes);

void WriteLineSum(ByteWriter& out, const LineSum& sum);
LineSum ReadLineSum(ByteReader& in);

}  // namespace paxledger
