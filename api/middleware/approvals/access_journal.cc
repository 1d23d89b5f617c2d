// The access journal. A note is a transfer of 1 from its caller's account to that of the journal, in a book that no client can name, with the
// text as its reference. So notes lie on disk, stand in the hash chain and the Merkle tree, and statements list them by time and by caller.
#include "api/middleware/approvals/access_journal.h"

#include <algorithm>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "absl/container/flat_hash_set.h"
#include "api/v1/common/access_rows.h"
#include "api/v1/common/ask_service.h"
#include "api/v1/common/kept_query.h"
#include "api/v1/common/query.h"
#include "api/v1/common/refusal_sums.h"
#include "api/v1/responses/render.h"
#include "base/level.h"
#include "base/log.h"
#include "cluster/settings.h"
#include "txn/shard/limits.h"

namespace paxledger {

struct Approvals {
  absl::flat_hash_set<std::string> open;  // accounts of the journal that are known to exist
};

namespace {

constexpr char kBook[] = "!notes!0000";
constexpr char kAsset[] = "!note";
constexpr char kAllNotes[] = "journal";
constexpr size_t kOpenKnownMax = 4096;
constexpr int64_t kClusterCommandWaitsUs = 1'000'000;
constexpr int64_t kRoundUs = 5'000'000;

std::string AccountOf(std::string_view caller) { return HashedRowId("by:", caller); }

Noting NotingNow(ApiContext& context, const FleetView& fleet) {
  const int64_t now_us = context.clock.WallMicros();
  return {context.ids.Uuid7(now_us), fleet.self.name, now_us};
}

Task<absl::Status> OpenAccountsOf(ApiContext& context, const std::vector<AccessNote>& notes,
                                  Deadline deadline) {
  if (context.approvals == nullptr) context.approvals = std::make_shared<Approvals>();
  absl::flat_hash_set<std::string>& open = context.approvals->open;
  if (open.size() > kOpenKnownMax) open.clear();
  absl::flat_hash_set<std::string> lacking;
  std::vector<OpenAccountRequest> requests;
  const auto need = [&](std::string id) {
    if (open.contains(id) || !lacking.insert(id).second) return;
    requests.push_back({{kBook, std::move(id)}, {}});
    requests.back().spec.asset = kAsset;
  };
  need(kAllNotes);
  for (const AccessNote& note : notes) need(AccountOf(note.caller));
  if (requests.empty()) co_return absl::OkStatus();
  const absl::StatusOr<std::vector<OpenAccountResult>> results =
      co_await Ask(context, &LedgerService::OpenAccounts, std::move(requests), deadline);
  if (!results.ok()) co_return results.status();
  for (const OpenAccountResult& result : *results) {
    if (!result.failure.ok()) co_return result.failure;
  }
  open.insert(lacking.begin(), lacking.end());
  co_return absl::OkStatus();
}

/// After an error some may be written; written again, each is still there once.
Task<absl::Status> WriteNotes(ApiContext& context, const std::vector<AccessNote>& notes, Deadline deadline) {
  absl::Status opened = co_await OpenAccountsOf(context, notes, deadline);
  if (!opened.ok()) co_return opened;
  std::vector<Transaction> transactions;
  for (const AccessNote& note : notes) {
    transactions.push_back({kBook, note.id, {}});
    Transfer& transfer = transactions.back().transfers.emplace_back();
    transfer.id = note.id;
    transfer.debit_account = AccountOf(note.caller);
    transfer.credit_account = kAllNotes;
    transfer.amount = 1;
    transfer.asset = kAsset;
    transfer.reference = note.json;
  }
  const absl::StatusOr<std::vector<TransactionResult>> results =
      co_await Ask(context, &LedgerService::Execute, std::move(transactions), LogTime{}, deadline);
  if (!results.ok()) co_return results.status();
  for (const TransactionResult& result : *results) {
    if (result.state == TransactionState::kOverloaded) co_return absl::ResourceExhaustedError("");
    if (result.state != TransactionState::kCommitted)
      co_return absl::UnavailableError(result.reason.empty() ? "the access journal cannot be written now"
                                                             : result.reason);
  }
  co_return absl::OkStatus();
}

void Postpone(ApiContext& context, const AccessNote& note) {
  if (context.refusals == nullptr || !context.refusals->Postpone(note))
    Log(LogLevel::kError, "access", "an entry could not be written to the access journal and was dropped")
        .With("note", note.json);
}

std::string PlaceOf(const LineKey& key) {
  std::string place;
  ByteWriter out(&place);
  out.I64(key.committed_at.value);
  out.Bytes(key.transaction);
  if (key.vote == VotePosition{}) return place;
  out.Varint(key.vote.entry.value);
  out.U32(key.vote.command);
  return place;
}

StatementRequest ReadJournalQuery(Call& call, std::vector<FieldError>* errors) {
  StatementRequest request;
  if (const std::string place = ResumeQuery(call, errors); !place.empty()) {
    ByteReader in(place);
    request.after = LineKey{LogTime{in.I64()}, std::string(in.Bytes())};
    if (in.remaining() > 0) request.after->vote = {LogIndex{in.Varint()}, in.U32()};
    if (!in.AtEnd()) errors->push_back(WrongCursor());
  }
  const std::string* caller = call.Parameter("caller");
  request.account = {kBook, caller == nullptr ? kAllNotes : AccountOf(*caller)};
  request.from = ReadTimeParameter(call, "from", errors).value_or(request.from);
  request.until = ReadTimeParameter(call, "until", errors).value_or(request.until);
  request.order = LineOrder::kNewestFirst;
  request.limit = ReadLimit(call, errors);
  return request;
}

void AppendNote(const StatementLine& line, std::string* out) {
  {
    JsonFields to(out);
    AddTime(to.Text("id", line.transfer_id), "noted_at", line.line.key.committed_at.value);
  }
  AddMembers(out, line.reference);
}

}  // namespace

bool Supervises(const ApiContext& context) {
  const std::shared_ptr<const FleetView> fleet = context.service.fleet();
  return fleet != nullptr && fleet->directory.level >= kLevelOfAccess && !context.origin.drill;
}

Task<std::optional<HttpResponse>> TakeNote(ApiContext& context, const Call& call, Digest body) {
  std::vector<AccessNote> notes;
  notes.push_back(NoteOf(call, body, NotingNow(context, *FleetOf(context))));
  const bool must_go_on = call.spec->scope == Scope::kClusterWrite;
  const int64_t began_us = context.clock.MonotonicMicros();
  Deadline deadline = call.deadline;
  if (must_go_on)
    deadline.monotonic_us =
        began_us + std::min(kClusterCommandWaitsUs, (deadline.monotonic_us - began_us) / 4);
  const absl::Status written = co_await WriteNotes(context, notes, deadline);
  if (written.ok()) co_return std::nullopt;
  if (!must_go_on || absl::IsCancelled(written))
    co_return ReadProblem(written, ApiCode::kUnavailable, call.path);
  Log(LogLevel::kWarn, "access", "running a cluster command before its access journal entry is written")
      .With("note", notes.front().json);
  Postpone(context, notes.front());
  co_return std::nullopt;
}

Task<int64_t> WriteRefusalSums(ApiContext& context) {
  if (context.refusals == nullptr) co_return kRoundUs;
  std::vector<AccessNote> notes = context.refusals->TakePostponed();
  const std::shared_ptr<const FleetView> fleet = FleetOf(context);
  for (const RefusalSum& sum : context.refusals->TakeEnded(context.clock.WallMicros()))
    notes.push_back(NoteOf(sum, NotingNow(context, *fleet)));
  if (notes.empty() || !Supervises(context)) co_return kRoundUs;
  const Deadline deadline{context.clock.MonotonicMicros() + limits::kRequestTimeoutDefaultUs};
  const absl::Status written = co_await WriteNotes(context, notes, deadline);
  if (written.ok()) co_return kRoundUs;
  for (const AccessNote& note : notes) Postpone(context, note);
  co_return kRoundUs;
}

Task<HttpResponse> GetAccessJournal(ApiContext& context, Call call) {
  std::vector<FieldError> errors;
  const StatementRequest request = ReadJournalQuery(call, &errors);
  if (!errors.empty()) co_return RenderFieldErrors(std::move(errors), call.path);
  absl::StatusOr<StatementPage> page = co_await Ask(context, &LedgerService::ReadStatement, request,
                                                    ReadMode::kStrong, call.after, call.deadline);
  if (absl::IsNotFound(page.status())) page = StatementPage{};  // nothing of this caller was noted
  if (!page.ok()) co_return ReadProblem(page.status(), ApiCode::kNotFound, call.path);
  const bool has_more = page->has_more && !page->lines.empty();
  HttpResponse response;
  JsonFields(&response.body)
      .List("data", page->lines, AppendNote)
      .Flag("has_more", has_more)
      .TextOrNull("next_cursor", has_more ? KeptCursor(call, PlaceOf(page->lines.back().line.key)) : "");
  co_return response;
}

}  // namespace paxledger
