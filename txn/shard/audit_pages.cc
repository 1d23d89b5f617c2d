#include "txn/shard/audit_pages.h"

#include <vector>

#include "base/bytes.h"
#include "ledger/encoding.h"

namespace paxledger {
namespace {

void AppendHead(const PageOrigin& origin, const DigestsAtIndex& digests, LogTime clock, PageKind kind,
                std::string* page) {
  AppendPageHead({origin, digests.index, clock, digests.journal, digests.state}, kind, page);
}

}  // namespace

void AppendJournalHead(const PageOrigin& origin, const ShardMachine& machine, LogIndex first,
                       std::string* page) {
  AppendJournalHead(origin, machine.digests(), machine.clock(), first, page);
}

void AppendJournalHead(const PageOrigin& origin, const DigestsAtIndex& end, LogTime clock, LogIndex first,
                       std::string* page) {
  AppendHead(origin, end, clock, PageKind::kJournal, page);
  ByteWriter(page).Varint(first.value);
}

void AppendJournalEntry(std::string_view value, std::string_view row, std::string* page) {
  ByteWriter out(page);
  out.Bytes(value);
  out.Bytes(row);
}

std::string ClassTotalsPage(const PageOrigin& origin, const ShardMachine& machine, uint64_t rules_version,
                            const GroupSums& sums) {
  std::string page;
  AppendHead(origin, machine.digests(), machine.clock(), PageKind::kClassTotals, &page);
  ByteWriter out(&page);
  out.Varint(machine.applied().value);
  out.Varint(rules_version);
  for (const auto& [key, totals] : sums) {
    out.Bytes(key.name);
    out.Bytes(key.asset);
    WriteGroupTotals(out, totals);
  }
  return page;
}

std::string ClassDaysPage(const PageOrigin& origin, const ShardMachine& machine,
                          const ClassDaysDigest& days) {
  std::string page;
  AppendHead(origin, machine.digests(), machine.clock(), PageKind::kClassDays, &page);
  ByteWriter out(&page);
  out.Varint(days.index.value);
  out.Varint(days.rules_version);
  for (const auto& [key, group] : days.groups) {
    out.Bytes(key.name);
    out.Bytes(key.asset);
    WriteGroupTotals(out, group.totals);
    out.U64(group.weighted_debits);
    out.U64(group.weighted_credits);
  }
  return page;
}

std::string AccountsPage(const PageOrigin& origin, ShardMachine& machine, std::string_view after,
                         size_t limit) {
  std::string page;
  AppendHead(origin, machine.digests(), machine.clock(), PageKind::kAccounts, &page);
  ByteWriter out(&page);
  std::vector<AccountRow> rows = machine.ListAllAccounts(after, limit);
  out.U8(rows.size() == limit ? 1 : 0);
  std::string bytes;
  for (AccountRow& row : rows) {
    // No auditor uses these, and older ones cannot read all of their fields.
    row.account.doubt = {};
    row.account.windows = {};
    bytes.clear();
    AppendLedgerKey(&bytes, row.key.ledger, row.key.id);
    out.Bytes(bytes);
    bytes.clear();
    ByteWriter account(&bytes);
    WriteAccount(account, row.account);
    out.Bytes(bytes);
  }
  return page;
}

}  // namespace paxledger
