#pragma once

#include <algorithm>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "audit/fold/auditor.h"
#include "base/bytes.h"
#include "base/check.h"
#include "base/digest.h"
#include "ledger/encoding.h"
#include "txn/shard/shard_machine.h"

namespace paxledger {

class IdsInMemory : public audit::IdBook {
 public:
  std::optional<audit::IdFate> Find(std::string_view key) override {
    auto found = fates_.find(key);
    return found == fates_.end() ? std::nullopt : std::optional(found->second);
  }
  void Put(std::string_view key, const audit::IdFate& fate) override {
    fates_.insert_or_assign(std::string(key), fate);
  }

 private:
  std::map<std::string, audit::IdFate, std::less<>> fates_;
};

/// What a data centre tells an auditor of its shards (docs/formats.md#audit-pages), copied from real machines so that a test can
/// forge any of it.
class AuditedBooks : public audit::PageSource {
 public:
  struct Entry {
    std::string value;
    std::string row;
  };
  struct Book {
    std::vector<Entry> entries;  // entry i is at index i + 1
    std::vector<AccountRow> accounts;
    LogTime clock;
    Digest chain;
  };

  AuditedBooks() = default;
  /// Of TestShards.
  template <class Shards>
  explicit AuditedBooks(const Shards& shards) {
    for (const auto& shard : shards) Add(*shard->machine, shard->journal);
  }
  /// The next shard.
  void Add(ShardMachine& machine, const std::vector<std::string>& journal) {
    Book& book = books.emplace_back();
    for (const std::string& value : journal) {
      absl::StatusOr<std::string> row = machine.ReadEntryRow(LogIndex{book.entries.size() + 1});
      Check(row.ok(), "a machine knows what its entries did");
      book.entries.push_back({value, *std::move(row)});
    }
    book.accounts = machine.ListAllAccounts("", SIZE_MAX);
    book.clock = machine.clock();
    book.chain = machine.digests().journal;
  }

  /// As the replica would have hashed what is there now.
  void Rehash() {
    for (Book& book : books) {
      book.chain = Digest{};
      for (const Entry& entry : book.entries)
        book.chain = Sha256(book.chain.view(), Sha256(entry.value).view());
    }
  }
  AccountRow& AccountOf(ShardId shard, std::string_view id) {
    std::vector<AccountRow>& accounts = books[shard.value].accounts;
    auto found = std::find_if(accounts.begin(), accounts.end(),
                              [&](const AccountRow& row) { return row.key.id == id; });
    Check(found != accounts.end(), "the test knows its accounts");
    return *found;
  }

  std::vector<absl::StatusOr<std::string>> Read(const std::vector<audit::PageWish>& wishes) override {
    std::vector<absl::StatusOr<std::string>> pages;
    for (const audit::PageWish& wish : wishes) {
      if (wish.part == audit::PagePart::kJournal || wish.part == audit::PagePart::kAccounts) {
        pages.emplace_back(PageOf(wish));
      } else {
        pages.emplace_back(absl::UnimplementedError("a machine alone has no sums by class"));
      }
    }
    return pages;
  }
  void Pause() override {}
  audit::AuditReport Audit() {
    IdsInMemory ids;
    std::string saved;
    return Continue(ids, &saved);
  }
  /// Goes on where `saved` was left, and leaves where it ended.
  audit::AuditReport Continue(audit::IdBook& ids, std::string* saved) {
    audit::Auditor auditor(*this, ids, nullptr);
    absl::StatusOr<audit::AuditReport> report = auditor.Run(*saved);
    Check(report.ok(), "the books can be read");
    *saved = auditor.Save();
    return *std::move(report);
  }

  std::vector<Book> books;  // by shard
  size_t page_items = 7;

 private:
  std::string PageOf(const audit::PageWish& wish) const {
    const Book& book = books[wish.shard.value];
    std::string page;
    ByteWriter out(&page);
    out.U8(1);
    out.U8(static_cast<uint8_t>(wish.part));
    out.Bytes("cluster");
    out.Bytes("dc1");
    out.Varint(books.size());
    out.Varint(wish.shard.value);
    out.Varint(book.entries.size());
    out.Varint(static_cast<uint64_t>(book.clock.value));
    out.Raw(book.chain.view());
    out.Raw(Digest{}.view());
    if (wish.part == audit::PagePart::kAccounts) {
      AppendAccounts(book, wish.after, out);
      return page;
    }
    const uint64_t from = std::max<uint64_t>(wish.from.value, 1);
    out.Varint(from);
    for (uint64_t i = from; i <= std::min<uint64_t>(book.entries.size(), from + page_items - 1); ++i) {
      out.Bytes(book.entries[i - 1].value);
      out.Bytes(book.entries[i - 1].row);
    }
    return page;
  }
  void AppendAccounts(const Book& book, const std::string& after, ByteWriter& out) const {
    std::vector<std::pair<std::string, std::string>> rows;
    for (const AccountRow& row : book.accounts) {
      std::string key;
      AppendLedgerKey(&key, row.key.ledger, row.key.id);
      if (key <= after || rows.size() == page_items) continue;
      std::string account;
      ByteWriter writer(&account);
      WriteAccount(writer, row.account);
      rows.emplace_back(std::move(key), std::move(account));
    }
    out.U8(rows.size() == page_items ? 1 : 0);
    for (const auto& [key, account] : rows) {
      out.Bytes(key);
      out.Bytes(account);
    }
  }
};

}  // namespace paxledger
