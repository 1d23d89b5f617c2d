#include <algorithm>
#include <functional>
#include <optional>
#include <string>
#include <utility>

#include "absl/strings/str_cat.h"
#include "api/http/wire/limits.h"
#include "api/v1/audit/jobs_anywhere.h"
#include "api/v1/common/errands.h"
#include "api/v1/common/handlers.h"
#include "api/v1/common/missing_transfer.h"
#include "api/v1/common/query.h"
#include "api/v1/reconciliations/reconciliation_request.h"
#include "api/v1/requests/parse.h"
#include "api/v1/responses/render.h"
#include "api/v1/responses/render_jobs.h"
#include "api/v1/transfers/outcomes.h"
#include "base/digest.h"
#include "base/json/canonical_json.h"
#include "base/level.h"
#include "base/text/fields.h"
#include "files/cells/day.h"
#include "services/jobs/settings_store.h"
#include "services/jobs/upload_keys.h"
#include "txn/shard/limits.h"

namespace paxledger {

namespace {

constexpr audit::JobKind kKind = audit::JobKind::kReconciliation;

constexpr char kPath[] = "/v1/audit/reconciliations";

constexpr int64_t kDryRunKeptUs = 300'000'000;

std::string PathOfReconciliations(const Call& call) {
  return call.ledger.empty() ? kPath : absl::StrCat("/v1/ledgers/", call.ledger, "/audit/reconciliations");
}

/// No id that a client chooses has a tilde, so a ledger's routes can neither see nor take the ids of others.
std::string IdSuffixOf(const Call& call) { return call.ledger.empty() ? "" : "~" + call.ledger; }

LedgerKey ReadAccountParameter(const Call& call, std::vector<FieldError>* errors) {
  const std::string* account = call.Parameter("account");
  if (account != nullptr && IsLongId(*account)) return {call.ledger, *account};
  errors->push_back(WrongParameter("account", "must be the id of an account"));
  return {};
}

void AppendStatementSummary(const audit::KeptJob& kept, std::string* out) {
  JsonFields to(out);
  AddTime(to.Text("id", kept.job.id), "created_at", kept.job.created_at_us);
  to.Text("first_day", files::DayText(kept.period.first)).Text("last_day", files::DayText(kept.period.last));
  if (kept.open_items.has_value()) to.Number("open_items", *kept.open_items);
}

KeyStoreAccess KeyStoreOf(const ApiContext& context) {
  return {context.service, context.clock, context.vault, context.cluster_id};
}

/// An errand that calls `work` with the stored reconciliations.
Errand OnStored(const ApiContext& context,
                absl::AnyInvocable<absl::StatusOr<HttpResponse>(audit::KeptReconciliations&)> work) {
  return [access = KeyStoreOf(context), work = std::move(work)](audit::Archive& archive) mutable {
    UploadKeys keys(access, archive.run());
    audit::KeptReconciliations all(archive, keys);
    return work(all);
  };
}

absl::StatusOr<HttpResponse> BegunAndKept(const Call& call, const Digest& request,
                                          audit::KeptReconciliations& all) {
  const absl::StatusOr<audit::KeptJob> kept = all.Find(call.id);
  if (!kept.ok()) return kept.status();
  if (kept->request != request) return ProblemAt(ApiCode::kIdempotencyConflict, call.path);
  return RenderStarted({kept->job, true}, absl::StrCat(call.path, "/", call.id));
}

absl::StatusOr<HttpResponse> ReadKept(const Call& call, audit::KeptReconciliations& all) {
  all.LimitTo(call.ledger);
  absl::StatusOr<audit::KeptJob> kept = all.Find(call.id);
  absl::StatusOr<audit::Worksheet> sheet = kept.ok() ? all.LoadUnexpired(call.id) : kept.status();
  if (!sheet.ok()) return sheet.status();
  kept->job.result =
      std::make_shared<audit::Documents>(RenderReconciliation(BooksOf(call.id, *std::move(sheet))));
  return RenderJob(kept->job, call);
}

absl::StatusOr<HttpResponse> ListKept(audit::KeptReconciliations& all) {
  const absl::StatusOr<std::vector<audit::JobView>> jobs = all.List();
  if (!jobs.ok()) return jobs.status();
  return RenderJobs(*jobs);
}

/// Decisions change what the newest result shows, so its stored count can be out of date.
absl::Status RecountOpenItems(audit::KeptReconciliations& all, const LedgerKey& account,
                              audit::KeptJob* newest) {
  audit::KeptReconciliations::OfAccount stored(all, account);
  const absl::StatusOr<bool> has_changed = stored.HasDecisionsAfter(*newest);
  if (!has_changed.value_or(false)) return has_changed.status();
  absl::StatusOr<audit::KeptReconciliations::Current> current = stored.Review({});
  if (current.ok() && current->id == newest->job.id)
    newest->open_items = BooksOf("", std::move(current->sheet)).open_items();
  return current.status();
}

absl::StatusOr<audit::Documents> RunReconciliation(const KeyStoreAccess& access,
                                                   ReconciliationRequest request, audit::JobRun& run) {
  UploadKeys keys(access, run);
  const absl::StatusOr<ReconciledBooks> books =
      ReconcileBooks(access.service, access.clock, keys, std::move(request), run);
  if (!books.ok()) return books.status();
  // The job table must not keep text that expires.
  if (keys.was_used() && !books->request.dry_run) return audit::Documents();
  return RenderReconciliation(*books);
}

std::optional<HttpResponse> RejectRetention(const ApiContext& context, const Call& call) {
  if (std::optional<HttpResponse> early = RequireFeature(Feature::kArchive, context, call)) return early;
  if (context.vault != nullptr) return std::nullopt;
  return ProblemAt(ApiCode::kNoKeyStore, call.path,
                   "a retention time needs a key store, and this node has no master key; nothing was stored. "
                   "Configure one on every node, or omit retention_seconds");
}

Task<HttpResponse> Begin(ApiContext& context, Call call, ParsedReconciliation parsed) {
  if (parsed.errors.empty() && parsed.uses_settings) {
    absl::StatusOr<StoredSettings> settings = StoredSettings();
    if (!parsed.tried_settings.empty()) {
      settings->json = parsed.tried_settings;
    } else if (context.node.IsActive(Feature::kReconciliationSettings)) {
      settings = co_await ReadStoredSettings(context.system_rows, parsed.request.account, call.deadline);
    }
    if (!settings.ok()) co_return ReadProblem(settings.status(), ApiCode::kAccountNotFound, call.path);
    UseSettings(settings->json, settings->version, &parsed);
  }
  if (!parsed.errors.empty()) co_return RenderFieldErrors(std::move(parsed.errors), call.path);
  ReconciliationRequest request = std::move(parsed.request);
  int64_t retention_us = static_cast<int64_t>(request.retention_s) * 1'000'000;
  if (std::optional<HttpResponse> rejected =
          retention_us == 0 ? std::nullopt : RejectRetention(context, call))
    co_return *std::move(rejected);
  if (request.dry_run)
    retention_us = retention_us == 0 ? kDryRunKeptUs : std::min(retention_us, kDryRunKeptUs);
  const Digest meaning = request.digest;
  request.who = call.permit.key_name;
  request.created_at_us = context.clock.WallMicros();
  const std::string own_path = call.path;
  call.route = RouteId::kPostReconciliation;
  call.path = PathOfReconciliations(call);
  call.body.clear();
  std::optional<HttpResponse> differs = SettleId(call, &request.id);
  if (differs.has_value()) co_return *std::move(differs);
  if (request.id.empty() || request.dry_run) {
    request.id = context.ids.Uuid7(context.clock.WallMicros()) + IdSuffixOf(call);
  } else {
    call.id = request.id += IdSuffixOf(call);
    HttpResponse begun = co_await JobAnywhere(context, call, meaning);
    if (begun.status == 202 || begun.status == 409) co_return begun;
    Errand find = OnStored(context, std::bind_front(BegunAndKept, call, meaning));
    HttpResponse kept = co_await RunErrand(context, call, std::move(find));
    if (kept.status != 404) co_return kept;
  }
  const std::string id = request.id;
  const std::string path = absl::StrCat(call.path, "/", id);

  absl::StatusOr<AccountRead> read = co_await context.node.Ask(
      &AccountService::ReadAccount, request.account, ReadMode::kSnapshot, call.after, call.deadline);
  if (!read.ok()) co_return ReadProblem(read.status(), ApiCode::kAccountNotFound, call.path);
  if (!read->account.has_value()) co_return ProblemAt(ApiCode::kAccountNotFound, own_path);
  request.asset = read->account->spec.asset;
  request.opened_at = read->account->opened_at;

  const JobIdentity identity{id, meaning, request.csv.size()};
  absl::StatusOr<audit::BegunJob> job =
      StartJob(context, call, kKind, identity,
               [access = KeyStoreOf(context), taken = std::move(request)](audit::JobRun& run) mutable {
                 return RunReconciliation(access, std::move(taken), run);
               });
  if (absl::IsAlreadyExists(job.status())) co_return ProblemAt(ApiCode::kIdempotencyConflict, call.path);
  if (!job.ok()) co_return ProblemAt(ApiCode::kOverloaded, call.path, std::string(job.status().message()));
  // The message of a failure can quote the file.
  if (retention_us != 0) context.jobs.ExpireAfter(kKind, id, retention_us);
  co_return RenderStarted(*job, path);
}

Task<absl::StatusOr<int64_t>> ReadDayOfTransfer(ApiContext& context, Call call) {
  const std::optional<std::string> id = TransactionOfTransfer(call.id);
  if (!id.has_value()) co_return absl::NotFoundError("");
  const absl::StatusOr<TransferRead> read = co_await context.node.Ask(
      &PaymentService::ReadTransaction, LedgerKey{call.ledger, *id}, std::string(), call.deadline);
  if (!read.ok()) co_return read.status();
  const std::optional<size_t> leg = FindTransfer(read->transaction, call.id);
  if (!leg.has_value()) co_return absl::NotFoundError("");
  co_return NamedDate(read->transaction.transfers[*leg], Calendar())
      .value_or(Calendar().DateOf(read->result.committed_at))
      .value;
}

}  // namespace

Task<HttpResponse> PostReconciliation(ApiContext& context, Call call) {
  std::optional<HttpResponse> malformed = ReadJson(context, call);
  if (malformed.has_value()) co_return *std::move(malformed);
  ParsedReconciliation parsed = ParseReconciliation(context.json.root());
  if (parsed.errors.empty()) parsed.request.digest = DigestOfMeaning(context.json.root(), "id");
  HttpResponse response = co_await Begin(context, std::move(call), std::move(parsed));
  co_return response;
}

Task<HttpResponse> PostStatement(ApiContext& context, Call call) {
  ParsedReconciliation parsed = ParseStatement(call);
  return Begin(context, std::move(call), std::move(parsed));
}

Task<HttpResponse> PostReconciliationAgain(ApiContext& context, Call call) {
  if (std::optional<HttpResponse> rejected = RejectFields(context, call)) co_return *std::move(rejected);
  HttpResponse response = co_await PostStatement(context, std::move(call));
  co_return response;
}

Task<HttpResponse> PostDecisions(ApiContext& context, Call call) {
  std::optional<HttpResponse> malformed = ReadJson(context, call);
  if (malformed.has_value()) co_return *std::move(malformed);
  std::vector<FieldError> errors;
  std::vector<audit::LineDecision> decisions = ParseDecisions(context.json.root(), &errors);
  if (!errors.empty()) co_return RenderFieldErrors(std::move(errors), call.path);
  for (audit::LineDecision& decision : decisions) {
    decision.who = call.permit.key_name;
    decision.at_us = context.clock.WallMicros();
  }
  Errand decide =
      OnStored(context, [id = call.id, ledger = call.ledger, decisions](audit::KeptReconciliations& all) {
        all.LimitTo(ledger);
        return Kept(all.Decide(id, decisions));
      });
  HttpResponse response = co_await RunWritingErrand(context, call, std::move(decide));
  co_return response;
}

Task<HttpResponse> GetReconciliations(ApiContext& context, Call call) {
  Errand list = OnStored(context, ListKept);
  HttpResponse kept = co_await RunErrand(context, call, std::move(list));
  if (kept.status != 200) co_return kept;
  HttpResponse response = co_await JobAnywhere(context, std::move(call), Digest(), std::move(kept.body));
  co_return response;
}

// What a node has in memory lacks later decisions.
Task<HttpResponse> GetReconciliation(ApiContext& context, Call call) {
  call.route = RouteId::kReadReconciliation;
  const bool sees_job = call.id.ends_with(IdSuffixOf(call));
  const std::optional<audit::JobView> own = sees_job ? context.jobs.Find(kKind, call.id) : std::nullopt;
  // Other nodes call a job done as soon as its result is stored, which is a little before it ends here.
  const bool runs_here = own.has_value() && own->state == audit::JobState::kRunning;
  if (own.has_value() && own->state != audit::JobState::kDone && !runs_here) co_return RenderJob(*own, call);
  Errand read = OnStored(context, std::bind_front(ReadKept, call));
  HttpResponse kept = co_await RunErrand(context, call, std::move(read));
  if (own.has_value() && runs_here && kept.status != 200) co_return RenderJob(*own, call);
  if (kept.status != 404 || !sees_job) co_return kept;
  HttpResponse response = co_await JobAnywhere(context, std::move(call));
  co_return response;
}

Task<HttpResponse> GetAccountReconciliations(ApiContext& context, Call call) {
  std::vector<FieldError> errors;
  const LedgerKey account = ReadAccountParameter(call, &errors);
  const size_t limit = ReadLimit(call, &errors);
  const uint64_t below =
      call.Parameter("cursor") == nullptr ? UINT64_MAX : ParseUint64(*call.Parameter("cursor")).value_or(0);
  if (below == 0) errors.push_back(WrongParameter("cursor", "must be the next_cursor of a page"));
  if (!errors.empty()) co_return RenderFieldErrors(std::move(errors), call.path);
  Errand list = OnStored(context, [=](audit::KeptReconciliations& all) -> absl::StatusOr<HttpResponse> {
    absl::StatusOr<std::vector<audit::KeptJob>> kept = all.ListOf(account, below, limit);
    if (!kept.ok()) return kept.status();
    if (below == UINT64_MAX && !kept->empty()) {
      if (absl::Status counted = RecountOpenItems(all, account, &kept->front()); !counted.ok())
        return counted;
    }
    const bool has_more = !kept->empty() && kept->back().number > 1;
    HttpResponse page;
    JsonFields(&page.body)
        .List("data", *kept, AppendStatementSummary)
        .Flag("has_more", has_more)
        .TextOrNull("next_cursor", has_more ? absl::StrCat(kept->back().number) : "");
    return page;
  });
  HttpResponse response = co_await RunErrand(context, call, std::move(list));
  co_return response;
}

Task<HttpResponse> GetAccountReconciliation(ApiContext& context, Call call) {
  std::vector<FieldError> errors;
  const audit::ReviewOptions options{ReadFlagParameter(call, "strict", &errors),
                                     ReadDayParameter(call, "through", &errors)};
  if (!errors.empty()) co_return RenderFieldErrors(std::move(errors), call.path);
  const LedgerKey account{call.ledger, call.id};
  if (!IsLongId(account.id)) co_return ProblemAt(ApiCode::kAccountNotFound, call.path);
  const absl::StatusOr<AccountRead> read = co_await context.node.Ask(
      &AccountService::ReadAccount, account, ReadMode::kSnapshot, call.after, call.deadline);
  if (!read.ok()) co_return ReadProblem(read.status(), ApiCode::kAccountNotFound, call.path);
  if (!read->account.has_value()) co_return ProblemAt(ApiCode::kAccountNotFound, call.path);
  Errand review =
      OnStored(context,
               [account, options, opened_at_us = read->account->opened_at.value](
                   audit::KeptReconciliations& all) -> absl::StatusOr<HttpResponse> {
                 absl::StatusOr<audit::KeptReconciliations::Current> current =
                     audit::KeptReconciliations::OfAccount(all, account).Review(options);
                 if (!current.ok()) return current.status();
                 if (current->sheet.state.exists && current->sheet.state.ledger.opened_at_us != opened_at_us)
                   return absl::NotFoundError(
                       "no statement of this account has been reconciled since its sandbox was emptied");
                 ReconciledBooks books = BooksOf(current->id, std::move(current->sheet));
                 books.request.id.clear();  // clients take an `id` under this path for that of the account
                 std::string newest;
                 JsonFields(&newest).Text("reconciliation_id", current->id);
                 HttpResponse found;
                 found.body = RenderReconciliationJson(books);
                 AddMembers(&found.body, newest);
                 return found;
               });
  HttpResponse response = co_await RunErrand(context, call, std::move(review));
  co_return response;
}

Task<HttpResponse> GetTransferReconciliation(ApiContext& context, Call call) {
  std::vector<FieldError> errors;
  const LedgerKey account = ReadAccountParameter(call, &errors);
  const std::optional<int64_t> date = ReadDayParameter(call, "date", &errors);
  if (!errors.empty()) co_return RenderFieldErrors(std::move(errors), call.path);
  absl::StatusOr<int64_t> near = date.value_or(0);
  if (!date.has_value()) near = co_await ReadDayOfTransfer(context, call);
  if (!near.ok()) co_return TransferReadProblem(near.status(), call);
  const int64_t day = *near;  // a calendar or a time zone moves it by up to two
  Errand find = OnStored(
      context,
      [account, day, transfer = call.id](audit::KeptReconciliations& all) -> absl::StatusOr<HttpResponse> {
        const absl::StatusOr<audit::Worksheet> current =
            audit::KeptReconciliations::OfAccount(all, account).LoadCurrent({day - 2, day + 2});
        if (!current.ok()) return current.status();
        HttpResponse found;
        found.body = RenderTransferStatus(*current, transfer);
        return found;
      });
  HttpResponse response = co_await RunErrand(context, call, std::move(find));
  co_return response;
}

}  // namespace paxledger
