#include <string>
#include <utility>
#include <vector>

#include "absl/strings/str_cat.h"
#include "absl/strings/str_join.h"
#include "base/text/decimal.h"
#include "ops/ledgerctl/audit/proof_file.h"
#include "ops/ledgerctl/cli/commands.h"
#include "ops/ledgerctl/cli/json_read.h"
#include "ops/ledgerctl/cli/read_file.h"
#include "ops/ledgerctl/cli/terminal.h"

namespace paxledger {
namespace {

constexpr std::string_view kName = "ledgerctl audit proof";
constexpr char kHelp[] = R"(Get and verify proofs that transfers are in the ledger.

Usage: ledgerctl audit proof COMMAND [flags]

Also accepted: `ledgerctl proof`. See docs/guides/proofs.md.
)";
constexpr char kExitCodes[] = R"(
Exit codes:
  0  success
  1  the request was rejected, the item was not found, or a file could not be read
  2  the command line is wrong
  3  a restore left the transfer out
  4  no node could process the request
  5  verification FAILED
)";

std::vector<Flag> ProofFlags() {
  return WithConnectionFlags(
      {{"since", "FILE", "", "an older proof, or the output of `audit proof heads`"},
       {"key", "FILE", "", "the data centres' public keys (PEM); without it, the signer is not checked"}});
}

absl::StatusOr<boost::json::object> ReadJsonFile(const std::string& path) {
  absl::StatusOr<std::string> text = ReadFile(path);
  if (!text.ok()) return text.status();
  absl::StatusOr<boost::json::object> object = ParseJsonObject(*text);
  if (!object.ok()) return absl::InvalidArgumentError(absl::StrCat(path, " does not contain a JSON object"));
  return object;
}

absl::StatusOr<boost::json::object> Ask(Client& client, std::string target) {
  ClientRequest request;
  request.target = std::move(target);
  return ReadObject(client.Call(std::move(request)));
}

/// Adds to `proof` that its tree begins with that of the head in the file at `path`.
absl::Status AddOlder(Client& client, const std::string& path, boost::json::object* proof) {
  absl::StatusOr<boost::json::object> file = ReadJsonFile(path);
  if (!file.ok()) return file.status();
  const int64_t shard = JsonInteger(JsonObject(*proof, "head"), "shard");
  std::optional<KeptHead> older = FindHead(*file, shard);
  if (!older.has_value())
    return absl::InvalidArgumentError(absl::StrCat(path, " has no tree head for shard ", shard,
                                                   ", which holds the transfer. Use saved output of "
                                                   "`ledgerctl audit proof heads`, which covers all shards"));
  const int64_t from = JsonInteger(older->head, "tree_size");
  if (from == 0)
    return absl::InvalidArgumentError(
        absl::StrCat(path, ": the shard had no transfers yet when this file was written"));
  const boost::json::object& head = JsonObject(*proof, "head");
  const int64_t to = JsonInteger(head, "tree_size");
  absl::StatusOr<boost::json::object> grown = boost::json::object();
  // After a restore the tree may be the smaller one: no path leads there, and its record says why.
  if (from <= to || JsonArray(head, "restores").empty())
    grown = Ask(client,
                absl::StrCat("/v1/audit/tree-heads/consistency?shard=", shard, "&from=", from, "&to=", to));
  if (!grown.ok()) return grown.status();
  boost::json::object& member = (*proof)["older"].emplace_object();
  member["head"] = std::move(older->head);
  member["public_key"] = older->public_key;
  member["path"] = JsonArray(*grown, "path");
  return absl::OkStatus();
}

ExitCode Get(const Arguments& arguments) {
  const std::vector<std::string>& given = arguments.positional();
  absl::StatusOr<std::unique_ptr<Client>> client = Connect(arguments, 1);
  if (!client.ok()) return ReportUsage(kName, client.status());
  absl::StatusOr<boost::json::object> answer =
      Ask(**client, given[0] == "heads" ? "/v1/audit/tree-heads"
                                        : absl::StrCat("/v1/audit/proofs/transfers/", UrlEncode(given[1]),
                                                       "/", UrlEncode(given[2])));
  if (!answer.ok()) return ReportFailure(kName, answer.status());
  if (arguments.Given("since")) {
    absl::Status added = AddOlder(**client, arguments.Get("since"), &*answer);
    if (!added.ok()) return ReportFailure(kName, added);
  }
  WriteJson(ExactJsonText(*answer));
  return ExitCode::kOk;
}

void Print(const Proven& proven) {
  const audit::ProvenTransfer& transfer = proven.proof.transfer;
  const audit::TreeHead& head = proven.proof.head;
  const absl::StatusOr<uint32_t> scale = AssetScale(transfer.asset);
  Say("transfer %d of %s/%s: %s %s from %s/%s to %s/%s\n", transfer.number, transfer.ledger,
      transfer.transaction_id, FormatDecimal(transfer.amount, scale.ok() ? *scale : 0), transfer.asset,
      transfer.debit_ledger, transfer.debit_account, transfer.credit_ledger, transfer.credit_account);
  Say("is at index %s of the %s transfers that %s signed for shard %d at %s\n",
      absl::StrCat(proven.proof.leaf_index), absl::StrCat(head.tree.size), head.data_centre, head.shard,
      head.time);
  if (!proven.older.has_value()) return;
  Say("the first %s of them are unchanged since %s signed them at %s\n",
      absl::StrCat(proven.older->tree.size), proven.older->data_centre, proven.older->time);
}

absl::StatusOr<std::vector<audit::PublicKey>> TrustedKeys(const Arguments& arguments) {
  if (!arguments.Given("key")) return std::vector<audit::PublicKey>();
  absl::StatusOr<std::string> pem = ReadFile(arguments.Get("key"));
  if (!pem.ok()) return pem.status();
  return ReadKeys(*pem);
}

/// Prints the end of a check: `lines` for people, or with --json one object.
ExitCode Conclude(const Arguments& arguments, ExitCode code, const std::vector<std::string>& lines) {
  if (arguments.Given("json")) {
    WriteJson(ExactJsonText(boost::json::object{{"proven", code == ExitCode::kOk},
                                                {"key_checked", arguments.Given("key")},
                                                {"detail", absl::StrJoin(lines, "; ")}}));
  } else {
    for (const std::string& line : lines) Say("%s\n", line);
  }
  return code;
}

ExitCode NotProven(const Arguments& arguments, const absl::Status& why) {
  return Conclude(arguments, ExitCode::kDifference, {absl::StrCat("NOT proven: ", why.message())});
}

/// The proof of the same transfer as the books are now; nullopt: they have none of its id.
absl::StatusOr<std::optional<boost::json::object>> AskAgain(Client& client,
                                                            const audit::ProvenTransfer& transfer) {
  // A leaf does not say whether its transaction had more transfers.
  std::vector<std::string> ids = {absl::StrCat(transfer.transaction_id, "~", transfer.number)};
  if (transfer.number == 0) ids.push_back(transfer.transaction_id);
  for (const std::string& id : ids) {
    const ClientAnswer answer =
        client.Call({.target = absl::StrCat("/v1/audit/proofs/transfers/", UrlEncode(transfer.ledger), "/",
                                            UrlEncode(id))});
    if (answer.http_status == 404) continue;
    absl::StatusOr<boost::json::object> proof = ReadObject(answer);
    if (!proof.ok()) return proof.status();
    return std::optional<boost::json::object>(*std::move(proof));
  }
  return std::optional<boost::json::object>();
}

/// Says what became of a transfer that was proven once.
ExitCode Recheck(const Arguments& arguments, const audit::TransferProof& old,
                 const std::vector<audit::PublicKey>& trusted) {
  if (trusted.empty() && !arguments.Given("json"))
    Say("the signer was not checked: compare the key in the file with the data centre's public key, or give "
        "--key\n");
  absl::StatusOr<std::unique_ptr<Client>> client = Connect(arguments, 1);
  if (!client.ok()) return ReportUsage(kName, client.status());
  const absl::StatusOr<boost::json::object> heads =
      Ask(**client, absl::StrCat("/v1/audit/tree-heads?shard=", old.head.shard));
  if (!heads.ok()) return ReportFailure(kName, heads.status());
  const absl::StatusOr<audit::TreeHead> head =
      CheckHead(FindHead(*heads, old.head.shard).value_or(KeptHead{}), trusted);
  if (!head.ok()) return NotProven(arguments, head.status());
  if (head->cluster_id != old.head.cluster_id)
    return NotProven(arguments, absl::InvalidArgumentError("the proof comes from a different cluster"));
  const absl::StatusOr<std::optional<boost::json::object>> again = AskAgain(**client, old.transfer);
  if (!again.ok()) return ReportFailure(kName, again.status());
  bool posted_again = false;
  if (again->has_value()) {
    const absl::StatusOr<Proven> now = CheckProofFile(**again, trusted);
    if (!now.ok()) return NotProven(arguments, now.status());
    audit::ProvenTransfer transfer = now->proof.transfer;
    const bool same_time =
        std::exchange(transfer.committed_at_us, old.transfer.committed_at_us) == old.transfer.committed_at_us;
    posted_again = audit::LeafBytes(transfer) == audit::LeafBytes(old.transfer);
    if (posted_again && same_time) {
      return Conclude(arguments, ExitCode::kOk,
                      {absl::StrCat("the transfer is still in the ledger, as signed by ",
                                    now->proof.head.data_centre, " at ", now->proof.head.time)});
    }
  }
  const std::optional<audit::RestoreRecord> cut = CutOf(old, *head);
  if (!cut.has_value())
    return NotProven(
        arguments,
        absl::InvalidArgumentError(
            "the transfer is missing from the ledger or has changed, and no restore explains this"));
  const std::string behind = "the transfer " + BehindText(*cut);
  if (posted_again)
    return Conclude(arguments, ExitCode::kOk,
                    {behind, "it has since been booked again, and is in the ledger"});
  return Conclude(
      arguments, ExitCode::kUnfinished,
      {behind,
       again->has_value()
           ? "its id has since been booked with DIFFERENT content: check that transfer before you pay again"
           : "it is NOT in the ledger: send it again with the same id"});
}

ExitCode Verify(const Arguments& arguments) {
  absl::StatusOr<boost::json::object> file = ReadJsonFile(arguments.positional()[1]);
  if (!file.ok()) return ReportFailure(kName, file.status());
  const absl::StatusOr<std::vector<audit::PublicKey>> keys = TrustedKeys(arguments);
  if (!keys.ok()) return ReportFailure(kName, keys.status());
  const std::vector<audit::PublicKey>& trusted = *keys;
  absl::StatusOr<Proven> proven = CheckProofFile(*file, trusted);
  if (!proven.ok()) return NotProven(arguments, proven.status());
  if (!arguments.Given("json")) Print(*proven);
  if (arguments.positional()[0] == "recheck") return Recheck(arguments, proven->proof, trusted);
  return Conclude(
      arguments, ExitCode::kOk,
      {trusted.empty()
           ? "proven, if the key in the file is the data centre's public key: compare them, or give --key"
           : "proven"});
}

}  // namespace

CliCommand AuditProofCommand() {
  return {kName,
          kHelp,
          ProofFlags(),
          kExitCodes,
          {
              {"get LEDGER TRANSFER", "since", Get},
              {"heads", "", Get},
              {"verify FILE", "key", Verify},
              {"recheck FILE", "key", Verify},
          }};
}

}  // namespace paxledger
