#include "api/v1/requests/settlement_fields.h"

#include <algorithm>
#include <optional>

#include "api/v1/requests/share_fields.h"
#include "base/json/json_member.h"
#include "base/text/fields.h"
#include "ledger/limits.h"

namespace paxledger {
namespace {

void ReadCutOff(BodyFields& fields, JsonValue value, LogTime* out) {
  const std::optional<int64_t> at = value.is_string() ? ParseTime(value.text()) : std::nullopt;
  if (!at.has_value() || *at <= 0)
    return fields.Wrong("until", R"(must be a time in the past, such as "2026-01-31T12:00:00Z")");
  *out = LogTime{*at};
}

void ReadReserveRate(BodyFields& fields, JsonValue value, ReserveRule* out) {
  const std::string_view text = value.is_string() ? value.text() : std::string_view();
  const size_t slash = text.find('/');
  const std::optional<uint64_t> numerator = ParseUint64(text.substr(0, slash));
  const uint64_t denominator =
      slash == std::string_view::npos ? 0 : ParseUint64(text.substr(slash + 1)).value_or(0);
  if (!numerator.has_value() || denominator == 0 || *numerator > denominator ||
      denominator > limits::kReserveDenominatorMax) {
    return fields.Wrong(
        "rate", R"(must be a fraction from 0 to 1, such as "10/100", with a denominator of at most 10^18)");
  }
  out->numerator = *numerator;
  out->denominator = denominator;
}

void ReadReserve(BodyFields& fields, JsonValue value, ReserveRule* out) {
  if (!value.is_object())
    return fields.Wrong("reserve", R"(must be an object such as {"rate":"10/100","days":30})");
  const BodyPath path{fields.path(), "reserve", std::nullopt};
  BodyFields reserve(&path, fields.errors());
  const size_t errors_before = fields.errors()->size();
  uint64_t days = 0;
  for (auto at = value.begin(); at != value.end(); ++at) {
    const std::string_view name = (*at).text();
    ++at;
    if (name == "rate") {
      ReadReserveRate(reserve, *at, out);
    } else if (name == "days") {
      reserve.Integer(name, *at, 1, limits::kReserveDaysMax, &days);
    } else if (name == "of") {
      std::string of;
      reserve.Choice(name, *at, {"credits", "net"}, &of);
      out->of_net = of == "net";
    } else {
      reserve.Unknown(name);
    }
  }
  out->window_us = static_cast<int64_t>(days) * kDayUs;
  if (fields.errors()->size() != errors_before) return;
  if (!out->any()) reserve.Wrong("rate", "is missing");
  if (days == 0) reserve.Wrong("days", "is missing");
}

void ReadFee(BodyFields& fields, JsonValue value, PayoutFee* out) {
  if (!value.is_object())
    return fields.Wrong("fee",
                        R"(must be an object such as {"credit_account":"fees","rate":"1/100","fixed":"25"})");
  const BodyPath path{fields.path(), "fee", std::nullopt};
  BodyFields fee(&path, fields.errors());
  const size_t errors_before = fields.errors()->size();
  for (auto at = value.begin(); at != value.end(); ++at) {
    const std::string_view name = (*at).text();
    ++at;
    name == "credit_account" ? fee.LongId(name, *at, &out->credit_account)
                             : ReadRateField(fee, name, *at, &out->rule);
  }
  if (fields.errors()->size() != errors_before) return;
  if (!out->any()) fee.Wrong("credit_account", "is missing");
  if (!JsonMember(value, "rate").has_value() && !JsonMember(value, "fixed").has_value())
    fee.Wrong("rate", "is missing: a fee needs rate or fixed");
  if (out->rule.min > out->rule.max) fee.Wrong("min", "must not be above max");
}

void CheckPayoutFields(BodyFields& fields, const Transfer& transfer, const SettlementTerms& terms) {
  if (transfer.amount != 0 && terms.min_amount > transfer.amount)
    fields.Wrong("min_amount", "must not be more than amount");
  if (terms.fee.any() && terms.fee.credit_account == transfer.debit_account)
    fields.Wrong("fee", "must credit another account than the one that is settled");
  if (terms.recorded_fee == 0) return;
  const Amount paid = terms.recorded_amount.value_or(0);
  if (!terms.fee.any() || paid == 0) {
    fields.Wrong("recorded_fee", "needs fee, and a recorded_amount above 0");
  } else if (WideAmount(paid) + terms.recorded_fee > WideAmount(transfer.amount)) {
    fields.Wrong("recorded_fee", "must not be more than amount, together with recorded_amount");
  }
}

}  // namespace

bool ReadSettlementField(BodyFields& fields, std::string_view name, JsonValue value, Transfer* out) {
  if (name == "settlement" || name == "of_settlement") {
    fields.Wrong(name, kReadOnlyField);
    return true;
  }
  constexpr std::string_view kNames[] = {"until", "reserve",         "min_amount",
                                         "fee",   "recorded_amount", "recorded_fee"};
  if (std::ranges::count(kNames, name) == 0) return false;
  if (value.kind() == JsonKind::kNull) return true;
  SettlementTerms& terms = out->extras.Edit().settlement.Edit();
  if (name == "until") {
    ReadCutOff(fields, value, &terms.until);
  } else if (name == "reserve") {
    ReadReserve(fields, value, &terms.reserve);
  } else if (name == "fee") {
    ReadFee(fields, value, &terms.fee);
  } else if (name != "recorded_amount") {
    fields.AmountOrZero(name, value, name == "min_amount" ? &terms.min_amount : &terms.recorded_fee);
  } else {
    fields.AmountOrZero(name, value, &terms.recorded_amount.emplace(0));
  }
  return true;
}

void CheckSettlementFields(BodyFields& fields, const Transfer& transfer) {
  const SettlementTerms& terms = *transfer.extras->settlement;
  if (transfer.amount_mode != AmountMode::kSettle) {
    constexpr std::string_view kNeedsSettle = "needs amount_mode: settle";
    if (terms.until != LogTime{}) fields.Wrong("until", kNeedsSettle);
    if (terms.reserve.any()) fields.Wrong("reserve", kNeedsSettle);
    if (terms.recorded_amount.has_value()) fields.Wrong("recorded_amount", kNeedsSettle);
    if (terms.recorded_fee != 0) fields.Wrong("recorded_fee", kNeedsSettle);
    if (terms.min_amount != 0) fields.Wrong("min_amount", kNeedsSettle);
    if (terms.fee.any()) fields.Wrong("fee", kNeedsSettle);
    return;
  }
  CheckPayoutFields(fields, transfer, terms);
  if (terms.until == LogTime{})
    fields.Missing("until",
                   "is missing: a settlement needs the cut-off up to which it covers the account's lines");
  if (transfer.amount != 0 && terms.recorded_amount.value_or(0) > transfer.amount)
    fields.Wrong("recorded_amount", "must not be more than amount");
  if (transfer.timeout_us != 0)
    fields.Wrong(
        "timeout_seconds",
        "cannot be used for a settlement, which must not expire while the bank pays it: leave it out");
  if (!transfer.debit_ledger.empty())
    fields.Wrong("debit_ledger",
                 "cannot be used for a settlement: send the request to the account's own ledger");
  if (transfer.extras->force)
    fields.Wrong(transfer.extras->advice ? "advice" : "force", "cannot be combined with amount_mode: settle");
  if (transfer.extras->execute_on.has_value())
    fields.Wrong("execute_on", "cannot be combined with amount_mode: settle");
}

}  // namespace paxledger
