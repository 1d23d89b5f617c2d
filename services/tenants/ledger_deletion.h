#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <utility>

#include "absl/status/status.h"
#include "services/auth/access_store.h"
#include "services/jobs/upload_keys.h"
#include "services/ledgers/ledger_catalog.h"
#include "services/ledgers/status_store.h"
#include "services/runtime/books_origin.h"
#include "services/runtime/worker.h"
#include "services/webhooks/webhook_store.h"
#include "txn/shard/journal/pages.h"

/// What happens before and after a ledger gets the status `deleted` (ADR 0078).
namespace paxledger {

/// Errors: kFailedPrecondition  a hold or scheduled transfer is open, or the net position with other ledgers is not zero
Task<absl::Status> CheckNothingIsOpen(NodeClient& node, std::string ledger, Deadline deadline);

struct DeletionStores {
  StatusStore& statuses;
  AccessStore& keys;
  WebhookStore& webhooks;
};
/// Ends the webhooks of a deleted ledger, revokes the keys that cover only it, and records that in `stored`. Any node may repeat it.
Task<absl::Status> EndAccess(DeletionStores stores, StoredStatus* stored, Deadline deadline);

/// The subjects that have encrypted text in the ledger's commands on this page, whatever the outcome of those was.
/// Errors: those of `DecodedEntry`
absl::StatusOr<std::set<std::string>> FindSubjects(const JournalPage& page, std::string_view ledger);

/// Finishes deletions. When one can no longer be undone, it reads the ledger's journals, and destroys the keys of all subjects in them, and
/// of its uploaded statements.
/// One node does that, and stores its position. Another takes over if the position stops moving.
class LedgerEraser : public Worker {
 public:
  /// `jobs` runs the search for uploaded statements, which blocks.
  LedgerEraser(NodeClient& node, DeletionStores stores, LedgerCatalog& ledgers, KeyStoreAccess keys,
               audit::JobTable& jobs, const BooksOrigin& origin)
      : node_(node),
        stores_(stores),
        ledgers_(ledgers),
        keys_(std::move(keys)),
        jobs_(jobs),
        origin_(origin) {}

  Task<int64_t> RunOnce() override;

 private:
  struct Seen {
    uint64_t version = 0;
    int64_t since_us = 0;  // monotonic
  };

  bool MayErase(const StoredStatus& stored);
  Task<absl::Status> Erase(StoredStatus stored);
  Task<absl::Status> EraseInShard(StoredStatus* stored);
  Task<absl::Status> EraseUploads(std::string ledger);
  Task<absl::Status> DestroyKey(std::string ledger, SubjectId subject);
  /// Errors: kAborted  another node has taken over
  Task<absl::Status> Save(StoredStatus* stored);

  NodeClient& node_;
  const DeletionStores stores_;
  LedgerCatalog& ledgers_;
  const KeyStoreAccess keys_;
  audit::JobTable& jobs_;
  const BooksOrigin& origin_;
  std::map<std::string, Seen> seen_;  // by ledger
};

}  // namespace paxledger
