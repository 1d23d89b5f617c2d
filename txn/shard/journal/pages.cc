#include "txn/shard/journal/pages.h"

#include "base/bytes.h"
#include "base/digest.h"
#include "ledger/encoding.h"

namespace paxledger {
namespace {

constexpr uint8_t kPageVersion = 1;

PageHead ReadPageHead(ByteReader& in, PageKind kind) {
  if (in.U8() != kPageVersion || in.U8() != static_cast<uint8_t>(kind)) in.Fail();
  PageHead head;
  head.cluster_id = in.Bytes();
  head.data_centre = in.Bytes();
  head.shards = static_cast<uint32_t>(in.Varint());
  head.shard = ShardId{static_cast<uint32_t>(in.Varint())};
  head.applied = LogIndex{in.Varint()};
  head.clock = LogTime{static_cast<int64_t>(in.Varint())};
  head.journal = Digest::FromRaw(in.Raw(sizeof(Digest)));
  head.state = Digest::FromRaw(in.Raw(sizeof(Digest)));
  return head;
}

absl::Status UnreadablePage() { return absl::DataLossError("a page of the journal cannot be read"); }

}  // namespace

void AppendPageHead(const PageHead& head, PageKind kind, std::string* page) {
  ByteWriter out(page);
  out.U8(kPageVersion);
  out.U8(static_cast<uint8_t>(kind));
  out.Bytes(head.cluster_id);
  out.Bytes(head.data_centre);
  out.Varint(head.shards);
  out.Varint(head.shard.value);
  out.Varint(head.applied.value);
  out.Varint(static_cast<uint64_t>(head.clock.value));
  out.Raw(head.journal.view());
  out.Raw(head.state.view());
}

absl::StatusOr<JournalPage> ParseJournalPage(std::string_view bytes) {
  ByteReader in(bytes);
  JournalPage page;
  page.head = ReadPageHead(in, PageKind::kJournal);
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
  AccountsPageEnd end{ReadPageHead(in, PageKind::kAccounts).applied, ""};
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

}  // namespace paxledger
