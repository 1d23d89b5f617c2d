// Ledgers: namespaces of accounts and transactions.
#include <algorithm>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "absl/strings/str_cat.h"
#include "api/middleware/authentication/disclosure.h"
#include "api/middleware/sandbox/sandbox.h"
#include "api/v1/common/handlers.h"
#include "api/v1/common/query.h"
#include "api/v1/requests/body_fields.h"
#include "api/v1/requests/same_request.h"
#include "api/v1/responses/render.h"
#include "api/v1/responses/render_extras.h"
#include "base/json/json_document.h"
#include "base/level.h"
#include "base/text/fields.h"
#include "services/ledgers/calendars.h"
#include "services/ledgers/shard_choice.h"
#include "txn/shard/ledger_entry.h"
#include "txn/shard/limits.h"
#include "txn/shard/placement.h"
#include "txn/write/sandbox_names.h"

namespace paxledger {

namespace {

constexpr std::string_view kTogether = "together";
constexpr std::string_view kSpread = "spread";

/// As if the book had one.
AccountRow EntryOfMain(const ApiContext& context) {
  AccountRow row{LedgerCatalog::EntryOf(kMainLedger), Account{}};
  row.account.spec.asset = EntryAsset(context.service.main_placement());
  return row;
}

void AppendLedger(std::string* out, std::string_view id, const Account& entry, const ApiContext& context,
                  const LedgerRules& rules = {}) {
  const uint32_t shards = context.service.shards();
  const uint64_t generation = GenerationOf(entry);
  const std::optional<ShardId> shard = ShardOfLedger(id, entry.spec, shards);
  JsonFields to(out);
  AddMetadata(to.Text("id", id), entry.spec.metadata);
  to.Text("status", LedgerStateName(context.write_gate->AccessOf(id).state));
  to.Text("placement", shard.has_value() ? kTogether : kSpread);
  if (shard.has_value()) to.Number("shard", shard->value);
  to.Number("shards", shards);
  if (generation != 0) to.Flag("sandbox", true).Number("generation", generation);
  AddTime(to, "created_at", entry.opened_at.value);
  AddRules(to, rules);
}

/// What a request wishes of a ledger's rules; what it does not name stays.
struct RulesWish {
  std::optional<std::string> zone;
  std::optional<uint32_t> ends_minute;
  std::optional<SearchRules> search;

  bool names_days() const { return zone.has_value() || ends_minute.has_value(); }
  bool any() const { return names_days() || search.has_value(); }
};
struct ParsedLedger {
  OpenAccountRequest entry;
  std::optional<LedgerPlacement> placement;
  bool sandbox = false;
  RulesWish rules;
  std::optional<uint64_t> shard;
};

ParsedLedger LedgerOf(const NewLedgerBody& body) {
  ParsedLedger parsed{{LedgerCatalog::EntryOf(body.id.value_or("")), {}},
                      std::nullopt,
                      body.sandbox.value_or(false),
                      {body.time_zone, body.day_ends, body.search},
                      body.shard};
  parsed.entry.spec.metadata = body.metadata.value_or("");
  if (body.placement.has_value())
    parsed.placement = body.placement == kTogether ? LedgerPlacement::kTogether : LedgerPlacement::kSpread;
  return parsed;
}

/// Of a new ledger that was read without a fault.
std::optional<HttpResponse> RefuseNew(const ApiContext& context, const Call& call,
                                      const ParsedLedger& parsed) {
  const std::string& id = parsed.entry.key.id;
  const auto wrong = [&call](std::string pointer, std::string reason) {
    return RenderFieldErrors(
        {{ApiCode::kInvalidField, FieldPlace::kBody, std::move(pointer), std::move(reason)}}, call.path);
  };
  if (id.empty()) return wrong("/id", "is missing: choose a name for the ledger");
  if (!call.permit.Covers(id)) return RefuseOtherLedgers(call.path);
  if (!parsed.sandbox && IsForSandboxesOnly(call.permit))
    return ProblemAt(ApiCode::kForbidden, call.path,
                     R"(a test key can only create sandboxes: add "sandbox": true)");
  if (context.write_gate->AccessOf(id).state == LedgerState::kDeleted)
    return ProblemAt(
        ApiCode::kLedgerDeleted, call.path,
        absl::StrCat("the ledger ", id, " is deleted, and its id cannot be used again. Choose another id"));
  if (id == kMainLedger && !parsed.sandbox)
    return ProblemAt(ApiCode::kIdempotencyConflict, call.path,
                     "the ledger main always exists. Use it, or choose another id");
  if (parsed.shard.has_value()) {
    if (parsed.placement == LedgerPlacement::kSpread)
      return wrong("/shard", "cannot be set for a spread ledger, which uses all shards");
    if (*parsed.shard >= context.service.shards())
      return wrong("/shard",
                   absl::StrCat("must be a shard of this cluster, 0 to ", context.service.shards() - 1));
    if (std::optional<HttpResponse> early = RequireFeature(Feature::kArchive, context, call)) return early;
  }
  if (!parsed.sandbox)
    return parsed.rules.any() ? RequireFeature(Feature::kCorrections, context, call) : std::nullopt;
  if (!id.starts_with(kSandboxPrefix) || id.size() > kSandboxIdBytesMax)
    return wrong("/id", absl::StrCat("the id of a sandbox must begin with ", ToAbsl(kSandboxPrefix),
                                     " and have at most ", kSandboxIdBytesMax, " characters"));
  if (parsed.placement == LedgerPlacement::kSpread)
    return wrong("/placement", "must be together for a sandbox");
  return RequireFeature(Feature::kAccess, context, call);
}

/// Gives the new entry its placement, or says why it cannot have the one that is wished for.
Task<std::optional<HttpResponse>> Place(ApiContext& context, const Call& call,
                                        std::optional<LedgerPlacement> wish, AccountSpec* entry) {
  LedgerPlacement placement = wish.value_or(LedgerPlacement::kTogether);
  if (placement == LedgerPlacement::kTogether) {
    Answer<ClusterReport> answer(context.queue);
    context.service.ReadCluster(answer.Callback());
    std::optional<ClusterReport> cluster = co_await answer;
    if (!cluster.has_value()) co_return AbandonedProblem(call.path);
    if (!IsActive(Feature::kTogether, cluster->directory.level)) {
      if (wish.has_value())
        co_return ProblemAt(
            ApiCode::kClusterChangeRefused, call.path,
            "the placement \"together\" is not available until the cluster upgrade is finished. Run "
            "ledgerctl cluster upgrade finish, or use \"placement\": \"spread\"");
      placement = LedgerPlacement::kSpread;
    }
  }
  entry->asset = EntryAsset(placement);
  co_return std::nullopt;
}

/// Records in the new entry the shard that was asked for, or else the least loaded. If several requests race, the first entry to be
/// written decides, and the others find it as a retry does.
Task<std::optional<HttpResponse>> AssignShard(ApiContext& context, const Call& call, ParsedLedger* parsed) {
  AccountSpec& entry = parsed->entry.spec;
  if (parsed->shard.has_value()) {
    entry.asset = EntryAssetOnShard(entry.asset, ShardId{static_cast<uint32_t>(*parsed->shard)});
    co_return std::nullopt;
  }
  if (entry.asset == EntryAsset(LedgerPlacement::kSpread) || !context.node.has_cluster() ||
      !context.node.IsActive(Feature::kArchive))
    co_return std::nullopt;
  const absl::StatusOr<ShardId> shard =
      co_await context.shard_chooser.Choose(parsed->entry.key.id, call.deadline);
  if (!shard.ok()) co_return ReadProblem(shard.status(), ApiCode::kUnavailable, call.path);
  entry.asset = EntryAssetOnShard(entry.asset, *shard);
  co_return std::nullopt;
}

/// Names the rules that a new ledger gets by `wish`, defaults included. From level 7 on the ledger's entry keeps it, as its `low_balance`.
Amount FingerprintOf(const RulesWish& wish) {
  LedgerRules rules;
  rules.calendar.zone = wish.zone.value_or("") == "UTC" ? "" : wish.zone.value_or("");
  rules.calendar.ends_minute = wish.ends_minute.value_or(0);
  rules.search = wish.search.value_or(SearchRules{});
  std::string bytes;
  ByteWriter out(&bytes);
  WriteLedgerRules(out, rules);
  return Checksum64(bytes);
}

/// The ledger of `entry` has the metadata and the kind that are asked for. Who names no placement asks for that which it has.
bool HasFieldsOf(const Account& entry, const ParsedLedger& parsed) {
  AccountSpec asked = parsed.entry.spec;
  asked.extras = entry.spec.extras;
  // `RefuseOther` compares the shard, and whether it is a sandbox.
  if (!parsed.placement.has_value() || EntryKind(asked) == EntryKind(entry.spec))
    asked.asset = entry.spec.asset;
  return IsOpenedAsMeant(entry, asked);
}

/// Whether the ledger of `entry` was created with these rules, or its creation is still to be finished with them.
Task<absl::StatusOr<bool>> WasCreatedWith(ApiContext& context, std::string ledger, Account entry,
                                          RulesWish wish, Deadline deadline) {
  if (const std::optional<Amount>& fingerprint = entry.spec.extras->low_balance)
    co_return *fingerprint == FingerprintOf(wish);
  // It is from before level 7.
  if (!wish.any()) co_return true;
  const absl::StatusOr<LedgerRules> rules =
      co_await context.node.Ask(&AccountingService::ChangeRules, RulesRequest{ledger}, deadline);
  if (!rules.ok()) co_return rules.status();
  if (rules->version > 1)
    co_return true;  // its first rules are gone, and the response shows those that it has
  if (rules->version == 1)
    co_return FingerprintOf({rules->calendar.zone, rules->calendar.ends_minute, rules->search}) ==
        FingerprintOf(wish);
  const absl::StatusOr<AccountPage> accounts = co_await context.node.Ask(
      &AccountService::ListAccounts, ledger, "", "", size_t{1}, ReadMode::kSnapshot, deadline);
  if (!accounts.ok()) co_return accounts.status();
  const bool unused = accounts->accounts.empty();
  co_return unused;
}

/// Of a ledger that exists already: why the request is not the one that created it.
Task<std::optional<HttpResponse>> RefuseOther(ApiContext& context, const Call& call,
                                              const ParsedLedger& parsed, const Account& entry) {
  const auto conflict = [&call](std::string_view why) {
    return ProblemAt(
        ApiCode::kIdempotencyConflict, call.path,
        absl::StrCat("a ledger with this id already exists", ToAbsl(why), "; this attempt had no effect"));
  };
  if (parsed.sandbox != (GenerationOf(entry) != 0)) co_return conflict(" with a different value of sandbox");
  const std::optional<ShardId> shard =
      ShardOfLedger(parsed.entry.key.id, entry.spec, context.service.shards());
  if (parsed.shard.has_value() && !shard.has_value()) co_return conflict(" and is spread over all shards");
  if (parsed.shard.has_value() && *parsed.shard != shard->value)
    co_return conflict(absl::StrCat(" on shard ", shard->value));
  if (!HasFieldsOf(entry, parsed)) co_return conflict(" with different metadata or a different placement");
  const absl::StatusOr<bool> same =
      co_await WasCreatedWith(context, parsed.entry.key.id, entry, parsed.rules, call.deadline);
  if (!same.ok()) co_return ReadProblem(same.status(), ApiCode::kLedgerNotFound, call.path);
  if (!*same)
    co_return conflict(
        " and was created with a different time_zone, day_ends or search (use PATCH to change them)");
  co_return std::nullopt;
}

/// `days`: those that stay where the wish names only a part of them.
RulesRequest RequestOf(std::string ledger, const RulesWish& wish, const Calendar& days) {
  RulesRequest request{std::move(ledger), std::nullopt, wish.search};
  if (wish.names_days())
    request.calendar =
        MakeCalendar(wish.zone.value_or(days.zone), wish.ends_minute.value_or(days.ends_minute));
  return request;
}

/// The ledger as it is after `request`, which may name nothing.
Task<HttpResponse> ShowLedger(ApiContext& context, const Call& call, RulesRequest request,
                              std::optional<Account> entry) {
  const std::string id = request.ledger;
  if (!entry.has_value() && id == kMainLedger) entry = EntryOfMain(context).account;
  if (!entry.has_value()) {
    absl::StatusOr<std::optional<Account>> read = co_await context.ledgers.ReadEntry(id, call.deadline);
    if (!read.ok()) co_return ReadProblem(read.status(), ApiCode::kLedgerNotFound, call.path);
    entry = *std::move(read);
  }
  const bool changes = request.calendar.has_value() || request.search.has_value();
  absl::StatusOr<LedgerRules> rules =
      LedgerRules{call.dry_run && changes ? 1U : 0U, request.calendar.value_or(Calendar{}), std::nullopt,
                  request.search.value_or(SearchRules{})};
  if (!call.dry_run && context.node.IsActive(Feature::kCorrections))
    rules = co_await context.node.Ask(&AccountingService::ChangeRules, std::move(request), call.deadline);
  const bool exists = entry.has_value() && (id == kMainLedger || entry->opened_at != LogTime{});
  if (call.dry_run && exists && context.node.IsActive(Feature::kCorrections)) {
    absl::StatusOr<LedgerRules> kept =
        co_await context.node.Ask(&AccountingService::ChangeRules, RulesRequest{id}, call.deadline);
    if (!kept.ok()) co_return ReadProblem(kept.status(), ApiCode::kLedgerNotFound, call.path);
    if (kept->version > 0) rules = std::move(kept);
  }
  HttpResponse response;
  if (!entry.has_value()) co_return ProblemAt(ApiCode::kLedgerNotFound, call.path);
  if (rules.ok()) {
    AppendLedger(&response.body, id, *entry, context, *rules);
  } else if (changes) {
    response.status = 202;  // some shards may have them
    response.AddLocation(absl::StrCat("/v1/ledgers/", id));
    JsonFields(&response.body).Text("id", id).Text("status", "in_doubt");
  } else if (call.route == RouteId::kPostLedger) {
    AppendLedger(&response.body, id, *entry, context);
  } else {
    response = ReadProblem(rules.status(), ApiCode::kLedgerNotFound, call.path);
  }
  co_return response;
}

/// The response of a dry run: the ledger with these rules and, of a sandbox, with so many more generations.
Task<HttpResponse> ShowTried(ApiContext& context, const Call& call, LedgerRules rules, uint64_t generations) {
  std::optional<Account> entry = EntryOfMain(context).account;
  if (call.ledger != kMainLedger) {
    absl::StatusOr<std::optional<Account>> read =
        co_await context.ledgers.ReadEntry(call.ledger, call.deadline);
    if (!read.ok()) co_return ReadProblem(read.status(), ApiCode::kLedgerNotFound, call.path);
    entry = *std::move(read);
  }
  if (!entry.has_value()) co_return ProblemAt(ApiCode::kLedgerNotFound, call.path);
  entry->version += generations;
  HttpResponse response;
  AppendLedger(&response.body, call.ledger, *entry, context, rules);
  MarkDryRun(&response.body);
  co_return response;
}

/// `rules` as they would be after `request`.
LedgerRules Changed(LedgerRules rules, const RulesRequest& request) {
  if (request.calendar.has_value() || request.search.has_value()) ++rules.version;
  rules.calendar = request.calendar.value_or(rules.calendar);
  rules.search = request.search.value_or(rules.search);
  return rules;
}

/// The first `wanted` ledgers behind `after` that the caller may know of.
Task<absl::StatusOr<std::vector<AccountRow>>> ListKnown(ApiContext& context, const Call& call,
                                                        std::string after, size_t wanted) {
  std::vector<AccountRow> known;
  const size_t at_once =
      call.permit.covers_all() ? std::min(wanted, limits::kPageItemsMax) : limits::kPageItemsMax;
  for (bool has_more = true; has_more && known.size() < wanted;) {
    absl::StatusOr<AccountPage> page =
        co_await context.node.Ask(&AccountService::ListAccounts, std::string(kBookOfLedgers), "", after,
                                  at_once, ReadMode::kStrong, call.deadline);
    if (!page.ok()) co_return page.status();
    has_more = page->has_more && !page->accounts.empty();
    for (AccountRow& row : page->accounts) {
      after = row.key.id;
      const bool is_hidden = IsForSandboxesOnly(call.permit) && GenerationOf(row.account) == 0;
      if (known.size() < wanted && !is_hidden && call.permit.Covers(row.key.id))
        known.push_back(std::move(row));
    }
  }
  co_return known;
}

/// The ledger has a zone that this node lacks. No retry can fix that.
HttpResponse RejectMissingZone(const Call& call, const std::string& zone) {
  std::string reason = absl::StrCat(
      "the ledger's time zone ", zone,
      " is not installed on this node, so nothing was changed. Install or update the packages tzdata and "
      "tzdata-legacy on every node, or send another time_zone");
  return RenderFieldErrors({{ApiCode::kInvalidField, FieldPlace::kBody, "/time_zone", std::move(reason)}},
                           call.path);
}

/// See TzdataGuard.
Task<std::optional<HttpResponse>> RejectOldTzdata(ApiContext& context, const Call& call,
                                                  const LedgerRules* current, const Calendar& next) {
  const TzdataGuard::Mode mode = call.dry_run ? TzdataGuard::Mode::kDryRun : TzdataGuard::Mode::kRecord;
  const absl::StatusOr<std::string> objection =
      co_await context.tzdata.FindObjection(current, next, mode, call.deadline);
  if (!objection.ok()) co_return ReadProblem(objection.status(), ApiCode::kLedgerNotFound, call.path);
  if (objection->empty()) co_return std::nullopt;
  co_return ProblemAt(
      ApiCode::kUnavailable, call.path,
      *objection +
          "; this attempt had no effect. Retry at another endpoint, or update tzdata and restart this node");
}

}  // namespace

Task<HttpResponse> PostLedger(ApiContext& context, Call call) {
  NewLedgerBody body;
  if (std::optional<HttpResponse> invalid = ReadBody(context, call, &body)) co_return *std::move(invalid);
  ParsedLedger parsed = LedgerOf(body);
  std::optional<HttpResponse> differs = SettleId(call, &parsed.entry.key.id);
  if (differs.has_value()) co_return *std::move(differs);
  const std::string id = parsed.entry.key.id;
  std::optional<HttpResponse> refused = RefuseNew(context, call, parsed);
  if (parsed.sandbox) {
    parsed.entry.spec.asset = kSandboxEntry;
  } else if (!refused.has_value()) {
    refused = co_await Place(context, call, parsed.placement, &parsed.entry.spec);
  }
  if (!refused.has_value()) refused = co_await AssignShard(context, call, &parsed);
  if (!refused.has_value() && parsed.rules.zone.has_value()) {
    Calendar in_zone;
    in_zone.zone = *parsed.rules.zone;
    refused = co_await RejectOldTzdata(context, call, nullptr, in_zone);
  }
  if (refused.has_value()) co_return *std::move(refused);
  if (context.node.IsActive(Feature::kStrictOrder))
    parsed.entry.spec.extras.Edit().low_balance = FingerprintOf(parsed.rules);
  Task<std::optional<OpenAccountResult>> opening = call.dry_run
                                                       ? TryToOpen(context, parsed.entry, call.deadline)
                                                       : OpenOne(context, parsed.entry, call.deadline);
  std::optional<OpenAccountResult> opened = co_await std::move(opening);
  if (!opened.has_value()) co_return AbandonedProblem(call.path);
  OpenAccountResult& result = *opened;
  const std::string path = absl::StrCat("/v1/ledgers/", id);
  if (absl::IsDeadlineExceeded(result.failure)) co_return RenderOpened(parsed.entry, result, path);
  if (!result.failure.ok()) co_return ReadProblem(result.failure, ApiCode::kLedgerNotFound, call.path);
  if (result.status != OpenStatus::kOpened)
    refused = co_await RefuseOther(context, call, parsed, result.account);
  if (refused.has_value()) co_return *std::move(refused);
  // An emptied sandbox with default rules looks like one whose creation is unfinished.
  const bool was_emptied = GenerationOf(result.account) > 1;
  RulesRequest first = was_emptied ? RulesRequest{id} : RequestOf(id, parsed.rules, Calendar{});
  first.only_first = true;  // sent again, it does not take later changes back
  HttpResponse response = co_await ShowLedger(context, call, std::move(first), result.account);
  if (response.status != 200) co_return response;
  response.status = result.status == OpenStatus::kOpened ? 201 : 200;
  response.AddLocation(path);
  if (result.status != OpenStatus::kOpened) response.AddHeader("Idempotent-Replayed", "true");
  if (call.dry_run) response = RenderTried(std::move(response));
  if (parsed.sandbox) MarkAsSandbox(&response);
  co_return response;
}

Task<HttpResponse> GetLedgers(ApiContext& context, Call call) {
  std::vector<FieldError> errors;
  const size_t limit = ReadLimit(call, &errors);
  std::optional<AccountCursor> cursor;
  if (const std::string* text = call.Parameter("cursor")) {
    cursor = DecodeCursor(*text);
    if (!cursor.has_value() || cursor->ledger != kBookOfLedgers)
      errors.push_back(WrongParameter("cursor", "must be the next_cursor of a page of this list"));
  }
  if (!errors.empty()) co_return RenderFieldErrors(std::move(errors), call.path);
  // `main` stands before the others, and is no entry of the book.
  const bool with_main =
      !cursor.has_value() && call.permit.Covers(kMainLedger) && !IsForSandboxesOnly(call.permit);
  AccountCursor next = cursor.value_or(AccountCursor{std::string(kBookOfLedgers), "", ""});
  const size_t room = with_main ? limit - 1 : limit;
  absl::StatusOr<std::vector<AccountRow>> known = co_await ListKnown(context, call, next.after, room + 1);
  if (!known.ok()) co_return ReadProblem(known.status(), ApiCode::kLedgerNotFound, call.path);
  std::vector<AccountRow> entries = *std::move(known);
  const bool has_more = entries.size() > room;
  if (has_more) entries.pop_back();
  if (!entries.empty()) next.after = entries.back().key.id;
  if (with_main) entries.insert(entries.begin(), EntryOfMain(context));
  HttpResponse response;
  {
    JsonFields to(&response.body);
    to.List("data", entries, [&context](const AccountRow& row, std::string* out) {
      AppendLedger(out, row.key.id, row.account, context);
    });
    to.Flag("has_more", has_more).TextOrNull("next_cursor", has_more ? EncodeCursor(next) : std::string());
  }
  co_return response;
}

Task<HttpResponse> GetLedger(ApiContext& context, Call call) {
  HttpResponse response = co_await ShowLedger(context, call, {call.ledger}, std::nullopt);
  co_return response;
}

Task<HttpResponse> PatchLedger(ApiContext& context, Call call) {
  LedgerChangeBody body;
  if (std::optional<HttpResponse> invalid = ReadBody(context, call, &body)) co_return *std::move(invalid);
  const RulesWish wish{body.time_zone, body.day_ends, body.search};
  const absl::StatusOr<LedgerRules> rules =
      co_await context.node.Ask(&AccountingService::ChangeRules, RulesRequest{call.ledger}, call.deadline);
  if (!rules.ok()) co_return ReadProblem(rules.status(), ApiCode::kLedgerNotFound, call.path);
  RulesRequest request = RequestOf(call.ledger, wish, rules->calendar);
  // It took the half of the calendar that it does not name from these rules.
  if (wish.zone.has_value() != wish.ends_minute.has_value()) request.made_of = rules->version;
  if (wish.names_days() && !request.calendar.has_value())
    co_return RejectMissingZone(call, rules->calendar.zone);
  if (request.calendar.has_value()) {
    std::optional<HttpResponse> outdated =
        co_await RejectOldTzdata(context, call, &*rules, *request.calendar);
    if (outdated.has_value()) co_return *std::move(outdated);
  }
  Task<HttpResponse> shown = call.dry_run ? ShowTried(context, call, Changed(*rules, request), 0)
                                          : ShowLedger(context, call, std::move(request), std::nullopt);
  HttpResponse response = co_await std::move(shown);
  co_return response;
}

Task<HttpResponse> EmptySandbox(ApiContext& context, Call call) {
  EmptySandboxBody body;
  if (std::optional<HttpResponse> invalid = ReadBody(context, call, &body)) co_return *std::move(invalid);
  absl::StatusOr<std::optional<Account>> read =
      co_await context.ledgers.ReadEntry(call.ledger, call.deadline);
  if (!read.ok()) co_return ReadProblem(read.status(), ApiCode::kLedgerNotFound, call.path);
  const Account entry = read->value_or(Account{});
  const uint64_t generation = GenerationOf(entry);
  if (generation == 0)
    co_return ProblemAt(
        ApiCode::kNotASandbox, call.path,
        "this ledger is not a sandbox, and only a sandbox can be emptied; nothing was changed");
  const uint64_t meant = body.generation.value_or(generation);
  if (meant > generation)
    co_return ProblemAt(ApiCode::kPreconditionFailed, call.path,
                        absl::StrCat("the sandbox is at generation ", generation, "; nothing was changed"));
  if (meant == kSandboxGenerationMax)
    co_return ProblemAt(ApiCode::kLimitReached, call.path,
                        "this sandbox has been emptied the maximum number of times. Create a new sandbox");
  if (call.dry_run) {
    absl::StatusOr<LedgerRules> rules =
        co_await context.node.Ask(&AccountingService::ChangeRules, RulesRequest{call.ledger}, call.deadline);
    if (!rules.ok()) co_return ReadProblem(rules.status(), ApiCode::kLedgerNotFound, call.path);
    const bool empties = meant == generation;
    if (empties) rules->closed_through.reset();
    HttpResponse tried = co_await ShowTried(context, call, *std::move(rules), empties ? 1 : 0);
    co_return tried;
  }
  absl::Status begun;
  if (meant == generation) begun = co_await context.ledgers.EmptySandbox(call.ledger, entry, call.deadline);
  if (absl::IsUnavailable(begun) || absl::IsResourceExhausted(begun))
    co_return ReadProblem(begun, ApiCode::kLedgerNotFound, call.path);
  HttpResponse response;
  if (begun.ok()) response = co_await ShowLedger(context, call, {call.ledger}, std::nullopt);
  if (begun.ok() && response.status == 200) {
    if (meant < generation) response.AddHeader("Idempotent-Replayed", "true");
    co_return response;
  }
  response = HttpResponse{};
  response.status = 202;
  response.AddLocation(absl::StrCat("/v1/ledgers/", call.ledger));
  JsonFields(&response.body).Text("id", call.ledger).Text("status", "in_doubt");
  co_return response;
}

}  // namespace paxledger
