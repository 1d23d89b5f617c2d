#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "absl/status/status.h"
#include "base/bytes.h"
#include "base/digest.h"
#include "base/merkle.h"

/// Proofs of transfers, as a customer checks them: written after docs/proofs.md alone, and sharing no code with the ledger.
/// Threads: any; all of it is pure.
/// Units:   amounts in the minor units of their asset, times in microseconds since the Unix epoch.
/// Format:  docs/proofs.md
namespace paxledger::audit {

/// A committed transfer that was posted.
struct ProvenTransfer {
  std::string ledger;  // of the transaction
  std::string transaction_id;
  uint32_t number = 0;  // of the transfer in its transaction, from 0
  std::string debit_ledger;
  std::string debit_account;
  std::string credit_ledger;
  std::string credit_account;
  std::string asset;
  Uint128 amount = 0;
  int64_t committed_at_us = 0;
  Digest transaction_digest;
};

/// What a data centre says of a restore that the books went through.
struct RestoreRecord {
  uint32_t generation = 0;     // that began with it
  std::string complete_until;  // all that was confirmed until then was taken over; as in JSON
  uint64_t log_index = 0;      // of the last entry of the head's shard that was
  std::string signature;       // as of a head
};

/// What a data centre says of the tree of transfers of one shard.
struct TreeHead {
  std::string cluster_id;
  std::string data_centre;
  uint32_t shard = 0;
  merkle::Tree tree;
  uint64_t log_index = 0;
  std::string time;                       // of the shard's clock at that index, as in JSON
  std::string signature;                  // 64 bytes; empty: the data centre has no key
  std::vector<RestoreRecord> restores{};  // oldest first
};

/// That a transfer is in the tree of a head.
struct TransferProof {
  ProvenTransfer transfer;
  uint64_t leaf_index = 0;
  merkle::Path path;
  TreeHead head;
};

/// What the hash of a leaf is taken of.
std::string LeafBytes(const ProvenTransfer& transfer);
/// What a data centre signs of a head: PublicKey::Verifies(SignedText(head), head.signature).
std::string SignedText(const TreeHead& head);
/// Likewise of one of its records.
std::string SignedText(const TreeHead& head, const RestoreRecord& restore);
/// The restores between two heads of one tree that left out entries which `older` covers, oldest first.
std::vector<RestoreRecord> CutsBetween(const TreeHead& older, const TreeHead& newer);

/// The transfer is in the tree of the head. Whose head it is the signature says, which is not looked at here.
/// Errors: kInvalidArgument  that is not proven; the text says why
[[nodiscard]] absl::Status CheckInclusion(const TransferProof& proof);
/// The tree of `older` is the beginning of that of `newer`; both are of one shard.
/// Errors: kInvalidArgument  that is not proven; the text says why
[[nodiscard]] absl::Status CheckConsistency(const TreeHead& older, const TreeHead& newer,
                                            const merkle::Path& path);

}  // namespace paxledger::audit
