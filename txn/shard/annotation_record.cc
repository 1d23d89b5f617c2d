#include "txn/shard/annotation_record.h"

#include <algorithm>
#include <utility>

#include "base/bytes.h"
#include "base/digest.h"
#include "base/json/json_document.h"
#include "ledger/encoding.h"
#include "ledger/limits.h"
#include "txn/shard/command_view.h"
#include "txn/shard/ledger_entry.h"
#include "txn/shard/placement.h"

namespace paxledger {
namespace {

constexpr uint8_t kAnnotationFormat = 1;
constexpr size_t kAnnotationIdHashBytes = 20;

bool HasValidAnnotationFields(const AnnotationRecord& record) {
  const auto is_name = [](std::string_view name, size_t bytes_max) {
    return !name.empty() && name.size() <= bytes_max &&
           std::ranges::none_of(name, [](unsigned char c) { return c <= ' '; });
  };
  JsonDocument json;
  return is_name(record.transaction.ledger, limits::kLedgerBytesMax) &&
         is_name(record.transaction.id, limits::kTransactionIdBytesMax) && record.version > 0 &&
         std::max(record.author.caller.size(), record.author.person.size()) <= limits::kAuthorBytesMax &&
         record.annotations.size() <= limits::kAnnotationsBytesMax && json.Parse(record.annotations).ok() &&
         json.root().is_object();
}

}  // namespace

LedgerKey AnnotationAccountOf(const LedgerKey& transaction, uint32_t shards) {
  std::string key;
  AppendLedgerKey(&key, transaction.ledger, transaction.id);
  return {NameOnShard(kAnnotationLedgers.substr(0, kAnnotationLedgers.size() - 1),
                      ShardOfTransaction(transaction.ledger, transaction.id, shards)),
          ToHex(Sha256(key).view().substr(0, kAnnotationIdHashBytes))};
}

std::string EncodeAnnotationRecord(const AnnotationRecord& record) {
  std::string bytes;
  ByteWriter out(&bytes);
  out.U8(kAnnotationFormat);
  out.Bytes(record.transaction.ledger);
  out.Bytes(record.transaction.id);
  out.Varint(record.version);
  out.Bytes(record.annotations);
  out.Bytes(record.author.caller);
  out.Bytes(record.author.person);
  for (const uint64_t checksum : record.checksums) out.U64(checksum);
  return bytes;
}

std::optional<AnnotationRecord> DecodeAnnotationRecord(std::string_view bytes) {
  ByteReader in(bytes);
  if (in.U8() != kAnnotationFormat) return std::nullopt;
  AnnotationRecord record;
  record.transaction.ledger = in.Bytes();
  record.transaction.id = in.Bytes();
  record.version = in.Varint();
  record.annotations = in.Bytes();
  record.author.caller = in.Bytes();
  record.author.person = in.Bytes();
  while (record.checksums.size() < kAnnotationChecksumsMax && record.checksums.size() + 1 < record.version)
    record.checksums.push_back(in.U64());
  if (!in.AtEnd() || !HasValidAnnotationFields(record)) return std::nullopt;
  return record;
}

std::optional<AnnotationRecord> AnnotationWrittenBy(const CommandView& command) {
  const bool opens = command.kind == CommandKind::kOpenAccount;
  if ((!opens && command.kind != CommandKind::kChangeAccount) || !IsAnnotationLedger(command.ledger))
    return std::nullopt;
  return DecodeAnnotationRecord(opens ? command.spec.metadata : command.settings.metadata);
}

absl::StatusOr<AnnotationRecord> AnnotationsIn(const std::optional<Account>& account, LedgerKey transaction) {
  if (!account.has_value()) return AnnotationRecord{std::move(transaction)};
  std::optional<AnnotationRecord> record = DecodeAnnotationRecord(account->spec.metadata);
  if (!record.has_value() || record->transaction != transaction || record->version != account->version)
    return absl::DataLossError("the annotations of the transaction " + transaction.id + " are damaged");
  return *std::move(record);
}

AnnotationRecord NextAnnotationRecord(const AnnotationRecord& current, std::string annotations,
                                      Author author) {
  AnnotationRecord next{current.transaction, current.version + 1, std::move(annotations), std::move(author),
                        current.checksums};
  if (current.version > 0)
    next.checksums.insert(next.checksums.begin(), Checksum64(EncodeAnnotationRecord(current)));
  if (next.checksums.size() > kAnnotationChecksumsMax) next.checksums.pop_back();
  return next;
}

std::optional<bool> IsInHistoryOf(const AnnotationRecord& current, const AnnotationRecord& candidate) {
  if (candidate.version >= current.version) return candidate == current;
  const uint64_t age = current.version - candidate.version;
  if (age > current.checksums.size()) return std::nullopt;
  return current.checksums[age - 1] == Checksum64(EncodeAnnotationRecord(candidate));
}

}  // namespace paxledger
