#include "services/approvals/approval_policy.h"

#include <algorithm>
#include <cstddef>
#include <map>
#include <set>
#include <utility>

#include "absl/status/status.h"
#include "absl/strings/str_cat.h"
#include "base/text/decimal.h"
#include "ledger/encoding.h"
#include "services/auth/foreign_accounts.h"
#include "txn/write/follow_up_bodies.h"

namespace paxledger {

namespace {

using Judged = absl::StatusOr<ApprovalJudgement>;

/// Of one asset, what a transaction moved that concerns one ledger, and what of it is to be given back.
struct Share {
  Amount paid = 0;
  Amount refunded = 0;
};
using Shares = std::map<std::pair<std::string, std::string>, Share>;  // by ledger and asset

void AddUpTo(Amount amount, Amount* sum) { *sum = std::min(*sum + amount, kTransferAmountMax); }

Amount RefundOf(const Transaction& refund, const std::string& transfer, Amount paid,
                const std::optional<FollowUp>& before) {
  const auto asked = std::ranges::find(refund.transfers, transfer, &Transfer::of);
  if (asked == refund.transfers.end()) return 0;
  if (!before.has_value()) return asked->amount == 0 ? paid : asked->amount;
  if (before->status == FollowUpStatus::kReversed) return 0;
  // The rest can only shrink until it is taken.
  return asked->amount != 0                            ? asked->amount
         : before->status == FollowUpStatus::kRefunded ? before->remaining
                                                       : paid;
}

std::set<std::string> LedgersOf(const Transaction& payment, const Transfer& transfer) {
  return {payment.ledger, DebitKey(payment, transfer).ledger, CreditKey(payment, transfer).ledger};
}

Task<absl::StatusOr<Shares>> SharesOf(NodeClient& node, const TransferRead& original,
                                      const Transaction& refund, Deadline deadline) {
  Shares shares;
  const Transaction& payment = original.transaction;
  for (size_t i = 0; i < payment.transfers.size(); ++i) {
    const Transfer& transfer = payment.transfers[i];
    const LedgerKey debit = DebitKey(payment, transfer);
    std::string asset = i < original.result.assets.size() ? original.result.assets[i] : transfer.asset;
    if (asset.empty()) {
      const absl::StatusOr<AccountRead> read =
          co_await node.Ask(&LedgerService::ReadAccount, debit, ReadMode::kSnapshot, LogTime{}, deadline);
      if (!read.ok()) co_return read.status();
      asset = read->account.value_or(Account{}).spec.asset;
    }
    const Amount paid = original.result.moved != 0 ? original.result.moved : transfer.amount;
    const Amount refunded = RefundOf(refund, DerivedTransferId(payment.id, i, payment.transfers.size()), paid,
                                     i < original.follow_ups.size() ? original.follow_ups[i] : std::nullopt);
    const std::set<std::string> ledgers = LedgersOf(payment, transfer);
    for (const std::string& ledger : ledgers) {
      Share& share = shares[{ledger, asset}];
      AddUpTo(paid, &share.paid);
      AddUpTo(refunded, &share.refunded);
    }
  }
  co_return shares;
}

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
  Shares shares;
  uint64_t generation = 0;  // of a sandbox
  bool dry_run = false;     // a small refund is not counted
};

Task<Judged> JudgeShares(ApprovalStore& store, const Refund& refund, Deadline deadline) {
  const FollowUpRequest& request = refund.request;
  ApprovalJudgement waiting;
  for (const auto& [of, share] : refund.shares) {
    if (share.refunded == 0) continue;
    const absl::StatusOr<KeptFourEyes> kept = co_await store.ReadRules(of.first, deadline);
    if (!kept.ok()) co_return kept.status();
    const std::optional<Amount> from = kept->rules.From(of.second);
    if (!from.has_value() || std::max(share.paid, share.refunded) < *from) continue;
    std::string amount;
    AppendAmount(&amount, share.refunded);
    SmallRefund part{absl::StrCat(request.ledger, " ", refund.payment, " ", of.first, " ", of.second),
                     absl::StrCat(request.id, " ", request.of, " ", amount), share.refunded, *from};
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

/// The holder of a key that can approve, or can make requests under another name, is a second person.
ApprovalJudgement JudgeKey(const KeyRecord& key, const std::vector<FourEyes>& all, const Permit& permit) {
  constexpr Scopes kOfFourEyes{Scope::kApprovalsWrite, Scope::kTransfersCorrect, Scope::kAccountsCorrect,
                               Scope::kPeriodsClose,   Scope::kLedgersWrite,     Scope::kAccessWrite};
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

Task<Judged> ApprovalPolicy::OfRefund(FollowUpRequest request, std::string payment, Requester by) {
  const Deadline deadline = by.deadline;
  const absl::StatusOr<bool> any_rules = co_await store_.HasRules(deadline);
  if (!any_rules.ok()) co_return any_rules.status();
  if (!*any_rules) co_return ApprovalJudgement{};
  const LedgerKey key{request.ledger, std::move(payment)};
  const absl::StatusOr<TransferRead> original =
      co_await node_.Ask(&LedgerService::ReadTransaction, key, "", deadline);
  if (!original.ok()) co_return original.status();
  if (original->result.state == TransactionState::kRefused) co_return ApprovalJudgement{};
  if (original->result.state == TransactionState::kContended ||
      original->result.state == TransactionState::kCancelled)
    co_return absl::NotFoundError("nothing happened under its id");
  if (original->result.state != TransactionState::kCommitted)
    co_return absl::UnavailableError("the outcome of the transfer is not known yet");
  // Its handler refuses it. Judged, it would tell of the rules of others, and count against them.
  if (!CoversAccountsOf(by.permit, original->transaction)) co_return ApprovalJudgement{};
  const absl::StatusOr<FollowUpBody> body =
      ComposeFollowUp(request, *original, RefundDating{}, node_.service().shards());
  // Other refusals depend on the calendar.
  if (!body.ok() || body->decline.reason == Outcome::kNotPosted) co_return ApprovalJudgement{};
  const LedgerKey own{request.ledger, request.id};
  const absl::StatusOr<bool> decided = co_await IsDecided(node_, own, deadline);
  if (!decided.ok()) co_return decided.status();
  if (*decided) co_return ApprovalJudgement{};
  absl::StatusOr<Shares> shares = co_await SharesOf(node_, *original, body->transaction, deadline);
  if (!shares.ok()) co_return shares.status();
  const Refund refund{request, key.id, *std::move(shares), ledgers_.Generation(request.ledger), by.dry_run};
  Judged judged = co_await JudgeShares(store_, refund, deadline);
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
