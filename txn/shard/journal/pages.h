#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "base/digest.h"
#include "base/strong_id.h"
#include "ledger/account.h"

/// The codec of the pages of `/v1/audit/journal` and `/v1/audit/accounts`.
/// Format:  docs/internals/formats.md#audit-pages
namespace paxledger {

enum class PageKind : uint8_t {
  kJournal = 0,
  kAccounts = 1,
  kClassTotals = 2,
  kClassDays = 3,
  kIndexList = 4,
  kIndexProbes = 5
};

/// The replica that a page was read from.
struct PageOrigin {
  std::string_view cluster_id;
  std::string_view data_centre;
  uint32_t shards = 0;
  ShardId shard;
};

/// How far that replica had applied its journal, and its clock and digests there.
struct PageHead : PageOrigin {
  LogIndex applied;
  LogTime clock;
  Digest journal;
  Digest state;
};
void AppendPageHead(const PageHead& head, PageKind kind, std::string* page);

/// Points into the bytes of the page.
struct JournalPage {
  struct Entry {
    std::string_view value;
    std::string_view row;  // an EntryRow; empty if the entry did nothing
  };
  PageHead head;
  LogIndex first;
  std::vector<Entry> entries;
};
/// Errors: kDataLoss
[[nodiscard]] absl::StatusOr<JournalPage> ParseJournalPage(std::string_view bytes);

struct AccountsPageEnd {
  LogIndex applied;
  std::string next;  // the `after` of the next page; empty: there is none
};
/// Calls `visit` with each account and its ledger key.
/// Errors: kDataLoss
[[nodiscard]] absl::StatusOr<AccountsPageEnd> ParseAccountsPage(
    std::string_view bytes, const std::function<void(std::string_view, const Account&)>& visit);

}  // namespace paxledger
