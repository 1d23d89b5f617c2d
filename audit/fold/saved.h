#pragma once

#include <cstdint>
#include <vector>

#include "audit/fold/books.h"
#include "audit/fold/journal_format.h"
#include "base/bytes.h"
#include "base/strong_id.h"

// How the parts of a fold are kept between two audits (docs/formats.md#audit-checkpoint). Fixed widths: it is written once for many
// entries, and read by its own kind.
namespace paxledger::audit {

void WriteTotals(ByteWriter& out, const Totals& totals);
Totals ReadTotals(ByteReader& in);
void WriteMoved(ByteWriter& out, const Moved& moved);
Moved ReadMoved(ByteReader& in);
void WriteShards(ByteWriter& out, const std::vector<ShardId>& shards);
std::vector<ShardId> ReadShards(ByteReader& in);
void WriteBusinessDays(ByteWriter& out, const BusinessDays& days);
BusinessDays ReadBusinessDays(ByteReader& in);
/// A count that cannot be true fails, so that damaged bytes allocate nothing.
uint64_t ReadCount(ByteReader& in);

}  // namespace paxledger::audit
