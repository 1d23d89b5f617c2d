#include "api/v1/requests/parse.h"

#include <utility>

#include "absl/strings/str_cat.h"
#include "api/v1/requests/body_fields.h"
#include "api/v1/requests/extras_fields.h"
#include "api/v1/requests/follow_up_fields.h"
#include "api/v1/requests/transfer_fields.h"
#include "base/limits.h"
#include "ledger/limits.h"
#include "txn/shard/limits.h"

namespace paxledger {

namespace {

// ------------------------------------------------------------------------------------------------------
// accounts

void NormalSide(BodyFields& fields, JsonValue value, Side* out) {
  if (value.is_string() && value.text() == "credit") {
    *out = Side::kCredit;
  } else if (value.is_string() && value.text() == "debit") {
    *out = Side::kDebit;
  } else {
    fields.Wrong("normal_side", "must be \"debit\" or \"credit\"");
  }
}

void AccountField(BodyFields& fields, std::string_view name, JsonValue value, OpenAccountRequest* out) {
  AccountSpec& spec = out->spec;
  if (name == "id") return fields.LongId(name, value, &out->key.id);
  if (name == "asset") return fields.Asset(name, value, &spec.asset);
  if (name == "normal_side") return NormalSide(fields, value, &spec.normal_side);
  if (name == "limit") return ReadLimitRule(fields, value, &spec.limit);
  if (name == "overdraft") return fields.AmountOrZero(name, value, &spec.overdraft);
  if (name == "metadata") return fields.Metadata(value, &spec.metadata);
  if (name == "frozen") {
    if (!value.is_string() || value.text() != "none")
      fields.Wrong(name, "an account cannot be created frozen: create it, then freeze it with PATCH");
    return;
  }
  for (std::string_view read_only :
       {"status", "balances", "version", "created_at", "spent", "personal_sealed"}) {
    if (name == read_only) return fields.Wrong(name, kReadOnlyField);
  }
  fields.Unknown(name);
}

void ReadAccount(JsonValue value, const BodyPath& path, OpenAccountRequest* out,
                 std::vector<FieldError>* errors) {
  if (!value.is_object()) return NotAnObject(path, errors);
  BodyFields fields(&path, errors);
  bool has_asset = false;
  ExtrasChange extras;
  for (auto at = value.begin(); at != value.end(); ++at) {
    const std::string_view name = (*at).text();
    ++at;
    has_asset = has_asset || name == "asset";
    if (!ReadAccountExtra(fields, name, *at, &extras)) AccountField(fields, name, *at, out);
  }
  if (extras.any()) extras.ApplyTo(&out->spec.extras.Edit());
  CheckPersonal(fields, out->spec.extras->personal);
  if (!has_asset) fields.Wrong("asset", "is missing");
  if (errors->empty() && out->spec.limit == LimitRule::kNone && out->spec.overdraft > 0) {
    fields.Wrong("overdraft", "needs a balance limit: also set limit");
  }
}

// -------------------------------------------------------------------------------------------------------
// batches

std::optional<std::string> IdOf(JsonValue item) {
  if (!item.is_object()) return std::nullopt;
  for (auto at = item.begin(); at != item.end(); ++at) {
    const bool is_id = (*at).text() == "id";
    ++at;
    if (is_id && (*at).is_string() && (*at).raw().size() <= 2 * limits::kLongIdBytesMax)
      return std::string((*at).text());
  }
  return std::nullopt;
}

/// Calls `read(value, path, &item, &errors)` for each item of the array `name`, the only member of a batch.
template <class Item, class Read>
ParsedBatch<Item> ReadBatch(JsonValue root, std::string_view name, Read read) {
  ParsedBatch<Item> batch;
  const BodyPath top;
  if (!root.is_object()) {
    NotAnObject(top, &batch.errors);
    return batch;
  }
  BodyFields fields(&top, &batch.errors);
  std::optional<JsonValue> items;
  for (auto at = root.begin(); at != root.end(); ++at) {
    const std::string_view member = (*at).text();
    ++at;
    if (member == name) {
      items = *at;
    } else {
      fields.Unknown(member);
    }
  }
  if (!items.has_value()) fields.Wrong(name, "is missing");
  if (items.has_value() && !items->is_array()) fields.Wrong(name, "must be an array");
  if (!batch.errors.empty()) return batch;

  const BodyPath array{nullptr, name, std::nullopt};
  size_t index = 0;
  for (JsonValue value : *items) {
    if (index == limits::kBatchItemsMax) {
      fields.Wrong(name, absl::StrCat("must have at most ", limits::kBatchItemsMax, " items"));
      return batch;
    }
    const BodyPath path{&array, {}, index};
    std::vector<FieldError> errors;
    Item& item = batch.items.emplace_back();
    read(value, path, &item, &errors);
    if (!errors.empty()) {
      batch.items.pop_back();
      batch.invalid.push_back(InvalidItem{index, IdOf(value), std::move(errors)});
    }
    ++index;
  }
  return batch;
}

}  // namespace

ParsedAccount ParseAccount(JsonValue value, std::string_view ledger) {
  ParsedAccount parsed;
  const BodyPath top;
  parsed.account.key.ledger = ledger;
  ReadAccount(value, top, &parsed.account, &parsed.errors);
  return parsed;
}

ParsedBatch<OpenAccountRequest> ParseAccounts(JsonValue root, std::string_view ledger) {
  return ReadBatch<OpenAccountRequest>(root, "accounts",
                                       [ledger](JsonValue value, const BodyPath& path,
                                                OpenAccountRequest* out, std::vector<FieldError>* errors) {
                                         out->key.ledger = ledger;
                                         ReadAccount(value, path, out, errors);
                                       });
}

ParsedBatch<Transaction> ParseTransfers(JsonValue root, std::string_view ledger) {
  return ReadBatch<Transaction>(
      root, "transfers",
      [ledger](JsonValue value, const BodyPath& path, Transaction* out, std::vector<FieldError>* errors) {
        out->ledger = ledger;
        Transfer& transfer = out->transfers.emplace_back();
        ReadTransfer(value, path, ledger, &transfer, errors);
        out->id = transfer.id;
        // A transaction must fit in one entry.
        if (value.raw().size() > limits::kTransactionBytesMax) {
          errors->push_back(
              FieldError{ApiCode::kInvalidField, FieldPlace::kBody, path.Pointer(),
                         absl::StrCat("must have at most ", limits::kTransactionBytesMax, " bytes")});
        }
      });
}

ParsedBatch<FollowUpRequest> ParseHolds(JsonValue root, std::string_view ledger) {
  return ReadBatch<FollowUpRequest>(
      root, "holds",
      [ledger](JsonValue value, const BodyPath& path, FollowUpRequest* out, std::vector<FieldError>* errors) {
        out->ledger = ledger;
        ReadHoldItem(value, path, out, errors);
      });
}

}  // namespace paxledger
