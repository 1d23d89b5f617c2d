#pragma once

#include <cstdint>

#include "txn/shard/annotation_record.h"
#include "txn/shard/command.h"

namespace paxledger {

/// The command that writes `record` to `account`.
inline TxnCommand WriteAnnotations(const AnnotationRecord& record, const LedgerKey& account) {
  Account stored;
  stored.spec.asset = "LEDGER/0";
  stored.spec.metadata = EncodeAnnotationRecord(record);
  if (record.version == 1) return OpenAccountCommand{account, stored.spec};
  return ChangeAccountCommand{account, record.version - 1, SettingsOf(stored), {}};
}

inline TxnCommand WriteAnnotations(const AnnotationRecord& record, uint32_t shards) {
  return WriteAnnotations(record, AnnotationAccountOf(record.transaction, shards));
}

}  // namespace paxledger
