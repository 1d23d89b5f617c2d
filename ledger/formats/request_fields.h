#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "base/json/json_fields.h"
#include "ledger/rules.h"
#include "ledger/transfer.h"

namespace paxledger {

/// Adds the fields of `ForEachRequestField` that are set.
inline void AddRequestFields(JsonFields& to, const TransferExtras& extras) {
  struct Writer {
    void Add(std::string_view name, std::optional<Date> date) const {
      if (date.has_value()) to.Text(name, DateText(*date));
    }
    void Add(std::string_view name, int64_t duration_us) const {
      if (duration_us != 0) to.Number(name, duration_us / 1'000'000);
    }
    void Add(std::string_view name, const bool& flag) const {
      if (flag) to.Flag(name, true);
    }
    void Add(std::string_view name, std::optional<Amount> amount) const {
      if (amount.has_value()) to.Amount(name, *amount);
    }
    JsonFields& to;
  };
  ForEachRequestField([&](std::string_view name, auto member) { Writer{to}.Add(name, extras.*member); });
}

/// Adds the texts, dates and extras of a transfer, as a request has them. Personal text is left out.
void AddRequestNotes(JsonFields& to, const Transfer& transfer);
/// Adds all fields of the request for a new transfer, except its id and its personal text. An empty debit account is left out.
/// If `share` is not empty, that JSON replaces the amount.
void AddTransferRequest(JsonFields& to, const Transfer& transfer, std::string_view share = {});
/// `{"account":"alice","available":{"gte":"100"}}`.
void AppendCondition(const Condition& condition, std::string* out);

/// Of a share that has neither `rest` nor `amount`, or of a settlement's fee.
void AddRateAndBounds(JsonFields& to, const ShareRule& rule);
/// As responses and the warehouse show them.
void AddReplacedAccounts(JsonFields& to, const PaidFor& replaced);

/// Empty for a leg of an order that is not declared.
std::string_view NameOfCustomerRole(CustomerRole role);
std::string_view NameOfAmountMode(AmountMode mode);
std::string_view NameOfLimitRule(LimitRule limit);
std::string_view NameOfSide(Side side);
/// Adds those that are set, without personal text.
void AddRequestedExtras(JsonFields& to, const AccountExtras& extras);
void AppendAccountClass(const AccountClass& one, std::string* out);
/// Adds all fields of the request that sets the chart.
void AddChartFields(JsonFields& to, const Chart& chart);
/// Adds `time_zone`, `day_ends` and `search`.
void AddLedgerSettings(JsonFields& to, const LedgerRules& rules);

}  // namespace paxledger
