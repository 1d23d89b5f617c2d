#include "ops/ledgerctl/payments/payment_views.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "absl/strings/str_cat.h"
#include "ops/ledgerctl/cli/json_read.h"
#include "ops/ledgerctl/cli/qualified_id.h"
#include "ops/ledgerctl/cli/table.h"
#include "ops/ledgerctl/cli/terminal.h"
#include "ops/ledgerctl/cli/words/refusal_words.h"
#include "ops/ledgerctl/payments/payment_lists.h"

namespace paxledger {
namespace {

/// How the amount of a settlement was calculated. Other transfers add no row.
void AddSettlementRows(const boost::json::object& transfer, TextTable* table) {
  if (const boost::json::object& reserve = JsonObject(transfer, "reserve"); !reserve.empty())
    table->Add(
        {"reserve", absl::StrCat(JsonText(reserve, "rate"),
                                 JsonText(reserve, "of") == "net" ? " of the net of " : " of the credits of ",
                                 JsonInteger(reserve, "days"), " days")});
  const boost::json::object& settlement = JsonObject(transfer, "settlement");
  const std::string asset = JsonText(transfer, "asset");
  if (transfer.contains("min_amount")) table->Add({"min_amount", JsonMoney(transfer, "min_amount", asset)});
  for (const char* name : {"previous", "after"}) {
    if (const std::string text = JsonText(settlement, name); !text.empty()) table->Add({name, text});
  }
  if (transfer.contains("until")) table->Add({"until", JsonText(transfer, "until")});
  for (const char* name : {"brought_forward", "credits", "debits", "reserved", "fee", "carried_forward"}) {
    if (settlement.contains(name) && (name != std::string_view("fee") || transfer.contains("fee")))
      table->Add({name, JsonMoney(settlement, name, asset)});
  }
  for (const boost::json::object& failed : JsonObjects(settlement, "failed"))
    table->Add(
        {"failed", absl::StrCat(JsonText(failed, "id"), " (", JsonMoney(failed, "amount", asset), ")")});
}

/// Empty unless the record was read with its annotations.
std::string AnnotationsText(const boost::json::object& record) {
  return record.contains("annotations") ? ExactJsonText(record.at("annotations")) : "";
}

void PrintLegs(const boost::json::object& transaction, const QualifiedIds& of_transaction) {
  const std::vector<boost::json::object> legs = JsonObjects(transaction, "transfers");
  const bool are_alike = std::ranges::all_of(legs, [&](const boost::json::object& leg) {
    return JsonText(leg, "kind") == JsonText(legs.front(), "kind");
  });
  TextTable table({"transfer", "name", "debit", "credit", "amount", "asset", "status", "held", "captured",
                   "refunded", "customer", "paid for", "received for", "kind", "advice"});
  for (const boost::json::object& leg : legs) {
    const QualifiedIds ids = of_transaction.Of(leg);
    const std::string asset = JsonText(leg, "asset");
    const auto money = [&](std::string_view name) {
      return MovesNothing(leg) ? "" : JsonMoney(leg, name, asset);
    };
    table.Add({ids.Id("id"), JsonText(leg, "name"), ids.Debit(), ids.Credit(), money("amount"), asset,
               JsonText(leg, "status"), money("remaining_amount"),
               money(leg.contains("captured") ? "captured" : "posted_amount"), money("refunded"),
               JsonText(leg, "customer") == "none" ? "" : JsonText(leg, "customer"),
               ids.Account("paid_for", "paid_for_ledger"), ids.Account("received_for", "received_for_ledger"),
               are_alike ? "" : ids.Kind(), JsonTrue(leg, "advice") ? "yes" : ""});
  }
  table.DropEmptyColumns();
  WriteTable(table);
}

/// The totals of a transaction, and its captures, voids, adjustments and refunds.
void PrintOrder(const boost::json::object& transaction) {
  TextTable totals({"asset", "total", "held", "captured", "refunded", "refundable"});
  for (const boost::json::object& of : JsonObjects(transaction, "totals")) {
    totals.Add({JsonText(of, "asset"), DecimalAmount(of, "total"), DecimalAmount(of, "held"),
                DecimalAmount(of, "captured"), DecimalAmount(of, "refunded"),
                DecimalAmount(of, "refundable")});
  }
  if (!JsonArray(transaction, "totals").empty()) WriteTable(totals);
  TextTable related({"committed at", "related", "kind", "amount", "asset", "status", "warning"});
  for (const boost::json::object& one : JsonObjects(transaction, "related")) {
    related.Add({JsonText(one, "committed_at"), JsonText(one, "id"), QualifiedIds(one, "").Kind(),
                 one.contains("amount") ? DecimalAmount(one, "amount") : "", JsonText(one, "asset"),
                 JsonText(one, "status"), JsonText(one, "warning")});
  }
  related.DropEmptyColumns();
  if (!JsonArray(transaction, "related").empty()) WriteTable(related);
}

}  // namespace

std::string AuthorInWords(const boost::json::object& item, std::string_view field) {
  const std::string caller = JsonText(JsonObject(item, field), "caller");
  const std::string person = JsonText(JsonObject(item, field), "person");
  return person.empty() || person == caller ? caller : absl::StrCat(person, " with ", caller);
}

void PrintTransfer(const boost::json::object& transfer) {
  TextTable table({"transfer", JsonText(transfer, "id")});
  for (const char* name :
       {"name", "type", "kind", "follows", "of_settlement", "debit_account", "debit_ledger", "credit_account",
        "credit_ledger", "paid_for", "paid_for_ledger", "received_for", "received_for_ledger", "customer"}) {
    if (const std::string text = JsonText(transfer, name); !text.empty()) table.Add({name, text});
  }
  if (transfer.contains("amount") && !MovesNothing(transfer))
    table.Add({"amount", DecimalAmount(transfer, "amount")});
  for (const char* name : {"asset", "status", "refusal", "committed_at", "expires_at", "resolved_by",
                           "reversed_by", "code", "reference", "effective_date", "concerns", "execute_on",
                           "retry_until", "due_at", "last_refusal", "plan", "subject"}) {
    if (const std::string text = JsonText(transfer, name); !text.empty()) table.Add({name, text});
  }
  for (const char* name : {"posted_amount", "remaining_amount", "refunded_amount", "refundable_amount"}) {
    if (transfer.if_contains(name) != nullptr) table.Add({name, DecimalAmount(transfer, name)});
  }
  for (const auto& [name, label] :
       {std::pair("force", "forced"), std::pair("advice", "advice"), std::pair("held_as_one", "held_as_one"),
        std::pair("over_refund", "over_refund")}) {
    if (JsonTrue(transfer, name)) table.Add({label, "yes"});
  }
  AddSettlementRows(transfer, &table);
  if (transfer.contains("annotations")) table.Add({"annotations", AnnotationsText(transfer)});
  for (const char* name : {"author", "approved_by"}) {
    if (transfer.contains(name)) table.Add({name, AuthorInWords(transfer, name)});
  }
  const boost::json::object& original = JsonObject(transfer, "original");
  for (const std::string name : {"id", "code", "reference"}) {
    if (const std::string text = JsonText(original, name); !text.empty())
      table.Add({"original_" + name, text});
  }
  if (const int64_t tries = JsonInteger(transfer, "tries"); tries > 0)
    table.Add({"tries", absl::StrCat(tries)});
  if (const boost::json::object& figures = JsonObject(transfer, "refusal_figures"); !figures.empty()) {
    table.Add({"refused_at", JsonText(figures, "refused_at")});
    const std::string words = FiguresInWords(figures, JsonText(transfer, "asset"));
    if (!words.empty()) table.Add({"reason", words});
  }
  WriteTable(table);
}

void PrintTransaction(const boost::json::object& transaction, const std::string& ledger) {
  const QualifiedIds ids(transaction, ledger);
  Say("transaction %s: %s\n", JsonText(transaction, "id"), JsonText(transaction, "status"));
  for (const auto& [name, text] :
       {std::pair("refusal", JsonText(transaction, "refusal")),
        std::pair("committed_at", JsonText(transaction, "committed_at")), std::pair("kind", ids.Kind()),
        std::pair("author", AuthorInWords(transaction, "author")),
        std::pair("approved_by", AuthorInWords(transaction, "approved_by")),
        std::pair("annotations", AnnotationsText(transaction))}) {
    if (!text.empty()) Say("%s: %s\n", name, text);
  }
  PrintLegs(transaction, ids);
  PrintOrder(transaction);
}

}  // namespace paxledger
