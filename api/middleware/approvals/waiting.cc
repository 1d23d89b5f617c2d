#include "api/middleware/approvals/waiting.h"

#include <algorithm>
#include <map>
#include <memory>
#include <set>
#include <utility>

#include "absl/strings/str_cat.h"
#include "api/middleware/approvals/approval_rows.h"
#include "api/middleware/authentication/disclosure.h"
#include "api/middleware/sandbox/sandbox.h"
#include "api/v1/common/access_changes.h"
#include "api/v1/common/ask_service.h"
#include "api/v1/requests/access_wishes.h"
#include "api/v1/requests/account_change.h"
#include "base/text/fields.h"
#include "ledger/encoding.h"
#include "txn/write/follow_up_bodies.h"

namespace paxledger {
namespace {

using Judged = absl::StatusOr<ApprovalJudgement>;

// --- refunds ---

/// nullopt: it is malformed.
std::optional<FollowUpRequest> ReadRefund(JsonValue body, const Call& call) {
  const bool whole = call.route == RouteId::kReverseTransaction;
  ParsedFollowUp parsed =
      ParseFollowUp(body, TransferKind::kReverse, whole ? FollowUpOf::kTransaction : FollowUpOf::kTransfer);
  FollowUpRequest& request = parsed.request;
  if (!parsed.errors.empty() || SettleId(call, &request.id).has_value()) return std::nullopt;
  if ((request.refunds_in_part() && request.id.empty()) || !TransactionOfTransfer(call.id).has_value())
    return std::nullopt;
  request.ledger = call.ledger;
  request.of = call.id;
  return std::move(request);
}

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

Task<absl::StatusOr<Shares>> SharesOf(ApiContext& context, const TransferRead& original,
                                      const Transaction& refund, Deadline deadline) {
  Shares shares;
  const Transaction& payment = original.transaction;
  for (size_t i = 0; i < payment.transfers.size(); ++i) {
    const Transfer& transfer = payment.transfers[i];
    const LedgerKey debit = DebitKey(payment, transfer);
    std::string asset = i < original.result.assets.size() ? original.result.assets[i] : transfer.asset;
    if (asset.empty()) {
      const absl::StatusOr<AccountRead> read =
          co_await Ask(context, &LedgerService::ReadAccount, debit, ReadMode::kSnapshot, LogTime{}, deadline);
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
Task<absl::StatusOr<bool>> IsDecided(ApiContext& context, LedgerKey key, Deadline deadline) {
  if (key.id.empty()) co_return false;
  const absl::StatusOr<TransferRead> read =
      co_await Ask(context, &LedgerService::ReadTransaction, std::move(key), "", deadline);
  if (absl::IsNotFound(read.status())) co_return false;
  if (!read.ok()) co_return read.status();
  co_return read->result.state == TransactionState::kCommitted ||
      read->result.state == TransactionState::kRefused || read->result.state == TransactionState::kCancelled;
}

struct Refund {
  const FollowUpRequest& request;
  std::string payment;  // the transaction
  Shares shares;
  bool dry_run = false;  // a small refund is not counted
};

Task<Judged> JudgeShares(ApiContext& context, const Refund& refund, Deadline deadline) {
  const FollowUpRequest& request = refund.request;
  ApprovalJudgement waiting;
  for (const auto& [of, share] : refund.shares) {
    if (share.refunded == 0) continue;
    const absl::StatusOr<KeptFourEyes> kept = co_await ReadFourEyes(context, of.first, deadline);
    if (!kept.ok()) co_return kept.status();
    const std::optional<Amount> from = kept->rules.From(of.second);
    if (!from.has_value() || std::max(share.paid, share.refunded) < *from) continue;
    std::string amount;
    AppendAmount(&amount, share.refunded);
    SmallRefund part{absl::StrCat(request.ledger, " ", refund.payment, " ", of.first, " ", of.second),
                     absl::StrCat(request.id, " ", request.of, " ", amount), share.refunded, *from};
    if (const uint64_t generation = KnownGeneration(context, request.ledger); generation != 0)
      absl::StrAppend(&part.payment, " ", generation);
    const bool is_large = part.amount >= part.from;
    absl::StatusOr<bool> counted = false;
    if (!is_large && !refund.dry_run) counted = co_await CountRefund(context, std::move(part), deadline);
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

Task<Judged> JudgeRefund(ApiContext& context, const Call& call, std::optional<FollowUpRequest> wish) {
  if (!wish.has_value()) co_return ApprovalJudgement{};
  const Deadline deadline = call.deadline;
  const FollowUpRequest request = *std::move(wish);
  const absl::StatusOr<bool> any_rules = co_await KnowsFourEyes(context, deadline);
  if (!any_rules.ok()) co_return any_rules.status();
  if (!*any_rules) co_return ApprovalJudgement{};
  const LedgerKey key{request.ledger, TransactionOfTransfer(request.of).value_or("")};
  const absl::StatusOr<TransferRead> original =
      co_await Ask(context, &LedgerService::ReadTransaction, key, "", deadline);
  if (!original.ok()) co_return original.status();
  if (original->result.state == TransactionState::kRefused) co_return ApprovalJudgement{};
  if (original->result.state == TransactionState::kContended ||
      original->result.state == TransactionState::kCancelled)
    co_return absl::NotFoundError("nothing happened under its id");
  if (original->result.state != TransactionState::kCommitted)
    co_return absl::UnavailableError("the outcome of the transfer is not known yet");
  // Its handler refuses it. Judged, it would tell of the rules of others, and count against them.
  if (RefuseForeignAccounts(original->transaction, call).has_value()) co_return ApprovalJudgement{};
  const absl::StatusOr<FollowUpBody> body =
      ComposeFollowUp(request, *original, RefundDating{}, context.service.shards());
  // Other refusals depend on the calendar.
  if (!body.ok() || body->decline.reason == Outcome::kNotPosted) co_return ApprovalJudgement{};
  const LedgerKey own{request.ledger, request.id};
  const absl::StatusOr<bool> decided = co_await IsDecided(context, own, deadline);
  if (!decided.ok()) co_return decided.status();
  if (*decided) co_return ApprovalJudgement{};
  absl::StatusOr<Shares> shares = co_await SharesOf(context, *original, body->transaction, deadline);
  if (!shares.ok()) co_return shares.status();
  const Refund refund{request, key.id, *std::move(shares), call.dry_run};
  Judged judged = co_await JudgeShares(context, refund, deadline);
  co_return judged;
}

// --- limits, periods and the rules themselves ---

Task<Judged> JudgeLimits(ApiContext& context, const Call& call, ParsedAccountChange parsed) {
  const AccountChange& change = parsed.change;
  const bool names_limit = change.limit.has_value() || change.overdraft.has_value() ||
                           change.extras.payment.has_value() || change.extras.day.has_value() ||
                           change.extras.month.has_value();
  if (!parsed.errors.empty() || !names_limit || !IsId(call.id)) co_return ApprovalJudgement{};
  const absl::StatusOr<KeptFourEyes> kept = co_await ReadFourEyes(context, call.ledger, call.deadline);
  if (!kept.ok()) co_return kept.status();
  if (kept->version == 0) co_return ApprovalJudgement{};
  const LedgerKey key{call.ledger, call.id};
  const absl::StatusOr<AccountRead> read =
      co_await Ask(context, &LedgerService::ReadAccount, key, ReadMode::kSnapshot, call.after, call.deadline);
  if (!read.ok()) co_return read.status();
  const std::optional<Account>& account = read->account;
  if (!account.has_value()) co_return absl::NotFoundError("no such account");
  ApprovalJudgement waiting{.version = account->version};
  const std::optional<Amount> from = kept->rules.From(account->spec.asset);
  const ChangedSettings changed = ChangeSettings(SettingsOf(*account), change);
  const bool is_stale =
      call.if_match.has_value() && std::ranges::count(*call.if_match, account->version) == 0;
  if (!from.has_value() || !changed.errors.empty() || is_stale) co_return waiting;
  waiting.reason = WhyLimitWaits(SettingsOf(*account), changed.settings, *from);
  if (waiting.reason.empty()) co_return waiting;
  absl::StrAppend(&waiting.reason, ", in ", account->spec.asset);
  waiting.ledgers.push_back(call.ledger);
  co_return waiting;
}

/// nullopt: the body is malformed.
std::optional<FourEyes> ReadRulesWish(JsonValue body, const Call& call) {
  std::vector<FieldError> errors;
  FourEyes wish = ParseFourEyes(body, call.ledger, &errors);
  if (!errors.empty()) return std::nullopt;
  return wish;
}

Task<Judged> JudgeRules(ApiContext& context, std::optional<FourEyes> wish, Deadline deadline) {
  if (!wish.has_value()) co_return ApprovalJudgement{};
  const FourEyes rules = *std::move(wish);
  const absl::StatusOr<KeptFourEyes> kept = co_await ReadFourEyes(context, rules.ledger, deadline);
  if (!kept.ok()) co_return kept.status();
  if (!kept->rules.any() || kept->rules == rules) co_return ApprovalJudgement{.version = kept->version};
  co_return ApprovalJudgement{{rules.ledger},
                              rules.any() ? "it changes the approval rules" : "it removes the approval rules",
                              kept->version};
}

/// nullopt: the body is malformed, or has other fields.
std::optional<Date> ReadPeriodEnd(JsonValue body) {
  if (!body.is_object()) return std::nullopt;
  for (auto at = body.begin(); at != body.end(); ++at, ++at) {
    if ((*at).text() != "through") return std::nullopt;
  }
  return ParseDate(JsonMemberText(body, "through"));
}

Task<Judged> JudgePeriod(ApiContext& context, const Call& call, std::optional<Date> through) {
  if (!through.has_value()) co_return ApprovalJudgement{};
  const absl::StatusOr<KeptFourEyes> kept = co_await ReadFourEyes(context, call.ledger, call.deadline);
  if (!kept.ok()) co_return kept.status();
  if (!kept->rules.periods) co_return ApprovalJudgement{};
  co_return ApprovalJudgement{{call.ledger}, "it closes a period permanently"};
}

// --- keys ---

/// Of a rotation an empty one. nullopt: the body is malformed.
std::optional<KeyRecord> ReadKeyWish(JsonValue body, const Call& call) {
  std::vector<FieldError> errors;
  KeyRecord key;
  if (call.route == RouteId::kPostKey) {
    key = ParseNewKey(body, &errors);
  } else {
    ParseRotation(body, &errors);
  }
  if (!errors.empty()) return std::nullopt;
  return key;
}

/// Who holds a key that can approve, or one that can ask under another name, is a second person.
Task<Judged> JudgeKey(ApiContext& context, const Call& call, std::optional<KeyRecord> wish) {
  if (!wish.has_value()) co_return ApprovalJudgement{};
  KeyRecord key = *std::move(wish);
  constexpr Scopes kOfFourEyes{Scope::kApprovalsWrite, Scope::kTransfersCorrect, Scope::kAccountsCorrect,
                               Scope::kPeriodsClose,   Scope::kLedgersWrite,     Scope::kAccessWrite};
  const absl::StatusOr<std::vector<FourEyes>> all = co_await ListFourEyes(context, call.deadline);
  if (!all.ok()) co_return all.status();
  if (all->empty()) co_return ApprovalJudgement{};
  if (call.route == RouteId::kRotateKey) {
    const absl::StatusOr<std::shared_ptr<const AccessList>> list =
        co_await ReadAccessList(context, call.deadline);
    if (!list.ok()) co_return list.status();
    const auto known = (*list)->keys.find(call.id);
    if (known == (*list)->keys.end() ||
        !LedgersInclude(call.permit.principal->ledgers, known->second.ledgers))
      co_return absl::NotFoundError("no such key");
    key = known->second;
  }
  if (!KnownRights(key.scopes).HasAny(kOfFourEyes)) co_return ApprovalJudgement{};
  ApprovalJudgement waiting;
  waiting.reason = absl::StrCat("the new secret lets its holder request or approve as ", key.person);
  for (const FourEyes& rules : *all) {
    // Nobody makes or rotates a key for a ledger that he has no rights in.
    if (LedgersCover(key.ledgers, rules.ledger) && call.permit.Covers(rules.ledger))
      waiting.ledgers.push_back(rules.ledger);
  }
  std::ranges::sort(waiting.ledgers);
  co_return waiting;
}

Task<Judged> WaitsForNobody() { co_return ApprovalJudgement{}; }

}  // namespace

Task<Judged> JudgeWaiting(ApiContext& context, const Call& call) {
  using enum RouteId;
  if (!context.json.Parse(call.body.empty() ? std::string_view("{}") : call.body).ok())
    return WaitsForNobody();
  const JsonValue body = context.json.root();
  if (call.route == kReverseTransfer || call.route == kReverseTransaction)
    return JudgeRefund(context, call, ReadRefund(body, call));
  if (call.route == kChangeAccount) return JudgeLimits(context, call, ParseAccountChange(body));
  if (call.route == kClosePeriod) return JudgePeriod(context, call, ReadPeriodEnd(body));
  if (call.body.empty() && !call.spec->Is(kMayLackBody)) return WaitsForNobody();
  if (call.route == kPutFourEyes) return JudgeRules(context, ReadRulesWish(body, call), call.deadline);
  if (call.route == kPostKey || call.route == kRotateKey)
    return JudgeKey(context, call, ReadKeyWish(body, call));
  return WaitsForNobody();
}

HttpResponse JudgementProblem(const absl::Status& status, const Call& call) {
  const ApiCode not_found = call.route == RouteId::kChangeAccount ? ApiCode::kAccountNotFound
                            : call.route == RouteId::kRotateKey   ? ApiCode::kKeyNotFound
                                                                  : ApiCode::kTransferNotFound;
  return ReadProblem(status, not_found, call.path);
}

void PinVersion(std::optional<uint64_t> version, Call* call) {
  if (!version.has_value()) return;
  const bool is_allowed = !call->if_match.has_value() || std::ranges::count(*call->if_match, *version) > 0;
  call->if_match.emplace(is_allowed ? 1U : 0U, *version);
}

}  // namespace paxledger
