// The routes under /v1/access but the journal: the cluster's keys, refused JWTs, and what callers learn and get for themselves.
#include <algorithm>
#include <functional>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "absl/strings/escaping.h"
#include "absl/strings/str_cat.h"
#include "api/middleware/authentication/disclosure.h"
#include "api/v1/common/handlers.h"
#include "api/v1/common/query.h"
#include "api/v1/requests/access_requests.h"
#include "api/v1/responses/render.h"
#include "base/json/json_fields.h"
#include "base/log.h"
#include "base/text/clipped.h"
#include "cluster/limits.h"
#include "services/auth/keyring.h"

namespace paxledger {
namespace {

using ListRead = absl::StatusOr<AccessStore::Head>;

/// What a request comes to, given the access list.
struct AccessDecision {
  HttpResponse answer;
  std::optional<std::variant<KeyRecord, TokenRefusal>> record{};  // to be written before the response is sent
  std::string_view action{};                                      // for the log
};

/// Calls `decide` again whenever another request was first.
Task<HttpResponse> ChangeAccess(ApiContext& context, Call call,
                                std::function<AccessDecision(const AccessList&)> decide) {
  do {
    ListRead head = co_await context.access.Read(call.deadline);
    if (!head.ok()) co_return ReadProblem(head.status(), ApiCode::kKeyNotFound, call.path);
    // The append fails if the list has changed since, so no change follows the revocation of its sender.
    if (std::optional<HttpResponse> ended = RejectEndedCredential(call)) co_return *std::move(ended);
    AccessDecision decision = decide(*head->list);
    if (!decision.record.has_value()) co_return std::move(decision.answer);
    const absl::StatusOr<bool> written =
        co_await context.access.Append(*std::move(head), *decision.record, call.deadline);
    if (!written.ok()) co_return UnknownOutcome(call.path);
    if (!*written) continue;
    const KeyRecord* key = std::get_if<KeyRecord>(&*decision.record);
    Log(LogLevel::kInfo, "access", decision.action)
        .With("of", key != nullptr ? key->name : std::get<TokenRefusal>(*decision.record).value)
        .With("key", call.permit.key_name)
        .With("request_id", call.request_id);
    co_return std::move(decision.answer);
  } while (!call.deadline.Passed(context.clock.MonotonicMicros()));
  co_return ProblemAt(
      ApiCode::kContended, call.path,
      "other requests changed keys at the same time; this attempt had no effect. Retry the same request");
}

void AddLedgers(JsonFields& to, const std::vector<std::string>& ledgers) {
  to.TextList("ledgers", ledgers.empty() ? std::vector<std::string>{"*"} : ledgers);
}

void AddQuota(JsonFields& to, Quota quota) {
  to.Json("rate", quota.rate == 0 ? "null" : std::to_string(quota.rate));
  to.Json("burst", quota.burst == 0 ? "null" : std::to_string(quota.burst));
}

void AppendKey(std::string* out, const KeyRecord& key, const LastUses& uses, int64_t now_us) {
  JsonFields to(out);
  to.Text("name", key.name).Text("person", key.person);
  to.Text("status", key.revoked_at_us != 0 ? "revoked" : key.HasEnded(now_us) ? "expired" : "active");
  AddLedgers(to.TextList("scopes", key.scopes), key.ledgers);
  AddTime(to.Flag("test", key.test), "expires_at", key.expires_us);
  AddQuota(to, key.quota);
  AddTime(to, "made_at", key.made_at_us);
  AddTime(to.Text("made_by", key.made_by), "revoked_at", key.revoked_at_us);
  to.List("proofs", key.proofs, [&uses](const KeyProof& proof, std::string* text) {
    JsonFields one(text);
    one.Number("number", proof.number).Text("kind", ProofKindName(proof.kind));
    one.Text("hint", proof.kind == ProofKind::kCertificateName ? proof.value : proof.value.substr(0, 8));
    AddTime(one, "made_at", proof.made_at_us);
    AddTime(one, "ends_at", proof.ends_us);
    AddTime(one, "last_used_hour", uses.contains(proof.number) ? uses.at(proof.number) : 0);
  });
}

HttpResponse RenderKey(const KeyRecord& key, int64_t now_us, const LastUses& uses = {}) {
  HttpResponse response;
  AppendKey(&response.body, key, uses, now_us);
  return response;
}

void AppendRefusal(const TokenRefusal& refusal, std::string* out) {
  JsonFields to(out);
  to.Text("issuer", refusal.issuer).Text("claim", refusal.claim).Text("value", refusal.value);
  AddTime(to, "until", refusal.until_us);
}

/// A page of the records that are `shown`; the cursor is the name of the last.
template <class Records, class Shown, class Append>
HttpResponse RenderPage(const Call& call, const Records& records, Shown shown, Append append) {
  std::vector<FieldError> errors;
  const size_t limit = ReadLimit(call, &errors);
  std::string after;
  const std::string* cursor = call.Parameter("cursor");
  if (cursor != nullptr && !absl::WebSafeBase64Unescape(*cursor, &after))
    errors.push_back(WrongParameter("cursor", "must be the next_cursor of a page of this list"));
  if (!errors.empty()) return RenderFieldErrors(std::move(errors), call.path);
  std::vector<typename Records::Iterator> page;
  for (auto at = records.upper_bound(after); at != records.end() && page.size() <= limit; ++at) {
    if (shown(at->second)) page.push_back(at);
  }
  const bool more = page.size() > limit;
  if (more) page.pop_back();
  HttpResponse response;
  JsonFields(&response.body)
      .List("data", page, [&append](const auto& at, std::string* out) { append(at->second, out); })
      .Flag("has_more", more)
      .TextOrNull("next_cursor", more ? absl::WebSafeBase64Escape(page.back()->first) : "");
  return response;
}

/// Reads the body with `parse`; an answer says why it cannot.
template <class Wish>
std::optional<HttpResponse> ReadRequested(ApiContext& context, const Call& call,
                                          Wish (*parse)(JsonValue, std::vector<FieldError>*), Wish* out) {
  if (std::optional<HttpResponse> malformed = ReadJson(context, call)) return malformed;
  std::vector<FieldError> errors;
  *out = parse(context.json.root(), &errors);
  if (errors.empty()) return std::nullopt;
  return RenderFieldErrors(std::move(errors), call.path);
}

HttpResponse WrongField(const Call& call, std::string pointer, std::string reason) {
  return RenderFieldErrors(
      {FieldError{ApiCode::kInvalidField, FieldPlace::kBody, std::move(pointer), std::move(reason)}},
      call.path);
}

bool Sees(const Call& call, const KeyRecord& key) {
  const Principal& caller = *call.permit.principal;
  return LedgersInclude(caller.ledgers, key.ledgers) && (key.test || !caller.sandboxes_only);
}

/// The key that the path names; nullptr: the caller has none of that name to see.
const KeyRecord* FindKey(const AccessList& list, const Call& call) {
  const auto found = list.keys.find(call.id);
  return found != list.keys.end() && Sees(call, found->second) ? &found->second : nullptr;
}

/// Nobody gives a right that he lacks, or one that outlives a token which was meant to be short.
std::optional<HttpResponse> RefuseToGive(Scopes scopes, const std::vector<std::string>& ledgers, Quota quota,
                                         const Call& call) {
  const Principal& giver = *call.permit.principal;
  if (giver.by_short_token)
    return ProblemAt(ApiCode::kForbidden, call.path,
                     "a short-lived token cannot create tokens, or create or rotate API keys");
  const std::vector<std::string_view> lacking = ScopeNames(scopes.Without(giver.scopes));
  if (!lacking.empty()) return RefuseScope(ScopeFromName(lacking.front()).value_or(Scope::kNone), call.path);
  if (!LedgersInclude(giver.ledgers, ledgers)) return RefuseOtherLedgers(call.path);
  const Quota own = giver.quota;
  if (own.rate != 0 &&
      (quota.rate == 0 || quota.rate > own.rate || quota.burst > std::max(own.burst, own.rate)))
    return ProblemAt(ApiCode::kForbidden, call.path,
                     "the API key has a quota, so it cannot grant a larger or unlimited quota");
  return std::nullopt;
}

std::optional<HttpResponse> RefuseToGive(const KeyRecord& key, const Call& call) {
  if (call.permit.principal->sandboxes_only && !key.test) return RefuseOtherLedgers(call.path);
  return RefuseToGive(KnownRights(key.scopes), key.ledgers, key.quota, call);
}

/// Why a proof cannot become that of one more key, or nullopt.
std::optional<HttpResponse> RefuseProof(const ApiContext& context, const Call& call, const AccessList& list,
                                        const KeyProof& proof) {
  // Anybody knows a certificate, and whoever names it first decides who its holder is.
  if (proof.kind != ProofKind::kSecret && !call.permit.covers_all())
    return ProblemAt(ApiCode::kForbidden, call.path,
                     "only an admin of all ledgers can register a certificate");
  // The keyring may be newer than the list, and have this very request from a retry.
  const Keyring& keyring = context.authenticator.keyring();
  const auto has_it = [digest = proof.digest()](const auto& named) {
    return std::ranges::count(named.second.proofs, digest, &KeyProof::digest) != 0;
  };
  if (!keyring.FileHas(proof.digest()) &&
      (!keyring.ClusterHas(proof.digest()) || std::ranges::none_of(list.keys, has_it)))
    return std::nullopt;
  return ProblemAt(ApiCode::kIdempotencyConflict, call.path,
                   "this secret or certificate is already registered for a key: use a new one");
}

std::optional<HttpResponse> RefuseOneMore(const ApiContext& context, const Call& call, const AccessList& list,
                                          int64_t now_us) {
  const size_t most = context.node.IsActive(Feature::kTenants) ? kKeysMax : kKeysMaxBeforeLevel13;
  if (list.keys.size() < most) return std::nullopt;
  const auto count = std::ranges::count_if(
      list.keys, [now_us](const auto& named) { return !named.second.HasEnded(now_us); });
  if (std::cmp_less(count, most)) return std::nullopt;
  return ProblemAt(ApiCode::kLimitReached, call.path,
                   absl::StrCat("a cluster can have at most ", most, " active API keys: revoke one first"));
}

AccessDecision DecideNewKey(const ApiContext& context, const Call& call, KeyRecord key,
                            const AccessList& list) {
  const int64_t now_us = context.clock.WallMicros();
  const auto same_name = list.keys.find(key.name);
  const KeyRecord* there = same_name == list.keys.end() ? nullptr : &same_name->second;
  key.made_at_us = key.proofs.front().made_at_us = there != nullptr ? there->made_at_us : now_us;
  key.made_by = there != nullptr ? there->made_by : Clipped(call.permit.key_name, limits::kRemarkBytesMax);
  if (there != nullptr && *there == key) return {RenderKey(key, now_us)};
  if (there != nullptr || context.authenticator.keyring().FileHas(key.name))
    return {ProblemAt(ApiCode::kIdempotencyConflict, call.path,
                      "another key has or had this name, and names cannot be reused: choose a new name. "
                      "All ledgers share the names of keys, so begin it with the name of your ledger")};
  if (key.HasEnded(now_us)) return {WrongField(call, "/expires_at", "must be in the future")};
  std::optional<HttpResponse> refused = RefuseProof(context, call, list, key.proofs.front());
  if (!refused.has_value()) refused = RefuseOneMore(context, call, list, now_us);
  if (refused.has_value()) return {*std::move(refused)};
  HttpResponse made = RenderKey(key, now_us);
  made.status = 201;
  made.AddLocation(absl::StrCat("/v1/access/keys/", key.name));
  return {std::move(made), std::move(key), "key created"};
}

AccessDecision DecideRotation(const ApiContext& context, const Call& call, const Rotation& rotation,
                              const AccessList& list) {
  const int64_t now_us = context.clock.WallMicros();
  const KeyRecord* key = FindKey(list, call);
  if (key == nullptr) return {ProblemAt(ApiCode::kKeyNotFound, call.path)};
  if (key->revoked_at_us != 0) return {ProblemAt(ApiCode::kKeyNotFound, call.path, "the key was revoked")};
  // Who chooses the secret has the key.
  std::optional<HttpResponse> refused = RefuseToGive(*key, call);
  if (refused.has_value()) return {*std::move(refused)};
  KeyRecord next = Rotated(*key, rotation, now_us);
  if (next == *key) return {RenderKey(next, now_us)};
  if (next.HasEnded(now_us))
    return {WrongField(call, "/expires_at", "must be set to null or to a time in the future")};
  if (next.proofs.front() != key->proofs.front()) refused = RefuseProof(context, call, list, rotation.proof);
  if (!refused.has_value() && key->HasEnded(now_us)) refused = RefuseOneMore(context, call, list, now_us);
  if (refused.has_value()) return {*std::move(refused)};
  return {RenderKey(next, now_us), next, "key rotated"};
}

AccessDecision DecideRevocation(const ApiContext& context, const Call& call, const AccessList& list) {
  const int64_t now_us = context.clock.WallMicros();
  const KeyRecord* key = FindKey(list, call);
  if (key == nullptr) return {ProblemAt(ApiCode::kKeyNotFound, call.path)};
  if (key->revoked_at_us != 0) return {RenderKey(*key, now_us)};
  KeyRecord next = *key;
  next.revoked_at_us = now_us;
  return {RenderKey(next, now_us), next, "key revoked"};
}

AccessDecision DecideRefusal(const ApiContext& context, const Call& call, const TokenRefusal& refusal,
                             const AccessList& list) {
  const int64_t now_us = context.clock.WallMicros();
  HttpResponse answer;
  AppendRefusal(refusal, &answer.body);
  const auto there = list.refusals.find(refusal.name());
  const bool is_in_force = there != list.refusals.end() && there->second.InForce(now_us);
  if (is_in_force ? there->second == refusal : !refusal.InForce(now_us)) return {std::move(answer)};
  // A slip of the pen must not pass for a refusal.
  if (!is_in_force && !context.authenticator.keyring().KnowsIssuer(refusal.issuer))
    return {
        WrongField(call, "/issuer", "must be the iss value of an issuer in the node's configuration file")};
  const auto count = std::ranges::count_if(
      list.refusals, [now_us](const auto& named) { return named.second.InForce(now_us); });
  if (!is_in_force && std::cmp_greater_equal(count, kTokenRefusalsMax))
    return {ProblemAt(
        ApiCode::kLimitReached, call.path,
        absl::StrCat("at most ", kTokenRefusalsMax, " token blocks can be active: remove one first"))};
  return {std::move(answer), refusal, refusal.InForce(now_us) ? "tokens blocked" : "token block removed"};
}

std::string_view ProofName(const Principal& principal) {
  if (principal.by_short_token) return "short_token";
  if (principal.source == Source::kIssuer) return "jwt";
  return principal.by_certificate ? "certificate" : "secret";
}

}  // namespace

Task<HttpResponse> GetKeys(ApiContext& context, Call call) {
  const ListRead list = co_await context.access.Read(call.deadline);
  if (!list.ok()) co_return ReadProblem(list.status(), ApiCode::kKeyNotFound, call.path);
  const auto is_shown = [&](const KeyRecord& key) { return Sees(call, key); };
  // A first pass finds the keys of the page.
  std::vector<std::string> names;
  RenderPage(call, list->list->keys, is_shown,
             [&names](const KeyRecord& key, std::string* /*out*/) { names.push_back(key.name); });
  absl::StatusOr<std::map<std::string, LastUses>> uses =
      co_await context.access.ListLastUses(std::move(names), call.deadline);
  if (!uses.ok()) co_return ReadProblem(uses.status(), ApiCode::kKeyNotFound, call.path);
  const int64_t now_us = context.clock.WallMicros();
  co_return RenderPage(call, list->list->keys, is_shown, [&](const KeyRecord& key, std::string* out) {
    AppendKey(out, key, (*uses)[key.name], now_us);
  });
}

Task<HttpResponse> GetKey(ApiContext& context, Call call) {
  const ListRead list = co_await context.access.Read(call.deadline);
  if (!list.ok()) co_return ReadProblem(list.status(), ApiCode::kKeyNotFound, call.path);
  const KeyRecord* key = FindKey(*list->list, call);
  if (key == nullptr) co_return ProblemAt(ApiCode::kKeyNotFound, call.path);
  const absl::StatusOr<LastUses> uses = co_await context.access.ReadLastUses(key->name, call.deadline);
  if (!uses.ok()) co_return ReadProblem(uses.status(), ApiCode::kKeyNotFound, call.path);
  co_return RenderKey(*key, context.clock.WallMicros(), *uses);
}

Task<HttpResponse> PostKey(ApiContext& context, Call call) {
  KeyRecord key;
  std::optional<HttpResponse> refused = ReadRequested(context, call, ParseNewKey, &key);
  if (!refused.has_value()) refused = RefuseToGive(key, call);
  if (refused.has_value()) co_return *std::move(refused);
  const auto decide = [&](const AccessList& list) { return DecideNewKey(context, call, key, list); };
  HttpResponse response = co_await ChangeAccess(context, call, decide);
  co_return response;
}

Task<HttpResponse> RotateKey(ApiContext& context, Call call) {
  Rotation rotation;
  std::optional<HttpResponse> refused = ReadRequested(context, call, ParseRotation, &rotation);
  if (refused.has_value()) co_return *std::move(refused);
  const auto decide = [&](const AccessList& list) { return DecideRotation(context, call, rotation, list); };
  HttpResponse response = co_await ChangeAccess(context, call, decide);
  co_return response;
}

Task<HttpResponse> RevokeKey(ApiContext& context, Call call) {
  if (std::optional<HttpResponse> rejected = RejectFields(context, call)) co_return *std::move(rejected);
  const auto decide = [&](const AccessList& list) { return DecideRevocation(context, call, list); };
  HttpResponse response = co_await ChangeAccess(context, call, decide);
  co_return response;
}

Task<HttpResponse> GetRefusedTokens(ApiContext& context, Call call) {
  const ListRead list = co_await context.access.Read(call.deadline);
  if (!list.ok()) co_return ReadProblem(list.status(), ApiCode::kNotFound, call.path);
  const int64_t now_us = context.clock.WallMicros();
  co_return RenderPage(
      call, list->list->refusals, [now_us](const TokenRefusal& refusal) { return refusal.InForce(now_us); },
      AppendRefusal);
}

Task<HttpResponse> PostRefusedTokens(ApiContext& context, Call call) {
  TokenBlockBody body;
  if (std::optional<HttpResponse> invalid = ReadBody(context, call, &body)) co_return *std::move(invalid);
  const TokenRefusal refusal{*body.issuer, *body.claim, *body.value, body.until.value_or(0)};
  const auto decide = [&](const AccessList& list) { return DecideRefusal(context, call, refusal, list); };
  HttpResponse response = co_await ChangeAccess(context, call, decide);
  co_return response;
}

Task<HttpResponse> GetSelf(ApiContext&, Call call) {
  const Principal& self = *call.permit.principal;
  HttpResponse response;
  {
    JsonFields to(&response.body);
    to.Text("name", self.name).Text("person", self.person);
    to.Text("source", self.source == Source::kFile ? "file" : self.source == Source::kKey ? "key" : "issuer");
    AddLedgers(to.Text("proof", ProofName(self)).TextList("scopes", ScopeNames(self.scopes)), self.ledgers);
    AddTime(to, "expires_at", self.expires_us);
    AddQuota(to, self.quota);
  }
  co_return response;
}

Task<HttpResponse> PostToken(ApiContext& context, Call call) {
  constexpr uint64_t kDefaultSeconds = 300;
  ShortTokenBody body;
  std::optional<HttpResponse> refused = ReadBody(context, call, &body);
  Principal bearer = *call.permit.principal;
  if (body.scopes.has_value()) bearer.scopes = KnownRights(*body.scopes);
  bearer.ledgers = body.ledgers.value_or(bearer.ledgers);
  if (!refused.has_value()) refused = RefuseToGive(bearer.scopes, bearer.ledgers, bearer.quota, call);
  if (refused.has_value()) co_return *std::move(refused);
  const int64_t now_us = context.clock.WallMicros();
  const int64_t requested_us =
      now_us + static_cast<int64_t>(body.seconds.value_or(kDefaultSeconds)) * 1'000'000;
  bearer.expires_us = bearer.expires_us == 0 ? requested_us : std::min(bearer.expires_us, requested_us);
  bearer.by_short_token = true;
  const std::optional<std::string> token = context.authenticator.keyring().MakeShortToken(bearer);
  if (!token.has_value())
    co_return ProblemAt(ApiCode::kNoDoorKey, call.path,
                        "short-lived tokens need a signing secret: set signing_secret_file in the "
                        "configuration file of every node");
  HttpResponse response;
  response.status = 201;
  {
    JsonFields to(&response.body);
    to.Text("access_token", *token).Text("token_type", "Bearer");
    to.Number("expires_in", std::max<int64_t>(0, bearer.expires_us - now_us) / 1'000'000);
    AddTime(to, "expires_at", bearer.expires_us);
    AddLedgers(to.TextList("scopes", ScopeNames(bearer.scopes)), bearer.ledgers);
  }
  co_return response;
}

}  // namespace paxledger
