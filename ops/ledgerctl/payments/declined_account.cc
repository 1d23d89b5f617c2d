#include "ops/ledgerctl/payments/declined_account.h"

#include <utility>
#include <vector>

#include "absl/strings/numbers.h"
#include "absl/strings/str_cat.h"
#include "absl/strings/str_join.h"
#include "absl/strings/strip.h"
#include "ops/ledgerctl/cli/connection.h"
#include "ops/ledgerctl/cli/consistency.h"
#include "ops/ledgerctl/cli/json_read.h"

namespace paxledger {
namespace {

struct Party {
  std::string ledger;
  std::string id;
  std::string shown;  // LEDGER/ID for an account of another ledger
};

struct Parties {
  Party debit;
  Party credit;
};

boost::json::object ReadOrEmpty(Client& client, const std::string& ledger, const std::string& path) {
  const std::string target = absl::StrCat("/v1/ledgers/", UrlEncode(ledger), path);
  return ReadObject(CallRead(client, {.target = target, .timeout = absl::Seconds(5)}))
      .value_or(boost::json::object());
}

/// `side`: "debit" or "credit".
Party PartyOf(const boost::json::object& transfer, const std::string& side, const std::string& ledger) {
  const std::string id = JsonText(transfer, side + "_account");
  const std::string other = JsonText(transfer, side + "_ledger");
  if (other.empty() || other == ledger) return {ledger, id, id};
  return {other, id, absl::StrCat(other, "/", id)};
}

/// The declined transfer as it was sent, or the one that it captures, voids or refunds.
boost::json::object DeclinedTransfer(Client& client, const std::string& ledger, const TransferWrite& write,
                                     const boost::json::object& problem) {
  const std::vector<boost::json::object> errors = JsonObjects(problem, "errors");
  const boost::json::object leg = errors.empty() ? boost::json::object() : errors.front();
  if (!write.follows.empty()) {
    const std::string id = leg.contains("transfer_id") ? JsonText(leg, "transfer_id") : write.follows;
    return ReadOrEmpty(client, ledger, "/transfers/" + UrlEncode(id));
  }
  boost::json::object sent = ParseJsonObject(write.request.body).value_or(boost::json::object());
  const std::vector<boost::json::object> legs = JsonObjects(sent, "transfers");
  if (legs.empty()) return sent;
  size_t index = 0;
  const bool is_named = absl::SimpleAtoi(absl::StripPrefix(JsonText(leg, "pointer"), "/transfers/"), &index);
  return is_named && index < legs.size() ? legs[index] : boost::json::object();
}

/// The account that `paid_by` names for this leg; empty if the leg's own account pays.
std::string PayerOfRefund(const TransferWrite& write, const boost::json::object& leg) {
  const boost::json::object sent = ParseJsonObject(write.request.body).value_or(boost::json::object());
  const boost::json::object& payers = JsonObject(sent, "paid_by");
  for (const std::string& key :
       {JsonText(leg, "id"), JsonText(JsonObject(leg, "original"), "id"), JsonText(leg, "name")}) {
    if (payers.contains(key)) return JsonText(payers, key);
  }
  return "";
}

/// For codes that either account can cause. An account may have changed since the decline, so this states only what is true now.
std::string DescribeParties(Client& client, const Parties& parties, const std::string& code) {
  std::vector<std::string> facts;
  for (const auto& [party, side] :
       {std::pair(&parties.debit, "debits"), std::pair(&parties.credit, "credits")}) {
    const boost::json::object account = ReadOrEmpty(
        client, party->ledger, absl::StrCat("/accounts/", UrlEncode(party->id), "?", kSnapshotParameter));
    const std::string frozen = JsonText(account, "frozen");
    if (code == "account_frozen" && (frozen == "both" || frozen == side))
      facts.push_back(absl::StrCat("account ", party->shown, " is frozen for ", side));
    if (code == "account_closed" && JsonText(account, "status") == "closed")
      facts.push_back(absl::StrCat("account ", party->shown, " is closed"));
    if (code == "asset_mismatch" && account.contains("asset"))
      facts.push_back(absl::StrCat("account ", party->shown, " is in ", JsonText(account, "asset")));
  }
  if (!facts.empty()) return absl::StrJoin(facts, "; ");
  return absl::StrCat("the account at fault is ", parties.debit.shown, " or ", parties.credit.shown);
}

}  // namespace

std::string ExplainDeclinedAccount(Client& client, const std::string& ledger, const TransferWrite& write,
                                   const boost::json::object& problem) {
  const std::string code = JsonText(problem, "code");
  const bool by_debit = code == "insufficient_funds" || code == "debit_account_not_found";
  const bool by_credit = code == "credit_limit_exceeded" || code == "credit_account_not_found";
  const bool by_either = code == "account_frozen" || code == "account_closed" || code == "asset_mismatch";
  if (!by_debit && !by_credit && !by_either) return "";
  const boost::json::object transfer = DeclinedTransfer(client, ledger, write, problem);
  Parties parties{PartyOf(transfer, "debit", ledger), PartyOf(transfer, "credit", ledger)};
  if (parties.debit.id.empty() || parties.credit.id.empty()) return "";
  if (write.is_refund) {
    std::swap(parties.debit, parties.credit);
    if (const std::string payer = PayerOfRefund(write, transfer); !payer.empty())
      parties.debit = {ledger, payer, payer};
  }
  if (by_either) return DescribeParties(client, parties, code);
  return absl::StrCat("the account at fault is ", (by_debit ? parties.debit : parties.credit).shown);
}

}  // namespace paxledger
