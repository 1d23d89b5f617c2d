#include "ops/ledgerctl/payments/transfer_writes.h"

#include <algorithm>
#include <chrono>
#include <map>
#include <optional>
#include <random>
#include <utility>

#include "absl/strings/str_cat.h"
#include "absl/strings/str_split.h"
#include "base/bytes.h"
#include "base/text/decimal.h"
#include "clients/cpp/src/requests.h"
#include "ops/ledgerctl/cli/account_asset.h"
#include "ops/ledgerctl/cli/connection.h"
#include "ops/ledgerctl/cli/consistency.h"
#include "ops/ledgerctl/cli/json_read.h"
#include "ops/ledgerctl/cli/metadata_flag.h"
#include "ops/ledgerctl/cli/transfer_ids.h"
#include "ops/ledgerctl/payments/leg_words.h"
#include "ops/ledgerctl/payments/order_legs.h"

namespace paxledger {
namespace {

constexpr absl::Duration kTimeout = absl::Seconds(30);

absl::StatusOr<boost::json::object> Read(const Arguments& arguments, Client& client,
                                         std::string_view collection, const std::string& id) {
  return ReadObject(
      client.Call({.target = absl::StrCat(LedgerPath(arguments), "/", ToAbsl(collection), "/", UrlEncode(id)),
                   .timeout = kTimeout}));
}

absl::StatusOr<std::string> FindId(const Arguments& arguments, Client& client, const std::string& debit) {
  if (!arguments.Get("id").empty()) return arguments.Get("id");
  const absl::StatusOr<uint32_t> shards = ReadShardCount(client, arguments.Get("ledger"));
  if (!shards.ok()) return shards.status();
  std::random_device device;
  TransferIds ids(arguments.Get("ledger"), *shards, (uint64_t{device()} << 32) | device());
  const auto now = std::chrono::system_clock::now().time_since_epoch();
  return ids.Make(debit, std::chrono::duration_cast<std::chrono::milliseconds>(now).count());
}

ClientRequest PostTo(const Arguments& arguments, std::string path, std::string body) {
  return {
      .method = HttpMethod::kPost,
      .target = absl::StrCat(LedgerPath(arguments), path, arguments.Given("dry-run") ? "?dry_run=true" : ""),
      .body = std::move(body),
      .timeout = kTimeout};
}

/// What the flags say of every new transfer.
TransferFields WithNotes(const Arguments& arguments, TransferFields transfer) {
  transfer.code = arguments.Get("code");
  transfer.reference = arguments.Get("reference");
  transfer.effective_date = arguments.Get("date");
  transfer.concerns = arguments.Get("concerns");
  transfer.subject = arguments.Get("subject");
  transfer.personal = arguments.Get("personal");
  transfer.force = arguments.Given("force");
  transfer.advice = arguments.Given("advice");
  return transfer;
}

/// --timeout and --notice.
absl::Status AddExpiry(const Arguments& arguments, TransferFields* hold) {
  for (const auto& [flag, seconds] :
       {std::pair("timeout", &hold->timeout_seconds), std::pair("notice", &hold->notice_seconds)}) {
    if (!arguments.Given(flag)) continue;
    const absl::StatusOr<absl::Duration> duration = arguments.GetDuration(flag);
    if (!duration.ok()) return duration.status();
    *seconds = absl::ToInt64Seconds(absl::Ceil(*duration, absl::Seconds(1)));
  }
  return absl::OkStatus();
}

/// Sets `out` if the flag is given.
absl::Status ReadAmountFlag(const Arguments& arguments, const char* flag, const std::string& asset,
                            std::optional<Amount>* out) {
  if (!arguments.Given(flag)) return absl::OkStatus();
  const absl::StatusOr<Amount> amount = InMinorUnits(arguments.Get(flag), asset);
  if (amount.ok()) *out = *amount;
  return amount.status();
}

/// Makes the transfer in `body` a settlement.
absl::Status AddSettlement(const Arguments& arguments, const std::string& asset, std::string* body) {
  if (arguments.Get("until").empty())
    return absl::InvalidArgumentError("--until is needed: the cut-off, such as 2026-03-30T05:00:00Z");
  boost::json::object terms{{"amount_mode", "settle"}, {"until", arguments.Get("until")}};
  if (arguments.Given("pending")) terms["pending"] = true;
  if (arguments.Given("reserve-rate") || arguments.Given("reserve-days")) {
    const absl::StatusOr<uint64_t> days = arguments.GetNumber("reserve-days", 1, UINT32_MAX);
    if (!days.ok()) return days.status();
    terms["reserve"] = boost::json::object{{"rate", arguments.Get("reserve-rate")}, {"days", *days}};
    if (arguments.Given("reserve-of-net")) terms["reserve"].as_object()["of"] = "net";
  }
  std::optional<Amount> least;
  std::optional<Amount> fixed;
  absl::Status status = ReadAmountFlag(arguments, "min-amount", asset, &least);
  status.Update(ReadAmountFlag(arguments, "fee-fixed", asset, &fixed));
  if (!status.ok()) return status;
  if (least.has_value()) terms["min_amount"] = FormatDecimal(*least, 0);
  if (arguments.Given("fee-account")) {
    boost::json::object& fee = terms["fee"].emplace_object();
    fee["credit_account"] = arguments.Get("fee-account");
    if (arguments.Given("fee-rate")) fee["rate"] = arguments.Get("fee-rate");
    if (fixed.has_value()) fee["fixed"] = FormatDecimal(*fixed, 0);
  }
  body->back() = ',';
  body->append(ExactJsonText(terms), 1);
  return absl::OkStatus();
}

/// Adds what TransferFields cannot hold to the legs of the transaction in `body`.
absl::Status AddRulesOfLegs(const std::vector<LegWord>& words, std::string* body) {
  if (std::ranges::none_of(words, &LegWord::HasRules)) return absl::OkStatus();
  absl::StatusOr<boost::json::object> transaction = ParseJsonObject(*body);
  if (!transaction.ok()) return transaction.status();
  for (size_t i = 0; i < words.size(); ++i) {
    boost::json::object& leg = transaction->at("transfers").as_array().at(i).as_object();
    // With shares, only the transaction may say that it is held.
    if (JsonTrue(*transaction, "pending")) leg.erase("pending");
    if (absl::Status status = AddLegRules(words[i], &leg); !status.ok()) return status;
  }
  *body = ExactJsonText(*transaction);
  return absl::OkStatus();
}

/// What the flags say of a capture, void, adjustment or refund. Their amounts are in `asset`.
absl::StatusOr<FollowUpFields> FollowUpOfFlags(const Arguments& arguments, const std::string& asset) {
  FollowUpFields follow_up{.keeps_rest = arguments.Given("keep-rest"),
                           .code = arguments.Get("code"),
                           .reference = arguments.Get("reference"),
                           .rest = arguments.Given("rest"),
                           .effective_date = arguments.Get("date"),
                           .concerns = arguments.Get("concerns"),
                           .force = arguments.Given("force"),
                           .over_capture = arguments.Given("over-capture"),
                           .pending = arguments.Given("pending"),
                           .advice = arguments.Given("advice")};
  std::optional<Amount> amount;
  TransferFields expiry{};
  absl::Status status = ReadAmountFlag(arguments, "amount", asset, &amount);
  status.Update(ReadAmountFlag(arguments, "expected-amount", asset, &follow_up.expected_amount));
  status.Update(AddExpiry(arguments, &expiry));
  if (!status.ok()) return status;
  // Left out, it would mean all.
  if (amount == Amount{0}) return absl::InvalidArgumentError("--amount must be greater than 0");
  follow_up.amount = amount.value_or(0);
  if (arguments.Given("timeout")) follow_up.timeout_seconds = expiry.timeout_seconds;
  const bool names_legs = arguments.positional().size() > 2;
  if (arguments.positional()[0] == "adjust" && !amount.has_value() && !arguments.Given("timeout") &&
      !names_legs)
    return absl::InvalidArgumentError("--amount or --timeout is needed");
  return follow_up;
}

}  // namespace

std::string FollowUpRouteName(const std::string& subcommand) {
  if (subcommand == "capture") return "post";
  return subcommand == "refund" ? "reverse" : subcommand;
}

absl::StatusOr<std::string> FindAsset(const Arguments& arguments, Client& client,
                                      const std::string& account) {
  if (!arguments.Get("asset").empty()) return arguments.Get("asset");
  return CheckedAsset(arguments, ReadAssetOfAccount(arguments, client, account));
}

absl::StatusOr<TransferWrite> WritePayment(const Arguments& arguments, Client& client,
                                           const std::string& verb) {
  for (const char* needed : {"debit", "credit", "amount"}) {
    if (arguments.Get(needed).empty()) {
      return absl::InvalidArgumentError(
          absl::StrCat("--", needed, " is needed", verb == "post" ? ", or the ID of a hold to capture" : ""));
    }
  }
  const absl::StatusOr<std::string> metadata = MetadataToWrite(arguments);
  if (!metadata.ok()) return metadata.status();
  const std::string& debit = arguments.Get("debit");
  const absl::StatusOr<std::string> asset = FindAsset(arguments, client, debit);
  if (!asset.ok()) return asset.status();
  const absl::StatusOr<Amount> amount = InMinorUnits(arguments.Get("amount"), *asset);
  if (!amount.ok()) return amount.status();
  TransferFields transfer = WithNotes(arguments, {.debit_account = debit,
                                                  .credit_account = arguments.Get("credit"),
                                                  .amount = *amount,
                                                  .asset = *asset,
                                                  .metadata = *metadata});
  transfer.execute_on = arguments.Get("execute-on");
  transfer.retry_until = arguments.Get("retry-until");
  if (verb == "hold") transfer.pending = true;
  if (arguments.Given("up-to")) transfer.up_to = true;
  if (absl::Status floor = ReadAmountFlag(arguments, "min-balance", *asset, &transfer.min_balance);
      !floor.ok())
    return floor;
  if (absl::Status expiry = AddExpiry(arguments, &transfer); !expiry.ok()) return expiry;
  const absl::StatusOr<std::string> id = FindId(arguments, client, debit);
  if (!id.ok()) return id.status();
  transfer.id = *id;
  std::string body;
  AppendTransferJson(&body, transfer);
  if (verb == "settle") {
    if (absl::Status terms = AddSettlement(arguments, *asset, &body); !terms.ok()) return terms;
  }
  return TransferWrite{PostTo(arguments, "/transfers", std::move(body)), *id, *asset};
}

absl::StatusOr<TransferWrite> WriteTransaction(const Arguments& arguments, Client& client,
                                               const std::string& verb,
                                               const std::vector<std::string>& moves) {
  const absl::StatusOr<std::string> metadata = MetadataToWrite(arguments);
  if (!metadata.ok()) return metadata.status();
  std::vector<LegWord> words;  // which the transfers point into
  for (const std::string& move : moves) {
    absl::StatusOr<LegWord> word = ParseLeg(move);
    if (!word.ok()) return word.status();
    words.push_back(*std::move(word));
  }
  std::map<std::string, std::string> assets;  // by debit account
  std::vector<TransferFields> transfers;
  std::vector<std::vector<SourceFields>> sources;  // of each transfer
  for (const LegWord& word : words) {
    std::string& asset = assets[word.FirstDebit()];
    if (asset.empty()) {
      absl::StatusOr<std::string> found = FindAsset(arguments, client, word.FirstDebit());
      // An earlier leg may open the account.
      const auto funding =
          std::ranges::find(transfers, std::string_view(word.FirstDebit()), &TransferFields::credit_account);
      if (absl::IsNotFound(found.status()) && funding != transfers.end()) found = std::string(funding->asset);
      if (!found.ok()) return found.status();
      asset = *std::move(found);
    }
    const absl::StatusOr<Amount> amount = InMinorUnits(word.IsShare() ? "0" : word.move.amount, asset);
    if (!amount.ok()) return amount.status();
    transfers.push_back(WithNotes(arguments, {.debit_account = word.move.debit_account,
                                              .credit_account = word.move.credit_account,
                                              .amount = *amount,
                                              .asset = asset,
                                              .metadata = *metadata}));
    absl::StatusOr<std::vector<SourceFields>> drawn = SourcesOf(word, asset);
    if (!drawn.ok()) return drawn.status();
    if (!drawn->empty()) transfers.back().debit_account = {};
    transfers.back().sources = sources.emplace_back(*std::move(drawn));
    if (arguments.Given("timeout")) transfers.back().pending = true;
    if (absl::Status expiry = AddExpiry(arguments, &transfers.back()); !expiry.ok()) return expiry;
  }
  const absl::StatusOr<std::string> id = FindId(arguments, client, words.front().FirstDebit());
  if (!id.ok()) return id.status();
  std::string body;
  if (verb == "hold") {
    AppendHeldTransactionJson(&body, *id, transfers, transfers.front().timeout_seconds);
  } else {
    AppendTransactionJson(&body, *id, transfers);
  }
  if (absl::Status rules = AddRulesOfLegs(words, &body); !rules.ok()) return rules;
  const auto names = [&](const char* flag) -> std::vector<std::string> {
    return absl::StrSplit(arguments.Get(flag), ',', absl::SkipEmpty());
  };
  if (arguments.Given("customer-pays"))
    AddCustomerJson(&body, {names("customer-pays"), names("customer-receives")});
  const std::string& asset = assets.begin()->second;
  const bool one_asset = std::ranges::all_of(assets, [&](const auto& of) { return of.second == asset; });
  return TransferWrite{PostTo(arguments, "/transactions", std::move(body)), *id, one_asset ? asset : ""};
}

absl::StatusOr<TransferWrite> WriteFollowUp(const Arguments& arguments, Client& client,
                                            const std::string& verb, const std::string& of) {
  const absl::StatusOr<std::string> metadata = MetadataToWrite(arguments);
  if (!metadata.ok()) return metadata.status();
  TransferWrite write{
      .request = {}, .id = arguments.Get("id"), .follows = of, .is_refund = verb == "reverse"};
  const bool has_amounts = arguments.Given("amount") || arguments.Given("expected-amount");
  if (has_amounts || verb == "adjust" || arguments.Given("rest") || arguments.Given("pending")) {
    absl::StatusOr<boost::json::object> original = Read(arguments, client, "transfers", of);
    if (absl::IsPermissionDenied(original.status()) && (arguments.Given("asset") || !has_amounts))
      original = boost::json::object();
    if (!original.ok()) return WithoutAsset(original.status());
    const absl::StatusOr<std::string> asset = CheckedAsset(arguments, JsonText(*original, "asset"));
    if (!asset.ok()) return asset.status();
    write.asset = *asset;
    // Without an id the same again would be another part.
    const absl::StatusOr<std::string> made = FindId(arguments, client, JsonText(*original, "debit_account"));
    if (!made.ok()) return made.status();
    write.id = *made;
  }
  absl::StatusOr<FollowUpFields> follow_up = FollowUpOfFlags(arguments, write.asset);
  if (!follow_up.ok()) return follow_up.status();
  follow_up->id = write.id;
  std::string body;
  AppendFollowUpJson(&body, *follow_up);
  write.request = PostTo(arguments, absl::StrCat("/transfers/", UrlEncode(of), "/", verb),
                         WithMetadata(std::move(body), *metadata));
  return write;
}

absl::StatusOr<TransferWrite> WriteTransactionFollowUp(const Arguments& arguments, Client& client,
                                                       const std::string& verb, const std::string& of,
                                                       const std::vector<std::string>& parts) {
  const absl::StatusOr<std::string> metadata = MetadataToWrite(arguments);
  if (!metadata.ok()) return metadata.status();
  TransferWrite write{
      .request = {}, .id = arguments.Get("id"), .follows = of, .is_refund = verb == "reverse"};
  absl::StatusOr<boost::json::object> original = boost::json::object();
  std::string first_asset;
  // A full capture or a void needs no id of ours, and no read: the server recognises its retry.
  if (write.is_refund || verb == "adjust" || arguments.Given("amount") || arguments.Given("only") ||
      !parts.empty()) {
    original = Read(arguments, client, "transactions", of);
    if (!original.ok()) return original.status();
    const std::vector<boost::json::object> booked = JsonObjects(*original, "transfers");
    if (!booked.empty()) first_asset = JsonText(booked.front(), "asset");
    const absl::StatusOr<std::string> id =
        FindId(arguments, client, booked.empty() ? "" : JsonText(booked.back(), "debit_account"));
    if (!id.ok()) return id.status();
    write.id = *id;
  }
  const OrderLegs order(of, *original);
  write.asset = order.OnlyAsset();
  const absl::StatusOr<std::vector<LegAmount>> legs = order.Amounts(parts, arguments.Get("asset"));
  if (!legs.ok()) return legs.status();
  if (arguments.Given("asset") && parts.empty())
    return absl::InvalidArgumentError(
        "--asset needs TRANSFER=AMOUNT: --amount is in the asset of the first leg");
  absl::StatusOr<FollowUpFields> follow_up = FollowUpOfFlags(arguments, first_asset);
  if (!follow_up.ok()) return follow_up.status();
  if (absl::Status options = order.AddRefundOptions(arguments, &*follow_up); !options.ok()) return options;
  follow_up->id = write.id;
  follow_up->legs = *legs;
  follow_up->only_named = arguments.Given("only-named");
  follow_up->over_refund = arguments.Given("over-refund");
  std::string body;
  AppendFollowUpJson(&body, *follow_up);
  write.request = PostTo(arguments, absl::StrCat("/transactions/", UrlEncode(of), "/", verb),
                         WithMetadata(std::move(body), *metadata));
  return write;
}

}  // namespace paxledger
