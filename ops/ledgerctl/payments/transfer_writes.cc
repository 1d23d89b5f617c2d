#include "ops/ledgerctl/payments/transfer_writes.h"

#include <algorithm>
#include <chrono>
#include <map>
#include <optional>
#include <random>
#include <set>
#include <utility>

#include "absl/strings/str_cat.h"
#include "base/bytes.h"
#include "base/text/decimal.h"
#include "clients/cpp/src/requests.h"
#include "ops/ledgerctl/cli/account_asset.h"
#include "ops/ledgerctl/cli/connection.h"
#include "ops/ledgerctl/cli/consistency.h"
#include "ops/ledgerctl/cli/json_read.h"
#include "ops/ledgerctl/cli/metadata_flag.h"
#include "ops/ledgerctl/cli/transfer_ids.h"
#include "ops/ledgerctl/cli/words/change_words.h"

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

/// The accounts of a DEBIT such as `promo=5.00+cash`, which they point into. Empty: it is one account.
absl::StatusOr<std::vector<SourceFields>> SourcesOf(std::string_view debit, const std::string& asset) {
  std::vector<SourceFields> sources;
  if (debit.find_first_of("+=") == std::string_view::npos) return sources;
  for (size_t begin = 0; begin <= debit.size();) {
    const std::string_view part = debit.substr(begin, debit.find('+', begin) - begin);
    begin += part.size() + 1;
    const size_t equals = part.find('=');
    SourceFields& source = sources.emplace_back(SourceFields{part.substr(0, equals)});
    if (equals == std::string_view::npos) continue;
    const absl::StatusOr<Amount> most = InMinorUnits(std::string(part.substr(equals + 1)), asset);
    if (!most.ok()) return most.status();
    source.max = *most;
  }
  return sources;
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
                           .pending = arguments.Given("pending")};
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
  if (arguments.positional()[0] == "adjust" && !amount.has_value() && !arguments.Given("timeout"))
    return absl::InvalidArgumentError("--amount or --timeout is needed");
  return follow_up;
}

/// Reads words of the form TRANSFER=AMOUNT. `assets`: those of the transfers of the transaction `of`.
absl::StatusOr<std::vector<LegAmount>> LegAmountsOf(const std::vector<std::string>& parts,
                                                    const std::string& of,
                                                    std::map<std::string, std::string> assets) {
  std::vector<LegAmount> legs;
  for (const std::string& part : parts) {
    const size_t equals = part.find('=');
    auto leg = assets.find(part.substr(0, equals));
    if (leg == assets.end()) leg = assets.find(absl::StrCat(of, "~", part.substr(0, equals)));
    // The only leg that an order began with has the id of the order.
    if (leg == assets.end() && part.starts_with("0=")) leg = assets.find(of);
    if (equals == std::string::npos || leg == assets.end())
      return absl::InvalidArgumentError(
          absl::StrCat("'", part, "' must be TRANSFER=AMOUNT, such as 0=10.50, for a transfer of ", of,
                       " that you have not already named"));
    const absl::StatusOr<Amount> amount = InMinorUnits(part.substr(equals + 1), leg->second);
    if (!amount.ok()) return amount.status();
    legs.push_back({leg->first, *amount});
    assets.erase(leg);
  }
  return legs;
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
  return TransferWrite{PostTo(arguments, "/transfers", std::move(body)), *id, *asset};
}

absl::StatusOr<TransferWrite> WriteTransaction(const Arguments& arguments, Client& client,
                                               const std::string& verb,
                                               const std::vector<std::string>& moves) {
  const absl::StatusOr<std::string> metadata = MetadataToWrite(arguments);
  if (!metadata.ok()) return metadata.status();
  std::vector<MoveWord> words;  // which the transfers point into
  for (const std::string& move : moves) {
    absl::StatusOr<MoveWord> word = ParseMove(move);
    if (!word.ok()) return word.status();
    words.push_back(*std::move(word));
  }
  std::map<std::string, std::string> assets;  // by debit account
  std::vector<TransferFields> transfers;
  std::vector<std::vector<SourceFields>> sources;  // of each transfer
  const auto first_debit = [](const MoveWord& word) {
    return word.debit_account.substr(0, word.debit_account.find_first_of("+="));
  };
  for (const MoveWord& word : words) {
    std::string& asset = assets[first_debit(word)];
    if (asset.empty()) {
      absl::StatusOr<std::string> found = FindAsset(arguments, client, first_debit(word));
      // An earlier leg may open the account.
      const auto funding =
          std::ranges::find(transfers, std::string_view(first_debit(word)), &TransferFields::credit_account);
      if (absl::IsNotFound(found.status()) && funding != transfers.end()) found = std::string(funding->asset);
      if (!found.ok()) return found.status();
      asset = *std::move(found);
    }
    const absl::StatusOr<Amount> amount = InMinorUnits(word.amount, asset);
    if (!amount.ok()) return amount.status();
    transfers.push_back(WithNotes(arguments, {.debit_account = word.debit_account,
                                              .credit_account = word.credit_account,
                                              .amount = *amount,
                                              .asset = asset,
                                              .metadata = *metadata}));
    absl::StatusOr<std::vector<SourceFields>> drawn = SourcesOf(word.debit_account, asset);
    if (!drawn.ok()) return drawn.status();
    if (!drawn->empty()) transfers.back().debit_account = {};
    transfers.back().sources = sources.emplace_back(*std::move(drawn));
    if (arguments.Given("timeout")) transfers.back().pending = true;
    if (absl::Status expiry = AddExpiry(arguments, &transfers.back()); !expiry.ok()) return expiry;
  }
  const absl::StatusOr<std::string> id = FindId(arguments, client, first_debit(words.front()));
  if (!id.ok()) return id.status();
  std::string body;
  if (verb == "hold") {
    AppendHeldTransactionJson(&body, *id, transfers, transfers.front().timeout_seconds);
  } else {
    AppendTransactionJson(&body, *id, transfers);
  }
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
  std::map<std::string, std::string> assets;  // by transfer
  std::string first_asset;
  // A full capture or a void needs no id of ours, and no read: the server recognises its retry.
  if (write.is_refund || verb == "adjust" || arguments.Given("amount") || !parts.empty()) {
    const absl::StatusOr<boost::json::object> original = Read(arguments, client, "transactions", of);
    if (!original.ok()) return original.status();
    std::set<std::string> all_assets;
    std::string debit;
    for (const boost::json::object& transfer : JsonObjects(*original, "transfers")) {
      if (assets.empty()) first_asset = JsonText(transfer, "asset");
      all_assets.insert(assets[JsonText(transfer, "id")] = JsonText(transfer, "asset"));
      debit = JsonText(transfer, "debit_account");
    }
    if (all_assets.size() == 1) write.asset = first_asset;
    const absl::StatusOr<std::string> id = FindId(arguments, client, debit);
    if (!id.ok()) return id.status();
    write.id = *id;
  }
  const absl::StatusOr<std::vector<LegAmount>> legs = LegAmountsOf(parts, of, std::move(assets));
  if (!legs.ok()) return legs.status();
  absl::StatusOr<FollowUpFields> follow_up = FollowUpOfFlags(arguments, first_asset);
  if (!follow_up.ok()) return follow_up.status();
  follow_up->id = write.id;
  follow_up->legs = *legs;
  follow_up->only_named = arguments.Given("only-named");
  std::string body;
  AppendFollowUpJson(&body, *follow_up);
  write.request = PostTo(arguments, absl::StrCat("/transactions/", UrlEncode(of), "/", verb),
                         WithMetadata(std::move(body), *metadata));
  return write;
}

}  // namespace paxledger
