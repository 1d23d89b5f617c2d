#pragma once

#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "base/strong_id.h"
#include "ledger/account.h"

/// Reads the pages of `/v1/audit/journal` and `/v1/audit/accounts`.
/// Format:  docs/internals/formats.md#audit-pages
namespace paxledger::warehouse {

/// Points into the bytes of the page.
struct JournalPage {
  struct Entry {
    std::string_view value;
    std::string_view row;  // an EntryRow; empty if the entry did nothing
  };
  LogIndex applied;  // the end of the journal at the node that responded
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

}  // namespace paxledger::warehouse
