#include <algorithm>
#include <optional>
#include <utility>
#include <vector>

#include "absl/strings/str_cat.h"
#include "api/v1/requests/body_fields.h"
#include "api/v1/requests/parse.h"
#include "api/v1/requests/share_fields.h"
#include "api/v1/requests/transfer_fields.h"
#include "ledger/limits.h"

namespace paxledger {

namespace {

void ReadLegs(BodyFields& fields, JsonValue value, const std::optional<JsonValue>& customer,
              const Transfer& shared, ParsedTransaction* out) {
  constexpr size_t kMax = limits::kTransfersPerTransactionMax;
  if (!value.is_array() || value.begin() == value.end())
    return fields.Wrong("transfers", absl::StrCat("must be an array of 1 to ", kMax, " transfers"));
  const BodyPath array{fields.path(), "transfers", std::nullopt};
  std::vector<Transfer>& legs = out->transaction.transfers;
  std::vector<std::optional<JsonValue>> shares;
  for (JsonValue item : value) {
    if (legs.size() == kMax)
      return fields.Wrong("transfers", absl::StrCat("must have at most ", kMax,
                                                    " transfers: split the transaction, or use a batch"));
    const BodyPath path{&array, {}, legs.size()};
    ReadLeg(item, path, out->transaction.ledger, shared,
            {&legs.emplace_back(), &out->sources.emplace_back(), &shares.emplace_back()}, fields.errors());
  }
  const auto has_name = [](const Transfer& leg) { return !leg.extras->name.empty(); };
  const auto has_share = [](const std::optional<JsonValue>& share) { return share.has_value(); };
  if (out->errors.empty() &&
      (customer.has_value() || std::ranges::any_of(legs, has_name) || std::ranges::any_of(shares, has_share)))
    ReadShares(shares, customer, shared, out);
}

void CheckLegs(BodyFields& fields, const Transfer& shared, ParsedTransaction* out) {
  std::vector<Transfer>& legs = out->transaction.transfers;
  const bool has_sources = !std::ranges::all_of(out->sources, &std::vector<FundingSource>::empty);
  if (!has_sources && out->rules.empty()) out->sources.clear();
  if (shared.timeout_us != 0 && std::ranges::count(legs, TransferKind::kHold, &Transfer::kind) == 0)
    fields.Wrong("timeout_seconds", "is for holds: set pending to true, or leave it out");
  const auto has_text = [](const Transfer& leg) { return !leg.extras->personal.clear.empty(); };
  if (has_sources && std::ranges::any_of(legs, has_text))
    fields.Wrong("transfers", "cannot have personal data together with sources: keep it on the account");
  if (shared.kind != TransferKind::kHold || (legs.size() == 1 && out->sources.empty())) return;
  for (const auto& [name, flag] :
       {std::pair("advice", &TransferExtras::advice), std::pair("force", &TransferExtras::force)}) {
    const auto has_flag = [member = flag](const Transfer& leg) { return *leg.extras.*member; };
    if (std::ranges::none_of(legs, has_flag) || std::ranges::all_of(legs, has_flag)) continue;
    return fields.Wrong("transfers",
                        absl::StrCat("must have ", name,
                                     " on all legs or on none, because limits are checked on the net of a "
                                     "transaction that is held as one"));
  }
  for (Transfer& leg : legs) leg.extras.Edit().as_one = true;
}

}  // namespace

ParsedTransaction ParseTransfer(JsonValue value, std::string_view ledger) {
  ParsedTransaction parsed;
  Transaction& transaction = parsed.transaction;
  transaction.ledger = ledger;
  Transfer& transfer = transaction.transfers.emplace_back();
  ReadTransfer(value, BodyPath{}, ledger, &transfer, &parsed.errors);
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
  std::optional<JsonValue> legs;
  std::optional<JsonValue> customer;
  Transfer shared;
  for (auto at = value.begin(); at != value.end(); ++at) {
    const std::string_view name = (*at).text();
    ++at;
    if (name == "id") {
      fields.LongId(name, *at, &parsed.transaction.id);
    } else if (name == "transfers") {
      legs = *at;
    } else if (name == "customer") {
      if ((*at).kind() != JsonKind::kNull) customer = *at;
    } else if (!ReadSharedField(fields, name, *at, &shared)) {
      fields.Unknown(name);
    }
  }
  if (shared.extras->effective_on.has_value() && shared.effective_at_us != 0) {
    fields.Wrong("effective_date", "cannot be given together with effective_at");
  } else if (legs.has_value()) {
    ReadLegs(fields, *legs, customer, shared, &parsed);
    if (parsed.errors.empty()) CheckLegs(fields, shared, &parsed);
  } else {
    fields.Wrong("transfers", "is missing");
  }
  return parsed;
}

}  // namespace paxledger
