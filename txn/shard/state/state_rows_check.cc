#include "txn/shard/state/state_rows_check.h"

#include "replication/store/engine.h"
#include "txn/shard/archive/archive_catalog.h"
#include "txn/shard/archive/line_sums.h"
#include "txn/shard/state/state_rows.h"
#include "txn/shard/tables/account_cache.h"
#include "txn/shard/tables/follow_up_table.h"
#include "txn/shard/tables/id_index.h"
#include "txn/shard/tables/rules_table.h"
#include "txn/shard/tables/settlement_table.h"
#include "txn/shard/tables/try_table.h"

namespace paxledger {

void StateRowsCheck::Add(Table table, std::string_view key, std::string_view value) {
  if (!status_.ok() || key.size() < kRowPrefixBytes) return;
  if (table == Table::kState) {
    status_ = AddState(key, value);
  } else if (table == Table::kTables || table == Table::kHistory) {
    status_ = AddIds(table, key, value);
  }
}

absl::Status StateRowsCheck::AddIds(Table table, std::string_view key, std::string_view value) {
  const TableRow kind = KindOfRow(key);
  if (!head_.has_value() || (table == Table::kHistory) != (kind == TableRow::kIdBlock))
    return absl::OkStatus();
  const std::string_view rest = key.substr(kRowPrefixBytes);
  if (kind == TableRow::kId) {
    ids_.Add(rest);
    return IdIndex::AddRow(
        rest, value, head_->layout.has_value() ? head_->layout->conversion.base : head_->applied, &digest_);
  }
  if (!store_.has_value()) return absl::OkStatus();
  if (kind == TableRow::kIdPage) return store_->AddPage(rest, value);
  if (kind == TableRow::kIdFilter) return store_->AddFilter(rest, value);
  return kind == TableRow::kIdBlock ? store_->AddBlock(rest, value, &digest_) : absl::OkStatus();
}

absl::Status StateRowsCheck::AddState(std::string_view key, std::string_view value) {
  const std::string_view rest = key.substr(kRowPrefixBytes);
  switch (static_cast<StateRow>(key[kRowPrefixBytes - 1])) {
    case StateRow::kHead: {
      absl::StatusOr<CheckpointHead> head = Checkpoints::ReadHead(shard_, value);
      if (!head.ok()) return head.status();
      head_ = *head;
      if (head->layout.has_value()) store_.emplace(head->layout->ids);
      account_log_ = AccountLogCheck(shard_, head->account_blocks);
      return absl::OkStatus();
    }
    case StateRow::kIdRun:
      return store_.has_value() ? store_->AddRun(value) : absl::OkStatus();
    case StateRow::kAccount:
      return AccountCache::AddRow(rest, value, &digest_);
    case StateRow::kTry:
      return TryTable::AddRow(value, &digest_);
    case StateRow::kHold:
    case StateRow::kFollowUp:
      FollowUpTable::AddRow(rest, value, &digest_);
      return absl::OkStatus();
    case StateRow::kSettlement:
      SettlementTable::AddRow(rest, value, &digest_);
      return absl::OkStatus();
    case StateRow::kRules:
      RulesTable::AddRow(rest, value, &digest_);
      return absl::OkStatus();
    case StateRow::kSegment:
      ArchiveCatalog::AddRow(value, &digest_);
      return absl::OkStatus();
    case StateRow::kLineSums:
      LineSums::AddRow(value, &digest_);
      return absl::OkStatus();
    case StateRow::kPruned:
    case StateRow::kFirstEntry:
    case StateRow::kHoldCount:
    case StateRow::kHoldIndex:
    case StateRow::kHoldDue:
    case StateRow::kPlanByDay:
    case StateRow::kEventEntries:
    case StateRow::kLineLinks:
    case StateRow::kHeldTotal:
    case StateRow::kTree:
    case StateRow::kPlanDue:
    case StateRow::kPlanByAccount:
    case StateRow::kIndexHead:
    case StateRow::kIndex:
      return absl::OkStatus();
  }
  return absl::OkStatus();  // of another machine
}

absl::Status StateRowsCheck::End() const {
  if (!status_.ok()) return status_;
  if (!head_.has_value()) return absl::DataLossError("the shard's state has no head row");
  if (digest_.value() != head_->state)
    return absl::DataLossError("the rows of the shard's state do not match the digest in its head row");
  return store_.has_value() ? store_->End() : absl::OkStatus();
}

}  // namespace paxledger
