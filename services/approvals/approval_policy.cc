#include "services/approvals/approval_policy.h"

#include <algorithm>
#include <cstddef>
#include <utility>

#include "absl/status/status.h"
#include "absl/strings/str_cat.h"
#include "base/text/decimal.h"
#include "services/approvals/request_shares.h"
#include "services/auth/foreign_accounts.h"

namespace paxledger {

namespace {

using Judged = absl::StatusOr<ApprovalJudgement>;

/// Then the request can only be answered as it was, or as a conflict.
Task<absl::StatusOr<bool>> IsDecided(NodeClient& node, LedgerKey key, Deadline deadline) {
  if (key.id.empty()) co_return false;
  const absl::StatusOr<TransferRead> read =
      co_await node.Ask(&LedgerService::ReadTransaction, std::move(key), "", deadline);
  if (absl::IsNotFound(read.status())) co_return false;
  if (!read.ok()) co_return read.status();
  co_return read->result.state == TransactionState::kCommitted ||
      read->result.state == TransactionState::kRefused || read->result.state == TransactionState::kCancelled;
}

struct Refund {
  const FollowUpRequest& request;
  std::string payment;  // the transaction
  RequestShares shares;
  uint64_t generation = 0;  // of a sandbox
  bool dry_run = false;     // a small refund is not counted
};

Task<Judged> JudgeShares(ApprovalStore& store, const Refund& refund, Deadline deadline) {
  const FollowUpRequest& request = refund.request;
  ApprovalJudgement waiting;
  for (const auto& [of, share] : refund.shares) {
    if (share.asked == 0) continue;
    const absl::StatusOr<KeptFourEyes> kept = co_await store.ReadRules(of.first, deadline);
    if (!kept.ok()) co_return kept.status();
    const std::optional<Amount> from = kept->rules.From(of.second);
    if (!from.has_value() || std::max(share.paid, share.asked) < *from) continue;
    std::string amount;
    AppendAmount(&amount, share.asked);
    SmallRefund part{absl::StrCat(request.ledger, " ", refund.payment, " ", of.first, " ", of.second),
                     absl::StrCat(request.id, " ", request.of, " ", amount), share.asked, *from};
    if (refund.generation != 0) absl::StrAppend(&part.payment, " ", refund.generation);
    const bool is_large = part.amount >= part.from;
    absl::StatusOr<bool> counted = false;
    if (!is_large && !refund.dry_run) counted = co_await store.CountRefund(std::move(part), deadline);
    if (!counted.ok()) co_return counted.status();
    if (*counted) continue;
    waiting.ledgers.push_back(of.first);
    if (waiting.reason.empty())
      waiting.reason = absl::StrCat("it refunds ", amount, " of ", of.second,
                                    is_large ? "" : ", in addition to earlier refunds of the same payment");
  }
  if (const auto own = std::ranges::find(waiting.ledgers, request.ledger); own != waiting.ledgers.end())
    std::swap(*own, waiting.ledgers.front());
  co_return waiting;
}

/// Makes the refund of a capture count as a part of what the whole order pays.
void RaiseToOrder(const TransferRead& order, RequestShares* shares) {
  for (auto& [of, share] : *shares) {
    const auto totals = std::ranges::find(order.totals, of.second, &OrderTotals::asset);
    const WideAmount most(kTransferAmountMax);
    share.paid =
        std::max(share.paid,
                 (totals == order.totals.end() ? most : std::min(totals->held + totals->captured, most)).low);
  }
}

/// Each forced request stands alone, because it follows no payment whose parts could be added up.
Task<Judged> JudgeForced(ApprovalStore& store, std::string ledger, RequestShares shares, Deadline deadline) {
  ApprovalJudgement waiting;
  for (const auto& [of, share] : shares) {
    const absl::StatusOr<KeptFourEyes> kept = co_await store.ReadRules(of.first, deadline);
    if (!kept.ok()) co_return kept.status();
    const std::optional<Amount> from = kept->rules.From(of.second);
    if (!from.has_value() || share.asked < *from) continue;
    waiting.ledgers.insert(of.first == ledger ? waiting.ledgers.begin() : waiting.ledgers.end(), of.first);
    if (waiting.reason.empty())
      waiting.reason = absl::StrCat("it forces ", WideAmount(share.asked).Text(), " of ", of.second,
                                    " past the limits of its accounts");
  }
  co_return waiting;
}

/// The holder of a key that can approve, or can make requests under another name, is a second person.
ApprovalJudgement JudgeKey(const KeyRecord& key, const std::vector<FourEyes>& all, const Permit& permit) {
  constexpr Scopes kOfFourEyes{Scope::kApprovalsWrite, Scope::kTransfersCorrect, Scope::kAccountsCorrect,
                               Scope::kPeriodsClose,   Scope::kLedgersWrite,     Scope::kAccessWrite,
                               Scope::kTransfersForce};
  if (!KnownRights(key.scopes).HasAny(kOfFourEyes)) return {};
  ApprovalJudgement waiting;
  waiting.reason = absl::StrCat("the new secret lets its holder request or approve as ", key.person);
  for (const FourEyes& rules : all) {
    // Nobody creates or rotates a key for a ledger that they have no access to.
    if (LedgersCover(key.ledgers, rules.ledger) && permit.Covers(rules.ledger))
      waiting.ledgers.push_back(rules.ledger);
  }
  std::ranges::sort(waiting.ledgers);
  return waiting;
}

}  // namespace

Task<Judged> ApprovalPolicy::OfFollowUp(FollowUpRequest request, std::string payment, Requester by) {
  const Deadline deadline = by.deadline;
  const absl::StatusOr<bool> any_rules = co_await store_.HasRules(deadline);
  if (!any_rules.ok()) co_return any_rules.status();
  if (!*any_rules) co_return ApprovalJudgement{};
  const LedgerKey key{request.ledger, std::move(payment)};
  const absl::StatusOr<TransferRead> original = co_await node_.Ask(&LedgerService::ReadOrder, key, deadline);
  if (!original.ok()) co_return original.status();
  if (original->result.state == TransactionState::kRefused) co_return ApprovalJudgement{};
  if (original->result.state == TransactionState::kContended ||
      original->result.state == TransactionState::kCancelled)
    co_return absl::NotFoundError("nothing happened under its id");
  if (original->result.state != TransactionState::kCommitted)
    co_return absl::UnavailableError("the outcome of the transfer is not known yet");
  // Its handler refuses it. Judged, it would tell of the rules of others, and count against them.
  if (!CoversAccountsOf(by.permit, original->transaction)) co_return ApprovalJudgement{};
  const LedgerKey own{request.ledger, request.id};
  const absl::StatusOr<bool> decided = co_await IsDecided(node_, own, deadline);
  if (!decided.ok()) co_return decided.status();
  if (*decided) co_return ApprovalJudgement{};
  absl::StatusOr<RequestShares> shares = co_await SharesOfFollowUp(node_, request, *original, deadline);
  if (!shares.ok()) co_return shares.status();
  // Refunds of an order and of its captures are added up.
  const bool is_capture =
      !original->originals.empty() && original->transaction.transfers.front().kind == TransferKind::kPost;
  const LedgerKey order{key.ledger,
                        is_capture ? std::string(TransactionPart(original->originals.front().id)) : key.id};
  if (is_capture) {
    const absl::StatusOr<TransferRead> whole = co_await node_.Ask(&LedgerService::ReadOrder, order, deadline);
    if (!whole.ok()) co_return whole.status();
    RaiseToOrder(*whole, &*shares);
  }
  const Refund refund{request, order.id, *std::move(shares), ledgers_.Generation(request.ledger), by.dry_run};
  Task<Judged> judging = request.kind == TransferKind::kReverse
                             ? JudgeShares(store_, refund, deadline)
                             : JudgeForced(store_, request.ledger, refund.shares, deadline);
  Judged judged = co_await std::move(judging);
  co_return judged;
}

Task<Judged> ApprovalPolicy::OfForce(Transaction transaction, Requester by) {
  const absl::StatusOr<bool> any_rules = co_await store_.HasRules(by.deadline);
  if (!any_rules.ok()) co_return any_rules.status();
  if (!*any_rules || !CoversAccountsOf(by.permit, transaction)) co_return ApprovalJudgement{};
  const LedgerKey own{transaction.ledger, transaction.id};
  const absl::StatusOr<bool> decided = co_await IsDecided(node_, own, by.deadline);
  if (!decided.ok()) co_return decided.status();
  if (*decided) co_return ApprovalJudgement{};
  absl::StatusOr<RequestShares> shares = co_await SharesOfForce(node_, transaction, by.deadline);
  if (!shares.ok()) co_return shares.status();
  Judged judged = co_await JudgeForced(store_, transaction.ledger, *std::move(shares), by.deadline);
  co_return judged;
}

Task<Judged> ApprovalPolicy::OfLimits(LedgerKey account, NewSettings change, LogTime after,
                                      Deadline deadline) {
  const absl::StatusOr<KeptFourEyes> kept = co_await store_.ReadRules(account.ledger, deadline);
  if (!kept.ok()) co_return kept.status();
  if (kept->version == 0) co_return ApprovalJudgement{};
  const absl::StatusOr<AccountRead> read =
      co_await node_.Ask(&LedgerService::ReadAccount, account, ReadMode::kSnapshot, after, deadline);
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

Task<Judged> ApprovalPolicy::OfRules(FourEyes rules, Deadline deadline) {
  const absl::StatusOr<KeptFourEyes> kept = co_await store_.ReadRules(rules.ledger, deadline);
  if (!kept.ok()) co_return kept.status();
  if (!kept->rules.any() || kept->rules == rules) co_return ApprovalJudgement{.version = kept->version};
  co_return ApprovalJudgement{{rules.ledger},
                              rules.any() ? "it changes the approval rules" : "it removes the approval rules",
                              kept->version};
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
      co_await node_.Ask(&LedgerService::ChangeRules, RulesRequest{ledger}, deadline);
  if (!rules.ok()) co_return rules.status();
  const uint64_t version = rules->chart_version;
  const bool is_stale = replaces.has_value() && std::ranges::count(*replaces, version) == 0;
  if (is_stale || (version != 0 && rules->chart == chart)) co_return ApprovalJudgement{.version = version};
  co_return ApprovalJudgement{{ledger}, "it changes the chart of accounts", version};
}

Task<Judged> ApprovalPolicy::OfNewKey(KeyRecord key, Requester by) {
  const absl::StatusOr<std::vector<FourEyes>> all = co_await store_.ListRules(by.deadline);
  if (!all.ok()) co_return all.status();
  co_return JudgeKey(key, *all, by.permit);
}

Task<Judged> ApprovalPolicy::OfKeyRotation(std::string name, Requester by) {
  const absl::StatusOr<std::vector<FourEyes>> all = co_await store_.ListRules(by.deadline);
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
