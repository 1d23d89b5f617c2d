#include "services/ledgers/ledger_catalog.h"

#include <algorithm>
#include <utility>

#include "base/status/cause.h"
#include "base/text/fields.h"
#include "services/ledgers/calendars.h"

namespace paxledger {

Task<absl::StatusOr<std::optional<Account>>> LedgerCatalog::ReadEntry(std::string ledger, Deadline deadline) {
  absl::StatusOr<AccountRead> read = co_await node_.Ask(&AccountService::ReadAccount, EntryOf(ledger),
                                                        ReadMode::kStrong, LogTime{}, deadline);
  if (!read.ok()) co_return read.status();
  co_return std::move(read->account);
}

Task<absl::StatusOr<bool>> LedgerCatalog::Exists(std::string ledger, Deadline deadline) {
  if (IsCached(ledger)) co_return true;
  if (!IsId(ledger)) co_return false;
  const absl::StatusOr<std::optional<Account>> entry = co_await ReadEntry(ledger, deadline);
  if (!entry.ok()) co_return entry.status();
  if (!entry->has_value()) co_return false;
  if (const uint64_t generation = GenerationOf(**entry); generation == 0) {
    permanent_.insert(std::move(ledger));
  } else {
    uint64_t& known = generations_[ledger];
    known = std::max(known, generation);
  }
  co_return true;
}

uint64_t LedgerCatalog::Generation(std::string_view ledger) const {
  const auto found = generations_.find(ToAbsl(ledger));
  return found == generations_.end() ? 0 : found->second;
}

Task<absl::Status> LedgerCatalog::EmptySandbox(std::string id, Account entry, Deadline deadline) {
  const ShardId shard = ShardOfLedger(id, entry.spec, node_.service().shards()).value_or(ShardId{});
  // The rules go ahead, so that nobody sees the new books without them.
  RulesRequest of_now{SandboxName(id, entry.version, shard)};
  const absl::StatusOr<LedgerRules> rules =
      co_await node_.Ask(&AccountingService::ChangeRules, std::move(of_now), deadline);
  if (!rules.ok()) co_return AsUnavailable(rules.status());
  if (rules->version != 0) {
    RulesRequest of_next{SandboxName(id, entry.version + 1, shard), rules->calendar, rules->search};
    if (rules->chart_version != 0) of_next.chart = rules->chart;
    // The calendar keeps the closed days as they were, and the new ledger has none.
    if (rules->closed_through.has_value()) {
      of_next.calendar =
          MakeCalendar(rules->calendar.zone, rules->calendar.ends_minute).value_or(rules->calendar);
    }
    const absl::StatusOr<LedgerRules> set =
        co_await node_.Ask(&AccountingService::ChangeRules, std::move(of_next), deadline);
    if (!set.ok()) co_return AsUnavailable(set.status());
  }
  // The generation is the entry's version, which only a change raises. `frozen` means nothing else in an entry.
  ChangeAccountRequest change{EntryOf(id), entry.version, SettingsOf(entry)};
  change.settings.frozen = entry.frozen == Frozen::kNone ? Frozen::kBoth : Frozen::kNone;
  const absl::StatusOr<ChangeAccountResult> changed =
      co_await node_.Ask(&AccountService::ChangeAccount, std::move(change), deadline);
  if (!changed.ok()) co_return changed.status();
  const bool is_past =
      changed->status == ChangeStatus::kDone || changed->status == ChangeStatus::kOtherVersion;
  co_return is_past ? absl::OkStatus() : absl::UnavailableError("the sandbox could not be updated");
}

}  // namespace paxledger
