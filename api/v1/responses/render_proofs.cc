#include "api/v1/responses/render.h"

namespace paxledger {

namespace {

void AppendRestore(const audit::RestoreRecord& restore, std::string* out) {
  JsonFields(out)
      .Number("generation", restore.generation)
      .Number("log_index", restore.log_index)
      .Text("complete_until", restore.complete_until)
      .TextOrNull("signature", ToHex(restore.signature));
}

void AppendHead(const audit::TreeHead& head, std::string* out) {
  JsonFields to(out);
  to.Text("cluster_id", head.cluster_id)
      .TextOrNull("data_centre", head.data_centre)
      .Number("shard", head.shard)
      .Number("tree_size", head.tree.size)
      .Text("root", head.tree.root.hex())
      .Number("log_index", head.log_index)
      .Text("time", head.time)
      .TextOrNull("signature", ToHex(head.signature));
  if (!head.restores.empty()) to.List("restores", head.restores, AppendRestore);
}

void AddPath(JsonFields& to, const merkle::Path& path) {
  to.List("path", path, [](const Digest& digest, std::string* out) { AppendJsonString(out, digest.hex()); });
}

void AppendTransfer(std::string* out, const audit::ProvenTransfer& transfer) {
  JsonFields to(out);
  to.Text("ledger", transfer.ledger).TextOrNull("transaction_id", transfer.transaction_id);
  to.Number("number", transfer.number);
  to.TextOrNull("debit_ledger", transfer.debit_ledger).TextOrNull("debit_account", transfer.debit_account);
  to.TextOrNull("credit_ledger", transfer.credit_ledger);
  to.TextOrNull("credit_account", transfer.credit_account).TextOrNull("asset", transfer.asset);
  to.Amount("amount", transfer.amount);
  AddTime(to, "committed_at", transfer.committed_at_us);
  to.Text("transaction_digest", transfer.transaction_digest.hex());
}

/// The last member of each answer.
void AddKey(JsonFields& to, const audit::PublicKey* key) {
  to.TextOrNull("public_key", key == nullptr ? std::string_view() : std::string_view(key->pem()));
}

}  // namespace

HttpResponse RenderTreeHeads(const std::vector<audit::TreeHead>& heads, const audit::PublicKey* key) {
  HttpResponse response;
  AddKey(JsonFields(&response.body).List("data", heads, AppendHead), key);
  return response;
}

HttpResponse RenderTransferProof(const audit::TransferProof& proof, const audit::PublicKey* key) {
  HttpResponse response;
  {
    JsonFields to(&response.body);
    AppendTransfer(to.Value("transfer"), proof.transfer);
    AddPath(to.Number("leaf_index", proof.leaf_index), proof.path);
    AppendHead(proof.head, to.Value("head"));
    AddKey(to, key);
  }
  return response;
}

HttpResponse RenderConsistency(uint64_t from, uint64_t to, const merkle::Path& path,
                               const audit::TreeHead& head, const audit::PublicKey* key) {
  HttpResponse response;
  {
    JsonFields fields(&response.body);
    AddPath(fields.Number("shard", head.shard).Number("from", from).Number("to", to), path);
    AppendHead(head, fields.Value("head"));
    AddKey(fields, key);
  }
  return response;
}

}  // namespace paxledger
