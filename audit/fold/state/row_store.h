#pragma once

#include <map>
#include <memory>
#include <string>
#include <string_view>

namespace paxledger::audit {

/// The first byte of a row's key.
/// Format:  docs/internals/formats.md#audit-rows
enum class StateTable : char {
  kAccounts = 'a',
  kChangedSums = 'c',
  kChartDoubts = 'd',
  kEarlierPayers = 'e',
  kAccountLines = 'h',
  kLineChunks = 'k',
  kLinesHead = 'n',
  kLineLogs = 'o',
  kSettlementMembers = 'm',
  kSettledAccounts = 'p',
  kIndexSums = 'i',
  kLedgers = 'l',
  kPendingRefunds = 'r',
  kDeclaredOrders = 'u',
  kAdvices = 'v',
  kEndedHolds = 'w',
  kSpending = 's'
};

enum class RowAge : char { kNew, kStored };

class RowCursor {
 public:
  virtual ~RowCursor() = default;
  /// Moves to the first row, and then to each next one. False: there is none.
  virtual bool Next() = 0;
  virtual std::string_view key() const = 0;
  virtual std::string_view value() const = 0;
};

/// The part of an auditor's state that grows with the accounts or the transfers. An empty value is the same as no row.
/// Errors: none here; a store on disk reports them at the end.
class RowStore {
 public:
  virtual ~RowStore() = default;
  virtual std::string GetRow(std::string_view key) = 0;
  virtual void PutRow(std::string_view key, std::string_view value, RowAge age) = 0;
  /// The rows that start with `prefix`, from `prefix + first` on. The cursor may miss later changes.
  virtual std::unique_ptr<RowCursor> ScanRows(std::string_view prefix, std::string_view first) = 0;
  /// Takes effect even if this audit is not saved.
  virtual void DiscardRows(std::string_view begin, std::string_view end) = 0;
};

class MemoryRows : public RowStore {
 public:
  std::string GetRow(std::string_view key) override;
  void PutRow(std::string_view key, std::string_view value, RowAge age) override;
  std::unique_ptr<RowCursor> ScanRows(std::string_view prefix, std::string_view first) override;
  void DiscardRows(std::string_view begin, std::string_view end) override;

 private:
  std::map<std::string, std::string, std::less<>> rows_;
};

}  // namespace paxledger::audit
