#include <algorithm>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "api/v1/common/handlers.h"
#include "api/v1/common/missing_transfer.h"
#include "api/v1/common/query.h"
#include "api/v1/responses/render.h"
#include "base/text/fields.h"
#include "ledger/payments/follow_up_bodies.h"
#include "services/runtime/gather.h"
#include "txn/shard/command.h"

namespace paxledger {

namespace {

const audit::PublicKey* KeyOf(const ApiContext& context) {
  return context.signing_key == nullptr ? nullptr : &context.signing_key->public_key();
}

audit::TreeHead SignedHead(const ApiContext& context, ShardId shard, const TreeRead& read) {
  audit::TreeHead head;
  head.cluster_id = context.cluster_id;
  head.data_centre = context.data_centre;
  head.shard = shard.value;
  head.tree = read.tree;
  head.log_index = read.index.value;
  AppendTime(&head.time, read.at.value);
  if (context.signing_key != nullptr) head.signature = context.signing_key->Sign(audit::SignedText(head));
  for (const BooksCut& cut : context.origin.cuts) {
    audit::RestoreRecord restore{cut.generation, "", cut.last[shard.value].value, ""};
    AppendTime(&restore.complete_until, cut.complete_until_us);
    if (context.signing_key != nullptr)
      restore.signature = context.signing_key->Sign(audit::SignedText(head, restore));
    head.restores.push_back(std::move(restore));
  }
  return head;
}

/// A number up to `most`; nullopt: it was not given, or `errors` says what is wrong with it.
std::optional<uint64_t> ReadNumber(const Call& call, std::string_view name, uint64_t most,
                                   std::vector<FieldError>* errors) {
  const std::string* text = call.Parameter(name);
  if (text == nullptr) return std::nullopt;
  std::optional<uint64_t> number = ParseUint64(*text);
  if (number.has_value() && *number <= most) return number;
  errors->push_back(WrongParameter(name, "must be a number in range"));
  return std::nullopt;
}

/// The transfer as its leaf has it; nullopt: it was not posted.
std::optional<audit::ProvenTransfer> Proven(const LedgerService& service, TransferRead read,
                                            const std::string& id) {
  const Digest digest = TransactionDigest(service.AsRecorded(read.transaction));
  NameAssets(read.result, &read.transaction);
  for (uint32_t i = 0; i < read.transaction.transfers.size(); ++i) {
    const Transfer& transfer = read.transaction.transfers[i];
    const bool moves = transfer.kind != TransferKind::kHold && transfer.kind != TransferKind::kVoid &&
                       transfer.kind != TransferKind::kAdjust && !IsAboutPlan(transfer.kind);
    if (transfer.id != id || !moves || SettlesNothing(transfer)) continue;
    const LedgerKey debit = DebitKey(read.transaction, transfer);
    const LedgerKey credit = CreditKey(read.transaction, transfer);
    return audit::ProvenTransfer{read.transaction.ledger,
                                 read.transaction.id,
                                 i,
                                 debit.ledger,
                                 debit.id,
                                 credit.ledger,
                                 credit.id,
                                 transfer.asset,
                                 AmountOf(read, i),
                                 read.result.committed_at.value,
                                 digest};
  }
  return std::nullopt;
}

}  // namespace

Task<HttpResponse> GetTreeHeads(ApiContext& context, Call call) {
  std::vector<FieldError> errors;
  const uint32_t shards = context.service.shards();
  const std::optional<uint64_t> only = ReadNumber(call, "shard", shards - 1, &errors);
  if (!errors.empty()) co_return RenderFieldErrors(std::move(errors), call.path);
  // Each read takes a round trip between data centres.
  constexpr size_t kShardsAtOnce = 32;
  const size_t count = only.has_value() ? 1 : shards;
  const auto shard_at = [&](size_t i) { return ShardId{static_cast<uint32_t>(only.value_or(i))}; };
  std::vector<audit::TreeHead> heads;
  const auto ask = [&](size_t i, auto done) {
    TreeRequest request;
    request.shard = shard_at(heads.size() + i);
    context.service.ReadTree(std::move(request), call.deadline, std::move(done));
  };
  while (heads.size() < count) {
    const size_t some = std::min(kShardsAtOnce, count - heads.size());
    const auto reads = co_await Gather<absl::StatusOr<TreeRead>>(context.queue, some, ask);
    if (!reads.ok()) co_return ReadProblem(reads.status(), ApiCode::kNotFound, call.path);
    for (const absl::StatusOr<TreeRead>& read : *reads) {
      if (!read.ok()) co_return ReadProblem(read.status(), ApiCode::kNotFound, call.path);
      heads.push_back(SignedHead(context, shard_at(heads.size()), *read));
    }
  }
  co_return RenderTreeHeads(heads, KeyOf(context));
}

Task<HttpResponse> GetTreeConsistency(ApiContext& context, Call call) {
  std::vector<FieldError> errors;
  const std::optional<uint64_t> shard = ReadNumber(call, "shard", context.service.shards() - 1, &errors);
  const std::optional<uint64_t> from = ReadNumber(call, "from", UINT64_MAX, &errors);
  const std::optional<uint64_t> to = ReadNumber(call, "to", UINT64_MAX, &errors);
  if (errors.empty() && !shard.has_value()) errors.push_back(WrongParameter("shard", "is required"));
  if (errors.empty() && from.value_or(0) == 0)
    errors.push_back(WrongParameter("from", "must be the size of an older tree, and at least 1"));
  if (!errors.empty()) co_return RenderFieldErrors(std::move(errors), call.path);
  TreeRequest request;
  request.shard = ShardId{static_cast<uint32_t>(*shard)};
  request.from = *from;
  request.to = to.value_or(0);
  absl::StatusOr<TreeRead> read =
      co_await context.node.Ask(&AuditService::ReadTree, std::move(request), call.deadline);
  if (absl::IsOutOfRange(read.status())) {
    errors.push_back(WrongParameter(to.value_or(0) == 0 ? "from" : "to", ToStd(read.status().message())));
    co_return RenderFieldErrors(std::move(errors), call.path);
  }
  if (!read.ok()) co_return ReadProblem(read.status(), ApiCode::kNotFound, call.path);
  const TreeRead& tree = *read;
  co_return RenderConsistency(*from, to.value_or(0) == 0 ? tree.tree.size : *to, tree.path,
                              SignedHead(context, ShardId{static_cast<uint32_t>(*shard)}, tree),
                              KeyOf(context));
}

Task<HttpResponse> GetTransferProof(ApiContext& context, Call call) {
  std::optional<std::string> id = TransactionOfTransfer(call.id);
  if (!id.has_value()) co_return NoSuchTransfer(call);
  absl::StatusOr<TransferRead> transaction = co_await context.node.Ask(
      &PaymentService::ReadTransaction, LedgerKey{call.ledger, *id}, "", call.deadline);
  if (!transaction.ok()) co_return TransferReadProblem(transaction.status(), call);
  const TransactionState state = transaction->result.state;
  if (state == TransactionState::kInDoubt)
    co_return ProblemAt(ApiCode::kUnavailable, call.path,
                        "the outcome of the transfer is not known yet. Retry in a moment");
  std::optional<audit::ProvenTransfer> transfer;
  if (state == TransactionState::kCommitted)
    transfer = Proven(context.service, *std::move(transaction), call.id);
  if (!transfer.has_value())
    co_return ProblemAt(ApiCode::kTransferNotFound, call.path,
                        "this transfer moved no money, so there is nothing to prove; for a hold or a "
                        "scheduled transfer, request the proof of the transfer that captured or executed it");

  TreeRequest request;
  request.debit_account = LedgerKey{transfer->debit_ledger, transfer->debit_account};
  request.shard = context.service.ShardOf(request.debit_account);
  request.transfer = {LogTime{transfer->committed_at_us}, transfer->transaction_id, transfer->number};
  const ShardId shard = request.shard;
  absl::StatusOr<TreeRead> read =
      co_await context.node.Ask(&AuditService::ReadTree, std::move(request), call.deadline);
  if (!read.ok()) co_return TransferReadProblem(read.status(), call);
  audit::TransferProof proof{*std::move(transfer), read->leaf, read->path, SignedHead(context, shard, *read)};
  // The record comes from the journal, the tree from when it was applied: here they meet.
  if (absl::Status checked = audit::CheckInclusion(proof); !checked.ok())
    co_return ProblemAt(
        ApiCode::kInternal, call.path,
        "this data centre cannot prove the transfer, because its records are inconsistent. Request the proof "
        "from another data centre, and audit this one (ledgerctl audit run)");
  co_return RenderTransferProof(proof, KeyOf(context));
}

}  // namespace paxledger
