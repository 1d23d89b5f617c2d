#include <algorithm>
#include <functional>
#include <optional>
#include <utility>
#include <variant>

#include "api/middleware/authentication/disclosure.h"
#include "api/v1/common/future_times.h"
#include "api/v1/common/handlers.h"
#include "api/v1/common/query.h"
#include "api/v1/responses/render.h"
#include "api/v1/webhooks/webhook_requests.h"
#include "base/digest.h"
#include "base/json/json_fields.h"
#include "base/level.h"
#include "base/text/fields.h"
#include "cluster/settings.h"
#include "ledger/limits.h"
#include "replication/core/limits.h"
#include "services/webhooks/messages.h"

namespace paxledger {
namespace {

constexpr int64_t kSecondUs = 1'000'000;
constexpr int64_t kShownAgainUs = 600 * kSecondUs;  // a secret, to a request whose answer was lost
constexpr size_t kWebhooksMaxBeforeLevel13 = 256;   // older releases read all of them each second
constexpr uint64_t kOverlapDefaultS = 86'400;
constexpr int kRoundsMax = 8;
constexpr size_t kDeadLetterIdDigits = 32;

using Hook = SystemRow<Subscription>;
template <class Value>
using OrProblem = std::variant<Value, HttpResponse>;

HttpResponse WriteProblem(const absl::Status& status, std::string_view path) {
  if (absl::IsCancelled(status)) return AbandonedProblem(path);
  return UnknownOutcome(path);
}

HttpResponse Contended(std::string_view path) {
  return ProblemAt(ApiCode::kContended, path,
                   "concurrent requests are changing this webhook. Retry the request");
}

/// A webhook shows events to whoever chooses its URL.
std::optional<HttpResponse> RefuseNonReader(const Call& call) {
  return RefuseWithout({Scope::kEventsRead}, call.permit, "a webhook", call.path);
}

std::optional<HttpResponse> RefuseWithoutKey(const ApiContext& context, const Call& call) {
  if (context.door_key != nullptr && context.outbound != nullptr) return std::nullopt;
  return ProblemAt(
      ApiCode::kNoDoorKey, call.path,
      "webhooks need a signing secret. Set signing_secret_file, with the same secret on every node");
}

std::optional<HttpResponse> RefuseUrl(const ApiContext& context, const Call& call, std::string_view url) {
  if (std::optional<HttpResponse> refused = RefuseWithoutKey(context, call)) return refused;
  const absl::Status allowed = context.outbound->CheckUrl(url);
  if (allowed.ok()) return std::nullopt;
  return RenderFieldErrors(
      {FieldError{ApiCode::kInvalidField, FieldPlace::kBody, "/url", std::string(allowed.message())}},
      call.path);
}

/// A webhook shows the events of all its ledgers to whoever can change it.
bool CoversLedgersOf(const Call& call, const Subscription& subscription) {
  return std::ranges::all_of(subscription.ledgers,
                             [&call](const std::string& pattern) { return call.permit.Covers(pattern); });
}

std::optional<HttpResponse> RefuseLongPatterns(const Call& call, const Subscription& subscription) {
  constexpr size_t kLaterBytes = 256;  // for the times and counts that the row gets
  if (subscription.ledgers.empty() ||
      EncodeRow(subscription).size() + kLaterBytes <= limits::kMetadataBytesMax)
    return std::nullopt;
  return RenderFieldErrors({FieldError{ApiCode::kInvalidField, FieldPlace::kBody, "/unordered",
                                       "is too long together with url and ledgers: shorten one of them"}},
                           call.path);
}

Task<OrProblem<Hook>> ReadHook(ApiContext& context, const Call& call) {
  absl::StatusOr<Hook> row =
      co_await context.webhooks.subscriptions.Get(HookRowId(call.ledger, call.id), call.deadline);
  if (!row.ok()) co_return ReadProblem(row.status(), ApiCode::kWebhookNotFound, call.path);
  if (!row->value.has_value() || !CoversLedgersOf(call, *row->value))
    co_return ProblemAt(ApiCode::kWebhookNotFound, call.path);
  co_return *std::move(row);
}

Task<absl::StatusOr<WebhookView>> ViewOf(ApiContext& context, Subscription subscription, Deadline deadline) {
  const absl::StatusOr<SystemRow<Lease>> row = co_await context.webhooks.leases.Get(
      LeaseRowId(HookRowId(subscription.ledger, subscription.id)), deadline);
  if (!row.ok()) co_return row.status();
  Lease lease = WithReplay(subscription, LeaseOf(subscription, row->value));
  WebhookView view{std::move(subscription), std::move(lease)};
  const std::shared_ptr<const FleetView> fleet = context.node.fleet();
  const NodeEntry* sender = fleet->directory.Find(ReplicaId{static_cast<uint16_t>(view.lease.node)});
  if (view.subscription.has_ended()) co_return view;
  if (sender != nullptr) view.sender = sender->name;
  if (context.door_key == nullptr || context.door_key->id() != view.subscription.door_key)
    view.lease.trouble = "other_door_key";
  co_return view;
}

enum class Secret : uint8_t { kHidden, kShown };

Task<HttpResponse> Show(ApiContext& context, const Call& call, Subscription subscription, Secret secret) {
  absl::StatusOr<WebhookView> view = co_await ViewOf(context, std::move(subscription), call.deadline);
  if (!view.ok())
    co_return call.spec->method == "GET" || call.dry_run
        ? ReadProblem(view.status(), ApiCode::kWebhookNotFound, call.path)
        : WriteProblem(view.status(), call.path);
  const Subscription& shown = view->subscription;
  const bool is_fresh =
      context.clock.WallMicros() - std::max(shown.created_us, shown.rotated_us) < kShownAgainUs;
  if (secret == Secret::kShown && !call.dry_run && is_fresh && context.door_key->id() == shown.door_key)
    view->secret = SecretOf(*context.door_key, shown);
  HttpResponse response;
  AppendWebhook(*view, &response.body);
  if (call.dry_run) MarkDryRun(&response.body);
  co_return response;
}

/// A dry run writes nothing and always succeeds.
template <class T>
Task<absl::StatusOr<bool>> Write(SystemTable<T>& table, const Call& call, const SystemRow<T>& row) {
  if (call.dry_run) co_return true;
  absl::StatusOr<bool> written = co_await table.Put(row.id, row.version, *row.value, call.deadline);
  co_return written;
}

/// Changes the subscription, or gives the problem.
using Edit = std::function<std::optional<HttpResponse>(Subscription&)>;

Task<HttpResponse> Change(ApiContext& context, const Call& call, Edit edit, Secret secret) {
  for (int round = 0; round < kRoundsMax; ++round) {
    OrProblem<Hook> read = co_await ReadHook(context, call);
    if (auto* problem = std::get_if<HttpResponse>(&read)) co_return std::move(*problem);
    Hook& hook = std::get<Hook>(read);
    if (hook.value->has_ended() && call.route != RouteId::kEndWebhook)
      co_return ProblemAt(ApiCode::kPreconditionFailed, call.path, "the webhook has ended. Create it again");
    if (std::optional<HttpResponse> refused = edit(*hook.value)) co_return *std::move(refused);
    const absl::StatusOr<bool> written = co_await Write(context.webhooks.subscriptions, call, hook);
    if (!written.ok()) co_return WriteProblem(written.status(), call.path);
    if (!*written) continue;
    HttpResponse response = co_await Show(context, call, *std::move(hook.value), secret);
    co_return response;
  }
  co_return Contended(call.path);
}

/// `b` is asked for. Where it leaves `cross_ledger` out, the default may have been another when `a` was made.
bool IsSameRequest(const Subscription& a, const Subscription& b) {
  if (b.cross_ledger.has_value() && *b.cross_ledger != a.cross_ledger.value_or(false)) return false;
  // A webhook for all types that was created before `hold_adjusted` existed does not have that one.
  const auto has_all = [](const Subscription& one) {
    return one.types <= EventFilter::kAllTypes &&
           (~one.types & ((1U << static_cast<int>(EventType::kHoldAdjusted)) - 1)) == 0;
  };
  return a.url == b.url && (a.types == b.types || (has_all(a) && has_all(b))) && a.account == b.account &&
         a.unordered == b.unordered && a.ledgers == b.ledgers && a.max_events == b.max_events &&
         a.hold_for_s == b.hold_for_s;
}

Task<std::optional<HttpResponse>> RefuseOneMore(ApiContext& context, const Call& call) {
  const WebhookOptions& options = context.webhook_options;
  const size_t of_cluster_max =
      context.node.IsActive(Feature::kTenants) ? options.of_cluster_max : kWebhooksMaxBeforeLevel13;
  const absl::StatusOr<WebhookStore::Counts> open =
      co_await context.webhooks.CountOpen(call.ledger, call.deadline);
  if (!open.ok()) co_return ReadProblem(open.status(), ApiCode::kWebhookNotFound, call.path);
  if (open->of_ledger < options.of_ledger_max && open->of_cluster < of_cluster_max) co_return std::nullopt;
  co_return ProblemAt(
      ApiCode::kLimitReached, call.path,
      absl::StrCat("a ledger can have at most ", options.of_ledger_max, " webhooks, and the cluster at most ",
                   of_cluster_max, ". Delete a webhook first"));
}

/// nullopt: somebody else was first.
Task<std::optional<HttpResponse>> Create(ApiContext& context, const Call& call, Subscription made) {
  absl::StatusOr<Hook> read =
      co_await context.webhooks.subscriptions.Get(HookRowId(made.ledger, made.id), call.deadline);
  if (!read.ok()) co_return ReadProblem(read.status(), ApiCode::kWebhookNotFound, call.path);
  Hook& row = *read;
  if (std::optional<Subscription> there = row.value; there.has_value() && !there->has_ended()) {
    if (!IsSameRequest(*there, made))
      co_return ProblemAt(ApiCode::kIdempotencyConflict, call.path,
                          "a webhook with this id already exists with different fields");
    const Secret secret = there->generation == 1 ? Secret::kShown : Secret::kHidden;
    HttpResponse again = co_await Show(context, call, *std::move(there), secret);
    co_return again;
  }
  std::optional<HttpResponse> refused = co_await RefuseOneMore(context, call);
  if (refused.has_value()) co_return refused;
  made.cross_ledger = made.cross_ledger.value_or(context.node.IsActive(Feature::kStrictOrder));
  if (*made.cross_ledger && !context.node.IsActive(Feature::kStrictOrder))
    co_return RequireFeature(Feature::kStrictOrder, context, call);
  // The ledger's shards have closed their past up to here: what is committed from now on is later, whatever their clocks say.
  const absl::StatusOr<TrialBalance> moment =
      co_await context.node.Ask(&HistoryService::ReadFeedStart, call.ledger, call.deadline);
  if (!moment.ok()) co_return ReadProblem(moment.status(), ApiCode::kWebhookNotFound, call.path);
  made.start_us = moment->at.value;
  made.created_us = context.clock.WallMicros();
  // The other ledgers do not share a time that is ahead.
  if (!made.ledgers.empty() && made.start_us > made.created_us + limits::kClockSkewMaxUs)
    made.start_us = made.created_us;
  made.restores = static_cast<uint32_t>(context.origin.cuts.size());
  row.value = made;
  const absl::StatusOr<bool> written = co_await Write(context.webhooks.subscriptions, call, row);
  if (!written.ok()) co_return WriteProblem(written.status(), call.path);
  if (!*written) co_return std::nullopt;
  const std::string location = absl::StrCat("/v1/ledgers/", made.ledger, "/webhooks/", made.id);
  HttpResponse response = co_await Show(context, call, std::move(made), Secret::kShown);
  if (response.status != 200 || call.dry_run) co_return response;
  response.status = 201;
  response.AddLocation(location);
  co_return response;
}

std::optional<HttpResponse> Patch(ApiContext& context, const Call& call, Subscription* subscription) {
  if (std::optional<HttpResponse> malformed = ReadJson(context, call)) return malformed;
  const std::string url = subscription->url;
  std::vector<FieldError> errors;
  ReadWebhookChange(context.json.root(), subscription, &errors);
  if (!errors.empty()) return RenderFieldErrors(std::move(errors), call.path);
  if (std::optional<HttpResponse> refused = RefuseLongPatterns(call, *subscription)) return refused;
  if (subscription->url == url) return std::nullopt;
  subscription->may &= call.permit.scopes().bits();
  return RefuseUrl(context, call, subscription->url);
}

std::optional<HttpResponse> Rotate(ApiContext& context, const Call& call, Subscription* subscription) {
  if (std::optional<HttpResponse> refused = RefuseWithoutKey(context, call)) return refused;
  SecretRotationBody body;
  if (std::optional<HttpResponse> invalid = ReadBody(context, call, &body)) return invalid;
  const auto overlap_s = static_cast<int64_t>(body.overlap_seconds.value_or(kOverlapDefaultS));
  const std::string rotation = call.idempotency_key.empty() ? "" : HashedRowId("", call.idempotency_key);
  if (!rotation.empty() && rotation == subscription->rotation) return std::nullopt;
  subscription->rotation = rotation;
  subscription->rotated_us = context.clock.WallMicros();
  ++subscription->generation;
  const bool has_old =
      std::exchange(subscription->door_key, context.door_key->id()) == context.door_key->id();
  subscription->old_secret_until_us =
      has_old && overlap_s > 0 ? subscription->rotated_us + overlap_s * kSecondUs : 0;
  return std::nullopt;
}

/// nullopt: events of that time are kept.
Task<std::optional<HttpResponse>> RefuseTrimmed(ApiContext& context, const Call& call, EventFilter filter,
                                                int64_t from_us) {
  const LogTime before{from_us - 1};
  EventsRequest request{call.ledger,       EventsRequest::Start::kPositions, {}, 1, call.deadline,
                        std::move(filter), EventSpan{before, before}};
  const absl::StatusOr<EventsPage> page =
      co_await context.node.Ask(&HistoryService::ReadEvents, std::move(request));
  if (!page.ok()) co_return ReadProblem(page.status(), ApiCode::kWebhookNotFound, call.path);
  if (page->gone_until == LogTime{}) co_return std::nullopt;
  std::string detail = "events are only retained from ";
  AppendTime(&detail, page->gone_until.value + 1);
  co_return ProblemAt(ApiCode::kCursorExpired, call.path,
                      detail + " onwards. For earlier activity, read the transactions or statements");
}

/// Marks them for the sender. nullopt: done.
Task<std::optional<HttpResponse>> Revive(ApiContext& context, const Call& call, Subscription subscription,
                                         std::vector<std::string> ids) {
  std::vector<SystemRow<DeadLetter>> rows;
  int64_t earliest_us = INT64_MAX;
  for (const std::string& id : ids) {
    absl::StatusOr<SystemRow<DeadLetter>> row = SystemRow<DeadLetter>();
    if (id.size() == kDeadLetterIdDigits)
      row = co_await context.webhooks.dead_letters.Get(DeadRowsOf(subscription) + id, call.deadline);
    if (!row.ok()) co_return ReadProblem(row.status(), ApiCode::kWebhookNotFound, call.path);
    std::optional<DeadLetter>& letter = row->value;
    if (!letter.has_value())
      co_return RenderFieldErrors({FieldError{ApiCode::kInvalidField, FieldPlace::kBody, "/dead_letters",
                                              id + " is not a dead letter of this webhook"}},
                                  call.path);
    if (letter->status != DeadLetter::Status::kDead) continue;
    earliest_us = std::min(earliest_us, letter->key.at_us);
    letter->status = DeadLetter::Status::kReplaying;
    rows.push_back(*std::move(row));
  }
  if (rows.empty()) co_return std::nullopt;
  std::optional<HttpResponse> trimmed =
      co_await RefuseTrimmed(context, call, subscription.filter(), earliest_us);
  if (trimmed.has_value()) co_return trimmed;
  for (size_t i = 0; i < rows.size(); ++i) {
    const absl::StatusOr<bool> written = co_await Write(context.webhooks.dead_letters, call, rows[i]);
    if (!written.ok()) co_return WriteProblem(written.status(), call.path);
    if (!*written) co_return i == 0 ? Contended(call.path) : UnknownOutcome(call.path);
  }
  co_return std::nullopt;
}

/// Of the rows with this prefix, as `limit` and `cursor` ask for it. A cursor is the rest of a row's id.
template <class T>
Task<OrProblem<SystemPage<T>>> ReadPage(SystemTable<T>& table, const Call& call, std::string prefix) {
  std::vector<FieldError> errors;
  const size_t limit = ReadLimit(call, &errors);
  const std::string* cursor = call.Parameter("cursor");
  std::string after = cursor == nullptr ? "" : prefix + *cursor;
  if (cursor != nullptr && !IsId(after))
    errors.push_back(WrongParameter("cursor", "must be the next_cursor of this list"));
  if (!errors.empty()) co_return RenderFieldErrors(std::move(errors), call.path);
  absl::StatusOr<SystemPage<T>> page =
      co_await table.List(std::move(prefix), std::move(after), limit, call.deadline);
  if (!page.ok()) co_return ReadProblem(page.status(), ApiCode::kWebhookNotFound, call.path);
  co_return *std::move(page);
}

template <class T, class Item, class Append>
HttpResponse RenderPage(const SystemPage<T>& page, const std::vector<Item>& items, Append append) {
  const std::string last = page.has_more ? page.rows.back().id : "";
  HttpResponse response;
  JsonFields(&response.body)
      .List("data", items, append)
      .Flag("has_more", page.has_more)
      .TextOrNull("next_cursor", last.substr(last.rfind(':') + 1));
  return response;
}

}  // namespace

Task<HttpResponse> GetWebhooks(ApiContext& context, Call call) {
  OrProblem<SystemPage<Subscription>> page =
      co_await ReadPage(context.webhooks.subscriptions, call, HookRowsOf(call.ledger));
  if (auto* problem = std::get_if<HttpResponse>(&page)) co_return std::move(*problem);
  std::vector<WebhookView> views;
  for (const Hook& row : std::get<SystemPage<Subscription>>(page).rows) {
    if (!row.value.has_value() || !CoversLedgersOf(call, *row.value)) continue;
    absl::StatusOr<WebhookView> view = co_await ViewOf(context, *row.value, call.deadline);
    if (!view.ok()) co_return ReadProblem(view.status(), ApiCode::kWebhookNotFound, call.path);
    views.push_back(*std::move(view));
  }
  co_return RenderPage(std::get<SystemPage<Subscription>>(page), views, AppendWebhook);
}

Task<HttpResponse> GetWebhook(ApiContext& context, Call call) {
  OrProblem<Hook> hook = co_await ReadHook(context, call);
  if (auto* problem = std::get_if<HttpResponse>(&hook)) co_return std::move(*problem);
  HttpResponse response = co_await Show(context, call, *std::get<Hook>(hook).value, Secret::kHidden);
  co_return response;
}

Task<HttpResponse> PostWebhook(ApiContext& context, Call call) {
  if (std::optional<HttpResponse> refused = RefuseNonReader(call)) co_return *std::move(refused);
  if (std::optional<HttpResponse> malformed = ReadJson(context, call)) co_return *std::move(malformed);
  std::vector<FieldError> errors;
  Subscription made = ReadNewWebhook(context.json.root(), &errors);
  if (!errors.empty()) co_return RenderFieldErrors(std::move(errors), call.path);
  if (std::optional<HttpResponse> refused = RefuseUrl(context, call, made.url)) co_return *std::move(refused);
  if (made.types > EventFilter::kAllTypes) {
    if (std::optional<HttpResponse> refused = RequireFeature(Feature::kOrderTerms, context, call))
      co_return *std::move(refused);
  }
  made.ledger = call.ledger;
  made.may = call.permit.scopes().bits();
  made.door_key = context.door_key->id();
  if (!made.ledgers.empty()) {
    if (!CoversLedgersOf(call, made)) co_return RefuseOtherLedgers(call.path);
    if (std::optional<HttpResponse> refused = RequireFeature(Feature::kTenants, context, call))
      co_return *std::move(refused);
    if (std::optional<HttpResponse> refused = RefuseLongPatterns(call, made)) co_return *std::move(refused);
  }
  for (int round = 0; round < kRoundsMax; ++round) {
    std::optional<HttpResponse> response = co_await Create(context, call, made);
    if (response.has_value()) co_return *std::move(response);
  }
  co_return Contended(call.path);
}

Task<HttpResponse> ChangeWebhook(ApiContext& context, Call call) {
  std::optional<HttpResponse> refused =
      call.route == RouteId::kEndWebhook ? RejectFields(context, call) : RefuseNonReader(call);
  if (refused.has_value()) co_return *std::move(refused);
  Edit edit = [&context, &call](Subscription& subscription) -> std::optional<HttpResponse> {
    if (call.route == RouteId::kRotateWebhook) return Rotate(context, call, &subscription);
    if (call.route == RouteId::kChangeWebhook) {
      ++subscription.nudges;
      return Patch(context, call, &subscription);
    }
    // One that has expired is so no more: the loss is known.
    subscription.status = Subscription::Status::kEnded;
    return std::nullopt;
  };
  const Secret secret = call.route == RouteId::kRotateWebhook ? Secret::kShown : Secret::kHidden;
  HttpResponse response = co_await Change(context, call, std::move(edit), secret);
  co_return response;
}

Task<HttpResponse> ReplayWebhook(ApiContext& context, Call call) {
  if (std::optional<HttpResponse> refused = RefuseNonReader(call)) co_return *std::move(refused);
  ReplayBody body;
  if (std::optional<HttpResponse> invalid = ReadBody(context, call, &body)) co_return *std::move(invalid);
  std::vector<std::string> dead_letters = body.dead_letters.value_or(std::vector<std::string>());
  if (body.from.has_value() != dead_letters.empty())
    co_return RenderFieldErrors({{ApiCode::kInvalidField, FieldPlace::kBody, "/from",
                                  "specify either from or dead_letters, but not both"}},
                                call.path);
  const FieldError in_future{ApiCode::kInvalidField, FieldPlace::kBody, "/from",
                             "must not be later than now"};
  std::optional<HttpResponse> early =
      co_await AwaitTime(context, call, LogTime{body.from.value_or(0)}, in_future);
  if (early.has_value()) co_return *std::move(early);
  OrProblem<Hook> hook = co_await ReadHook(context, call);
  if (auto* problem = std::get_if<HttpResponse>(&hook)) co_return std::move(*problem);
  const Subscription& before = *std::get<Hook>(hook).value;
  const absl::StatusOr<SystemRow<Lease>> lease =
      co_await context.webhooks.leases.Get(LeaseRowId(std::get<Hook>(hook).id), call.deadline);
  if (!lease.ok()) co_return ReadProblem(lease.status(), ApiCode::kWebhookNotFound, call.path);
  const uint32_t begun = LeaseOf(before, lease->value).replays;
  const int64_t from_us = body.from.value_or(0);
  std::optional<HttpResponse> refused;
  if (from_us != 0) {
    refused = co_await RefuseTrimmed(context, call, before.filter(), from_us);
  } else if (!before.has_ended()) {
    refused = co_await Revive(context, call, before, std::move(dead_letters));
  }
  if (refused.has_value()) co_return *std::move(refused);
  Edit edit = [begun, from_us](Subscription& subscription) -> std::optional<HttpResponse> {
    ++subscription.nudges;
    if (from_us == 0) return std::nullopt;
    // One that no sender has begun is not lost.
    subscription.replay_from_us =
        subscription.replays > begun ? std::min(subscription.replay_from_us, from_us) : from_us;
    ++subscription.replays;
    return std::nullopt;
  };
  HttpResponse response = co_await Change(context, call, std::move(edit), Secret::kHidden);
  // The dead letters are marked already, so they will be sent even if this last write failed.
  const bool marked = from_us == 0 && !call.dry_run;
  if (marked && (response.status == 503 || response.status == 429)) co_return UnknownOutcome(call.path);
  co_return response;
}

Task<HttpResponse> GetDeadLetters(ApiContext& context, Call call) {
  if (std::optional<HttpResponse> refused = RefuseNonReader(call)) co_return *std::move(refused);
  OrProblem<Hook> hook = co_await ReadHook(context, call);
  if (auto* problem = std::get_if<HttpResponse>(&hook)) co_return std::move(*problem);
  OrProblem<SystemPage<DeadLetter>> page =
      co_await ReadPage(context.webhooks.dead_letters, call, DeadRowsOf(*std::get<Hook>(hook).value));
  if (auto* problem = std::get_if<HttpResponse>(&page)) co_return std::move(*problem);
  std::vector<DeadLetter> letters;
  for (const SystemRow<DeadLetter>& row : std::get<SystemPage<DeadLetter>>(page).rows) {
    if (row.value.has_value()) letters.push_back(*row.value);
  }
  co_return RenderPage(std::get<SystemPage<DeadLetter>>(page), letters,
                       [&context](const DeadLetter& letter, std::string* out) {
                         AppendDeadLetter(letter, out, context.origin.cuts);
                       });
}

}  // namespace paxledger
