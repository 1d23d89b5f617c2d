#pragma once

#include <atomic>
#include <cstdint>
#include <deque>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "absl/status/status.h"
#include "services/auth/access_list.h"
#include "services/auth/auth.h"
#include "services/auth/principal.h"

namespace paxledger {

struct ClientCertificate;

/// When a proof of a key of the cluster was last shown to this node.
struct ProofUse {
  std::string key;
  uint32_t number = 0;
  std::atomic<int64_t> hour_us = 0;        // its beginning, by the wall clock; 0: never
  std::atomic<int64_t> noted_hour_us = 0;  // what the cluster has been told of it
  bool is_queued = false;                  // guarded by the keyring's mutex
};

/// All that a node knows of who may call, behind `Authenticator`. What comes from the cluster counts only while it is confirmed, and so do
/// JWTs, which the cluster may refuse; the keys of the file always do.
/// Threads: any; the setters before the first request.
class Keyring : public std::enable_shared_from_this<Keyring> {
 public:
  Keyring();

  void set_tokens(TokenVerifier* tokens) { tokens_ = tokens; }
  void set_door_key(const DoorKey* key);
  void set_clock(Clock* clock) { clock_ = clock; }
  Clock* clock() const { return clock_; }
  /// From now on, any unknown secret may be a key of the cluster that this node has not read yet.
  void FollowCluster() { follows_cluster_ = true; }

  /// Errors: see Authenticator::Create
  absl::Status ReplaceFileKeys(const std::vector<ApiKey>& keys);
  /// Unless it has one that is as complete.
  void Install(std::shared_ptr<const AccessList> list);
  /// Null: it has none yet.
  std::shared_ptr<const AccessList> list() const;
  /// The list lacked nothing at that moment of the monotonic clock.
  void Confirm(int64_t asked_at_us);
  void WithdrawConfirmation() { confirmed_until_us_ = INT64_MIN; }
  /// While the cluster is closed, only the keys of the file and their short tokens count. Call it before the first `Confirm`.
  void Close() { is_closed_ = true; }
  void Open() { is_closed_ = false; }

  /// `clock`: null where nothing ends.
  Identity OfBearer(std::string_view token, const ClientCertificate* certificate, Clock* clock) const;
  Identity OfCertificate(const ClientCertificate& certificate, Clock* clock) const;
  /// See Permit::Recheck.
  Identity Recheck(const std::shared_ptr<const Principal>& principal) const;
  /// See Authenticator::Recall. Null: it has ended.
  std::shared_ptr<const Principal> Recall(const Principal& reference) const;

  /// For whom a caller was found to be, with an end and perhaps fewer rights. nullopt: there is no signing secret.
  std::optional<std::string> MakeShortToken(const Principal& bearer) const;

  bool KnowsIssuer(std::string_view iss) const;
  bool FileHas(std::string_view name) const;
  bool FileHas(const Digest& secret) const;
  bool ClusterHas(const Digest& proof) const;
  /// Of the keys of both kinds that have an end which is still to come.
  struct Ends {
    int64_t next_us = 0;  // 0: there is none
    int64_t soon = 0;     // how many end by `soon_us`
  };
  Ends FindEnds(int64_t now_us, int64_t soon_us) const;
  /// One of which the cluster has not been told, or null.
  std::shared_ptr<ProofUse> NextUnnotedUse();

 private:
  struct Entry;
  struct Table;
  struct Known;

  std::shared_ptr<const Known> known() const;
  void AddKey(const KeyRecord& key, const Table& old, Table* table);
  /// Why a credential that is not of the file does not count at the moment; nullopt: it does.
  std::optional<Identity> Withheld(const std::shared_ptr<const Principal>& principal, Clock* clock) const;
  Identity Judge(const Entry& entry, Clock* clock) const;
  Identity JudgeIssued(std::shared_ptr<const Principal> principal, const Known& known, Clock* clock) const;
  Identity Unknown(Clock* clock) const;
  Identity OfJwt(std::string_view token, const ClientCertificate* certificate, Clock* clock) const;
  Identity OfShortToken(std::string_view token, Clock* clock) const;
  /// With all that its issuer gives; null: that is gone.
  std::shared_ptr<Principal> Issued(IssuedTo to) const;
  std::string Seal(std::string_view payload, const Digest& secret) const;

  TokenVerifier* tokens_ = nullptr;
  Clock* clock_ = nullptr;
  std::string sealing_key_;  // empty: there is no signing secret
  std::atomic<bool> follows_cluster_ = false;
  std::atomic<bool> is_closed_ = false;
  std::atomic<int64_t> confirmed_until_us_ = INT64_MIN;
  std::mutex changing_;  // taken first, so that no request waits while a table is made
  mutable std::mutex mutex_;
  std::shared_ptr<const Known> known_;                     // guarded by `mutex_`
  mutable std::deque<std::shared_ptr<ProofUse>> unnoted_;  // likewise
};

}  // namespace paxledger
