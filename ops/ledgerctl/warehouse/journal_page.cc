#include "ops/ledgerctl/warehouse/journal_page.h"

#include "base/bytes.h"
#include "base/digest.h"
#include "ledger/encoding.h"

namespace paxledger::warehouse {
namespace {

constexpr uint8_t kPageVersion = 1;
constexpr uint8_t kJournalPart = 0;
constexpr uint8_t kAccountsPart = 1;

/// Returns how far the replica has applied its journal.
LogIndex ReadPageHead(ByteReader& in, uint8_t part) {
  if (in.U8() != kPageVersion || in.U8() != part) in.Fail();
  in.Bytes();   // cluster
  in.Bytes();   // data centre
  in.Varint();  // shards
  in.Varint();  // shard
  const LogIndex applied{in.Varint()};
  in.Varint();  // clock
  in.Raw(2 * sizeof(Digest));
  return applied;
}

absl::Status UnreadablePage() {
  return absl::DataLossError("the cluster sent a page that this release of ledgerctl cannot read");
}

}  // namespace

absl::StatusOr<JournalPage> ParseJournalPage(std::string_view bytes) {
  ByteReader in(bytes);
  JournalPage page;
  page.applied = ReadPageHead(in, kJournalPart);
  page.first = LogIndex{in.Varint()};
  while (in.ok() && !in.AtEnd()) {
    const std::string_view value = in.Bytes();
    page.entries.push_back({value, in.Bytes()});
  }
  if (!in.ok()) return UnreadablePage();
  return page;
}

absl::StatusOr<AccountsPageEnd> ParseAccountsPage(
    std::string_view bytes, const std::function<void(std::string_view, const Account&)>& visit) {
  ByteReader in(bytes);
  AccountsPageEnd end{ReadPageHead(in, kAccountsPart), ""};
  const bool has_more = in.U8() != 0;
  while (in.ok() && !in.AtEnd()) {
    const std::string_view key = in.Bytes();
    ByteReader row(in.Bytes());
    const Account account = ReadAccount(row);
    if (!row.ok()) return UnreadablePage();
    visit(key, account);
    if (has_more) end.next = key;
  }
  if (!in.ok()) return UnreadablePage();
  return end;
}

}  // namespace paxledger::warehouse
