#include "services/approvals/approval_policy.h"

#include <algorithm>
#include <cstddef>
#include <utility>

#include "absl/status/status.h"
#include "absl/strings/str_cat.h"
#include "absl/strings/str_join.h"
#include "txn/write/write_gate.h"

namespace paxledger {

namespace {

using Judged = absl::StatusOr<ApprovalJudgement>;

bool NamesSeveral(const std::vector<std::string>& ledgers) {
  return ledgers.empty() || std::ranges::any_of(ledgers, [&](const std::string& one) {
           return one.ends_with('*') || one != ledgers.front();
         });
}

/// The ledgers whose checkers approve a key for `ledgers`, sorted.
std::vector<std::string> GoverningLedgers(const std::vector<std::string>& ledgers,
                                          const std::vector<FourEyes>& all, const Permit& maker) {
  const bool has_several = NamesSeveral(ledgers);
  std::vector<std::string> platform;
  std::vector<std::string> covered;
  for (const FourEyes& rules : all) {
    // A tenant has no access to the platform's ledger, so its keys stay under its own rules.
    if (!maker.Covers(rules.ledger)) continue;
    if (has_several && rules.platform_keys) platform.push_back(rules.ledger);
    if (LedgersCover(ledgers, rules.ledger)) covered.push_back(rules.ledger);
  }
  std::vector<std::string>& governing = platform.empty() ? covered : platform;
  std::ranges::sort(governing);
  return std::move(governing);
}

/// The holder of a key that can approve, or can make requests under another name, is a second person.
ApprovalJudgement JudgeKey(const KeyRecord& key, const std::vector<FourEyes>& all, const Permit& permit) {
  constexpr Scopes kOfFourEyes{Scope::kApprovalsWrite, Scope::kTransfersCorrect, Scope::kAccountsCorrect,
                               Scope::kPeriodsClose,   Scope::kLedgersWrite,     Scope::kAccessWrite,
                               Scope::kTransfersForce, Scope::kTransfersAdvice,  Scope::kTransfersPropose};
  if (!KnownRights(key.scopes).HasAny(kOfFourEyes)) return {};
  // The body of a rotation does not say what the key grants. The reason names no ledger, because every checker reads it.
  const char* reach = LedgersCover(key.ledgers, "*") ? "all ledgers"
                      : NamesSeveral(key.ledgers)    ? "several ledgers"
                                                     : "one ledger";
  return {GoverningLedgers(key.ledgers, all, permit),
          absl::StrCat("the key lets its holder request or approve as ", key.person, " in ", reach,
                       ", with the scopes ", absl::StrJoin(key.scopes, ", "))};
}

}  // namespace

Task<absl::StatusOr<std::vector<FourEyes>>> ApprovalPolicy::ListRules(Deadline deadline) {
  absl::StatusOr<std::vector<FourEyes>> all = co_await store_.ListRules(deadline);
  if (!all.ok()) co_return all;
  std::erase_if(*all, [this](const FourEyes& rules) {
    return gate_.AccessOf(rules.ledger).state == LedgerState::kDeleted;
  });
  co_return all;
}

Task<Judged> ApprovalPolicy::OfLimits(LedgerKey account, NewSettings change, LogTime after,
                                      Deadline deadline) {
  const absl::StatusOr<KeptFourEyes> kept = co_await store_.ReadRules(account.ledger, deadline);
  if (!kept.ok()) co_return kept.status();
  if (kept->version == 0) co_return ApprovalJudgement{};
  const absl::StatusOr<AccountRead> read =
      co_await node_.Ask(&AccountService::ReadAccount, account, ReadMode::kSnapshot, after, deadline);
  if (!read.ok()) co_return read.status();
  const std::optional<Account>& current = read->account;
  if (!current.has_value()) co_return absl::NotFoundError("no such account");
  ApprovalJudgement waiting{.version = current->version};
  const std::optional<Amount> from = kept->rules.From(current->spec.asset);
  const std::optional<AccountSettings> changed = change(*current);
  if (!from.has_value() || !changed.has_value()) co_return waiting;
  waiting.reason = WhyLimitWaits(SettingsOf(*current), *changed, *from);
  if (waiting.reason.empty()) co_return waiting;
  absl::StrAppend(&waiting.reason, ", in ", current->spec.asset);
  waiting.ledgers.push_back(account.ledger);
  co_return waiting;
}

Task<Judged> ApprovalPolicy::OfRules(FourEyes rules, Requester by) {
  const absl::StatusOr<KeptFourEyes> kept = co_await store_.ReadRules(rules.ledger, by.deadline);
  if (!kept.ok()) co_return kept.status();
  ApprovalJudgement waiting{.version = kept->version};
  const bool takes_over_keys = rules.platform_keys && !kept->rules.platform_keys;
  if (kept->rules == rules || (takes_over_keys && !by.permit.covers_all())) co_return waiting;
  if (kept->rules.any()) waiting.ledgers.push_back(rules.ledger);
  waiting.reason = rules.any() ? "it changes the approval rules" : "it removes the approval rules";
  if (!takes_over_keys) co_return waiting;
  // Otherwise one administrator could appoint a checker in a new ledger, and so get a second identity in all others.
  const absl::StatusOr<std::vector<FourEyes>> all = co_await ListRules(by.deadline);
  if (!all.ok()) co_return all.status();
  for (std::string& ledger : GoverningLedgers({}, *all, by.permit)) {
    if (ledger != rules.ledger) waiting.ledgers.push_back(std::move(ledger));
  }
  waiting.reason =
      absl::StrCat("it lets the checkers of ", rules.ledger, " approve API keys for several ledgers");
  co_return waiting;
}

Task<Judged> ApprovalPolicy::OfPeriodClose(std::string ledger, Deadline deadline) {
  const absl::StatusOr<KeptFourEyes> kept = co_await store_.ReadRules(ledger, deadline);
  if (!kept.ok()) co_return kept.status();
  if (!kept->rules.periods) co_return ApprovalJudgement{};
  co_return ApprovalJudgement{{ledger}, "it closes a period permanently"};
}

Task<Judged> ApprovalPolicy::OfChart(std::string ledger, Chart chart,
                                     std::optional<std::vector<uint64_t>> replaces, Deadline deadline) {
  const absl::StatusOr<KeptFourEyes> kept = co_await store_.ReadRules(ledger, deadline);
  if (!kept.ok()) co_return kept.status();
  if (!kept->rules.chart) co_return ApprovalJudgement{};
  const absl::StatusOr<LedgerRules> rules =
      co_await node_.Ask(&AccountingService::ChangeRules, RulesRequest{ledger}, deadline);
  if (!rules.ok()) co_return rules.status();
  const uint64_t version = rules->chart_version;
  const bool is_stale = replaces.has_value() && std::ranges::count(*replaces, version) == 0;
  if (is_stale || (version != 0 && rules->chart == chart)) co_return ApprovalJudgement{.version = version};
  co_return ApprovalJudgement{{ledger}, "it changes the chart of accounts", version};
}

Task<Judged> ApprovalPolicy::OfNewKey(KeyRecord key, Requester by) {
  const absl::StatusOr<std::vector<FourEyes>> all = co_await ListRules(by.deadline);
  if (!all.ok()) co_return all.status();
  co_return JudgeKey(key, *all, by.permit);
}

Task<Judged> ApprovalPolicy::OfKeyRotation(std::string name, Requester by) {
  const absl::StatusOr<std::vector<FourEyes>> all = co_await ListRules(by.deadline);
  if (!all.ok()) co_return all.status();
  if (all->empty()) co_return ApprovalJudgement{};
  const absl::StatusOr<AccessStore::Head> head = co_await keys_.Read(by.deadline);
  if (!head.ok()) co_return head.status();
  const auto known = head->list->keys.find(name);
  if (known == head->list->keys.end() || !LedgersInclude(by.permit.principal->ledgers, known->second.ledgers))
    co_return absl::NotFoundError("no such key");
  co_return JudgeKey(known->second, *all, by.permit);
}

}  // namespace paxledger
