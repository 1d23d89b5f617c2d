#pragma once

#include <boost/json.hpp>
#include <optional>
#include <string>
#include <vector>

#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "audit/proof/proof.h"
#include "audit/proof/signing.h"

/// Proofs as the HTTPS interface answers them and files keep them: read, joined with an older head, and checked without a network.
namespace paxledger {

/// A head with the public key that came with it.
struct KeptHead {
  boost::json::object head;
  std::string public_key;
};
/// The head of `shard` out of a proof or out of an answer of tree-heads; nullopt: it has none of that shard.
std::optional<KeptHead> FindHead(const boost::json::object& file, int64_t shard);

/// All Ed25519 public keys of a PEM text, which may hold those of several data centres.
/// Errors: kInvalidArgument  there is none, or one cannot be read
[[nodiscard]] absl::StatusOr<std::vector<audit::PublicKey>> ReadKeys(std::string_view pem);

/// That `report` is the one of `period`, as the HTTPS interface shows it, and that one of `trusted` has signed so; empty: the key that it names.
/// Errors: kInvalidArgument  the text says what does not fit
[[nodiscard]] absl::Status CheckPeriod(const boost::json::object& period, std::string_view report,
                                       std::vector<audit::PublicKey> trusted);

/// What a file proves.
struct Proven {
  audit::TransferProof proof;
  std::optional<audit::TreeHead> older;  // whose tree is the beginning of this one
};
/// `trusted`: one of them must have signed each head; empty: the keys that the file itself names.
/// Errors: kInvalidArgument  it proves nothing; the text says why
[[nodiscard]] absl::StatusOr<Proven> CheckProofFile(const boost::json::object& file,
                                                    const std::vector<audit::PublicKey>& trusted);

/// Errors: kInvalidArgument  it is not signed by one of `trusted`, as above
[[nodiscard]] absl::StatusOr<audit::TreeHead> CheckHead(const KeptHead& kept,
                                                        const std::vector<audit::PublicKey>& trusted);
/// The restore that says why a transfer that was proven once is not in the books of `now`; nullopt: none does.
std::optional<audit::RestoreRecord> CutOf(const audit::TransferProof& proof, const audit::TreeHead& now);
/// "lay behind the cut of ...", for people.
std::string BehindText(const audit::RestoreRecord& cut);

}  // namespace paxledger
