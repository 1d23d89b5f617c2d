#include "services/tenants/ledger_deletion.h"

#include <algorithm>
#include <optional>
#include <utility>
#include <vector>

#include "absl/strings/str_cat.h"
#include "audit/jobs/kept_reconciliations.h"
#include "base/json/json_fields.h"
#include "base/log.h"
#include "ledger/formats/shard_names.h"
#include "services/privacy/key_coordinator.h"
#include "txn/shard/journal/decoded_entry.h"
#include "txn/shard/ledger_entry.h"

namespace paxledger {
namespace {

using Cleanup = LedgerStatus::Cleanup;

constexpr int64_t kEraserRoundUs = 1'000'000;
constexpr int64_t kSaveEveryUs = 10'000'000;
constexpr int64_t kTakeOverUs = 3 * kSaveEveryUs;
constexpr size_t kErasedPageEntries = 1000;

/// `what` names the kind of transfer in the error.
Task<absl::Status> CheckNoneOpen(NodeClient& node, std::string ledger, FollowUpStatus status,
                                 std::string what, Deadline deadline) {
  TransferListRequest request;
  request.ledger = std::move(ledger);
  request.status = status;
  const absl::StatusOr<TransferPage> page =
      co_await node.Ask(&HistoryService::ListTransfers, std::move(request), deadline);
  if (!page.ok()) co_return absl::UnavailableError(page.status().message());
  if (page->transfers.empty() && !page->has_more) co_return absl::OkStatus();
  if (!page->transfers.empty()) {
    const Transaction& open = page->transfers.front().of->transaction;
    absl::StrAppend(&what, " ", open.id, " of the ledger ", open.ledger);
  }
  co_return absl::FailedPreconditionError(
      absl::StrCat(what, " is still open. Resume the ledger and void it, or use force"));
}

Task<absl::Status> EndWebhooks(WebhookStore& webhooks, const LedgerStatus& status, Deadline deadline) {
  const absl::StatusOr<std::vector<SystemRow<Subscription>>> hooks =
      co_await webhooks.subscriptions.ListAll(HookRowsOf(status.ledger), deadline);
  if (!hooks.ok()) co_return hooks.status();
  // One that is newer than the deletion was made after an undo, which this node has not seen yet.
  const auto end = [&status](Subscription& hook) {
    if (hook.has_ended() || hook.created_us > status.changed_us) return false;
    hook.status = Subscription::Status::kEnded;
    return true;
  };
  for (const SystemRow<Subscription>& hook : *hooks) {
    if (!hook.value.has_value() || hook.value->has_ended()) continue;
    const absl::Status ended = co_await webhooks.subscriptions.Update(hook.id, end, deadline);
    if (!ended.ok()) co_return ended;
  }
  co_return absl::OkStatus();
}

Task<absl::Status> RevokeKeys(AccessStore& keys, const LedgerStatus& status, Deadline deadline) {
  const auto is_due = [&status](const auto& named) {
    const KeyRecord& key = named.second;
    return key.revoked_at_us == 0 && key.made_at_us <= status.changed_us && !key.ledgers.empty() &&
           std::ranges::count(key.ledgers, status.ledger) == std::ssize(key.ledgers);
  };
  for (;;) {
    const absl::StatusOr<AccessStore::Head> head = co_await keys.Read(deadline);
    if (!head.ok()) co_return head.status();
    const auto due = std::ranges::find_if(head->list->keys, is_due);
    if (due == head->list->keys.end()) co_return absl::OkStatus();
    KeyRecord revoked = due->second;
    revoked.revoked_at_us = status.changed_us;
    const absl::StatusOr<bool> written = co_await keys.Append(*head, std::move(revoked), deadline);
    if (!written.ok()) co_return written.status();
  }
}

}  // namespace

Task<absl::Status> CheckNothingIsOpen(NodeClient& node, std::string ledger, Deadline deadline) {
  absl::Status open = co_await CheckNoneOpen(node, ledger, FollowUpStatus::kHeld, "the hold", deadline);
  if (open.ok())
    open = co_await CheckNoneOpen(node, ledger, FollowUpStatus::kPlanned, "the scheduled transfer", deadline);
  if (!open.ok()) co_return open;
  const absl::StatusOr<TrialBalance> balance =
      co_await node.Ask(&AccountingService::ReadTrialBalance, ledger, std::optional<LogTime>(), deadline);
  if (!balance.ok()) co_return absl::UnavailableError(balance.status().message());
  for (const AssetBalances& sums : balance->assets) {
    if (sums.debits_posted == sums.credits_posted) continue;
    co_return absl::FailedPreconditionError(
        absl::StrCat("the net position with other ledgers is not zero: in ", sums.asset, ", debits are ",
                     sums.debits_posted.Text(), " and credits are ", sums.credits_posted.Text(),
                     ". Resume the ledger and settle the difference, or use force"));
  }
  co_return absl::OkStatus();
}

Task<absl::Status> EndAccess(DeletionStores stores, StoredStatus* stored, Deadline deadline) {
  if (stored->status.cleanup != Cleanup::kBegun) co_return absl::OkStatus();
  absl::Status ended = co_await EndWebhooks(stores.webhooks, stored->status, deadline);
  if (ended.ok()) ended = co_await RevokeKeys(stores.keys, stored->status, deadline);
  if (!ended.ok()) co_return ended;
  stored->status.cleanup = Cleanup::kAccessEnded;
  const absl::StatusOr<bool> written = co_await stores.statuses.Write(stored, deadline);
  co_return written.status();
}

absl::StatusOr<std::set<std::string>> FindSubjects(const JournalPage& page, std::string_view ledger) {
  std::set<std::string> subjects;
  const auto add = [&subjects](const Personal& personal) {
    if (!personal.sealed.empty()) subjects.insert(personal.subject);
  };
  const auto visit = [&](const CommandView& command) {
    if (ClientsName(command.ledger) != ledger) return;
    if (command.kind == CommandKind::kOpenAccount) add(command.spec.extras->personal);
    if (command.kind == CommandKind::kChangeAccount) add(command.settings.extras->personal);
    if (command.kind != CommandKind::kExecute && command.kind != CommandKind::kPrepare) return;
    for (const TransferView& leg : command.body.transfers) add(leg.extras->personal);
  };
  for (const JournalPage::Entry& bytes : page.entries) {
    const absl::StatusOr<DecodedEntry> entry = DecodedEntry::View(bytes.value);
    if (!entry.ok()) return entry.status();
    entry->ForEachCommand(visit);
  }
  return subjects;
}

Task<int64_t> LedgerEraser::RunOnce() {
  if (origin_.drill) co_return kEraserRoundUs;
  std::vector<StoredStatus> deleted;
  for (const auto& [ledger, stored] : stores_.statuses.unfinished()) {
    if (stored.status.state == LedgerState::kDeleted) deleted.push_back(stored);
  }
  std::erase_if(seen_,
                [this](const auto& one) { return !stores_.statuses.unfinished().contains(one.first); });
  for (StoredStatus& stored : deleted) {
    absl::Status done;
    if (stored.status.cleanup == Cleanup::kBegun) {
      done = co_await EndAccess(stores_, &stored, node_.DefaultDeadline());
    } else if (MayErase(stored)) {
      done = co_await Erase(stored);
    }
    if (absl::IsCancelled(done)) break;
    if (!done.ok() && !absl::IsAborted(done))
      Log(LogLevel::kWarn, "ledgers", "the deletion of a ledger is not finished, and will be continued")
          .With("ledger", stored.status.ledger)
          .With("why", ToStd(done.message()));
  }
  co_return kEraserRoundUs;
}

bool LedgerEraser::MayErase(const StoredStatus& stored) {
  // A restored cluster starts paused. Its deletion may have been undone after the restore point.
  if (node_.fleet()->timers_paused) return false;
  if (node_.clock().WallMicros() < stored.status.erase_at_us) return false;
  if (stored.status.cleanup != Cleanup::kErasing) return true;
  const int64_t now_us = node_.clock().MonotonicMicros();
  Seen& seen = seen_[stored.status.ledger];
  if (seen.version != stored.version) seen = {stored.version, now_us};
  return now_us >= seen.since_us + kTakeOverUs;
}

Task<absl::Status> LedgerEraser::Save(StoredStatus* stored) {
  const absl::StatusOr<bool> written = co_await stores_.statuses.Write(stored, node_.DefaultDeadline());
  if (written.ok() && !*written) co_return absl::AbortedError("another node has changed the status");
  co_return written.status();
}

Task<absl::Status> LedgerEraser::Erase(StoredStatus stored) {
  LedgerStatus& status = stored.status;
  const absl::StatusOr<std::optional<Account>> entry =
      co_await ledgers_.ReadEntry(status.ledger, node_.DefaultDeadline());
  if (!entry.ok()) co_return entry.status();
  const uint32_t shards = node_.service().shards();
  const std::optional<ShardId> only =
      entry->has_value() ? ShardOfLedger(status.ledger, (*entry)->spec, shards) : std::nullopt;
  // This write comes first, so that an undo either precedes all destruction or fails.
  status.cleanup = Cleanup::kErasing;
  absl::Status done = co_await Save(&stored);
  for (; done.ok() && status.erase_shard < shards; ++status.erase_shard, status.erase_entry = 0) {
    if (only.value_or(ShardId{status.erase_shard}).value == status.erase_shard)
      done = co_await EraseInShard(&stored);
  }
  if (done.ok()) done = co_await EraseUploads(status.ledger);
  if (!done.ok()) co_return done;
  // The search for uploads stores no position, so another node may have begun to take over. Nothing else changes the row any more.
  const absl::StatusOr<StoredStatus> newest =
      co_await stores_.statuses.Read(status.ledger, node_.DefaultDeadline());
  if (!newest.ok()) co_return newest.status();
  stored.version = newest->version;
  status.cleanup = Cleanup::kErased;
  done = co_await Save(&stored);
  if (done.ok())
    Log(LogLevel::kInfo, "keys", "erased the personal data of a deleted ledger")
        .With("ledger", status.ledger);
  co_return done;
}

Task<absl::Status> LedgerEraser::EraseInShard(StoredStatus* stored) {
  LedgerStatus& status = stored->status;
  // A barrier, because the page is read from a replica that may be behind.
  const absl::StatusOr<TrialBalance> caught_up = co_await node_.Ask(
      &HistoryService::ReadMoment, status.ledger, std::optional<LogTime>(), node_.DefaultDeadline());
  if (!caught_up.ok()) co_return caught_up.status();
  int64_t saved_us = node_.clock().MonotonicMicros();
  for (std::optional<LogIndex> last; !last.has_value() || status.erase_entry < last->value;) {
    AuditPageRequest request;
    request.shard = ShardId{status.erase_shard};
    request.from = LogIndex{status.erase_entry + 1};
    request.limit = kErasedPageEntries;
    const absl::StatusOr<std::string> bytes =
        co_await node_.Ask(&AuditService::ReadAuditPage, std::move(request), node_.DefaultDeadline());
    if (!bytes.ok()) co_return bytes.status();
    const absl::StatusOr<JournalPage> page = ParseJournalPage(*bytes);
    if (!page.ok()) co_return page.status();
    last = last.value_or(page->head.applied);
    if (page->entries.empty() && status.erase_entry < last->value)
      co_return absl::UnavailableError("a page of the journal is empty");
    const absl::StatusOr<std::set<std::string>> subjects = FindSubjects(*page, status.ledger);
    if (!subjects.ok()) co_return subjects.status();
    // It also saves between subjects, so that no other node takes a page with many of them for a failure.
    for (auto subject = subjects->begin();; ++subject) {
      absl::Status done;
      if (node_.clock().MonotonicMicros() >= saved_us + kSaveEveryUs) {
        done = co_await Save(stored);
        saved_us = node_.clock().MonotonicMicros();
      }
      if (done.ok() && subject != subjects->end())
        done = co_await DestroyKey(status.ledger, IdOfSubject(keys_.cluster_id, status.ledger, *subject));
      if (!done.ok()) co_return done;
      if (subject == subjects->end()) break;
    }
    status.erase_entry += page->entries.size();
  }
  co_return absl::OkStatus();
}

Task<absl::Status> LedgerEraser::EraseUploads(std::string ledger) {
  using Uploads = absl::StatusOr<std::vector<audit::Upload>>;
  Answer<Uploads> answer(node_.queue());
  const std::string job_id = absl::StrCat("erase-", node_.clock().MonotonicMicros());
  const absl::StatusOr<audit::BegunJob> begun =
      jobs_.StartOrFind(audit::JobKind::kReconciliation, job_id, Digest(),
                        [access = keys_, ledger, done = answer.Callback()](audit::JobRun& run) mutable {
                          audit::Archive archive(access.service, access.clock, run);
                          UploadKeys cipher(access, run);
                          done(audit::KeptReconciliations(archive, cipher).ListUploads(ledger));
                          return audit::Documents();
                        });
  if (!begun.ok()) co_return begun.status();
  const std::optional<Uploads> uploads = co_await answer;
  if (!uploads.has_value()) co_return absl::CancelledError("the server is shutting down");
  if (!uploads->ok()) co_return uploads->status();
  for (const audit::Upload& upload : **uploads) {
    const absl::Status destroyed = co_await DestroyKey(ledger, SubjectOfUpload(keys_.cluster_id, upload));
    if (!destroyed.ok()) co_return destroyed;
  }
  co_return absl::OkStatus();
}

Task<absl::Status> LedgerEraser::DestroyKey(std::string ledger, SubjectId subject) {
  if (keys_.vault == nullptr) co_return absl::UnavailableError("this node has no key store");
  KeyCoordinator keys(node_.service(), *keys_.vault, node_.clock(), node_.queue(), node_.DefaultDeadline());
  Subject known{subject};
  absl::Status done = co_await keys.LookUp(std::span(&known, 1));
  if (!done.ok() || known.forgotten) co_return done;
  std::string remark;
  JsonFields(&remark).Text("ledger", ledger).Text("by", "deletion");
  done = co_await keys.Forget(known.id, std::move(remark));
  if (!done.ok()) co_return done;
  // A node that does not respond destroys its copy when it next compares its keys with the journal.
  const absl::StatusOr<std::vector<std::string>> waiting = co_await keys.Destroy(known.id);
  co_return waiting.status();
}

}  // namespace paxledger
