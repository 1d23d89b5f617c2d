// Alters the database of a node that is stopped, as somebody might who has its disk: every row stays whole, and all checksums are
// right. What was altered is said on one line, for the test that looks for it in a report.
#include <rocksdb/db.h>

#include <cstdio>
#include <cstdlib>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

#include "ledger/encoding.h"
#include "replication/core/envelope.h"
#include "replication/driver/log_row.h"
#include "txn/shard/command.h"
#include "txn/shard/placement.h"
#include "txn/shard/state/entry_row.h"
#include "txn/shard/state/state_rows.h"
#include "txn/shard/tables/account_cache.h"

namespace paxledger {
namespace {

constexpr const char* kHistoryFamily = "default";
constexpr char kUsage[] =
    "usage: tamper DATABASE SHARDS WHAT WHOM\n"
    "  WHOM is an account of ledger main:\n"
    "    balance    1000 more were credited to it    held     1000 more of its money are held\n"
    "    limit      it has no limit                  erased   it is not there\n"
    "    invented   it is there, with 1000\n"
    "    clearing   the clearing accounts of its shard say 1000 more\n"
    "  WHOM is ignored:\n"
    "    checkpoints  no shard's checkpoint can be read\n"
    "    progress     no shard has noted how far its log is chosen\n"
    "  WHOM is a transaction:\n"
    "    posting    it moved one more                denied   it did nothing\n"
    "    byte       one byte of its entry differs    dropped  its entry is a no-op\n"
    "    swapped    its entry and the next changed places\n"
    "    rewritten  its amount is one more; its shard's hashes, balances and all else are made anew at the "
    "next start\n";

[[noreturn]] void Fail(const std::string& why) {
  std::fprintf(stderr, "tamper: %s\n", why.c_str());
  std::exit(1);
}

void Must(const rocksdb::Status& status) {
  if (!status.ok()) Fail(status.ToString());
}

template <class T>
T Must(absl::StatusOr<T> value) {
  if (!value.ok()) Fail(value.status().ToString());
  return *std::move(value);
}

/// An id as it stands in rows and entries: behind its length.
std::string Written(const std::string& id) { return static_cast<char>(id.size()) + id; }

class Disk {
 public:
  explicit Disk(const std::string& path) {
    std::vector<std::string> names;
    Must(rocksdb::DB::ListColumnFamilies(rocksdb::DBOptions(), path, &names));
    std::vector<rocksdb::ColumnFamilyDescriptor> families;
    for (const std::string& name : names) families.emplace_back(name, rocksdb::ColumnFamilyOptions());
    std::vector<rocksdb::ColumnFamilyHandle*> handles;
    rocksdb::DB* opened = nullptr;
    Must(rocksdb::DB::Open(rocksdb::DBOptions(), path, families, &handles, &opened));
    db_.reset(opened);
    for (rocksdb::ColumnFamilyHandle* handle : handles) tables_[handle->GetName()] = handle;
  }
  ~Disk() {
    for (auto& [name, handle] : tables_) db_->DestroyColumnFamilyHandle(handle);
  }

  std::optional<std::string> Get(const std::string& table, const std::string& key) {
    std::string value;
    const rocksdb::Status status = db_->Get(rocksdb::ReadOptions(), tables_.at(table), key, &value);
    if (status.IsNotFound()) return std::nullopt;
    Must(status);
    return value;
  }
  void Put(const std::string& table, const std::string& key, const std::string& value) {
    Must(db_->Put(Durably(), tables_.at(table), key, value));
  }
  void Erase(const std::string& table, const std::string& key) {
    Must(db_->Delete(Durably(), tables_.at(table), key));
  }
  /// `use` is given each row whose key begins with `prefix`, in order, until it returns false.
  void Scan(const std::string& table, const std::string& prefix,
            const std::function<bool(const std::string& key, const std::string& value)>& use) {
    std::unique_ptr<rocksdb::Iterator> row(db_->NewIterator(rocksdb::ReadOptions(), tables_.at(table)));
    for (row->Seek(prefix); row->Valid() && row->key().starts_with(prefix); row->Next())
      if (!use(row->key().ToString(), row->value().ToString())) return;
    Must(row->status());
  }

 private:
  static rocksdb::WriteOptions Durably() {
    rocksdb::WriteOptions options;
    options.sync = true;
    return options;
  }

  std::unique_ptr<rocksdb::DB> db_;
  std::map<std::string, rocksdb::ColumnFamilyHandle*> tables_;
};

// --- accounts ---

std::string AccountRow(const StoredAccount& stored) {
  std::string row;
  ByteWriter out(&row);
  WriteAccount(out, stored.account);
  WritePostingChain(out, stored.chain);
  if (stored.held.any()) {
    WriteWideAmount(out, stored.held->debits);
    WriteWideAmount(out, stored.held->credits);
  }
  return row;
}

void AlterAccount(Disk& disk, uint32_t shards, const std::string& what, const std::string& id) {
  std::string ledger_key;
  AppendLedgerKey(&ledger_key, "main", id);
  const ShardId shard = ShardOfAccount("main", id, shards);
  const std::string key = StateRowKey(shard, StateRow::kAccount, ledger_key);
  const std::optional<std::string> row = disk.Get("state", key);
  if (what == "invented") {
    if (row.has_value()) Fail("there is such an account");
    StoredAccount stored;
    stored.account.spec.asset = "USD/2";
    stored.account.totals.credits_posted = 1000;
    return disk.Put("state", key, AccountRow(stored));
  }
  if (!row.has_value()) Fail("there is no such account");
  if (what == "erased") return disk.Erase("state", key);
  StoredAccount stored = Must(AccountCache::DecodeRow(*row));
  if (what == "balance") stored.account.totals.credits_posted += 1000;
  if (what == "held") stored.account.totals.debits_pending += 1000;
  if (what == "limit") stored.account.spec.limit = LimitRule::kNone;
  disk.Put("state", key, AccountRow(stored));
}

void AlterClearing(Disk& disk, uint32_t shards, const std::string& near) {
  // The ledger of clearing accounts has no name.
  const std::string prefix =
      StateRowKey(ShardOfAccount("main", near, shards), StateRow::kAccount, std::string(1, '\0'));
  std::vector<std::pair<std::string, std::string>> rows;
  disk.Scan("state", prefix, [&rows](const std::string& key, const std::string& value) {
    rows.emplace_back(key, value);
    return true;
  });
  if (rows.empty()) Fail("its shard has no clearing account");
  for (const auto& [key, value] : rows) {
    StoredAccount stored = Must(AccountCache::DecodeRow(value));
    stored.account.totals.credits_posted += 1000;
    disk.Put("state", key, AccountRow(stored));
  }
}

// --- what entries did ---

void AlterEntryRow(Disk& disk, uint32_t shards, const std::string& what, const std::string& id) {
  for (uint32_t shard = 0; shard < shards; ++shard) {
    std::string prefix(kRowPrefixBytes, static_cast<char>(TableRow::kEntry));
    prefix.replace(0, kRowPrefixBytes - 1, LogKey(ShardId{shard}, LogIndex{}).substr(0, kRowPrefixBytes - 1));
    bool altered = false;
    disk.Scan(kHistoryFamily, prefix, [&](const std::string& key, const std::string& value) {
      if (value.find(Written(id)) == std::string::npos) return true;
      const LogIndex index = IndexOfLogKey(std::string_view(key).substr(key.size() - kLogKeyBytes));
      EntryRow row = Must(DecodeEntryRow(index, value));
      for (uint32_t n = 0; n < row.transactions.size() && !altered; ++n) {
        if (row.transactions[n].id != id) continue;
        if (what == "denied") {
          row.transactions.erase(row.transactions.begin() + n);
          std::erase_if(row.postings, [n](const Posting& posting) { return posting.transaction == n; });
          for (Posting& posting : row.postings)
            if (posting.transaction > n) --posting.transaction;
          altered = true;
        }
        for (Posting& posting : row.postings) {
          if (altered || posting.transaction != n) continue;
          ++posting.amount;
          altered = true;
        }
      }
      if (altered) {
        disk.Put(kHistoryFamily, key, EncodeEntryRow(index, row));
        std::printf("shard %u, entry %llu\n", shard, static_cast<unsigned long long>(index.value));
      }
      return !altered;
    });
    if (altered) return;
  }
  Fail("nothing was posted by such a transaction");
}

// --- the journal ---

struct Entry {
  ShardId shard;
  std::string key;
  std::string value;
};

/// The first entry that has the body of the transaction.
Entry FindEntry(Disk& disk, uint32_t shards, const std::string& id) {
  std::optional<Entry> found;
  for (uint32_t shard = 0; shard < shards && !found.has_value(); ++shard) {
    const std::string prefix = LogKey(ShardId{shard}, LogIndex{}).substr(0, kRowPrefixBytes - 1);
    disk.Scan("log", prefix, [&](const std::string& key, const std::string& bytes) {
      if (bytes.find(Written(id)) == std::string::npos) return true;
      const LogRow row = Must(DecodeLogRow(key, bytes));
      found = Entry{ShardId{shard}, key, std::string(row.value)};
      return false;
    });
  }
  if (!found.has_value()) Fail("the journals know no such transaction");
  return *std::move(found);
}

/// As if `value` had been chosen there.
void Rewrite(Disk& disk, const std::string& key, const std::string& value) {
  const std::optional<std::string> before = disk.Get("log", key);
  if (!before.has_value()) Fail("the entry is not there");
  LogRow row = Must(DecodeLogRow(key, *before));
  row.record.digest = Sha256(value);
  row.value = value;
  disk.Put("log", key, EncodeLogRow(key, row));
}

/// The same entry, in which `id` moves one more. Only of a transaction within one shard: no other entry knows its digest.
std::string WithMoreMoved(const std::string& value, const std::string& id) {
  const Envelope entry = Must(DecodeEnvelope(value));
  std::vector<std::string> commands;
  bool altered = false;
  for (const Command& command : entry.commands) {
    if (command.machine == MachineId::kAttachment) continue;  // the next command has it
    commands.push_back(EncodeCommand(command.machine, command.bytes));
    if (command.machine != MachineId::kTxn) continue;
    TxnCommand decoded = Must(DecodeTxnCommand(command.bytes));
    auto* execute = std::get_if<ExecuteCommand>(&decoded);
    if (execute == nullptr || execute->of.key.id != id) continue;
    ++execute->body.transfers.front().amount;
    execute->of.digest = TransactionDigest(execute->body);
    commands.back() = EncodeCommand(command.machine, EncodeTxnCommand(decoded));
    altered = true;
  }
  if (!altered) Fail("the transaction is not within one shard");
  return EncodeEnvelope(entry.owner, entry.stamp_us, {commands.begin(), commands.end()}, entry.change);
}

void EraseAllButJournal(Disk& disk, ShardId shard) {
  const std::string prefix = LogKey(shard, LogIndex{}).substr(0, kRowPrefixBytes - 1);
  for (const char* table : {"state", "queues", "tables", kHistoryFamily}) {
    disk.Scan(table, prefix, [&](const std::string& key, const std::string&) {
      disk.Erase(table, key);
      return true;
    });
  }
}

void DamageCheckpoints(Disk& disk, uint32_t shards, const std::string& /*what*/,
                       const std::string& /*whom*/) {
  for (ShardId shard; shard.value < shards; ++shard.value)
    disk.Put("state", StateRowKey(shard, StateRow::kHead, {}), "damaged");
}

void ForgetProgress(Disk& disk, uint32_t shards, const std::string& /*what*/, const std::string& /*whom*/) {
  for (uint32_t shard = 0; shard < shards; ++shard) disk.Erase("meta", "chosen/" + std::to_string(shard));
}

void AlterJournal(Disk& disk, uint32_t shards, const std::string& what, const std::string& id) {
  const Entry entry = FindEntry(disk, shards, id);
  const LogIndex index = IndexOfLogKey(entry.key);
  if (what == "byte") {
    std::string value = entry.value;
    value[value.find(Written(id)) + id.size()] ^= 1;
    Rewrite(disk, entry.key, value);
  } else if (what == "dropped") {
    const EnvelopeHead head = PeekEnvelope(entry.value);
    Rewrite(disk, entry.key, EncodeEnvelope(head.owner, head.stamp_us, {}));
  } else if (what == "swapped") {
    const std::string next = LogKey(entry.shard, Next(index));
    const std::optional<std::string> row = disk.Get("log", next);
    if (!row.has_value()) Fail("it is the last entry");
    const std::string value(Must(DecodeLogRow(next, *row)).value);
    Rewrite(disk, entry.key, value);
    Rewrite(disk, next, entry.value);
  } else {
    Rewrite(disk, entry.key, WithMoreMoved(entry.value, id));
    EraseAllButJournal(disk, entry.shard);
  }
  std::printf("shard %u, entry %llu\n", entry.shard.value, static_cast<unsigned long long>(index.value));
}

}  // namespace
}  // namespace paxledger

int main(int argc, char** argv) {
  using namespace paxledger;
  if (argc != 5) Fail(kUsage);
  Disk disk(argv[1]);
  const auto shards = static_cast<uint32_t>(std::atoi(argv[2]));
  const std::string what = argv[3];
  using Alter = void (*)(Disk&, uint32_t, const std::string&, const std::string&);
  const std::map<std::string, Alter> known = {
      {"balance", AlterAccount},
      {"held", AlterAccount},
      {"limit", AlterAccount},
      {"erased", AlterAccount},
      {"invented", AlterAccount},
      {"posting", AlterEntryRow},
      {"denied", AlterEntryRow},
      {"byte", AlterJournal},
      {"dropped", AlterJournal},
      {"swapped", AlterJournal},
      {"rewritten", AlterJournal},
      {"checkpoints", DamageCheckpoints},
      {"progress", ForgetProgress},
      {"clearing",
       [](Disk& d, uint32_t n, const std::string&, const std::string& near) { AlterClearing(d, n, near); }},
  };
  const auto alter = known.find(what);
  if (alter == known.end()) Fail(kUsage);
  alter->second(disk, shards, what, argv[4]);
  return 0;
}
