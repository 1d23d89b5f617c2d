#include "txn/shard/state/state_rows.h"

#include <source_location>

#include "base/bytes.h"
#include "base/check.h"
#include "replication/store/damage.h"

namespace paxledger {

std::string StateRowKey(ShardId shard, StateRow kind, std::string_view rest) {
  std::string key;
  key.reserve(kRowPrefixBytes + rest.size());
  AppendBigEndian32(&key, shard.value);
  key.push_back(static_cast<char>(kind));
  key.append(rest);
  return key;
}

std::string TableRowKey(ShardId shard, TableRow kind) {
  std::string key;
  AppendBigEndian32(&key, shard.value);
  key.push_back(static_cast<char>(kind));
  return key;
}

std::string NumberedRowKey(ShardId shard, TableRow kind, uint64_t number) {
  std::string key = TableRowKey(shard, kind);
  AppendBigEndian64(&key, number);
  return key;
}

std::string_view LedgerKeyIn(ByteBuffer* buffer, std::string_view ledger, std::string_view id) {
  buffer->Clear();
  buffer->Append(ledger);
  *buffer->Room(1) = '\0';
  buffer->Advance(1);
  buffer->Append(id);
  return buffer->view();
}

std::string PrefixEnd(std::string_view prefix) {
  std::string end(prefix);
  while (!end.empty() && end.back() == '\xff') end.pop_back();
  if (!end.empty()) end.back() = static_cast<char>(static_cast<unsigned char>(end.back()) + 1);
  return end;
}

void StopOnDamage(const absl::Status& status) {
  ReportDamage(DiskDamage::kRow, status).IgnoreError();
  CheckFailed(ToStd(status.message()), std::source_location::current());
}

}  // namespace paxledger
