#include <optional>
#include <utility>

#include "absl/strings/str_cat.h"
#include "api/v1/requests/body_fields.h"
#include "api/v1/requests/extras_fields.h"
#include "api/v1/requests/parse.h"
#include "api/v1/requests/transfer_fields.h"
#include "base/limits.h"
#include "base/text/fields.h"
#include "ledger/limits.h"

namespace paxledger {

namespace {

void Transfers(BodyFields& fields, JsonValue value, Transaction* out) {
  constexpr size_t kMax = limits::kTransfersPerTransactionMax;
  if (!value.is_array() || value.begin() == value.end())
    return fields.Wrong("transfers", absl::StrCat("must be an array of 1 to ", kMax, " transfers"));
  const BodyPath array{fields.path(), "transfers", std::nullopt};
  for (JsonValue item : value) {
    const size_t index = out->transfers.size();
    if (index == kMax) {
      return fields.Wrong("transfers", absl::StrCat("must have at most ", kMax,
                                                    " transfers: split the transaction, or use a batch"));
    }
    const BodyPath path{&array, {}, index};
    ReadTransfer(item, path, out->ledger, TransferPlace::kInTransaction, &out->transfers.emplace_back(),
                 fields.errors());
  }
}

struct PostFields {
  bool names_amount = false;
  bool is_final = true;
};

/// What says how much; false: it is none of these.
bool PostField(BodyFields& fields, std::string_view name, JsonValue value, FollowUpRequest* out,
               PostFields* post) {
  if (name == "amount" && out->kind == TransferKind::kPost) {
    post->names_amount = true;
    fields.PositiveAmount(name, value, &out->amount);
  } else if (name == "final" && out->kind == TransferKind::kPost) {
    fields.Flag(name, value, &post->is_final);
  } else if (name == "amount" && out->kind == TransferKind::kVoid) {
    fields.Wrong(name,
                 "a void releases the whole hold: to keep part of the amount, capture that part instead");
  } else if (name == "amount" && out->kind == TransferKind::kReverse) {
    fields.PositiveAmount(name, value, &out->amount);
  } else if (name == "rest" && out->kind == TransferKind::kReverse) {
    fields.Flag(name, value, &out->rest);
  } else {
    return false;
  }
  return true;
}

bool DateField(BodyFields& fields, std::string_view name, JsonValue value, FollowUpRequest* out) {
  if (out->kind == TransferKind::kVoid) return false;
  if (name == "effective_at") {
    ReadEffectiveAt(fields, value, &out->effective_at_us);
  } else if (name == "effective_date" || name == "concerns") {
    ReadDateField(fields, name, value, name == "concerns" ? &out->concerns : &out->effective_on);
  } else {
    return false;
  }
  return true;
}

/// False: the name is another.
bool RefundsField(BodyFields& fields, std::string_view name, JsonValue value, FollowUpRequest* out) {
  if (name != "transfers") return false;
  const BodyPath path{fields.path(), name, std::nullopt};
  BodyFields amounts(&path, fields.errors());
  if (!value.is_object()) {
    fields.Wrong(name, R"(must map transfer ids to amounts, such as {"order-7~0":"4000"})");
    return true;
  }
  for (auto at = value.begin(); at != value.end(); ++at) {
    const std::string_view id = (*at).text();
    ++at;
    if (out->amounts.size() == limits::kTransfersPerTransactionMax) {
      fields.Wrong(name, "lists more transfers than a transaction can have");
      break;
    }
    amounts.AmountOrZero(id, *at, &out->amounts[std::string(id)]);
  }
  return true;
}

}  // namespace

ParsedTransaction ParseTransfer(JsonValue value, std::string_view ledger) {
  ParsedTransaction parsed;
  Transaction& transaction = parsed.transaction;
  transaction.ledger = ledger;
  Transfer& transfer = transaction.transfers.emplace_back();
  ReadTransfer(value, BodyPath{}, ledger, TransferPlace::kAlone, &transfer, &parsed.errors);
  transaction.id = transfer.id;
  return parsed;
}

ParsedTransaction ParseTransaction(JsonValue value, std::string_view ledger) {
  ParsedTransaction parsed;
  const BodyPath top;
  parsed.transaction.ledger = ledger;
  if (!value.is_object()) {
    NotAnObject(top, &parsed.errors);
    return parsed;
  }
  BodyFields fields(&top, &parsed.errors);
  bool names_transfers = false;
  for (auto at = value.begin(); at != value.end(); ++at) {
    const std::string_view name = (*at).text();
    ++at;
    if (name == "id") {
      fields.Id(name, *at, &parsed.transaction.id);
    } else if (name == "transfers") {
      names_transfers = true;
      Transfers(fields, *at, &parsed.transaction);
    } else {
      fields.Unknown(name);
    }
  }
  if (!names_transfers) fields.Wrong("transfers", "is missing");
  return parsed;
}

ParsedFollowUp ParseFollowUp(JsonValue value, TransferKind kind, FollowUpOf of) {
  ParsedFollowUp parsed;
  FollowUpRequest& request = parsed.request;
  request.kind = kind;
  request.of_transaction = of == FollowUpOf::kTransaction;
  const BodyPath top;
  if (!value.is_object()) {
    NotAnObject(top, &parsed.errors);
    return parsed;
  }
  BodyFields fields(&top, &parsed.errors);
  PostFields post;
  for (auto at = value.begin(); at != value.end(); ++at) {
    const std::string_view name = (*at).text();
    ++at;
    if (name == "id") {
      fields.Id(name, *at, &request.id);
    } else if (name == "code") {
      fields.Text(name, *at, limits::kCodeCharactersMax, &request.code);
    } else if (name == "reference") {
      fields.Text(name, *at, limits::kReferenceCharactersMax, &request.reference);
    } else if (name == "metadata") {
      fields.Metadata(*at, &request.metadata);
    } else if (!DateField(fields, name, *at, &request)) {
      const bool known = request.of_transaction ? RefundsField(fields, name, *at, &request)
                                                : PostField(fields, name, *at, &request, &post);
      if (!known) fields.Unknown(name);
    }
  }
  if (request.rest && request.amount != 0) fields.Wrong("rest", "cannot be given together with an amount");
  if (request.effective_on.has_value() && request.effective_at_us != 0)
    fields.Wrong("effective_date", "cannot be given together with effective_at");
  request.keeps_rest = !post.is_final;
  if (request.keeps_rest && !post.names_amount)
    fields.Wrong("amount",
                 "is missing: a capture that keeps the rest on hold (final: false) must specify its amount");
  return parsed;
}

}  // namespace paxledger
