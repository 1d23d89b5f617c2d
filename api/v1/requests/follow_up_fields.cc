// The bodies of captures, voids, adjustments and refunds.
#include "api/v1/requests/follow_up_fields.h"

#include <algorithm>
#include <optional>
#include <set>
#include <string>

#include "api/v1/requests/extras_fields.h"
#include "api/v1/requests/parse.h"
#include "api/v1/requests/transfer_fields.h"
#include "base/json/json_member.h"
#include "base/limits.h"
#include "base/text/fields.h"
#include "ledger/limits.h"

namespace paxledger {
namespace {

void ReadLegAmounts(BodyFields& fields, JsonValue value, FollowUpRequest* out) {
  if (!value.is_object())
    return fields.Wrong("transfers",
                        R"(must map transfer ids or names to amounts, such as {"order-7~0":"4000"})");
  const BodyPath path{fields.path(), "transfers", std::nullopt};
  BodyFields amounts(&path, fields.errors());
  for (auto at = value.begin(); at != value.end(); ++at) {
    const std::string_view id = (*at).text();
    ++at;
    if (out->amounts.size() == limits::kTransfersPerTransactionMax)
      return fields.Wrong("transfers", "lists more transfers than a transaction can have");
    amounts.AmountOrZero(id, *at, &out->amounts[std::string(id)]);
  }
}

void ReadOthers(BodyFields& fields, JsonValue value, FollowUpRequest* out) {
  std::string others;
  fields.Choice("others", value, {"all", "none"}, &others);
  out->only_named = others == "none";
  out->takes_others = others == "all";
}

void ReadFinal(BodyFields& fields, JsonValue value, FollowUpRequest* out) {
  bool is_final = true;
  fields.Flag("final", value, &is_final);
  out->keeps_rest = !is_final;
}

/// Only the order can tell whether it has such a leg.
bool MayNameLeg(std::string_view text) {
  return !text.empty() && text.size() <= limits::kTransferIdBytesMax &&
         std::ranges::all_of(text, [](char c) { return c > ' ' && c <= '~' && c != '"' && c != '\\'; });
}

void ReadLegList(BodyFields& fields, std::string_view name, JsonValue value, std::set<std::string>* out) {
  constexpr std::string_view kExpected = R"(must list 1 to 1000 names or ids of legs, such as ["booking"])";
  if (!value.is_array()) return fields.Wrong(name, kExpected);
  size_t count = 0;
  for (const JsonValue leg : value) {
    if (++count > limits::kTransfersPerTransactionMax || !leg.is_string() || !MayNameLeg(leg.text()))
      return fields.Wrong(name, kExpected);
    out->emplace(leg.text());
  }
  if (count == 0) fields.Wrong(name, kExpected);
}

void ReadPaidBy(BodyFields& fields, JsonValue value, FollowUpRequest* out) {
  constexpr std::string_view kExpected =
      R"(must map 1 to 1000 names or ids of legs to accounts, such as {"driver":"goodwill"})";
  if (!value.is_object()) return fields.Wrong("paid_by", kExpected);
  const BodyPath path{fields.path(), "paid_by", std::nullopt};
  BodyFields accounts(&path, fields.errors());
  for (auto at = value.begin(); at != value.end(); ++at) {
    const std::string_view leg = (*at).text();
    ++at;
    if (out->paid_by.size() == limits::kTransfersPerTransactionMax || !MayNameLeg(leg))
      return fields.Wrong("paid_by", kExpected);
    accounts.LongId(leg, *at, &out->paid_by[std::string(leg)]);
  }
  if (out->paid_by.empty()) fields.Wrong("paid_by", kExpected);
}

void ReadRefundOption(BodyFields& fields, std::string_view name, JsonValue value, FollowUpRequest* out) {
  if (!out->of_transaction)
    return fields.Wrong(
        name, "is only for /transactions/{id}/refund, which also takes the id of a single transfer");
  if (name == "keep") return ReadLegList(fields, name, value, &out->keep);
  if (name == "paid_by") return ReadPaidBy(fields, value, out);
  fields.Flag(name, value, name == "recorded" ? &out->recorded : &out->over_refund);
}

/// The fields of a request that moves money.
void ReadMoneyField(BodyFields& fields, std::string_view name, JsonValue value, FollowUpRequest* out) {
  if (name == "effective_at") return ReadEffectiveAt(fields, value, &out->effective_at_us);
  if (name == "effective_date") return ReadDateField(fields, name, value, &out->effective_on);
  if (name == "concerns") return ReadDateField(fields, name, value, &out->concerns);
  if (name == "force") return fields.Flag(name, value, &out->force);
  if (name == "advice") return fields.Flag(name, value, &out->advice);
  if (name == "transfers" && out->of_transaction) return ReadLegAmounts(fields, value, out);
  if (name == "others" && out->of_transaction) return ReadOthers(fields, value, out);
  if (name == "only" && out->of_transaction) return ReadLegList(fields, name, value, &out->only);
  if (name == "only")
    return fields.Wrong(name, "is only for a whole order: send the request to /transactions/{id}");
  if (out->kind == TransferKind::kPost) {
    if (name == "final") return ReadFinal(fields, value, out);
    if (name == "over_capture") return fields.Flag(name, value, &out->over_capture);
  } else {
    if (name == "keep" || name == "paid_by" || name == "over_refund" || name == "recorded")
      return ReadRefundOption(fields, name, value, out);
    if (name == "rest") return fields.Flag(name, value, &out->rest);
    if (name == "pending") return fields.Flag(name, value, &out->pending);
    if (name == "timeout_seconds") return ReadTimeoutSeconds(fields, value, &out->timeout_us.emplace());
  }
  fields.Unknown(name);
}

void ReadFollowUpField(BodyFields& fields, std::string_view name, JsonValue value, FollowUpRequest* out) {
  if (name == "id") return fields.LongId(name, value, &out->id);
  if (name == "code") return fields.Text(name, value, limits::kCodeCharactersMax, &out->code);
  if (name == "reference") return fields.Text(name, value, limits::kReferenceCharactersMax, &out->reference);
  if (name == "metadata") return fields.Metadata(value, &out->metadata);
  if (name == "amount" && out->kind == TransferKind::kVoid)
    return fields.Wrong(
        name, "a void releases the whole hold: to keep part of the amount, capture that part instead");
  if (name == "amount") return fields.PositiveAmount(name, value, &out->amount);
  if (out->kind == TransferKind::kPost || out->kind == TransferKind::kReverse)
    return ReadMoneyField(fields, name, value, out);
  if (out->kind == TransferKind::kAdjust) {
    if (name == "transfers" && out->of_transaction) return ReadLegAmounts(fields, value, out);
    if (name == "timeout_seconds") return ReadTimeoutSeconds(fields, value, &out->timeout_us.emplace());
    if (name == "expected_amount") return fields.AmountOrZero(name, value, &out->expected.emplace(0));
  }
  fields.Unknown(name);
}

void CheckRefund(BodyFields& fields, FollowUpRequest* refund) {
  if (refund->recorded && refund->amounts.empty())
    fields.Missing("transfers", "is missing: a refund with recorded needs each leg's amount");
  if (refund->over_refund && (refund->rest || refund->pending)) {
    fields.Wrong("over_refund", "cannot be given together with rest or pending");
  } else if (refund->over_refund && !refund->force) {
    fields.Wrong("over_refund", "is only for a forced chargeback: set force to true, or leave it out");
  }
  if (refund->rest && refund->amount != 0) fields.Wrong("rest", "cannot be given together with an amount");
  if (refund->rest && refund->pending && !refund->of_transaction)
    fields.Wrong("rest", "cannot be used for the pending refund of one transfer: give the amount");
  if (refund->timeout_us == 0) refund->timeout_us.reset();
  if (refund->timeout_us.has_value() && !refund->pending)
    fields.Wrong("timeout_seconds", "is for pending refunds: set pending to true, or leave it out");
}

void CheckFollowUp(BodyFields& fields, JsonValue body, FollowUpRequest* request) {
  request->force = request->force || request->advice;
  if (request->kind == TransferKind::kReverse) CheckRefund(fields, request);
  if (request->effective_on.has_value() && request->effective_at_us != 0)
    fields.Wrong("effective_date", "cannot be given together with effective_at");
  if (request->amount != 0 && !request->amounts.empty())
    fields.Wrong("transfers", "cannot be given together with an amount");
  if (!request->only.empty() && !request->amounts.empty())
    fields.Wrong("only", "cannot be given together with transfers, which names the items itself");
  if (request->only_named && request->amounts.empty() && request->only.empty())
    fields.Missing("transfers", "is missing: with others: none, list the legs to act on");
  if (JsonMember(body, "amount").has_value() || !request->amounts.empty()) return;
  if (request->keeps_rest && request->only.empty())
    fields.Wrong("amount",
                 "is missing: a capture that keeps the rest on hold (final: false) must specify its amount, "
                 "or that of each leg");
  if (request->over_capture || request->is_capture_advice())
    fields.Wrong("amount", request->over_capture
                               ? "is missing: a capture with over_capture must specify its amount"
                               : "is missing: a capture with advice must specify its amount");
  if (request->kind == TransferKind::kAdjust && !request->timeout_us.has_value())
    fields.Missing("amount", "is missing: an adjustment needs amount, timeout_seconds or both");
}

bool NamesHold(std::string_view field) { return field == "capture" || field == "post" || field == "void"; }

void ReadHoldId(BodyFields& fields, std::string_view name, JsonValue value, std::string* out) {
  if (!out->empty()) return fields.Wrong(name, "is a second action: give each item one of capture and void");
  if (!value.is_string() || !TransactionOfTransfer(value.text()).has_value())
    return fields.Wrong(name, "must be the id of a hold");
  *out = value.text();
}

}  // namespace

std::optional<std::string> TransactionOfTransfer(std::string_view transfer_id) {
  const size_t tilde = transfer_id.find('~');
  const std::string_view transaction = transfer_id.substr(0, tilde);
  if (!IsLongId(transaction)) return std::nullopt;
  const bool numbered = tilde != std::string_view::npos;
  if (numbered && !ParseUint64(transfer_id.substr(tilde + 1)).has_value()) return std::nullopt;
  return std::string(transaction);
}

ParsedFollowUp ParseFollowUp(JsonValue value, TransferKind kind, FollowUpOf of) {
  ParsedFollowUp parsed;
  parsed.request.kind = kind;
  parsed.request.of_transaction = of == FollowUpOf::kTransaction;
  const BodyPath top;
  if (!value.is_object()) {
    NotAnObject(top, &parsed.errors);
    return parsed;
  }
  BodyFields fields(&top, &parsed.errors);
  for (auto at = value.begin(); at != value.end(); ++at) {
    const std::string_view name = (*at).text();
    ReadFollowUpField(fields, name, *++at, &parsed.request);
  }
  CheckFollowUp(fields, value, &parsed.request);
  return parsed;
}

void ReadHoldItem(JsonValue value, const BodyPath& path, FollowUpRequest* out,
                  std::vector<FieldError>* errors) {
  if (!value.is_object()) return NotAnObject(path, errors);
  BodyFields fields(&path, errors);
  out->kind = JsonMember(value, "void").has_value() ? TransferKind::kVoid : TransferKind::kPost;
  for (auto at = value.begin(); at != value.end(); ++at) {
    const std::string_view name = (*at).text();
    ++at;
    if (NamesHold(name)) {
      ReadHoldId(fields, name, *at, &out->of);
    } else if (name != "final" || (*at).kind() != JsonKind::kTrue) {  // the default, which a void accepts too
      ReadFollowUpField(fields, name, *at, out);
    }
  }
  CheckFollowUp(fields, value, out);
  if (out->of.empty()) fields.Missing("capture", "is missing: name the hold in capture or void");
  if (out->id.empty()) fields.Missing("id", "is missing: each item needs an id, so that a retry is safe");
}

}  // namespace paxledger
