#pragma once

#include <algorithm>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "absl/strings/str_cat.h"
#include "absl/strings/str_split.h"
#include "base/json/json_objects.h"
#include "base/merkle.h"
#include "txn/shard/audit_pages.h"
#include "txn/shard/placement.h"
#include "warehouse/exporter.h"
#include "warehouse/verify/row_checker.h"

namespace paxledger::warehouse {

/// Serves real shards to an exporter, in small pages.
class MachineSource : public Source {
 public:
  struct Shard {
    ShardMachine* machine;
    const std::vector<std::string>* journal;
  };

  absl::StatusOr<Origin> ReadOrigin() override {
    return Origin{books, ledger, count(), ShardsOfLedger(ledger, count())};
  }
  absl::StatusOr<Cluster> ReadCluster() override {
    return Cluster{absl::StrCat(books.id, books.generation), books, count()};
  }
  absl::StatusOr<LogIndex> CatchUp(ShardId shard) override { return shards[shard.value].machine->applied(); }
  absl::StatusOr<LogTime> ReadMoment() override { return moment; }
  absl::StatusOr<std::string> ReadJournal(ShardId shard, LogIndex from, size_t entries) override {
    const auto& [machine, journal] = shards[shard.value];
    std::string page;
    AppendJournalHead({"", "", count(), shard}, *machine, from, &page);
    for (LogIndex index = from;
         index.value <= journal->size() && index.value < from.value + std::min(entries, page_items);
         index = Next(index))
      AppendJournalEntry((*journal)[index.value - 1], machine->ReadEntryRow(index).value(), &page);
    return page;
  }
  void UseAnotherNode() override {}
  absl::StatusOr<std::string> ReadAccounts(ShardId shard, std::string_view after) override {
    return AccountsPage({"", "", count(), shard}, *shards[shard.value].machine, after, page_items);
  }
  absl::StatusOr<TransactionFate> ReadFate(const LedgerKey& key) override {
    using enum TransactionFate::Kind;
    for (const std::string& stored : {ledger, key.ledger, TogetherName(key.ledger, count())}) {
      if (ClientsName(stored) != key.ledger) continue;
      const auto records = shards[ShardOfTransaction(stored, key.id, count()).value].machine->FindTransaction(
          {stored, key.id});
      if (records.empty()) continue;
      const std::optional<Decision>& decision = records.front().decision;
      if (!decision.has_value()) return TransactionFate{kInDoubt, {}};
      return TransactionFate{decision->kind == DecisionKind::kCommitted ? kCommitted : kNotCommitted,
                             decision->committed_at};
    }
    return TransactionFate{kNotFound, {}};
  }
  absl::StatusOr<std::map<std::string, std::string>> ReadOriginals(const LedgerKey& /*key*/) override {
    return absl::UnimplementedError("originals come from the API, so warehouse_test.py covers them");
  }
  absl::StatusOr<boost::json::object> ReadTreeProof(ShardId /*shard*/, uint64_t /*size*/) override {
    return boost::json::object{};
  }

  uint32_t count() const { return static_cast<uint32_t>(shards.size()); }

  std::vector<Shard> shards;
  BooksId books{"cluster"};
  std::string ledger = "main";  // its stored name
  LogTime moment;
  size_t page_items = 3;
};

/// Keeps windows in memory. Positions pass through their manifests, as they do in a real destination.
class MemoryDestination : public Destination {
 public:
  RowFormat row_format() const override { return RowFormat::kNdjson; }
  bool keeps_proofs() const override { return true; }
  absl::StatusOr<std::optional<WindowHead>> ReadLast() override {
    if (windows.empty()) return std::nullopt;
    return Read(windows.size()).value();
  }
  absl::StatusOr<WindowHead> Read(uint64_t number) override {
    return ParseWindowHead(boost::json::serialize(ManifestOf(windows.at(number - 1))));
  }
  absl::Status Commit(const Window& window) override {
    if (window.head.number != windows.size() + 1) return absl::AlreadyExistsError("not the next window");
    windows.push_back(window);
    return loses_responses ? absl::AbortedError("the response was lost") : absl::OkStatus();
  }

  /// Of all windows, in order.
  std::vector<boost::json::object> Rows(TableNumber table) const {
    std::vector<boost::json::object> rows;
    for (const Window& window : windows) {
      for (const std::string& line : LinesOf(window, table)) rows.push_back(ParseJsonObject(line).value());
    }
    return rows;
  }

  /// Checks the rows as `export verify` does, against the shards' own trees.
  absl::Status Verify(const MachineSource& source) const {
    RowChecker checker{std::string(ClientsName(source.ledger))};
    absl::Status status;
    for (const Window& window : windows) {
      for (const TableNumber table : {kAccountChanges, kTransfers, kStatementLines, kTreeHashes}) {
        for (const std::string& line : LinesOf(window, table)) status.Update(checker.Add(table, line));
      }
      if (!checker.LinesMatchTransfers())
        status.Update(absl::DataLossError("a window has half of a transfer"));
      for (const ShardPosition& position : window.head.position.shards) {
        ShardMachine& machine = *source.shards[position.shard.value].machine;
        const auto subtree = [&machine](uint32_t level, uint64_t number) {
          return machine.Subtree(level, number);
        };
        const absl::StatusOr<Digest> root = checker.Root(position.shard.value, position.tree_size);
        status.Update(root.status());
        if (position.tree_size != 0 && root != merkle::Root(subtree, position.tree_size))
          status.Update(
              absl::DataLossError(absl::StrCat("the rows are not the tree of shard ", position.shard.value)));
      }
      checker.EndWindow();
    }
    return status;
  }

  std::vector<Window> windows;
  bool loses_responses = false;

 private:
  static std::vector<std::string> LinesOf(const Window& window, TableNumber table) {
    return absl::StrSplit(window.rows[table].text(), '\n', absl::SkipEmpty());
  }
};

/// Exports up to the source's moment. After a lost response, a new exporter continues.
inline absl::Status Export(Source& source, Destination& destination, size_t window_size) {
  absl::Status status = absl::AbortedError("");
  while (absl::IsAborted(status)) {
    Exporter exporter(source, destination,
                      {window_size, [](const Window&) {}, [](absl::Duration) { return true; }});
    status = exporter.Start();
    if (status.ok()) status = exporter.CatchUp(Exporter::Look::kNo);
  }
  return status;
}

}  // namespace paxledger::warehouse
