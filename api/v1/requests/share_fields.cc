#include "api/v1/requests/share_fields.h"

#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <utility>

#include "absl/strings/str_cat.h"
#include "base/json/json_member.h"
#include "base/text/fields.h"
#include "ledger/limits.h"
#include "ledger/payments/order_terms.h"
#include "ledger/share_deductions.h"
#include "ledger/share_rules.h"

namespace paxledger {
namespace {

/// The positions of the earlier legs, by name.
using EarlierLegs = std::map<std::string, size_t, std::less<>>;

std::optional<size_t> ReadLegName(BodyFields& fields, std::string_view name, JsonValue value,
                                  const EarlierLegs& earlier) {
  if (!value.is_string() || !IsId(value.text())) {
    fields.Wrong(name, "must have the name of an earlier leg");
    return std::nullopt;
  }
  const auto leg = earlier.find(value.text());
  if (leg != earlier.end()) return leg->second;
  fields.Wrong(name, absl::StrCat("names ", ToAbsl(value.text()), ", but no earlier leg has that name"));
  return std::nullopt;
}

/// Ascending. `name` is the field.
void ReadLegNames(BodyFields& fields, std::string_view name, JsonValue value, size_t count_max,
                  const EarlierLegs& earlier, std::vector<size_t>* out) {
  const std::string rule = absl::StrCat("must be an array of at most ", count_max, " names of earlier legs");
  if (!value.is_array()) return fields.Wrong(name, rule);
  std::set<size_t> legs;
  for (const JsonValue item : value) {
    if (legs.size() == count_max) return fields.Wrong(name, rule);
    const std::optional<size_t> leg = ReadLegName(fields, name, item, earlier);
    if (!leg.has_value()) return;
    if (!legs.insert(*leg).second)
      return fields.Wrong(name, absl::StrCat("names ", ToAbsl(item.text()), " twice"));
  }
  out->assign(legs.begin(), legs.end());
}

void ReadBases(BodyFields& fields, JsonValue value, const EarlierLegs& earlier, std::vector<size_t>* out) {
  if (value.is_array() && value.begin() != value.end())
    return ReadLegNames(fields, "of", value, limits::kTransfersPerTransactionMax, earlier, out);
  *out = {ReadLegName(fields, "of", value, earlier).value_or(0)};
}

void ReadRate(BodyFields& fields, JsonValue value, Rate* out) {
  const std::optional<Rate> rate = value.is_string() ? ParseRate(value.text()) : std::nullopt;
  if (!rate.has_value())
    return fields.Wrong("rate",
                        R"(must be a fraction of whole numbers from 0 to 1, such as "29/1000" for 2.9%)");
  *out = *rate;
}

void ReadRounding(BodyFields& fields, JsonValue value, Rounding* out) {
  const std::optional<Rounding> rounding = value.is_string() ? ParseRounding(value.text()) : std::nullopt;
  if (!rounding.has_value()) return fields.Wrong("round", "must be half_up, half_even, down or up");
  *out = *rounding;
}

void ReadRuleField(BodyFields& fields, std::string_view name, JsonValue value, const EarlierLegs& earlier,
                   ShareRule* out) {
  if (name == "of") return ReadBases(fields, value, earlier, &out->of);
  if (name == "less")
    return ReadLegNames(fields, name, value, limits::kShareDeductionsMax, earlier, &out->less);
  if (name == "rest") return fields.Flag(name, value, &out->is_rest);
  if (name == "amount") return fields.AmountOrZero(name, value, &out->amount.emplace(0));
  ReadRateField(fields, name, value, out);
}

void CheckRule(BodyFields& fields, JsonValue share, const ShareRule& rule) {
  const auto has = [&](std::string_view name) {
    // The default rounding counts as omitted.
    return name == "round" ? rule.rounding != Rounding::kHalfUp : JsonMember(share, name).has_value();
  };
  if (!has("of")) return fields.Wrong("of", "is missing: name the earlier leg that this is a share of");
  if (rule.is_rest || has("amount")) {
    const char* reason = rule.is_rest ? "cannot be combined with rest, which takes all that is left"
                                      : "cannot be combined with amount, which is the whole share";
    for (const std::string_view name : {"less", "rate", "fixed", "min", "max", "round"}) {
      if (has(name)) fields.Wrong(name, reason);
    }
    if (rule.is_rest && has("amount")) fields.Wrong("amount", reason);
    return;
  }
  if (!has("rate") && !has("fixed"))
    return fields.Wrong("rate", "is missing: a share needs rate, fixed, amount or rest");
  for (const std::string_view name : {"less", "round"}) {
    if (has(name) && !has("rate")) fields.Wrong(name, "applies only to a rate: add rate, or leave it out");
  }
  if (rule.min > rule.max) fields.Wrong("min", "must not be above max");
  if (std::ranges::find_first_of(rule.less, rule.of) != rule.less.end())
    fields.Wrong("less", "cannot name the leg that this is a share of");
}

/// Gives each leg its role. `legs` has all names.
void ReadCustomer(JsonValue customer, const EarlierLegs& legs, ParsedTransaction* out) {
  const BodyPath top;
  if (!customer.is_object())
    return BodyFields(&top, &out->errors)
        .Wrong("customer", R"(must be an object such as {"pays":["lamp","tax"],"receives":["coupon"]})");
  const BodyPath path{&top, "customer", std::nullopt};
  BodyFields fields(&path, &out->errors);
  std::vector<Transfer>& transfers = out->transaction.transfers;
  for (Transfer& leg : transfers) leg.extras.Edit().customer = CustomerRole::kNone;
  for (auto at = customer.begin(); at != customer.end() && out->errors.empty(); ++at) {
    const std::string_view name = (*at).text();
    const JsonValue names = *++at;
    if (name != "pays" && name != "receives") return fields.Unknown(name);
    if (!names.is_array()) return fields.Wrong(name, "must be an array of the names of legs");
    for (const JsonValue item : names) {
      const auto leg = item.is_string() && IsId(item.text()) ? legs.find(item.text()) : legs.end();
      if (leg == legs.end()) return fields.Wrong(name, "must have only the names of legs in transfers");
      CustomerRole& role = transfers[leg->second].extras.Edit().customer;
      if (role != CustomerRole::kNone)
        return fields.Wrong(name,
                            absl::StrCat("names ", ToAbsl(item.text()), ", which customer lists already"));
      role = name == "pays" ? CustomerRole::kPays : CustomerRole::kReceives;
    }
  }
  if (!JsonMember(customer, "pays").has_value())
    fields.Missing("pays", "is missing: list the legs that the customer pays");
}

/// Reads the rules in the order of the legs, and stops at the first leg that is invalid.
class ShareReader {
 public:
  ShareReader(const Transfer& shared, const std::optional<JsonValue>& customer, ParsedTransaction* out)
      : is_held_as_one_(shared.kind == TransferKind::kHold),
        customer_(customer),
        out_(*out),
        legs_(out->transaction.transfers) {}

  void Read(const std::vector<std::optional<JsonValue>>& shares) {
    out_.rules.resize(legs_.size());
    ForEachLeg([&](BodyFields& fields, size_t i) {
      if (const std::optional<JsonValue>& share = shares[i]) ReadRule(fields, i, *share);
      const std::string& name = legs_[i].extras->name;
      if (!name.empty() && !earlier_.emplace(name, i).second)
        fields.Wrong("name", absl::StrCat("is ", name, ", but an earlier leg has that name too"));
      if (shares[i].has_value() || legs_[i].amount == 0) CheckComputed(fields, i);
    });
    if (out_.errors.empty() && customer_.has_value()) {
      ReadCustomer(*customer_, earlier_, &out_);
      ForEachLeg([&](BodyFields& fields, size_t i) { CheckDeclared(fields, i); });
    }
    if (!out_.errors.empty()) return;
    const std::vector<LegAccounts> accounts = AccountsOfLegs(legs_);
    const DeductedFrom from = FindDeductions(out_.rules, accounts);
    ForEachLeg([&](BodyFields& fields, size_t i) {
      if (out_.rules[i].has_value()) CheckPool(fields, i, from);
    });
    ForEachLeg([&](BodyFields& fields, size_t i) {
      if (out_.rules[i].has_value()) CheckPassThrough(fields, i, accounts[i], from[i]);
    });
    if (!out_.errors.empty()) return;
    std::vector<Amount> amounts(legs_.size());
    std::ranges::transform(legs_, amounts.begin(), &Transfer::amount);
    amounts = ApplyShares(amounts, out_.rules, from).amounts;
    for (size_t i = 0; i < legs_.size(); ++i) legs_[i].amount = amounts[i];
    if (customer_.has_value()) CheckDeclaredAmounts();
    if (is_held_as_one_) CheckStandbyLegs();
  }

 private:
  void ForEachLeg(const auto& check) {
    const BodyPath top;
    const BodyPath array{&top, "transfers", std::nullopt};
    for (size_t i = 0; i < legs_.size() && out_.errors.empty(); ++i) {
      const BodyPath path{&array, {}, i};
      BodyFields fields(&path, &out_.errors);
      check(fields, i);
    }
  }

  void ReadRule(BodyFields& of_leg, size_t i, JsonValue share) {
    if (!share.is_object())
      return of_leg.Wrong("share", R"(must be an object such as {"of":"charge","rate":"25/100"})");
    const BodyPath path{of_leg.path(), "share", std::nullopt};
    BodyFields fields(&path, &out_.errors);
    ShareRule& rule = out_.rules[i].emplace();
    for (auto at = share.begin(); at != share.end(); ++at) {
      const std::string_view name = (*at).text();
      ReadRuleField(fields, name, *++at, earlier_, &rule);
    }
    if (out_.errors.empty()) CheckRule(fields, share, rule);
    if (!out_.errors.empty()) return;
    constexpr std::string_view kNeedsCustomer =
        "needs the field customer on the transaction, which says what the customer pays";
    if (!customer_.has_value() && rule.of.size() > 1)
      return fields.Wrong("of", absl::StrCat("lists several legs, and so ", ToAbsl(kNeedsCustomer)));
    if (!customer_.has_value() && rule.amount.has_value()) return fields.Wrong("amount", kNeedsCustomer);
    bases_ += rule.of.size();
    if (bases_ > limits::kShareBasesMax)
      return fields.Wrong("of", absl::StrCat("exceeds the limit of ", limits::kShareBasesMax,
                                             " names in all shares of one order"));
    for (size_t n = 0; rule.is_rest && n < rule.of.size(); ++n) {
      const Transfer& base = legs_[rule.of[n]];
      if (legs_[i].debit_account != base.credit_account || legs_[i].debit_ledger != base.credit_ledger)
        return fields.Wrong(
            "rest", absl::StrCat("needs the debit_account ", base.credit_account, ", because the leg ",
                                 base.extras->name, " pays into that account"));
      rests_.emplace(rule.of[n], i);
      emptied_.emplace(LedgerKey{base.credit_ledger, base.credit_account}, rule.of[n]);
    }
  }

  /// Legs that have a deducted share in common are emptied by one rest, or one seller would pay a part of another's fee.
  void CheckPool(BodyFields& of_leg, size_t i, const DeductedFrom& from) {
    const std::optional<size_t> pool = from[i];
    if (!pool.has_value() || from.pools[*pool].size() == 1) return;
    const BodyPath path{of_leg.path(), "share", std::nullopt};
    BodyFields fields(&path, &out_.errors);
    const ShareRule rule = out_.rules[i].value_or(ShareRule{});
    for (const size_t leg : from.pools[*pool]) {
      const std::string& name = legs_[leg].extras->name;
      if (rule.is_rest && !std::ranges::binary_search(rule.of, leg))
        return fields.Wrong(
            "of",
            absl::StrCat("must also list ", name,
                         ", because one share is deducted from both. Or give each rest a share of its own"));
      if (leg > i && out_.rules[leg].has_value())
        return fields.Wrong("of", absl::StrCat("is deducted together with a share of the later share ", name,
                                               ": put that leg before this one"));
    }
  }

  void CheckDeclared(BodyFields& fields, size_t i) {
    const Transfer& leg = legs_[i];
    if (!out_.rules[i].has_value() && leg.extras->customer != CustomerRole::kPays)
      fields.Wrong("amount",
                   "is only for an item, which customer.pays must list by its name. Make any other leg a "
                   "share, such as "
                   R"({"of":"lamp","amount":"500"})");
    if (!is_held_as_one_ && leg.kind == TransferKind::kHold)
      fields.Wrong("pending",
                   "cannot be used on one leg of an order with customer: set pending on the transaction");
    if (SignOf(leg.extras->customer) == 0 || leg.asset.empty()) return;
    if (customer_asset_.empty()) customer_asset_ = leg.asset;
    if (leg.asset != customer_asset_)
      fields.Wrong("asset",
                   absl::StrCat("must be ", customer_asset_, ": all legs in customer have one asset"));
  }

  void CheckDeclaredAmounts() {
    WideAmount net;
    ForEachLeg([&](BodyFields& fields, size_t i) {
      const Transfer& leg = legs_[i];
      if (const int sign = SignOf(leg.extras->customer)) net = sign > 0 ? net + leg.amount : net - leg.amount;
      const std::optional<ShareRule>& rule = out_.rules[i];
      const auto is_zero = [this](size_t base) { return legs_[base].amount == 0; };
      if (rule.has_value() && rule->amount.value_or(0) != 0 && std::ranges::all_of(rule->of, is_zero))
        fields.Wrong("share", "has an amount, but the legs that it is a share of are 0");
    });
    if (out_.errors.empty() && net.is_negative())
      BodyFields(&out_.errors)
          .Wrong("customer", absl::StrCat("would receive ", (WideAmount{} - net).Text(),
                                          " more than it pays: lower the legs in receives"));
  }

  /// A rest empties the account that its leg credits. No other share may overdraw that account, or leave money in it.
  void CheckPassThrough(BodyFields& fields, size_t i, const LegAccounts& accounts,
                        std::optional<size_t> from) {
    const auto name_of = [this](size_t leg) -> const std::string& { return legs_[leg].extras->name; };
    const auto check = [&](std::string_view field, const LedgerKey& account, const std::string& advice) {
      if (const auto leg = emptied_.find(account); leg != emptied_.end())
        fields.Wrong(field, absl::StrCat("names ", account.id, ", which the rest of ", name_of(leg->second),
                                         " empties, but ", advice));
    };
    if (!from.has_value()) {
      const std::string advice =
          "this share is not deducted from a leg that pays into it: make it a share of such a leg with "
          "debit_account, or use another account";
      check("debit_account", accounts.debit, advice);
      for (const FundingSource& source : out_.sources[i]) check("sources", {"", source.account}, advice);
    } else if (const auto rest = rests_.find(*from); rest == rests_.end()) {
      check("debit_account", accounts.debit,
            absl::StrCat("this share is deducted from ", name_of(*from), ", which has no rest: add one"));
    } else if (rest->second < i) {
      const BodyPath path{fields.path(), "share", std::nullopt};
      BodyFields(&path, &out_.errors)
          .Wrong("of",
                 absl::StrCat("deducts this share from ", name_of(*from),
                              ", whose rest an earlier leg takes: put the rest after the other shares"));
    }
    if (out_.errors.empty() && !rests_.contains(i))
      check("credit_account", accounts.credit,
            "this share would stay in it: add a rest of this share, or credit another account");
  }

  /// A leg that may not be booked must have nothing that would get lost with it.
  void CheckComputed(BodyFields& fields, size_t i) {
    const Transfer& leg = legs_[i];
    const char* field = out_.rules[i].has_value() ? "share" : "amount";
    if (i == 0) fields.Wrong(field, "cannot be 0 in the first leg, whose asset is that of the total");
    if (!leg.conditions.empty())
      fields.Wrong("conditions", "cannot be used on a share or a leg of 0: put them on another leg");
    if (!leg.extras->personal.clear.empty())
      fields.Wrong("personal", "cannot be used on a share or a leg of 0: put it on another leg");
    if (!is_held_as_one_ && has_hold_)
      fields.Wrong(field, absl::StrCat(out_.rules[i].has_value() ? "cannot be used" : "cannot be 0",
                                       " if a leg has pending of its own: set pending on the transaction"));
  }

  /// A leg of 0 is rebuilt from the stored request whenever it is needed.
  void CheckStandbyLegs() {
    std::set<std::string_view> ledgers = {""};
    size_t parts = 0;
    for (size_t i = 0; i < legs_.size(); ++i) {
      if (legs_[i].amount != 0) ledgers.insert({legs_[i].debit_ledger, legs_[i].credit_ledger});
      parts += std::max<size_t>(1, out_.sources[i].size());
    }
    if (parts > limits::kTransfersPerTransactionMax) {
      return BodyFields(&out_.errors)
          .Wrong("transfers", absl::StrCat("must have at most ", limits::kTransfersPerTransactionMax,
                                           " legs, where each source counts as one, but has ", parts));
    }
    ForEachLeg([&](BodyFields& fields, size_t i) {
      const Transfer& leg = legs_[i];
      for (const auto& [field, ledger] :
           {std::pair("debit_ledger", &leg.debit_ledger), std::pair("credit_ledger", &leg.credit_ledger)}) {
        // Permissions and approval rules are checked for the ledgers of the booked legs.
        if (!ledgers.contains(*ledger))
          fields.Wrong(field, absl::StrCat("names ", *ledger,
                                           ", but the leg is 0 and no other leg uses that ledger: give the "
                                           "leg an amount, or its share a min of 1"));
      }
      const std::vector<FundingSource>& sources = out_.sources[i];
      if (leg.amount == 0 && !sources.empty() &&
          std::ranges::count(sources, 0U, &FundingSource::most) == std::ssize(sources))
        fields.Wrong("sources", "needs a source whose max is above 0");
    });
  }

  const bool is_held_as_one_;
  const std::optional<JsonValue> customer_;
  ParsedTransaction& out_;
  std::vector<Transfer>& legs_;
  const bool has_hold_ = std::ranges::count(legs_, TransferKind::kHold, &Transfer::kind) != 0;
  EarlierLegs earlier_;
  std::string customer_asset_;
  size_t bases_ = 0;                     // in all `of` fields so far
  std::map<size_t, size_t> rests_;       // by the leg that they are the rest of
  std::map<LedgerKey, size_t> emptied_;  // the accounts that a rest debits, each with a leg that credits it
};

}  // namespace

void ReadRateField(BodyFields& fields, std::string_view name, JsonValue value, ShareRule* out) {
  if (name == "rate") return ReadRate(fields, value, &out->rate);
  if (name == "fixed") return fields.AmountOrZero(name, value, &out->fixed);
  if (name == "min") return fields.AmountOrZero(name, value, &out->min);
  if (name == "max") return fields.AmountOrZero(name, value, &out->max);
  if (name == "round") return ReadRounding(fields, value, &out->rounding);
  fields.Unknown(name);
}

void ReadShares(const std::vector<std::optional<JsonValue>>& shares, const std::optional<JsonValue>& customer,
                const Transfer& shared, ParsedTransaction* out) {
  ShareReader(shared, customer, out).Read(shares);
}

}  // namespace paxledger
