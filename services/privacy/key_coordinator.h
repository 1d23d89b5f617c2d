#pragma once

#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "base/async/task.h"
#include "base/clock.h"
#include "services/privacy/vault.h"
#include "services/runtime/handover.h"
#include "services/runtime/peer_call.h"
#include "txn/context/ledger_service.h"

namespace paxledger {

/// Books that no client can name. An account of the first says which key a subject has; of the second that it is to be destroyed, or was.
inline constexpr std::string_view kBookOfSubjects = "!subjects";
inline constexpr std::string_view kBookOfForgotten = "!forgotten!0000";

/// What is known of one subject.
struct Subject {
  SubjectId id{};
  bool forgotten = false;
  std::string key_id{};           // of the key that is wanted; empty: the journal has none
  std::vector<SecretKey> keys{};  // that were found

  /// nullptr: it is not among them.
  const SecretKey* key() const;
};

/// The keys of subjects in the whole cluster, as one request or one round of repair deals with them (corrections.md rules 15 and 16).
/// Owns:    nothing. It must outlive its tasks, as must the subjects, which are ascending by id.
/// Threads: that of the queue.
/// Errors:  kCancelled  the server stops; else kUnavailable, or what the service says. All may be tried again.
class KeyCoordinator {
 public:
  KeyCoordinator(LedgerService& service, Vault& vault, Clock& clock, std::shared_ptr<HandoverQueue> queue,
                 Deadline deadline)
      : service_(service), vault_(vault), clock_(clock), queue_(std::move(queue)), deadline_(deadline) {}

  /// What strong reads of the journal say, and the store of this node.
  Task<absl::Status> LookUp(std::span<Subject> subjects);
  /// Gives a key to those that have none and are not forgotten; another API server's may win.
  Task<absl::Status> Provide(std::span<Subject> subjects);
  /// Asks the other nodes for what is missing. Then each has its key, or no `key_id`, or is forgotten.
  Task<absl::Status> Fetch(std::span<Subject> subjects);

  /// Enters in the journal that the key is to be destroyed. `remark`: a JSON object.
  Task<absl::Status> Forget(SubjectId subject, std::string remark);
  /// Of one that is forgotten: has all nodes destroy its keys. The names of those that have not said so.
  Task<absl::StatusOr<std::vector<std::string>>> Destroy(SubjectId subject);

  /// One round: takes over what the other nodes have, and compares a page of the journal's destructions with the tombstones here.
  /// `after`: where that page begins; it is moved on.
  Task<absl::Status> Repair(std::optional<SubjectId>* after);

 private:
  using Said = PeerReplies<KeyAnswer>;

  Task<absl::Status> LookUpSome(std::span<Subject> subjects);
  Task<absl::Status> ProvideSome(std::span<Subject*> subjects);
  Task<absl::Status> Spread(KeyEntries entries);
  Task<absl::Status> Keep(KeyEntries entries);
  Task<absl::StatusOr<std::vector<Said>>> Ask(std::vector<KeyQuestion> questions,
                                              std::optional<ReplicaId> only);
  Task<absl::StatusOr<std::vector<OpenAccountResult>>> Enter(std::vector<OpenAccountRequest> rows);
  Task<absl::Status> FollowJournal(std::optional<SubjectId>* after);
  Task<absl::Status> Pull(ReplicaId node, std::vector<Bucket> buckets);
  bool InMostDataCentres(const Said& said) const;

  LedgerService& service_;
  Vault& vault_;
  Clock& clock_;
  const std::shared_ptr<HandoverQueue> queue_;
  const Deadline deadline_;
};

}  // namespace paxledger
