#include "backup/resend/recorded_request.h"

#include <algorithm>
#include <array>
#include <string>
#include <utility>

#include "absl/strings/str_cat.h"
#include "base/json/json_fields.h"
#include "base/text/url_encode.h"
#include "ledger/formats/request_fields.h"
#include "ledger/payments/stored_request.h"

namespace paxledger::backup {
namespace {

/// Each transfer of the original is named: one that is not would be refunded in full.
void AddRefunds(const Transaction& refunds, const std::vector<std::string>& original, JsonFields& to) {
  AddRequestNotes(to, refunds.transfers.front());
  JsonFields amounts(to.Value("transfers"));
  for (const std::string& id : original) {
    const auto refund = std::ranges::find(refunds.transfers, id, &Transfer::of);
    amounts.Amount(id, refund == refunds.transfers.end() ? 0 : refund->amount);
  }
}

std::string_view ActionOf(TransferKind kind) {
  if (kind == TransferKind::kPost) return "/post";
  if (kind == TransferKind::kAdjust) return "/adjust";
  return kind == TransferKind::kReverse ? "/reverse" : "/void";
}

/// The stored request is sent, so that the client's own retry is a replay. The new cluster computes the transfers again.
std::string AddDerived(const Derivation& derived, JsonFields& to) {
  AddStoredFields(to, derived);
  if (derived.action == TransferKind::kMove) return "transactions";
  return absl::StrCat("transactions/", UrlEncode(derived.order), ToAbsl(ActionOf(derived.action)));
}

std::string AddFollowUp(const Transfer& transfer, JsonFields& to) {
  const TransferExtras& extras = *transfer.extras;
  Transfer notes = transfer;
  notes.extras.Edit().notice_us = 0;  // an adjustment takes it from its hold
  AddRequestNotes(to, notes);
  if (transfer.amount != 0 && (transfer.kind != TransferKind::kReverse || IsPart(transfer)))
    to.Amount("amount", transfer.amount);
  if (transfer.amount == 0 && IsPart(transfer)) to.Flag("rest", true);
  if (transfer.keeps_rest) to.Flag("final", false);
  if (extras.over_capture) to.Flag("over_capture", true);
  if (extras.expected.has_value()) to.Amount("expected_amount", *extras.expected);
  if (extras.new_timeout_us.has_value()) to.Number("timeout_seconds", *extras.new_timeout_us / 1'000'000);
  if (IsPendingRefund(transfer))
    to.Flag("pending", true).Number("timeout_seconds", transfer.timeout_us / 1'000'000);
  return absl::StrCat("transfers/", UrlEncode(FollowedId(transfer)),
                      ToAbsl(ActionOf(IsPendingRefund(transfer) ? TransferKind::kReverse : transfer.kind)));
}

/// Returns the end of the path.
std::string AddTransaction(const Transaction& transaction, const std::vector<std::string>& original,
                           JsonFields& to) {
  const Transfer& first = transaction.transfers.front();
  if (transaction.derived.any()) return AddDerived(*transaction.derived, to);
  if (const std::string refunded = RefundedAsOne(transaction); !refunded.empty()) {
    AddRefunds(transaction, original, to);
    return absl::StrCat("transactions/", UrlEncode(refunded), "/reverse");
  }
  if (!FollowedId(first).empty()) return AddFollowUp(first, to);
  if (transaction.transfers.size() == 1 || IsSettlement(transaction)) {
    AddTransferRequest(to, first);
    return "transfers";
  }
  if (first.extras->as_one) to.Flag("pending", true).Number("timeout_seconds", first.timeout_us / 1'000'000);
  to.List("transfers", transaction.transfers, [](const Transfer& transfer, std::string* out) {
    JsonFields one(out);
    AddTransferRequest(one, transfer);
  });
  return "transactions";
}

}  // namespace

std::string LedgerPath(std::string_view ledger) { return "/v1/ledgers/" + UrlEncode(ledger); }

std::string RefundedAsOne(const Transaction& transaction) {
  const Transfer& first = transaction.transfers.front();
  return transaction.transfers.size() > 1 && IsPart(first) && !transaction.derived.any()
             ? first.of.substr(0, first.of.find('~'))
             : "";
}

ClientRequest RequestOf(const Transaction& transaction, const std::vector<std::string>& original) {
  ClientRequest request{.method = HttpMethod::kPost};
  const bool expiry = transaction.transfers.front().kind == TransferKind::kExpire;
  const std::string path = AddTransaction(
      transaction, original, JsonFields(&request.body).TextIfAny("id", expiry ? "" : transaction.id));
  request.target = absl::StrCat(LedgerPath(transaction.ledger), "/", path);
  return request;
}

ClientRequest RequestOf(const LedgerKey& key, const AccountSpec& spec) {
  ClientRequest request{.method = HttpMethod::kPost, .target = LedgerPath(key.ledger) + "/accounts"};
  {
    JsonFields to(&request.body);
    to.Text("id", key.id)
        .Text("asset", spec.asset)
        .Text("normal_side", spec.normal_side == Side::kDebit ? "debit" : "credit");
    to.Text("limit", NameOfLimitRule(spec.limit));
    if (spec.overdraft != 0) to.Amount("overdraft", spec.overdraft);
    if (!spec.metadata.empty()) to.Json("metadata", spec.metadata);
    AddRequestedExtras(to, *spec.extras);
  }
  return request;
}

}  // namespace paxledger::backup
