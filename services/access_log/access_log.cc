#include "services/access_log/access_log.h"

#include <algorithm>
#include <cstddef>
#include <utility>

#include "absl/status/statusor.h"
#include "base/log.h"
#include "services/system_tables/system_rows.h"

namespace paxledger {

namespace {

constexpr char kBook[] = "!notes!0000";
constexpr char kAsset[] = "!note";
constexpr char kAllNotes[] = "journal";
constexpr size_t kOpenKnownMax = 4096;
constexpr int64_t kClusterCommandWaitsUs = 1'000'000;
constexpr int64_t kRoundUs = 5'000'000;

}  // namespace

LedgerKey AccessLog::AccountOfAll() { return {kBook, kAllNotes}; }

LedgerKey AccessLog::AccountOf(std::string_view caller) { return {kBook, HashedRowId("by:", caller)}; }

template <class Subject>
AccessNote AccessLog::NewNote(const Subject& subject) {
  const int64_t now_us = node_.clock().WallMicros();
  return NoteOf(subject, {ids_.Uuid7(now_us), node_.fleet()->self.name, now_us});
}

Task<absl::Status> AccessLog::Record(const LoggedRequest& request, Deadline deadline) {
  const std::vector<AccessNote> notes{NewNote(request)};
  absl::Status written = co_await Write(notes, deadline);
  co_return written;
}

Task<absl::Status> AccessLog::RecordClusterCommand(const LoggedRequest& request, Deadline deadline) {
  const std::vector<AccessNote> notes{NewNote(request)};
  const int64_t now_us = node_.clock().MonotonicMicros();
  deadline.monotonic_us = now_us + std::min(kClusterCommandWaitsUs, (deadline.monotonic_us - now_us) / 4);
  absl::Status written = co_await Write(notes, deadline);
  if (written.ok() || absl::IsCancelled(written)) co_return written;
  Log(LogLevel::kWarn, "access", "running a cluster command before its access journal entry is written")
      .With("note", notes.front().json);
  Postpone(notes.front());
  co_return absl::OkStatus();
}

Task<int64_t> AccessLog::RunOnce() {
  std::vector<AccessNote> notes = backlog_.TakePostponed();
  for (const RefusalSum& sum : backlog_.TakeEnded(node_.clock().WallMicros())) notes.push_back(NewNote(sum));
  if (notes.empty() || !is_enabled()) co_return kRoundUs;
  const absl::Status written = co_await Write(notes, node_.DefaultDeadline());
  if (written.ok()) co_return kRoundUs;
  for (const AccessNote& note : notes) Postpone(note);
  co_return kRoundUs;
}

Task<absl::Status> AccessLog::OpenAccounts(const std::vector<AccessNote>& notes, Deadline deadline) {
  if (open_.size() > kOpenKnownMax) open_.clear();
  absl::flat_hash_set<std::string> lacking;
  std::vector<OpenAccountRequest> requests;
  const auto need = [&](std::string id) {
    if (open_.contains(id) || !lacking.insert(id).second) return;
    requests.push_back({{kBook, std::move(id)}, {}});
    requests.back().spec.asset = kAsset;
  };
  need(kAllNotes);
  for (const AccessNote& note : notes) need(AccountOf(note.caller).id);
  if (requests.empty()) co_return absl::OkStatus();
  const absl::StatusOr<std::vector<OpenAccountResult>> results =
      co_await node_.Ask(&AccountService::OpenAccounts, std::move(requests), deadline);
  if (!results.ok()) co_return results.status();
  for (const OpenAccountResult& result : *results) {
    if (!result.failure.ok()) co_return result.failure;
  }
  open_.insert(lacking.begin(), lacking.end());
  co_return absl::OkStatus();
}

// After an error some may be written; written again, each is still there once.
Task<absl::Status> AccessLog::Write(const std::vector<AccessNote>& notes, Deadline deadline) {
  absl::Status opened = co_await OpenAccounts(notes, deadline);
  if (!opened.ok()) co_return opened;
  std::vector<Transaction> transactions;
  for (const AccessNote& note : notes) {
    transactions.push_back({kBook, note.id, {}});
    Transfer& transfer = transactions.back().transfers.emplace_back();
    transfer.id = note.id;
    transfer.debit_account = AccountOf(note.caller).id;
    transfer.credit_account = kAllNotes;
    transfer.amount = 1;
    transfer.asset = kAsset;
    transfer.reference = note.json;
  }
  const absl::StatusOr<std::vector<TransactionResult>> results = co_await node_.Ask(
      &PaymentService::Execute, TransactionBatch(std::move(transactions)), LogTime{}, deadline);
  if (!results.ok()) co_return results.status();
  for (const TransactionResult& result : *results) {
    if (result.state == TransactionState::kOverloaded) co_return absl::ResourceExhaustedError("");
    if (result.state != TransactionState::kCommitted)
      co_return absl::UnavailableError(result.reason.empty() ? "the access journal cannot be written now"
                                                             : result.reason);
  }
  co_return absl::OkStatus();
}

void AccessLog::Postpone(const AccessNote& note) {
  if (!backlog_.Postpone(note))
    Log(LogLevel::kError, "access", "an entry could not be written to the access journal and was dropped")
        .With("note", note.json);
}

}  // namespace paxledger
