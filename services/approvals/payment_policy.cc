// The part of ApprovalPolicy that compares refunds and forced transfers with the thresholds.
#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "absl/strings/str_cat.h"
#include "base/async/started.h"
#include "ledger/payments/moved_amounts.h"
#include "services/approvals/approval_policy.h"
#include "services/auth/foreign_accounts.h"

namespace paxledger {
namespace {

using RulesByLedger = std::map<std::string, FourEyes>;

/// Of the transaction's ledgers that have a threshold.
Task<absl::StatusOr<RulesByLedger>> ReadThresholds(ApprovalStore& store, const Transaction& transaction,
                                                   Deadline deadline) {
  std::set<std::string> ledgers = {transaction.ledger};
  for (const Transfer& leg : transaction.transfers)
    ledgers.insert({DebitKey(transaction, leg).ledger, CreditKey(transaction, leg).ledger});
  RulesByLedger rules;
  for (const std::string& ledger : ledgers) {
    absl::StatusOr<KeptFourEyes> kept = co_await store.ReadRules(ledger, deadline);
    if (!kept.ok()) co_return kept.status();
    if (!kept->rules.amounts.empty()) rules.emplace(ledger, std::move(kept->rules));
  }
  co_return rules;
}

std::optional<Amount> ThresholdOf(const RulesByLedger& rules, const MovedAmounts::key_type& of) {
  const auto found = rules.find(of.first);
  return found == rules.end() ? std::nullopt : found->second.From(of.second);
}

/// kDecided: the request can only be a replay or a conflict.
enum class IdUse : uint8_t { kFree, kRunning, kDecided };

Task<absl::StatusOr<IdUse>> ReadIdUse(NodeClient& node, std::string ledger, std::string id,
                                      Deadline deadline) {
  if (id.empty()) co_return IdUse::kFree;
  const LedgerKey key{std::move(ledger), std::move(id)};
  const absl::StatusOr<TransferRead> read =
      co_await node.Ask(&PaymentService::ReadTransaction, key, "", deadline);
  if (absl::IsNotFound(read.status())) co_return IdUse::kFree;
  if (!read.ok()) co_return read.status();
  using enum TransactionState;
  const TransactionState state = read->result.state;
  if (state == kCommitted || state == kRefused || state == kCancelled) co_return IdUse::kDecided;
  co_return state == kInDoubt ? IdUse::kRunning : IdUse::kFree;
}

std::string AmountInWords(const MovedAmounts::value_type& moved) {
  const auto& [net, max] = moved.second;
  return absl::StrCat(
      WideAmount(net).Text(), " of ", moved.first.second,
      max == net ? "" : absl::StrCat(" (up to ", WideAmount(max).Text(), " in some of its legs)"));
}

std::string RefundInWords(const FollowUpRequest& request, const MovedAmounts::value_type& moved) {
  return absl::StrCat("it refunds ", AmountInWords(moved), request.paid_by.empty() ? "" : " with paid_by",
                      request.over_refund ? ", and may exceed the payment" : "");
}

/// The request's own ledger keeps the approval if it requires one. The reason is that of the ledger that keeps it.
void Require(const std::string& ledger, const std::string& own, std::string reason,
             ApprovalJudgement* waiting) {
  if (std::ranges::count(waiting->ledgers, ledger) != 0) return;
  const bool keeps = ledger == own || waiting->ledgers.empty();
  waiting->ledgers.insert(keeps ? waiting->ledgers.begin() : waiting->ledgers.end(), ledger);
  if (keeps) waiting->reason = std::move(reason);
}

/// Each forced request stands alone, because it follows no payment whose parts could be added up.
ApprovalJudgement JudgeForced(const RulesByLedger& rules, const std::string& ledger,
                              const MovedAmounts& moves) {
  ApprovalJudgement waiting{.moves = moves};
  for (const auto& moved : moves) {
    const std::optional<Amount> threshold = ThresholdOf(rules, moved.first);
    if (threshold.has_value() && moved.second.max >= *threshold)
      Require(moved.first.first, ledger,
              absl::StrCat("it forces ", AmountInWords(moved), " past the limits of its accounts"), &waiting);
  }
  return waiting;
}

struct PreviewedRefund {
  const FollowUpRequest& request;
  const FollowUpPreview& preview;
  uint64_t generation = 0;  // of a sandbox
  bool is_trial = false;
};

ApprovalPolicy::Result JudgeRefund(ApprovalStore& store, const RulesByLedger& rules,
                                   const PreviewedRefund& refund, Deadline deadline) {
  const auto& [request, preview, generation, is_trial] = refund;
  ApprovalJudgement waiting{.moves = preview.moves};
  for (const auto& moved : preview.moves) {
    const auto& [ledger, asset] = moved.first;
    const Amount amount = moved.second.max;
    const std::optional<Amount> threshold = ThresholdOf(rules, moved.first);
    if (!threshold.has_value() || amount == 0) continue;
    if (amount >= *threshold) {
      Require(ledger, request.ledger, RefundInWords(request, moved), &waiting);
      continue;
    }
    // The refunds of a small payment cannot reach the threshold. They are counted only if it can still be raised.
    const auto paid = preview.paid.find(moved.first);
    // `over_refund` is not bound by the payment, and with `paid_by` its legs need not offset each other.
    const bool is_small = paid != preview.paid.end() && paid->second.max < *threshold &&
                          !request.over_refund && request.paid_by.empty();
    if (is_small && !preview.is_open) continue;
    SmallRefund part{absl::StrCat(request.ledger, " ", preview.order, " ", ledger, " ", asset),
                     absl::StrCat(request.id, " ", request.of, " ", WideAmount(amount).Text()), amount,
                     is_small ? kTransferAmountMax : *threshold, is_trial};
    if (generation != 0) absl::StrAppend(&part.payment, " ", generation);
    const absl::StatusOr<bool> counted = co_await store.CountRefund(std::move(part), deadline);
    if (!counted.ok()) co_return counted.status();
    if (!*counted && !is_small)
      Require(ledger, request.ledger,
              RefundInWords(request, moved) + ", in addition to earlier refunds of the same payment",
              &waiting);
  }
  co_return waiting;
}

/// Errors: kNotFound  neither account of a forced leg exists, so its asset is not known
Task<absl::StatusOr<std::vector<FlowLeg>>> ReadForcedLegs(NodeClient& node, const Transaction& transaction,
                                                          Deadline deadline) {
  std::map<LedgerKey, std::string> assets;  // also of accounts that an earlier leg may open
  std::vector<FlowLeg> forced;
  for (const Transfer& transfer : transaction.transfers) {
    if (transfer.amount == 0) continue;  // a named leg or a share that is not booked
    FlowLeg leg{DebitKey(transaction, transfer), CreditKey(transaction, transfer), transfer.asset,
                transfer.amount};
    for (const LedgerKey* account : {&leg.debit, &leg.credit}) {
      if (account->id.empty()) continue;  // it has sources
      if (leg.asset.empty()) leg.asset = assets[*account];
      if (!leg.asset.empty()) break;
      const absl::StatusOr<AccountRead> read =
          co_await node.Ask(&AccountService::ReadAccount, *account, ReadMode::kSnapshot, LogTime{}, deadline);
      if (!read.ok()) co_return read.status();
      if (const std::optional<Account>& found = read->account) leg.asset = found->spec.asset;
    }
    assets[leg.debit] = assets[leg.credit] = leg.asset;
    if (!transfer.extras->force) continue;
    if (leg.asset.empty()) co_return absl::NotFoundError("no such account");
    forced.push_back(std::move(leg));
  }
  co_return forced;
}

Netting NettingOf(const Transaction& transaction, const std::vector<FlowLeg>& forced) {
  const std::vector<Transfer>& legs = transaction.transfers;
  if (legs.front().extras->as_one) return Netting::kByLeg;
  if (std::ssize(forced) + std::ranges::count(legs, 0U, &Transfer::amount) != std::ssize(legs))
    return Netting::kNone;
  return std::ranges::count(legs, TransferKind::kHold, &Transfer::kind) != 0 ? Netting::kByLeg
                                                                             : Netting::kTogether;
}

}  // namespace

ApprovalPolicy::Result ApprovalPolicy::OfFollowUp(FollowUpRequest request, Requester by) {
  const LedgerKey key{request.ledger, std::string(TransactionPart(request.of))};
  const absl::StatusOr<TransferRead> original =
      co_await node_.Ask(&PaymentService::ReadBody, key, by.deadline);
  if (!original.ok() || original->result.state != TransactionState::kCommitted) {
    const absl::StatusOr<bool> any_rules = co_await store_.HasRules(by.deadline);
    if (!any_rules.ok()) co_return any_rules.status();
    if (!*any_rules) co_return ApprovalJudgement{};
  }
  if (!original.ok()) co_return original.status();
  const TransactionState state = original->result.state;
  if (state == TransactionState::kRefused) co_return ApprovalJudgement{};
  if (state == TransactionState::kContended || state == TransactionState::kCancelled)
    co_return absl::NotFoundError("nothing happened under its id");
  if (state != TransactionState::kCommitted)
    co_return absl::UnavailableError("the outcome of the transfer is not known yet");
  // Its handler rejects it. Evaluating it would reveal the rules of other ledgers, and count against them.
  if (!CoversAccountsOf(by.permit, original->transaction)) co_return ApprovalJudgement{};
  // The request reuses the preview's read barriers, so reading the rules costs it no round trip (transactions.md rule 24).
  Started<absl::StatusOr<FollowUpPreview>> previewing =
      Start(node_.Ask(&PaymentService::PreviewFollowUp, request, by.deadline));
  const absl::StatusOr<RulesByLedger> rules =
      co_await ReadThresholds(store_, original->transaction, by.deadline);
  const absl::StatusOr<FollowUpPreview> preview = co_await previewing;
  if (!rules.ok()) co_return rules.status();
  if (rules->empty() && by.purpose != Purpose::kApproved) co_return ApprovalJudgement{};
  const absl::StatusOr<IdUse> use = co_await ReadIdUse(node_, request.ledger, request.id, by.deadline);
  if (!use.ok()) co_return use.status();
  if (*use == IdUse::kDecided) co_return ApprovalJudgement{};
  if (absl::IsInvalidArgument(preview.status()) || absl::IsAlreadyExists(preview.status()) ||
      absl::IsNotFound(preview.status()))
    co_return ApprovalJudgement{.moves = MovedAmounts{}};
  if (!preview.ok()) co_return preview.status();
  absl::StatusOr<ApprovalJudgement> judged;
  if (request.kind == TransferKind::kReverse) {
    // A refund that waits for one threshold is not counted towards another, so several are tried first.
    const bool counts = by.purpose == Purpose::kRequest;
    PreviewedRefund refund{request, *preview, ledgers_.Generation(request.ledger),
                           !counts || preview->moves.size() > 1};
    judged = co_await JudgeRefund(store_, *rules, refund, by.deadline);
    if (counts && std::exchange(refund.is_trial, false) && judged.ok() && judged->ledgers.empty())
      judged = co_await JudgeRefund(store_, *rules, refund, by.deadline);
  } else {
    judged = JudgeForced(*rules, request.ledger, preview->moves);
  }
  if (judged.ok()) judged->is_running = *use == IdUse::kRunning;
  co_return judged;
}

Task<absl::StatusOr<std::optional<Amount>>> ApprovalPolicy::LowestThreshold(std::set<std::string> ledgers,
                                                                            Deadline deadline) {
  std::optional<Amount> lowest;
  for (const std::string& ledger : ledgers) {
    const absl::StatusOr<KeptFourEyes> kept = co_await store_.ReadRules(ledger, deadline);
    if (!kept.ok()) co_return kept.status();
    for (const auto& [asset, from] : kept->rules.amounts) lowest = std::min(from, lowest.value_or(from));
  }
  co_return lowest;
}

ApprovalPolicy::Result ApprovalPolicy::OfProposal(Transaction transaction, Requester by) {
  const absl::StatusOr<IdUse> use =
      co_await ReadIdUse(node_, transaction.ledger, transaction.id, by.deadline);
  if (!use.ok()) co_return use.status();
  if (*use == IdUse::kDecided) co_return ApprovalJudgement{};
  // The thresholds of other ledgers still apply to its forced legs.
  absl::StatusOr<ApprovalJudgement> waiting = co_await OfForce(transaction, by);
  if (!waiting.ok()) co_return waiting;
  Require(transaction.ledger, transaction.ledger, "it is a manual entry", &*waiting);
  for (Transfer& leg : transaction.transfers) leg.extras.Edit().force = true;
  const absl::StatusOr<std::vector<FlowLeg>> legs = co_await ReadForcedLegs(node_, transaction, by.deadline);
  if (!legs.ok() && !absl::IsNotFound(legs.status())) co_return legs.status();
  if (legs.ok()) waiting->moves = AmountsMovedBy(*legs, transaction.ledger, NettingOf(transaction, *legs));
  co_return waiting;
}

ApprovalPolicy::Result ApprovalPolicy::OfForce(Transaction transaction, Requester by) {
  if (!CoversAccountsOf(by.permit, transaction)) co_return ApprovalJudgement{};
  const absl::StatusOr<RulesByLedger> rules = co_await ReadThresholds(store_, transaction, by.deadline);
  if (!rules.ok()) co_return rules.status();
  if (rules->empty()) co_return ApprovalJudgement{};
  const absl::StatusOr<IdUse> use =
      co_await ReadIdUse(node_, transaction.ledger, transaction.id, by.deadline);
  if (!use.ok()) co_return use.status();
  if (*use == IdUse::kDecided) co_return ApprovalJudgement{};
  const absl::StatusOr<std::vector<FlowLeg>> forced =
      co_await ReadForcedLegs(node_, transaction, by.deadline);
  if (!forced.ok()) co_return forced.status();
  co_return JudgeForced(*rules, transaction.ledger,
                        AmountsMovedBy(*forced, transaction.ledger, NettingOf(transaction, *forced)));
}

}  // namespace paxledger
