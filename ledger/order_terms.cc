#include "ledger/order_terms.h"

#include <algorithm>
#include <cstring>
#include <utility>

#include "base/digest.h"
#include "base/json/json_member.h"
#include "base/text/fields.h"
#include "ledger/calendar.h"
#include "ledger/encoding.h"
#include "ledger/formats/stored_shares.h"
#include "ledger/limits.h"

namespace paxledger {
namespace {

SourceReach ReachOf(JsonValue source) {
  if (JsonMember(source, "unlimited").has_value()) return SourceReach::kUnlimited;
  return JsonMember(source, "overdraft").has_value() ? SourceReach::kOverdraft : SourceReach::kBalance;
}

/// Empty unless the member is an array.
std::vector<JsonValue> ItemsOf(JsonValue object, std::string_view name) {
  std::vector<JsonValue> items;
  if (const std::optional<JsonValue> array = JsonMember(object, name);
      array.has_value() && array->is_array()) {
    for (const JsonValue item : *array) items.push_back(item);
  }
  return items;
}

std::optional<Date> DateOf(JsonValue leg, std::string_view name) {
  const std::string_view text = JsonMemberText(leg, name);
  const std::optional<int64_t> begin_us =
      text.empty() ? std::nullopt : ParseTime(std::string(text) + "T00:00:00Z");
  if (!begin_us.has_value()) return std::nullopt;
  return Date{static_cast<int32_t>(*begin_us / kDayUs)};
}

/// Pairs the legs of the stored request with the booked legs, and makes up the standby legs.
class TermsReader {
 public:
  explicit TermsReader(const Transaction& order) : order_(order) {
    terms_.booked =
        static_cast<size_t>(std::ranges::find_if(order.transfers, IsStandby) - order.transfers.begin());
  }

  OrderTerms Read() && {
    JsonDocument request;
    // The transaction's metadata is stored in each leg, two levels deeper than it was sent.
    if (HasSources(order_) && terms_.booked != 0 && request.ParseRecord(order_.derived->request).ok())
      ReadLegs(request.root());
    while (next_ < terms_.booked) AddPlain();
    for (const OrderTerms::Share& share : terms_.shares) {
      for (const OrderTerms::Part& part : share.parts) {
        const Transfer& leg =
            part.leg < terms_.booked ? order_.transfers[part.leg] : terms_.standby[part.leg - terms_.booked];
        if (!leg.extras->name.empty()) terms_.legs_by_name[leg.extras->name].push_back(part.leg);
      }
    }
    return std::move(terms_);
  }

 private:
  void ReadLegs(JsonValue request) {
    const std::vector<JsonValue> legs = ItemsOf(request, "transfers");
    const bool is_held = JsonMember(request, "pending").has_value();
    std::vector<Amount> amounts;
    for (const JsonValue leg : legs)
      amounts.push_back(ParseAmount(JsonMemberText(leg, "amount")).value_or(0));
    ShareRules rules = ReadShareRules(legs);
    amounts = ApplyShares(amounts, rules, FindDeductions(rules, ReadLegAccounts(legs))).amounts;
    for (size_t i = 0; i < legs.size(); ++i) {
      if (const std::string_view name = JsonMemberText(legs[i], "name"); !name.empty())
        terms_.legs_by_name.try_emplace(std::string(name));
      const size_t known = terms_.shares.size();
      if (amounts[i] == 0 && (rules[i].has_value() || JsonMember(legs[i], "name").has_value())) {
        if (is_held) AddUnbooked(legs[i]);
      } else if (next_ < terms_.booked) {
        AddBooked(legs[i], amounts[i]);
      }
      if (terms_.shares.size() > known) terms_.shares.back().position = i;
    }
    // A rule names legs by position. Only a declined order that is held as one can lack a leg.
    for (size_t i = 0; is_held && terms_.shares.size() == legs.size() && i < legs.size(); ++i)
      terms_.shares[i].rule = std::move(rules[i]);
    for (const size_t number : unbooked_) {
      Transfer& leg = terms_.standby[number];
      for (std::string* ledger : {&leg.debit_ledger, &leg.credit_ledger}) {
        if (const auto stored = stored_ledgers_.find(*ledger); stored != stored_ledgers_.end())
          *ledger = stored->second;
      }
    }
  }

  void AddPlain() {
    terms_.shares.push_back({{{next_, std::nullopt}}, next_});
    ++next_;
  }

  void AddBooked(JsonValue leg, Amount amount) {
    const Transfer& first = order_.transfers[next_];
    stored_ledgers_.emplace(JsonMemberText(leg, "debit_ledger"), first.debit_ledger);
    stored_ledgers_.emplace(JsonMemberText(leg, "credit_ledger"), first.credit_ledger);
    if (!JsonMember(leg, "sources").has_value()) return AddPlain();
    OrderTerms::Share share{{}, next_};
    AddSources(leg, first, amount, &share);
    if (!share.parts.empty()) terms_.shares.push_back(std::move(share));
  }

  /// The sources that paid `owed` are the next booked legs. The others get a standby leg that is like `model`.
  void AddSources(JsonValue leg, const Transfer& model, Amount owed, OrderTerms::Share* share) {
    for (const JsonValue source : ItemsOf(leg, "sources")) {
      const std::string_view account = JsonMemberText(source, "account");
      const Amount max = ParseAmount(JsonMemberText(source, "max")).value_or(kTransferAmountMax);
      if (max == 0) continue;
      if (owed != 0 && next_ < terms_.booked && order_.transfers[next_].debit_account == account) {
        owed -= std::min(owed, order_.transfers[next_].amount);
        share->parts.push_back({next_++, max, ReachOf(source)});
      } else if (const std::optional<size_t> number = AddStandby(model, account)) {
        share->parts.push_back({*number, max, ReachOf(source)});
      }
    }
  }

  /// Returns its number, unless the leg cannot have one.
  std::optional<size_t> AddStandby(const Transfer& model, std::string_view debit_account) {
    const size_t number = terms_.booked + terms_.standby.size();
    if (model.kind != TransferKind::kHold || number >= limits::kTransfersPerTransactionMax)
      return std::nullopt;
    if (model.extras->unbooked) unbooked_.push_back(terms_.standby.size());
    Transfer& leg = terms_.standby.emplace_back(model);
    leg.id = DerivedTransferId(order_.id, number, number + 1);
    leg.debit_account = debit_account;
    leg.amount = 0;
    leg.conditions.clear();
    return number;
  }

  Transfer UnbookedLeg(JsonValue leg) const {
    Transfer model;
    model.kind = TransferKind::kHold;
    model.timeout_us = order_.transfers.front().timeout_us;
    for (const auto& [name, member] :
         {std::pair("credit_account", &Transfer::credit_account), std::pair("asset", &Transfer::asset),
          std::pair("debit_ledger", &Transfer::debit_ledger), std::pair("code", &Transfer::code),
          std::pair("credit_ledger", &Transfer::credit_ledger), std::pair("reference", &Transfer::reference)})
      model.*member = JsonMemberText(leg, name);
    if (const std::optional<JsonValue> metadata = JsonMember(leg, "metadata"))
      model.metadata = metadata->raw();
    model.effective_at_us = ParseTime(JsonMemberText(leg, "effective_at")).value_or(0);
    TransferExtras& extras = model.extras.Edit();
    extras.effective_on = DateOf(leg, "effective_date");
    extras.concerns = DateOf(leg, "concerns");
    extras.force = JsonMember(leg, "force").has_value();
    extras.personal.subject = JsonMemberText(leg, "subject");
    extras.name = JsonMemberText(leg, "name");
    extras.unbooked = true;
    extras.as_one = order_.transfers.front().extras->as_one;
    constexpr uint64_t kNoticeSecondsMax = limits::kHoldTimeoutMaxUs / 1'000'000;
    const uint64_t notice_seconds = ParseUint64(JsonMemberText(leg, "notice_seconds")).value_or(0);
    extras.notice_us = static_cast<int64_t>(std::min(notice_seconds, kNoticeSecondsMax)) * 1'000'000;
    return model;
  }

  void AddUnbooked(JsonValue leg) {
    OrderTerms::Share share{{}, terms_.booked + terms_.standby.size()};
    const Transfer model = UnbookedLeg(leg);
    if (JsonMember(leg, "sources").has_value()) {
      AddSources(leg, model, 0, &share);
    } else if (const std::optional<size_t> number = AddStandby(model, JsonMemberText(leg, "debit_account"))) {
      share.parts.push_back({*number, std::nullopt});
    }
    if (!share.parts.empty()) terms_.shares.push_back(std::move(share));
  }

  const Transaction& order_;
  OrderTerms terms_;
  size_t next_ = 0;               // the first booked leg that has no share yet
  std::vector<size_t> unbooked_;  // positions in `terms_.standby`
  /// By the name in the request. A stored name also says where the ledger is placed.
  std::map<std::string, std::string, std::less<>> stored_ledgers_;
};

}  // namespace

OrderTerms TermsOfOrder(const Transaction& order) { return TermsReader(order).Read(); }

std::string LegId(const Transaction& transaction, size_t number) {
  if (HasSources(transaction)) return transaction.transfers[number].id;
  return DerivedTransferId(transaction.id, number, transaction.transfers.size());
}

Amount FingerprintOfChange(std::string_view id) {
  Amount fingerprint = 0;
  std::memcpy(&fingerprint, Sha256(id).view().data(), sizeof(fingerprint));
  return fingerprint;
}

std::optional<OrderTerms::Part> SourceOf(const Transaction& order, std::string_view leg_id) {
  if (!HasSources(order)) return std::nullopt;
  const OrderTerms terms = TermsOfOrder(order);
  for (const OrderTerms::Share& share : terms.shares) {
    for (const OrderTerms::Part& part : share.parts) {
      const Transfer& leg =
          part.leg < terms.booked ? order.transfers[part.leg] : terms.standby[part.leg - terms.booked];
      if (share.has_sources() && leg.id == leg_id) return part;
    }
  }
  return std::nullopt;
}

}  // namespace paxledger
