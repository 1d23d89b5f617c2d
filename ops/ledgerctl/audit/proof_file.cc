#include "ops/ledgerctl/audit/proof_file.h"

#include <algorithm>
#include <utility>

#include "absl/strings/ascii.h"
#include "absl/strings/str_cat.h"
#include "audit/proof/key_id.h"
#include "base/text/fields.h"
#include "base/text/hex.h"
#include "ops/ledgerctl/cli/json_read.h"

namespace paxledger {
namespace {

namespace json = boost::json;

/// Empty: not hexadecimal. What is missing or odd then proves nothing, so it needs no error of its own.
std::string HexBytes(const std::string& text) {
  for (char c : text) {
    if (!absl::ascii_isxdigit(static_cast<unsigned char>(c))) return "";
  }
  return text.size() % 2 == 0 ? FromHex(text) : "";
}

Digest ReadDigest(const json::object& object, std::string_view name) {
  return Digest::FromRaw(HexBytes(JsonText(object, name)));
}

merkle::Path ReadPath(const json::object& object) {
  merkle::Path path;
  for (const json::value& hash : JsonArray(object, "path")) {
    const json::string* text = hash.if_string();
    path.push_back(Digest::FromRaw(text == nullptr ? "" : HexBytes(std::string(text->data(), text->size()))));
  }
  return path;
}

audit::TreeHead ReadHead(const json::object& from) {
  audit::TreeHead head;
  head.cluster_id = JsonText(from, "cluster_id");
  head.data_centre = JsonText(from, "data_centre");
  head.shard = static_cast<uint32_t>(JsonInteger(from, "shard"));
  head.tree = {static_cast<uint64_t>(JsonInteger(from, "tree_size")), ReadDigest(from, "root")};
  head.log_index = static_cast<uint64_t>(JsonInteger(from, "log_index"));
  head.time = JsonText(from, "time");
  head.signature = HexBytes(JsonText(from, "signature"));
  for (const json::value& value : JsonArray(from, "restores")) {
    if (!value.is_object()) continue;
    const json::object& one = value.get_object();
    head.restores.push_back(
        {static_cast<uint32_t>(JsonInteger(one, "generation")), JsonText(one, "complete_until"),
         static_cast<uint64_t>(JsonInteger(one, "log_index")), HexBytes(JsonText(one, "signature"))});
  }
  return head;
}

audit::TransferProof ReadProof(const json::object& file) {
  const json::object& from = JsonObject(file, "transfer");
  audit::TransferProof proof;
  audit::ProvenTransfer& transfer = proof.transfer;
  transfer.ledger = JsonText(from, "ledger");
  transfer.transaction_id = JsonText(from, "transaction_id");
  transfer.number = static_cast<uint32_t>(JsonInteger(from, "number"));
  transfer.debit_ledger = JsonText(from, "debit_ledger");
  transfer.debit_account = JsonText(from, "debit_account");
  transfer.credit_ledger = JsonText(from, "credit_ledger");
  transfer.credit_account = JsonText(from, "credit_account");
  transfer.asset = JsonText(from, "asset");
  transfer.amount = JsonAmount(from, "amount");
  transfer.committed_at_us = ParseTime(JsonText(from, "committed_at")).value_or(0);
  transfer.transaction_digest = ReadDigest(from, "transaction_digest");
  proof.leaf_index = static_cast<uint64_t>(JsonInteger(file, "leaf_index"));
  proof.path = ReadPath(file);
  proof.head = ReadHead(JsonObject(file, "head"));
  return proof;
}

/// For a failed check: the id of the key that the file names, if it is not one of `trusted`.
std::string DescribeMissingKey(const std::vector<audit::PublicKey>& trusted, const std::string& named_pem) {
  const absl::StatusOr<audit::PublicKey> named = audit::PublicKey::FromPem(named_pem);
  if (!named.ok() || std::ranges::find(trusted, *named) != trusted.end()) return "";
  return absl::StrCat(": it names the key ", audit::KeyIdOf(*named),
                      ", which is not in your key file. If the key was rotated, ask the operator for the old "
                      "and new public keys");
}

/// `own_key`: what the file says the key is.
absl::Status CheckSignature(const audit::TreeHead& head, const std::vector<audit::PublicKey>& trusted,
                            const std::string& own_key) {
  if (head.signature.empty())
    return absl::InvalidArgumentError(absl::StrCat("the tree head of ", head.data_centre, " is not signed"));
  std::vector<audit::PublicKey> keys = trusted;
  if (keys.empty()) {
    absl::StatusOr<audit::PublicKey> named = audit::PublicKey::FromPem(own_key);
    if (!named.ok()) return named.status();
    keys.push_back(*std::move(named));
  }
  const std::string text = audit::SignedText(head);
  for (const audit::PublicKey& key : keys) {
    const auto is_signed = [&](const audit::RestoreRecord& restore) {
      return key.Verifies(audit::SignedText(head, restore), restore.signature);
    };
    if (key.Verifies(text, head.signature) &&
        std::all_of(head.restores.begin(), head.restores.end(), is_signed))
      return absl::OkStatus();
  }
  return absl::InvalidArgumentError(absl::StrCat("the signature on the tree head of ", head.data_centre,
                                                 " does not match the key",
                                                 DescribeMissingKey(keys, own_key)));
}

}  // namespace

std::optional<KeptHead> FindHead(const json::object& file, int64_t shard) {
  std::vector<const json::object*> heads = {&JsonObject(file, "head")};
  for (const json::value& head : JsonArray(file, "data")) {
    if (head.is_object()) heads.push_back(&head.get_object());
  }
  for (const json::object* head : heads) {
    if (!head->empty() && JsonInteger(*head, "shard") == shard)
      return KeptHead{*head, JsonText(file, "public_key")};
  }
  return std::nullopt;
}

absl::StatusOr<std::vector<audit::PublicKey>> ReadKeys(std::string_view pem) {
  constexpr std::string_view kEnd = "-----END PUBLIC KEY-----";
  std::vector<audit::PublicKey> keys;
  for (size_t end = pem.find(kEnd); end != std::string_view::npos; end = pem.find(kEnd)) {
    absl::StatusOr<audit::PublicKey> key = audit::PublicKey::FromPem(pem.substr(0, end + kEnd.size()));
    if (!key.ok()) return key.status();
    keys.push_back(*std::move(key));
    pem.remove_prefix(end + kEnd.size());
  }
  if (keys.empty()) return absl::InvalidArgumentError("the key file contains no public key in PEM format");
  return keys;
}

absl::Status CheckPeriod(const json::object& period, std::string_view report,
                         std::vector<audit::PublicKey> trusted) {
  const std::string hash = Sha256(report).hex();
  if (hash != JsonText(period, "report_sha256"))
    return absl::InvalidArgumentError(absl::StrCat(
        "the report's SHA-256 is ", hash, ", but the period records ", JsonText(period, "report_sha256")));
  const json::object& signature = JsonObject(period, "signature");
  if (signature.empty())
    return absl::InvalidArgumentError(
        "the report matches, but the period is not signed: get it from a data centre that has a signing key");
  const std::string text = JsonText(signature, "text");
  constexpr std::string_view kBegin = "paxledger period 1\ncluster ";
  const std::string end = absl::StrCat("\nledger ", JsonText(period, "ledger"), "\nthrough ",
                                       JsonText(period, "through"), "\nreport ", hash, "\n");
  if (!text.starts_with(kBegin) || !text.ends_with(end) ||
      text.find('\n', kBegin.size()) != text.size() - end.size())
    return absl::InvalidArgumentError("the signature is for a different report or period");
  if (trusted.empty()) {
    absl::StatusOr<audit::PublicKey> named = audit::PublicKey::FromPem(JsonText(signature, "public_key"));
    if (!named.ok()) return named.status();
    trusted.push_back(*std::move(named));
  }
  const std::string value = HexBytes(JsonText(signature, "value"));
  if (std::ranges::any_of(trusted, [&](const audit::PublicKey& key) { return key.Verifies(text, value); }))
    return absl::OkStatus();
  return absl::InvalidArgumentError(
      absl::StrCat("the signature of ", JsonText(signature, "data_centre"), " does not match the key",
                   DescribeMissingKey(trusted, JsonText(signature, "public_key"))));
}

absl::StatusOr<Proven> CheckProofFile(const json::object& file,
                                      const std::vector<audit::PublicKey>& trusted) {
  Proven proven{ReadProof(file), std::nullopt};
  absl::Status checked = CheckSignature(proven.proof.head, trusted, JsonText(file, "public_key"));
  if (checked.ok()) checked = audit::CheckInclusion(proven.proof);
  if (!checked.ok()) return checked;
  const json::object& older = JsonObject(file, "older");
  if (older.empty()) return proven;
  proven.older = ReadHead(JsonObject(older, "head"));
  checked = CheckSignature(*proven.older, trusted, JsonText(older, "public_key"));
  if (!checked.ok()) return checked;
  checked = audit::CheckConsistency(*proven.older, proven.proof.head, ReadPath(older));
  if (checked.ok()) return proven;
  const std::vector<audit::RestoreRecord> cuts = audit::CutsBetween(*proven.older, proven.proof.head);
  if (cuts.empty()) return checked;
  return absl::InvalidArgumentError(
      absl::StrCat("the transfer is in the ledger, but the older tree head ", BehindText(cuts.front())));
}

absl::StatusOr<audit::TreeHead> CheckHead(const KeptHead& kept,
                                          const std::vector<audit::PublicKey>& trusted) {
  audit::TreeHead head = ReadHead(kept.head);
  if (absl::Status checked = CheckSignature(head, trusted, kept.public_key); !checked.ok()) return checked;
  return head;
}

std::optional<audit::RestoreRecord> CutOf(const audit::TransferProof& proof, const audit::TreeHead& now) {
  for (const audit::RestoreRecord& cut : audit::CutsBetween(proof.head, now)) {
    if (ParseTime(cut.complete_until).value_or(INT64_MAX) < proof.transfer.committed_at_us) return cut;
  }
  return std::nullopt;
}

std::string BehindText(const audit::RestoreRecord& cut) {
  return absl::StrCat("came after the restore point of generation ", cut.generation,
                      ": the cluster was restored from a backup, with complete data up to ",
                      cut.complete_until);
}

}  // namespace paxledger
