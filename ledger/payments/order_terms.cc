#include "ledger/payments/order_terms.h"

#include <algorithm>
#include <cstring>
#include <utility>

#include "base/digest.h"
#include "ledger/encoding.h"
#include "ledger/limits.h"
#include "ledger/payments/stored_request.h"
#include "ledger/share_deductions.h"

namespace paxledger {
namespace {

/// Pairs the legs of the stored request with the booked legs, and makes up the standby legs.
class TermsReader {
 public:
  explicit TermsReader(const Transaction& order) : order_(order) {
    terms_.booked =
        static_cast<size_t>(std::ranges::find_if(order.transfers, IsStandby) - order.transfers.begin());
  }

  OrderTerms Read() && {
    if (HasSources(order_) && terms_.booked != 0) {
      if (std::optional<SourcedRequest> request = ReadOrderRequest(*order_.derived))
        ReadLegs(*std::move(request));
    }
    while (next_ < terms_.booked) {
      const TransferExtras& extras = *order_.transfers[next_].extras;
      AddPlain();
      terms_.shares.back().position = terms_.lines.size();
      terms_.lines.push_back({extras.name, std::nullopt, extras.customer});
    }
    terms_.deducted_from.pool_of_share.resize(terms_.lines.size());
    terms_.line_of_leg.resize(terms_.booked + terms_.standby.size());
    for (const OrderTerms::Share& share : terms_.shares) {
      for (const OrderTerms::Part& part : share.parts) {
        terms_.lines[share.position].legs.push_back(part.leg);
        terms_.line_of_leg[part.leg] = share.position;
        const Transfer& leg =
            part.leg < terms_.booked ? order_.transfers[part.leg] : terms_.standby[part.leg - terms_.booked];
        if (!leg.extras->name.empty()) terms_.legs_by_name[leg.extras->name].push_back(part.leg);
      }
    }
    return std::move(terms_);
  }

 private:
  void ReadLegs(SourcedRequest request) {
    std::vector<Transfer>& legs = request.transaction.transfers;
    ShareRules& rules = request.rules;
    const bool is_held = legs.front().extras->as_one;
    const std::vector<Amount> amounts = AmountsOfNewOrder(legs, rules).amounts;
    SetProportions(amounts, &rules);
    terms_.deducted_from = FindDeductions(rules, AccountsOfLegs(legs));
    for (size_t i = 0; i < legs.size(); ++i) {
      const std::string& name = legs[i].extras->name;
      terms_.lines.push_back({name, rules[i], legs[i].extras->customer});
      if (!name.empty()) terms_.legs_by_name.try_emplace(name);
      const size_t known = terms_.shares.size();
      if (amounts[i] == 0 && (rules[i].has_value() || !name.empty())) {
        if (is_held) AddUnbooked(std::move(legs[i]), request.sources[i]);
      } else if (next_ < terms_.booked) {
        AddBooked(legs[i], request.sources[i], amounts[i]);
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

  void AddBooked(const Transfer& leg, const std::vector<FundingSource>& sources, Amount amount) {
    const Transfer& first = order_.transfers[next_];
    stored_ledgers_.emplace(leg.debit_ledger, first.debit_ledger);
    stored_ledgers_.emplace(leg.credit_ledger, first.credit_ledger);
    if (sources.empty()) return AddPlain();
    OrderTerms::Share share{{}, next_};
    AddSources(sources, first, amount, &share);
    if (!share.parts.empty()) terms_.shares.push_back(std::move(share));
  }

  /// The sources that paid `owed` are the next booked legs. The others get a standby leg that is like `model`.
  void AddSources(const std::vector<FundingSource>& sources, const Transfer& model, Amount owed,
                  OrderTerms::Share* share) {
    for (const auto& [account, max, reach] : sources) {
      if (max == 0) continue;
      if (owed != 0 && next_ < terms_.booked && order_.transfers[next_].debit_account == account) {
        owed -= std::min(owed, order_.transfers[next_].amount);
        share->parts.push_back({next_++, max, reach});
      } else if (const std::optional<size_t> number = AddStandby(model, account)) {
        share->parts.push_back({*number, max, reach});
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

  void AddUnbooked(Transfer model, const std::vector<FundingSource>& sources) {
    OrderTerms::Share share{{}, terms_.booked + terms_.standby.size()};
    model.timeout_us = order_.transfers.front().timeout_us;
    model.extras.Edit().unbooked = true;
    if (model.asset.empty() && SignOf(model.extras->customer) != 0)
      model.asset = order_.transfers.front().asset;
    model.extras.Edit().as_one = order_.transfers.front().extras->as_one;
    if (!sources.empty()) {
      AddSources(sources, model, 0, &share);
    } else if (const std::optional<size_t> number = AddStandby(model, model.debit_account)) {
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
