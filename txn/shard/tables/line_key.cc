#include "txn/shard/tables/line_key.h"

#include "base/bytes.h"
#include "base/planted.h"

namespace paxledger {
namespace {

constexpr char kVoteFollows = '\1';  // no id begins with it
constexpr size_t kTimeBytes = 8;
constexpr size_t kEntryBytes = 8;
constexpr size_t kNumberBytes = 4;

}  // namespace

VotePosition OrderingVote(LogTime strict_since, LogTime committed_at, VotePosition vote) {
  const bool strict = strict_since != LogTime{} && committed_at >= strict_since;
  return strict && !Bug("txn.statement_by_id") ? vote : VotePosition{};
}

void AppendLineKey(std::string* row_key, const LineKey& line) {
  AppendBigEndian64(row_key, static_cast<uint64_t>(line.committed_at.value));
  if (line.vote != VotePosition{}) {
    row_key->push_back(kVoteFollows);
    AppendBigEndian64(row_key, line.vote.entry.value);
    AppendBigEndian32(row_key, line.vote.command);
  }
  row_key->append(line.transaction).push_back('\0');
  AppendBigEndian32(row_key, line.rank());
  row_key->append(line.ledger);
}

std::optional<LineKey> ParseLineKey(std::string_view bytes) {
  if (bytes.size() <= kTimeBytes) return std::nullopt;
  LineKey line;
  line.committed_at = LogTime{static_cast<int64_t>(ReadBigEndian64(bytes))};
  bytes.remove_prefix(kTimeBytes);
  if (bytes.front() == kVoteFollows) {
    if (bytes.size() <= 1 + kEntryBytes + kNumberBytes) return std::nullopt;
    line.vote = {LogIndex{ReadBigEndian64(bytes.substr(1))}, ReadBigEndian32(bytes.substr(1 + kEntryBytes))};
    bytes.remove_prefix(1 + kEntryBytes + kNumberBytes);
  }
  const size_t id_bytes = bytes.find('\0');
  if (id_bytes == 0 || id_bytes == std::string_view::npos || bytes.size() < id_bytes + 1 + kNumberBytes)
    return std::nullopt;
  line.transaction = bytes.substr(0, id_bytes);
  line.set_rank(ReadBigEndian32(bytes.substr(id_bytes + 1)));
  line.ledger = bytes.substr(id_bytes + 1 + kNumberBytes);
  return line;
}

}  // namespace paxledger
