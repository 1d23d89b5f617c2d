#include "audit/proof/proof.h"

#include "absl/strings/str_cat.h"

namespace paxledger::audit {

std::string LeafBytes(const ProvenTransfer& transfer) {
  std::string bytes;
  ByteWriter out(&bytes);
  out.U8(1);
  out.Bytes(transfer.ledger);
  out.Bytes(transfer.transaction_id);
  out.U32(transfer.number);
  out.Bytes(transfer.debit_ledger);
  out.Bytes(transfer.debit_account);
  out.Bytes(transfer.credit_ledger);
  out.Bytes(transfer.credit_account);
  out.Bytes(transfer.asset);
  out.U128(transfer.amount);
  out.I64(transfer.committed_at_us);
  out.Raw(transfer.transaction_digest.view());
  return bytes;
}

std::string SignedText(const TreeHead& head) {
  return absl::StrCat("paxledger tree head 1\ncluster_id ", head.cluster_id, "\ndata_centre ",
                      head.data_centre, "\nshard ", head.shard, "\ntree_size ", head.tree.size, "\nroot ",
                      head.tree.root.hex(), "\nlog_index ", head.log_index, "\ntime ", head.time, "\n");
}

std::string SignedText(const TreeHead& head, const RestoreRecord& restore) {
  return absl::StrCat("paxledger restore 1\ncluster_id ", head.cluster_id, "\ndata_centre ", head.data_centre,
                      "\nshard ", head.shard, "\ngeneration ", restore.generation, "\nlog_index ",
                      restore.log_index, "\ncomplete_until ", restore.complete_until, "\n");
}

std::vector<RestoreRecord> CutsBetween(const TreeHead& older, const TreeHead& newer) {
  std::vector<RestoreRecord> cuts;
  if (older.cluster_id != newer.cluster_id || older.shard != newer.shard) return cuts;
  // A restore that the older head knew of excuses nothing that it vouched for.
  const uint32_t known = older.restores.empty() ? 0 : older.restores.back().generation;
  for (const RestoreRecord& restore : newer.restores) {
    if (restore.generation > known && restore.log_index < older.log_index) cuts.push_back(restore);
  }
  return cuts;
}

absl::Status CheckInclusion(const TransferProof& proof) {
  const Digest leaf = merkle::LeafHash(LeafBytes(proof.transfer));
  const std::optional<Digest> root =
      merkle::RootOfInclusion(leaf, proof.leaf_index, proof.head.tree.size, proof.path);
  if (!root.has_value())
    return absl::InvalidArgumentError(absl::StrCat("a path of ", proof.path.size(),
                                                   " hashes is not valid for leaf ", proof.leaf_index,
                                                   " in a tree of size ", proof.head.tree.size));
  if (*root != proof.head.tree.root)
    return absl::InvalidArgumentError(absl::StrCat("the transfer and its path lead to the root ", root->hex(),
                                                   ", but the tree head has the root ",
                                                   proof.head.tree.root.hex()));
  return absl::OkStatus();
}

absl::Status CheckConsistency(const TreeHead& older, const TreeHead& newer, const merkle::Path& path) {
  if (older.cluster_id != newer.cluster_id || older.shard != newer.shard)
    return absl::InvalidArgumentError("the two tree heads belong to different clusters or shards");
  if (!merkle::IsConsistent(older.tree, newer.tree, path))
    return absl::InvalidArgumentError(absl::StrCat("the proof does not show that the ", older.tree.size,
                                                   " transfers of the older tree head are the first of the ",
                                                   newer.tree.size, " transfers of the newer one"));
  return absl::OkStatus();
}

}  // namespace paxledger::audit
