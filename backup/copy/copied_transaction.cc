#include "backup/copy/copied_transaction.h"

#include <algorithm>
#include <utility>

#include "absl/container/flat_hash_map.h"
#include "absl/strings/str_cat.h"
#include "absl/strings/str_format.h"
#include "absl/strings/str_replace.h"
#include "backup/resend/recorded_request.h"
#include "base/digest.h"
#include "base/json/json_fields.h"
#include "base/text/url_encode.h"
#include "ledger/encoding.h"
#include "ledger/limits.h"
#include "ledger/payments/stored_request.h"

namespace paxledger::backup {

namespace {

std::string CopiedId(std::string_view ledger, std::string_view id) {
  return absl::StrCat(ToAbsl(kCopiedPrefix),
                      Sha256(absl::StrCat(ToAbsl(ledger), " ", ToAbsl(id))).hex().substr(0, 32));
}

void SetId(std::string id, Transaction* transaction) {
  transaction->id = std::move(id);
  for (size_t i = 0; i < transaction->transfers.size(); ++i)
    transaction->transfers[i].id = DerivedTransferId(transaction->id, i, transaction->transfers.size());
}

/// Of one open leg. The legs that are held as one share it.
std::string IdOfForeignHold(const Transaction& open) {
  const Transfer& leg = open.transfers.front();
  return CopiedId(open.ledger, (leg.extras->as_one ? open.id : leg.id) + " held");
}

bool Posts(TransferKind kind) {
  return kind == TransferKind::kMove || kind == TransferKind::kPost || kind == TransferKind::kReverse;
}

/// A hold must wait for its capture, however long the copy takes. It keeps a timeout, which its notice needs.
int64_t Postponed(int64_t timeout_us) { return timeout_us == 0 ? 0 : limits::kHoldTimeoutMaxUs; }

/// An increase that draws from sources has no request without the balances.
bool DependsOnBalances(const Transaction& transaction) {
  const auto is_of_account = [](const Guard& guard) {
    return guard.of == Guard::Of::kAccount || guard.of == Guard::Of::kDeficit ||
           guard.of == Guard::Of::kOverdraft;
  };
  return transaction.transfers.front().extras->source_max.has_value() ||
         (!transaction.derived->order.empty() &&
          std::ranges::any_of(transaction.derived->guards, is_of_account));
}

void MakeAdvice(Transfer& transfer) { transfer.extras.Edit().force = transfer.extras.Edit().advice = true; }

bool IsRefund(const Transfer& transfer) {
  return transfer.kind == TransferKind::kReverse || !transfer.extras->payment.empty();
}

/// Whether the first count of a spending limit in the copy would include the leg, although the source's current count does not.
bool IsUncounted(const SourceTransaction& source, size_t position, const Transfer& leg) {
  const int64_t since_us = source.legs[position].counts_since_us;
  return since_us != 0 && (source.recorded.at_us < since_us || IsRefund(leg));
}

/// A capture is left out of the count through its hold. An open hold stays ordinary, so that the tenant's keys can still capture it.
void MakeAdvices(const SourceTransaction& source, Transaction* copy) {
  std::vector<Transfer>& legs = copy->transfers;
  if (IsSettlement(*copy) || ChangesHold(legs.front().kind) || IsAboutPlan(legs.front().kind)) return;
  const bool has_one_flag = legs.front().extras->as_one || IsRefund(legs.front());
  bool has_uncounted = false;
  bool has_counted = false;
  for (size_t i = 0; i < legs.size(); ++i) {
    const bool stays =
        !IsUncounted(source, i, legs[i]) || (legs[i].kind == TransferKind::kHold && source.has_open_hold);
    has_uncounted = has_uncounted || !stays;
    has_counted = has_counted || (stays && source.legs[i].counts_since_us != 0);
    if (!stays && !has_one_flag) MakeAdvice(legs[i]);
  }
  if (has_one_flag && has_uncounted && !has_counted) std::ranges::for_each(legs, MakeAdvice);
}

/// Gives the legs of an order's request the flags of those that it booked. A leg with sources cannot be an advice.
void RepeatAdvices(const std::vector<Transfer>& booked, SourcedRequest* order) {
  const bool is_held = booked.front().extras->as_one;
  if (is_held && !std::ranges::all_of(order->sources, &std::vector<FundingSource>::empty)) return;
  for (size_t i = 0; i < order->sources.size(); ++i) {
    Transfer& leg = order->transaction.transfers[i];
    const auto is_advice = [&](const Transfer& one) {
      return one.extras->advice &&
             (is_held || (one.debit_account == leg.debit_account &&
                          one.credit_account == leg.credit_account && one.extras->name == leg.extras->name));
    };
    if (order->sources[i].empty() && std::ranges::any_of(booked, is_advice)) MakeAdvice(leg);
  }
}

}  // namespace

std::string_view GroupOfStandIn(std::string_view account) {
  return account.substr(0, account.find('@', account.rfind(':')));
}

void RenameOriginal(const std::string& from, const std::string& to, RecordedTransaction* refund) {
  const auto rename = [&](std::string& id) {
    if (id == from) id = to;
  };
  Transaction& transaction = refund->transaction;
  std::ranges::for_each(refund->legs, rename);
  for (Transfer& transfer : transaction.transfers) {
    rename(transfer.of);
    if (transfer.extras->payment == from) transfer.extras.Edit().payment = to;
  }
  if (transaction.derived->order != from) return;
  Derivation& derived = transaction.derived.Edit();
  derived.order = to;
  derived.request = absl::StrReplaceAll(derived.request,
                                        {{absl::StrCat("\"", from, "\":"), absl::StrCat("\"", to, "\":")}});
}

void JoinHeldLeg(RecordedTransaction leg, RecordedTransaction* order) {
  std::vector<Transfer>& legs = order->transaction.transfers;
  legs.push_back(std::move(leg.transaction.transfers.front()));
  order->amounts.push_back(leg.amounts.front());
  const bool is_advice = legs.front().extras->advice && legs.back().extras->advice;
  for (Transfer& one : legs) {
    TransferExtras& extras = one.extras.Edit();
    extras.as_one = true;
    extras.force = extras.advice = is_advice;
  }
  SetId(order->transaction.id, &order->transaction);
}

RecordedTransaction OneDayLater(RecordedTransaction refund, const Calendar& calendar) {
  Transaction& transaction = refund.transaction;
  const Date day = Next(
      NamedDate(transaction.transfers.front(), calendar).value_or(calendar.DateOf(LogTime{refund.at_us})));
  for (Transfer& transfer : transaction.transfers) {
    transfer.effective_at_us = 0;
    transfer.extras.Edit().effective_on = day;
  }
  if (std::optional<FollowUpRequest> request = ReadFollowUpRequest(*transaction.derived)) {
    request->effective_at_us = 0;
    request->effective_on = day;
    transaction.derived.Edit().request = RequestText(*request);
  }
  return refund;
}

std::string SettingsWithEndOf(Date day, const Calendar& calendar) {
  constexpr int64_t kHour = 60;
  const int64_t late_minutes = (calendar.EndOf(day).value - Calendar{}.EndOf(day).value) / 60'000'000;
  // `day_ends` is at most 12 hours from midnight. The names of these zones have the opposite sign.
  const auto [zone, ahead] = late_minutes < -12 * kHour  ? std::pair("Etc/GMT-14", 14 * kHour)
                             : late_minutes < 12 * kHour ? std::pair("UTC", int64_t{0})
                                                         : std::pair("Etc/GMT+12", -12 * kHour);
  const int64_t minute = (late_minutes + ahead + 24 * kHour) % (24 * kHour);
  return absl::StrFormat(R"({"time_zone":"%s","day_ends":"%02d:%02d"})", zone, minute / kHour,
                         minute % kHour);
}

std::vector<uint32_t> WavesOf(const std::vector<RecordedTransaction>& in_order) {
  std::vector<uint32_t> waves;
  absl::flat_hash_map<std::string_view, uint32_t> next_wave;  // by transaction, or by settled account
  uint32_t first_free = 0;
  uint32_t end = 0;
  std::vector<std::string_view> keys;
  for (const RecordedTransaction& recorded : in_order) {
    const Transaction& transaction = recorded.transaction;
    // A refund of a capture changes how a refund of its order is split.
    keys = {transaction.id, transaction.derived->order, recorded.first_order};
    for (const Transfer& transfer : transaction.transfers) {
      keys.insert(keys.end(), {TransactionPart(transfer.of), TransactionPart(transfer.extras->payment)});
      if (transfer.amount_mode == AmountMode::kSettle || transfer.extras->of_settlement.any())
        keys.insert(keys.end(), {transfer.debit_account, transfer.credit_account});
    }
    std::erase(keys, "");
    uint32_t wave = DependsOnBalances(transaction) ? end : first_free;
    for (const std::string_view key : keys) wave = std::max(wave, next_wave[key]);
    for (const std::string_view key : keys) next_wave[key] = wave + 1;
    if (DependsOnBalances(transaction)) first_free = wave + 1;
    end = std::max(end, wave + 1);
    waves.push_back(wave);
  }
  return waves;
}

void CopyRules::Localize(const std::string& owner, const std::string& asset, Accounts accounts,
                         Transfer* transfer) {
  const auto localize = [&](std::string& ledger, std::string& account) {
    const std::string other = ledger.empty() ? owner : ledger;
    ledger.clear();
    if (other == source_ && !(accounts == Accounts::kOfOriginal && account.starts_with(kCopiedPrefix)))
      return;
    const std::string original = std::exchange(account, kCopiedPrefix);
    if (accounts == Accounts::kOfOriginal) return;
    absl::StrAppend(&account, other, ":", absl::StrReplaceAll(asset, {{"/", "."}}));
    if (accounts == Accounts::kApart) absl::StrAppend(&account, "@", Sha256(original).hex().substr(0, 16));
    stand_ins_[account] = asset;
  };
  if (!transfer->debit_ledger.empty() && transfer->debit_ledger == transfer->credit_ledger &&
      accounts == Accounts::kMerged)
    accounts = Accounts::kApart;
  localize(transfer->debit_ledger, transfer->debit_account);
  localize(transfer->credit_ledger, transfer->credit_account);
}

void CopyRules::FixDay(int64_t committed_at_us, Transfer* transfer) const {
  if (transfer->effective_at_us != 0 && times_ == Times::kToDates) {
    transfer->extras.Edit().effective_on = NamedDate(*transfer, calendar_);
    transfer->effective_at_us = 0;
  }
  if (Posts(transfer->kind) && !NamedDate(*transfer, calendar_).has_value())
    transfer->extras.Edit().effective_on = calendar_.DateOf(LogTime{committed_at_us});
}

/// A plain transfer with the accounts, day and texts of a leg of another ledger. Its metadata and personal data stay with that ledger.
Transfer CopyRules::EffectOf(const SourceTransaction& source, size_t position, Amount amount) {
  const Transfer& leg = source.recorded.transaction.transfers[position];
  Transfer effect{"", leg.debit_account,   leg.credit_account, amount,
                  "", leg.effective_at_us, leg.code,           leg.reference,
                  ""};
  effect.debit_ledger = leg.debit_ledger;
  effect.credit_ledger = leg.credit_ledger;
  effect.extras.Edit().effective_on = leg.extras->effective_on;
  if (IsExemptFromSpending(leg) || IsUncounted(source, position, leg)) MakeAdvice(effect);
  Localize(source.recorded.transaction.ledger, source.legs[position].asset, Accounts::kMerged, &effect);
  return effect;
}

/// The stored request of an order, or of what follows one, is sent in place of its transfers.
void CopyRules::CopyRequest(const SourceTransaction& source, Transaction* transaction) {
  const int64_t at_us = source.recorded.at_us;
  if (std::optional<SourcedRequest> order = ReadOrderRequest(*transaction->derived)) {
    for (Transfer& leg : order->transaction.transfers) {
      // A leg of 0 was not booked. Its asset is that of a booked leg on one of its accounts, if there is one.
      const std::vector<Transfer>& booked = source.recorded.transaction.transfers;
      const auto same = std::ranges::find_if(booked, [&](const Transfer& one) {
        return std::tie(one.credit_ledger, one.credit_account) ==
                   std::tie(leg.credit_ledger, leg.credit_account) ||
               std::tie(one.debit_ledger, one.debit_account) == std::tie(leg.debit_ledger, leg.debit_account);
      });
      const auto position = static_cast<size_t>(same == booked.end() ? 0 : same - booked.begin());
      Localize(source_, leg.asset.empty() ? source.legs[position].asset : leg.asset, Accounts::kApart, &leg);
      FixDay(at_us, &leg);
      leg.conditions.clear();
      leg.timeout_us = Postponed(leg.timeout_us);
    }
    RepeatAdvices(transaction->transfers, &*order);
    transaction->derived.Edit().request = RequestText(*order);
  } else if (std::optional<FollowUpRequest> request = ReadFollowUpRequest(*transaction->derived)) {
    const Transfer& first = transaction->transfers.front();
    const auto is_undated = [&](const Transfer& one) {
      return Posts(one.kind) && !NamedDate(one, calendar_);
    };
    if (request->effective_at_us != 0 && first.effective_at_us == 0) {
      request->effective_on = calendar_.DateOf(LogTime{std::exchange(request->effective_at_us, 0)});
    } else if (std::ranges::any_of(source.recorded.transaction.transfers, is_undated)) {
      request->effective_on = calendar_.DateOf(LogTime{at_us});
    }
    if (first.extras->advice && request->kind == TransferKind::kReverse)
      request->force = request->advice = true;
    if (request->timeout_us.has_value()) request->timeout_us = Postponed(*request->timeout_us);
    transaction->derived.Edit().request = RequestText(*request);
  }
}

std::optional<RecordedTransaction> CopyRules::CopyOf(SourceTransaction source) {
  RecordedTransaction& recorded = source.recorded;
  const std::vector<Transfer>& legs = recorded.transaction.transfers;
  if (recorded.transaction.ledger != source_) {
    RecordedTransaction effects{{copy_, "", {}}, recorded.at_us};
    for (size_t i = 0; i < legs.size(); ++i) {
      if (source.legs[i].posted == 0 || (legs[i].debit_ledger != source_ && legs[i].credit_ledger != source_))
        continue;
      FixDay(recorded.at_us,
             &effects.transaction.transfers.emplace_back(EffectOf(source, i, source.legs[i].posted)));
      effects.amounts.push_back(source.legs[i].posted);
    }
    SetId(CopiedId(recorded.transaction.ledger, recorded.transaction.id), &effects.transaction);
    return effects.amounts.empty() ? std::nullopt : std::optional(std::move(effects));
  }
  Transaction copy =
      recorded.transaction.derived.any() ? recorded.transaction : std::move(recorded.transaction);
  const Accounts accounts = !FollowedId(copy.transfers.front()).empty()       ? Accounts::kOfOriginal
                            : copy.transfers.size() > 1 || copy.derived.any() ? Accounts::kApart
                                                                              : Accounts::kMerged;
  const bool is_expiry = copy.transfers.front().kind == TransferKind::kExpire;
  for (size_t i = 0; i < copy.transfers.size(); ++i) {
    Transfer& transfer = copy.transfers[i];
    Localize(source_, source.legs[i].asset, accounts, &transfer);
    FixDay(recorded.at_us, &transfer);
    transfer.conditions.clear();
    transfer.timeout_us = Postponed(transfer.timeout_us);
    if (is_expiry) transfer.kind = TransferKind::kVoid;
    if (const std::optional<int64_t> timeout = transfer.extras->new_timeout_us)
      transfer.extras.Edit().new_timeout_us = Postponed(*timeout);
  }
  MakeAdvices(source, &copy);
  if (copy.derived.any()) CopyRequest(source, &copy);
  if (is_expiry) SetId(CopiedId(source_, copy.id), &copy);
  copy.ledger = copy_;
  recorded.transaction = std::move(copy);
  return std::move(recorded);
}

std::optional<RecordedTransaction> CopyRules::CopyOfOpen(SourceTransaction open, LogTime now) {
  RecordedTransaction& recorded = open.recorded;
  Transfer& transfer = recorded.transaction.transfers.front();
  if (recorded.transaction.ledger != source_) {
    Transfer hold = EffectOf(open, 0, recorded.amounts.front());
    hold.kind = TransferKind::kHold;
    RecordedTransaction copy{{copy_, "", {std::move(hold)}}, recorded.at_us, recorded.amounts};
    SetId(IdOfForeignHold(recorded.transaction), &copy.transaction);
    return copy;
  }
  const Date today = calendar_.DateOf(now);
  const Date first = transfer.extras->execute_on.value_or(kDateMin);
  if (transfer.kind != TransferKind::kPlan || transfer.extras->retry_until.value_or(first) < today)
    return std::nullopt;
  transfer.extras.Edit().execute_on = std::max(first, today);
  return CopyOf(std::move(open));
}

std::optional<ClientRequest> CopyRules::TimeoutRequest(const SourceTransaction& open, int64_t end_us) const {
  const Transaction& transaction = open.recorded.transaction;
  const Transfer& hold = transaction.transfers.front();
  if (open.expires_at_us == 0 || hold.kind == TransferKind::kPlan) return std::nullopt;
  const bool is_own = transaction.ledger == source_;
  const bool is_order = hold.extras->as_one;
  const std::string id = !is_own ? IdOfForeignHold(transaction) : is_order ? transaction.id : hold.id;
  ClientRequest request{
      HttpMethod::kPost,
      absl::StrCat(LedgerPath(copy_), is_order ? "/transactions/" : "/transfers/", UrlEncode(id), "/adjust")};
  JsonFields(&request.body)
      .Text("id", CopiedId(source_, id + " timeout"))
      .Number("timeout_seconds", std::max<int64_t>(1, (open.expires_at_us - end_us + 999'999) / 1'000'000));
  return request;
}

}  // namespace paxledger::backup
