#include "clients/cpp/client.h"

#include <algorithm>
#include <boost/asio/post.hpp>
#include <boost/asio/steady_timer.hpp>
#include <chrono>
#include <deque>
#include <tuple>
#include <utility>

#include "absl/strings/match.h"
#include "absl/strings/numbers.h"
#include "absl/strings/str_cat.h"
#include "base/bytes.h"
#include "base/text/dot_segments.h"
#include "clients/cpp/src/pool.h"
#include "clients/cpp/src/requests.h"
#include "clients/cpp/src/response_ids.h"
#include "clients/cpp/src/upload_time.h"
#include "clients/cpp/src/version.h"

namespace paxledger {
namespace {

constexpr int64_t kTickUs = 5'000;
constexpr int64_t kIdleUsMax = 20'000'000;  // an older connection may be closed by the server at any moment
constexpr int64_t kPauseUsMin = 10'000;
constexpr int64_t kPauseUsMax = 1'000'000;
constexpr int64_t kHeldUsMin = 100'000;  // before a call that a door would shed is looked at again
constexpr int64_t kHeldUsMax = 500'000;
// Handshakes at once with a door. One costs both sides more than many requests do: dozens would make a door that takes over from another look
// silent too, and so on in a circle.
constexpr size_t kOpeningMax = 8;
constexpr uint32_t kFaultsMax = 3;          // then it is no node that stops, but a fault that lasts
constexpr int64_t kTellUsMin = 10'000'000;  // between two calls of `on_waiting`

bool MayRepeat(const ClientRequest& request) {
  return request.repeat == Repeat::kSafe && !request.only.has_value();
}

/// Whether a response that says "nothing happened" cannot be relied on.
bool MayHideEffect(const ClientCall& call, const ClientResponse& response) {
  if (call.kind == WriteKind::kNone || response.status == 429) return false;
  const std::string code = ProblemCode(response.body);
  // Two attempts ran at the same time under one id, so one of them may have carried on what the other began.
  if (call.overlapped) return code != "door_busy";
  return call.kind == WriteKind::kAdministrative && code == "unavailable";
}

bool WantsHtml(const ClientRequest& request) {
  return !request.target.starts_with("/v1/") || absl::StrContains(request.accept, "html") ||
         absl::StrContains(request.target, "format=html");
}

/// Whether something other than the API responded, or the API to another request.
bool IsForeign(const ClientCall& call, const ClientResponse& response, const ClientAnswer& answer) {
  const ClientRequest& request = call.request;
  const bool is_of_api = request.target.starts_with("/v1/");
  if (answer.http_status >= 500) return is_of_api && ProblemCode(answer.body).empty();
  if (answer.http_status >= 300) return IsRecordedDecline(answer) && IsAboutOtherId(request, answer.body);
  if (response.is_html) return !response.has_request_id || !WantsHtml(request);
  if (request.on_piece) return !response.has_request_id;
  const bool may_be_file = request.method == HttpMethod::kGet || !request.accept.empty();
  // A proxy may drop Request-Id, but its own pages are text. A binary page of the journal names its cluster and position itself.
  if (may_be_file && answer.body.find('\0') != std::string::npos) return false;
  if (!IsApiDocument(call.kind, answer.body)) return !may_be_file || (is_of_api && !response.has_request_id);
  // A canned response of a program's own tests has neither of these. Every response of a node has the first.
  const bool is_test_double =
      !response.has_request_id && !absl::StrContains(answer.body, "\"transaction_id\"");
  return !is_test_double && IsAboutOtherId(request, answer.body);
}

}  // namespace

absl::Status Client::Pool::Start() {
  if (absl::Status trusted = TrustOnly(options_.ca_file, tls_); !trusted.ok()) return trusted;
  return StartWithTrust();
}

// The CA file is not read again, because the child may no longer be allowed to.
std::unique_ptr<Client::Pool> Client::Pool::Renewed() {
  auto pool = std::make_unique<Pool>(options_);
  std::swap(pool->tls_, tls_);
  Check(pool->StartWithTrust().ok(), "the options were accepted before");
  return pool;
}

absl::Status Client::Pool::StartWithTrust() {
  if (std::ranges::any_of(options_.api_key, [](char c) { return c < ' ' || c > '~'; }))
    return absl::InvalidArgumentError(
        "the API key has a line break, or another character that a header cannot have");
  SSL_CTX* context = tls_.native_handle();
  SSL_CTX_set_session_cache_mode(context, SSL_SESS_CACHE_CLIENT | SSL_SESS_CACHE_NO_INTERNAL_STORE);
  SSL_CTX_sess_set_new_cb(context, &KeepSession);
  for (const std::string& url : options_.endpoints) {
    if (absl::Status added = AddEndpoint(url); !added.ok()) return added;
  }
  if (endpoints_.empty()) return absl::InvalidArgumentError("no endpoint given");
  ArmTick();
  return absl::OkStatus();
}

absl::Status Client::Pool::AddEndpoint(const std::string& url) {
  absl::StatusOr<ClientEndpointAddress> address = ParseEndpoint(url);
  if (!address.ok()) return address.status();
  auto endpoint = std::make_unique<Endpoint>();
  endpoint->header =
      absl::StrCat("Host: ", address->authority(), "\r\nUser-Agent: ", options_.program,
                   options_.program.empty() ? "" : " ", "paxledger-cpp/", kClientVersion, "\r\n");
  if (!options_.proxy.empty()) {
    absl::StatusOr<ForwardProxy> proxy = ParseForwardProxy(options_.proxy);
    if (!proxy.ok()) return proxy.status();
    address->proxy = *std::move(proxy);
  }
  if (!address->prefix.empty())
    options_.discover = false;  // the nodes' own addresses would bypass the gateway
  address->ca_file = options_.ca_file;
  if (!options_.api_key.empty()) {
    absl::StrAppend(&endpoint->header, "Authorization: Bearer ", options_.api_key, "\r\n");
  }
  endpoint->address = *std::move(address);
  endpoints_.push_back(std::move(endpoint));
  return absl::OkStatus();
}

/// Of the best that are in use, each in its turn.
size_t Client::Pool::NextInTurn(std::optional<size_t> but) {
  const auto worth = [&](size_t i) {
    return std::tuple(i == but, !endpoints_[i]->watch.up(), doors_.RankOf(i));
  };
  size_t best = turn_ % endpoints_.size();
  for (size_t k = 1; k < endpoints_.size(); ++k) {
    const size_t index = (turn_ + k) % endpoints_.size();
    if (worth(index) < worth(best)) best = index;
  }
  turn_ = best + 1;
  return best;
}

void Client::Pool::Send(ClientRequest request, absl::AnyInvocable<void(ClientAnswer)> done) {
  auto call = std::make_shared<ClientCall>();
  call->sent_us = NowMicros();
  call->deadline_us = call->sent_us + absl::ToInt64Microseconds(request.timeout);
  call->endpoint =
      request.only.value_or(request.prefer.has_value() ? *request.prefer : NextInTurn(std::nullopt)) %
      endpoints_.size();
  call->hedges = options_.hedge && Hedging::Fits(request) && !IsLargeUpload(request.body.size());
  call->kind = WriteKindOf(request);
  call->may_have_had_effect = request.unsure;
  request.target = EscapeDotSegments(std::move(request.target));
  call->request = std::move(request);
  call->done = std::move(done);
  boost::asio::post(io_, [this, call = std::move(call)]() mutable {
    if (call->hedges) hedging_.Watch(call);
    Dispatch(std::move(call));
  });
}

void Client::Pool::After(absl::Duration delay, absl::AnyInvocable<void()> then) {
  auto timer = std::make_unique<boost::asio::steady_timer>(io_, absl::ToChronoMicroseconds(delay));
  boost::asio::steady_timer& armed = *timer;
  armed.async_wait(
      [timer = std::move(timer), then = std::move(then)](boost::system::error_code error) mutable {
        if (!error) then();
      });
}

/// One in use, the one wished for if it is, else any of the best; one that came back a moment ago gets its share only slowly. Where none is in
/// use, one that is worth trying.
std::optional<size_t> Client::Pool::UpEndpoint(size_t wished, int64_t now_us, std::optional<size_t> but) {
  std::optional<std::tuple<bool, bool, bool, bool, DoorList::Rank, uint64_t, size_t>> best;
  for (size_t index = 0; index < endpoints_.size(); ++index) {
    const DoorWatch& watch = endpoints_[index]->watch;
    const DoorList::Rank rank = doors_.RankOf(index);
    if (index == but || rank == DoorList::Rank::kGone) continue;
    // A proxy without its node fails at once, and would use up a call's faults while a slow node rests.
    if (!watch.up() && (!watch.Rested(now_us) || (endpoints_[index]->is_foreign && MayReachNode()))) continue;
    const bool spared = watch.up() && random_.Between(0, 999) >= watch.SharePerThousand(now_us);
    const std::tuple worth(!watch.up(), watch.up() && rank == DoorList::Rank::kLastResort, spared,
                           index != wished, rank, random_.Next(), index);
    if (!best.has_value() || worth < *best) best = worth;
  }
  return best.has_value() ? std::optional(std::get<6>(*best)) : std::nullopt;
}

/// Whether some endpoint is known neither as a proxy without its node nor as absent.
bool Client::Pool::MayReachNode() const {
  for (size_t index = 0; index < endpoints_.size(); ++index) {
    const Endpoint& endpoint = *endpoints_[index];
    if (doors_.RankOf(index) != DoorList::Rank::kGone && !endpoint.is_foreign &&
        endpoint.trouble.outlook == Outlook::kMayPass)
      return true;
  }
  return false;
}

/// Asks a door whether it serves: one in use that has been silent for long, or one out of use.
void Client::Pool::Probe(size_t index, int64_t now_us) {
  Endpoint& endpoint = *endpoints_[index];
  auto call = std::make_shared<ClientCall>();
  call->request.target = "/readyz";
  call->request.only = index;
  call->endpoint = index;
  // Who is silent is given up soon, since others can answer; who is out of use may take its time to come back.
  const int64_t patience_us = endpoint.watch.up() ? endpoint.watch.patience_us() : DoorWatch::kPatienceMaxUs;
  call->deadline_us = now_us + patience_us;
  call->done = [this, index](const ClientAnswer& answer) { ProbeEnded(index, answer); };
  endpoint.probe = call;
  endpoint.watch.ProbeSent();
  endpoint.queue.push_front(std::move(call));
  Pump(index);
}

void Client::Pool::ProbeEnded(size_t index, const ClientAnswer& answer) {
  Endpoint& endpoint = *endpoints_[index];
  endpoint.probe = nullptr;
  if (answer.failure.ok() && answer.http_status == 200) {
    endpoint.watch.ProbeAnswered(NowMicros());
    return;
  }
  if (answer.failure.ok()) return endpoint.watch.Refused(NowMicros());  // what it took on it may still answer
  const DoorTrouble why{endpoint.trouble.text.empty() ? "it does not respond" : endpoint.trouble.text,
                        endpoint.trouble.outlook};
  TakeDown(index, why);
  MoveExchanges(index, why);
}

void Client::Pool::Dispatch(CallPtr call) {
  if (call->over) return;
  if (!call->request.only.has_value()) {
    const int64_t now_us = NowMicros();
    const std::optional<size_t> up = UpEndpoint(call->endpoint, now_us);
    if (!up.has_value()) {
      if (InVain(*call, now_us)) {
        call->trouble = AllTroubles();
        return GiveUp(std::move(call));
      }
      return Resume(std::move(call), DoorWatch::kDownUsMin);
    }
    if (*up != call->endpoint) ++counters_.failovers;
    call->endpoint = *up;
    if (IsShed(*call, now_us)) return HoldBack(std::move(call), now_us);
  }
  const size_t index = call->endpoint;
  endpoints_[index]->queue.push_back(std::move(call));
  if (!options_.combine) return Pump(index);
  if (std::exchange(endpoints_[index]->is_pump_posted, true)) return;
  // It runs after the other calls of this turn are in the queue.
  boost::asio::post(io_, [this, index] {
    endpoints_[index]->is_pump_posted = false;
    Pump(index);
  });
}

/// Whether its door would refuse it. Every data centre applies every write, so another is tried only where the door itself is full.
bool Client::Pool::IsShed(ClientCall& call, int64_t now_us) {
  Shedding& shedding = endpoints_[call.endpoint]->shedding;
  if (!shedding.sheds(now_us) || !call.location.empty() || !shedding.HoldsBack(RankOf(call.request), now_us))
    return false;
  if (!shedding.is_of_door()) return true;
  const std::optional<size_t> other = UpEndpoint(Other(call.endpoint), now_us, call.endpoint);
  if (!other.has_value() || endpoints_[*other]->shedding.sheds(now_us)) return true;
  call.endpoint = *other;
  ++counters_.failovers;
  return false;
}

/// Nothing was sent, so the retry budget pays nothing.
void Client::Pool::HoldBack(CallPtr call, int64_t now_us) {
  ++counters_.held_back;
  call->shed = true;
  Blame(*call, "the cluster is overloaded and is rejecting requests of this priority");
  const int64_t again_us = now_us + random_.Between(kHeldUsMin, kHeldUsMax);
  if (call->request.when_shed == WhenShed::kGiveUp || again_us >= call->deadline_us)
    return GiveUp(std::move(call));
  later_.emplace(again_us, std::move(call));
}

void Client::Pool::Pump(size_t index) {
  Endpoint& endpoint = *endpoints_[index];
  while (!endpoint.queue.empty()) {
    if (endpoint.queue.front()->over) {
      endpoint.queue.pop_front();
      continue;
    }
    const bool probes = endpoint.queue.front() == endpoint.probe;  // not to be held up by a full pool
    if (!endpoint.idle.empty()) {
      ClientConnection* connection = endpoint.idle.back();
      endpoint.idle.pop_back();
      if (NowMicros() - connection->idle_since_us > kIdleUsMax) {
        connection->Close();
        std::erase_if(endpoint.connections, [&](const auto& c) { return c.get() == connection; });
        continue;
      }
      Begin(*connection, TakeNext(endpoint.queue));
    } else if ((probes || endpoint.connections.size() < options_.connections_per_endpoint_max) &&
               endpoint.opening < std::min(endpoint.queue.size(), kOpeningMax)) {
      Open(index);
    } else {
      return;
    }
  }
}

void Client::Pool::Open(size_t index) {
  Endpoint& endpoint = *endpoints_[index];
  auto connection = std::make_shared<ClientConnection>(io_, tls_, endpoint.address, *this, index);
  SSL_set_ex_data(connection->ssl(), SessionSlot(), &endpoint.address);
  connection->expires_us = NowMicros() + absl::ToInt64Microseconds(options_.connect_timeout);
  endpoint.connections.push_back(connection);
  ++endpoint.opening;
  ++counters_.connections;
  connection->Open();
}

void Client::Pool::Connect(size_t count) {
  count = std::min(count, options_.connections_per_endpoint_max);
  io_.restart();
  for (size_t index = 0; index < endpoints_.size(); ++index) {
    Endpoint& endpoint = *endpoints_[index];
    for (size_t left = count - std::min(count, endpoint.connections.size()); endpoint.watch.up();) {
      for (; left > 0 && endpoint.opening < kOpeningMax; --left) Open(index);
      if (endpoint.opening == 0 || io_.run_one() == 0) break;
    }
  }
}

/// Nobody reads an idle connection, so only its use shows that it is dead. Where one is, the others are likely to be: were each found out by
/// a probe of its own, a node that started anew would stay out of use for many seconds.
void Client::Pool::CloseIdle(Endpoint& endpoint) {
  for (ClientConnection* connection : std::exchange(endpoint.idle, {})) {
    connection->Close();
    std::erase_if(endpoint.connections, [&](const auto& c) { return c.get() == connection; });
  }
}

void Client::Pool::Begin(ClientConnection& connection, CallPtr call) {
  const ClientRequest& request = call->request;
  const int64_t now_us = NowMicros();
  connection.began_us = now_us;
  connection.reads_location = !call->location.empty();
  connection.streams = request.on_piece || call->combined != nullptr;
  connection.wants_html = connection.streams && WantsHtml(request);
  endpoints_[connection.endpoint]->watch.Sent(now_us);
  const absl::Duration limit = request.server_deadline + options_.answer_grace +
                               UploadTime(connection.reads_location ? 0 : request.body.size());
  connection.expires_us = std::min(call->deadline_us, now_us + absl::ToInt64Microseconds(limit));
  ++call->attempts;
  call->shed = false;
  const Endpoint& endpoint = *endpoints_[connection.endpoint];
  std::string bytes = WriteRequest(*call, endpoint.address.prefix, endpoint.header, doors_.books(), now_us);
  connection.call = std::move(call);
  connection.Exchange(std::move(bytes));
}

void Client::Pool::OnReady(ClientConnection& connection) {
  Endpoint& endpoint = *endpoints_[connection.endpoint];
  --endpoint.opening;
  endpoint.trouble = {};
  reached_ = true;
  connection.idle_since_us = NowMicros();
  connection.expires_us = INT64_MAX;
  endpoint.idle.push_back(&connection);
  Pump(connection.endpoint);
}

void Client::Pool::OnPiece(ClientConnection& connection, std::string_view piece) {
  if (const std::shared_ptr<CombinedCalls> combined = connection.call->combined) {
    return combined->Feed(piece, [&](CallPtr call, ClientResponse own) {
      TakeResponse(std::move(call), connection, std::move(own));
    });
  }
  const ClientRequest& request = connection.call->request;
  connection.expires_us =
      NowMicros() + absl::ToInt64Microseconds(request.server_deadline + options_.answer_grace);
  request.on_piece(piece);
}

void Client::Pool::OnResponse(ClientConnection& connection, ClientResponse response) {
  Endpoint& endpoint = *endpoints_[connection.endpoint];
  CallPtr call = std::move(connection.call);
  connection.expires_us = INT64_MAX;
  if (response.keep_alive) {
    connection.idle_since_us = NowMicros();
    endpoint.idle.push_back(&connection);
  } else {
    connection.Close();
    std::erase_if(endpoint.connections, [&](const auto& c) { return c.get() == &connection; });
  }
  const size_t index = connection.endpoint;
  endpoint.watch.Answered(connection.began_us, NowMicros());
  if (response.closing && call != endpoint.probe) endpoint.watch.Doubt();
  if (options_.discover && response.doors_version.has_value()) {
    told_doors_ = index;
    ask_doors_us_ = doors_.IsBehind(*response.doors_version) ? 0 : NowMicros() + kDoorsIdleUs;
  }
  if (call->own && response.status == 200) doors_.NoteTime(index, NowMicros() - connection.began_us);
  if (call->combined != nullptr) {
    EndCombined(call, connection, response);
  } else {
    TakeResponse(std::move(call), connection, std::move(response));
  }
  Pump(index);
}

void Client::Pool::TakeResponse(CallPtr call, const ClientConnection& from, ClientResponse response) {
  Endpoint& endpoint = *endpoints_[from.endpoint];
  if (call != endpoint.probe && !call->own) {
    ++counters_.answers;
    budget_.OnAnswer();
    endpoint.shedding.Hear(response.level, NowMicros());
    if (response.level.has_value() && !response.level->of_door) {
      for (const auto& each : endpoints_) each->watch.Excuse();
    }
  }
  if (!call->over) Judge(std::move(call), from, std::move(response));
}

void Client::Pool::Judge(CallPtr call, const ClientConnection& from, ClientResponse response) {
  if (from.reads_location) {
    // Whatever the Location said (a 404 means "not yet"), the request itself gets the answer of record under its id.
    if (call->places == 1) call->location.clear();
    return TryAgain(std::move(call), 0);
  }
  call->last_http_status = response.status;
  if (response.status == 202 && MayRepeat(call->request)) {
    call->may_have_had_effect = true;
    Blame(*call, "the outcome is not known yet (202)");
    if (call->places == 1) call->location = std::move(response.location);
    return TryAgain(std::move(call), 0);
  }
  if (response.status == 429 || (response.status >= 500 && SaysRetryable(response.body))) {
    if (MayHideEffect(*call, response)) call->may_have_had_effect = true;
    // A write that must not be repeated is sent again only while it is certain that nothing happened.
    if (call->unsure() && !MayRepeat(call->request)) {
      Blame(*call, DescribeProblem(response.status, response.body));
      return GiveUp(std::move(call));
    }
    if (!call->request.only.has_value()) return TakeRefusal(std::move(call), from, response);
  }
  ClientAnswer answer;
  answer.http_status = response.status;
  answer.body = std::move(response.body);
  answer.replayed = response.replayed;
  answer.endpoint = from.endpoint;
  const bool is_foreign = IsForeign(*call, response, answer);
  Endpoint& endpoint = *endpoints_[from.endpoint];
  // A 5xx from /readyz has no problem document that would tell a node from a proxy.
  if (call != endpoint.probe || answer.http_status < 500) endpoint.is_foreign = is_foreign;
  if (is_foreign && !endpoint.watch.probing()) endpoint.watch.Refused(NowMicros());
  const bool has_failed =
      answer.http_status >= 500 && call->request.method != HttpMethod::kGet && !SaysRetryable(answer.body);
  if (is_foreign || has_failed) return TakeFault(std::move(call), std::move(answer));
  if (call->unsure() && answer.http_status >= 300 && !IsRecordedDecline(answer))
    return TakeRejection(std::move(call), answer);
  if (call->hedges) NotePace(*call, from);
  Finish(std::move(call), std::move(answer));
}

/// The response does not say what this attempt did.
void Client::Pool::TakeFault(CallPtr call, ClientAnswer answer) {
  const bool is_read = call->request.method == HttpMethod::kGet;
  if (!is_read) call->may_have_had_effect = true;
  Blame(*call, answer.http_status >= 500 ? DescribeProblem(answer.http_status, answer.body)
                                         : "the response is not from the API, or is about another id: " +
                                               DescribeProblem(answer.http_status, answer.body));
  // No piece of such a response is passed on, so an export can start again.
  const bool may_repeat = is_read ? !call->request.only.has_value() : MayRepeat(call->request);
  if (call->places > 1 || (may_repeat && ++call->faults < kFaultsMax)) {
    call->endpoint = Other(answer.endpoint);
    return TryAgain(std::move(call), 0);
  }
  if (is_read || answer.http_status < 500) return GiveUp(std::move(call));
  answer.failure = absl::DeadlineExceededError(call->trouble);
  Finish(std::move(call), std::move(answer));
}

/// This attempt had no effect, but another one may have. Asking again gets past a proxy's error. It also shows whether a server that does
/// not send `recorded` has stored its decline, because a stored decline comes back as a replay.
void Client::Pool::TakeRejection(CallPtr call, const ClientAnswer& answer) {
  if (call->doubt.empty()) call->doubt = call->trouble.empty() ? "no response" : call->trouble;
  Blame(*call, absl::StrCat("an earlier attempt may have had an effect: ", call->doubt, "; the last one got ",
                            DescribeProblem(answer.http_status, answer.body)));
  if (UnderWayElsewhere(*call)) return;
  if (!MayRepeat(call->request) || ++call->rejections >= kFaultsMax) return GiveUp(std::move(call));
  call->endpoint = Other(answer.endpoint);
  TryAgain(std::move(call), 0);
}

/// The door said that nothing happened, and that the same may be sent again.
void Client::Pool::TakeRefusal(CallPtr call, const ClientConnection& from, const ClientResponse& response) {
  Blame(*call, DescribeProblem(response.status, response.body));
  const bool busy = response.status == 503 && ProblemCode(response.body) == "door_busy";
  call->shed = response.status == 429 || busy;
  if (call->shed && call->request.when_shed == WhenShed::kGiveUp) return GiveUp(std::move(call));
  // With others to ask, ask those; unless they all have the same work.
  const bool all_shed = response.level.has_value() && ProblemCode(response.body) == "overloaded";
  const bool waits = all_shed || endpoints_.size() == 1;
  call->endpoint = all_shed ? from.endpoint : Other(from.endpoint);
  if (!all_shed) ++counters_.failovers;
  // It may have lost its majority: then the others need not be refused there one by one.
  if (!call->shed && ProblemCode(response.body) != "archive_unavailable")
    endpoints_[from.endpoint]->watch.Doubt();
  int seconds = 0;
  const bool names_pause = absl::SimpleAtoi(response.retry_after, &seconds) && seconds > 0;
  TryAgain(std::move(call), names_pause && waits ? int64_t{seconds} * 1'000'000 : 0);
}

void Client::Pool::OnLost(ClientConnection& connection, DoorTrouble why) {
  Endpoint& endpoint = *endpoints_[connection.endpoint];
  const size_t index = connection.endpoint;
  const bool was_ready = connection.ready();
  CallPtr call = std::move(connection.call);
  std::erase(endpoint.idle, &connection);
  std::erase_if(endpoint.connections, [&](const auto& c) { return c.get() == &connection; });
  if (!was_ready) {
    --endpoint.opening;
    return TakeDown(index, why);
  }
  CloseIdle(endpoint);
  if (call != nullptr) endpoint.watch.Lost();
  if (why.outlook == Outlook::kLasting) {
    // Only the end of the handshake tells some of it, and then nobody has read the request.
    for (CallPtr& one : CallsIn(call)) endpoint.queue.push_front(std::move(one));
    return TakeDown(index, why);
  }
  for (CallPtr& one : CallsIn(call)) TakeSilence(std::move(one), index, why.text);
  Pump(index);
}

void Client::Pool::TakeSilence(CallPtr call, size_t index, const std::string& why) {
  if (call->over) return;
  Blame(*call, absl::StrCat(endpoints_[index]->address.url, ": ", why));
  call->may_have_had_effect = true;
  if (!MayRepeat(call->request)) return GiveUp(std::move(call));
  call->endpoint = Other(index);
  ++counters_.failovers;
  TryAtOnce(std::move(call));
}

/// Nothing of the queued calls was sent, so all may go elsewhere at once.
void Client::Pool::TakeDown(size_t index, const DoorTrouble& why) {
  Endpoint& endpoint = *endpoints_[index];
  endpoint.watch.Failed(NowMicros());
  endpoint.trouble = why;
  endpoint.address.first = random_.Next();  // one of its addresses may swallow connections
  if (endpoint.probe != nullptr) endpoint.probe->over = true;
  endpoint.probe = nullptr;
  std::deque<CallPtr> queue = std::move(endpoint.queue);
  endpoint.queue.clear();
  for (CallPtr& call : queue) {
    if (call->over) continue;
    Blame(*call, absl::StrCat(endpoint.address.url, ": ", why.text));
    if (call->request.only.has_value()) {
      GiveUp(std::move(call));
    } else {
      Dispatch(std::move(call));
    }
  }
}

/// What a silent door was asked is asked of another under the same id; the first answer counts, if it answers after all.
void Client::Pool::MoveExchanges(size_t index, const DoorTrouble& why) {
  std::vector<CallPtr> moving;
  for (const auto& connection : endpoints_[index]->connections) {
    const CallPtr& sent = connection->call;
    if (sent != nullptr && !connection->reads_location && IsLargeUpload(sent->request.body.size())) continue;
    for (CallPtr& call : CallsIn(sent)) {
      if (call->places == 1 && MayRepeat(call->request)) moving.push_back(std::move(call));
    }
  }
  for (CallPtr& call : moving) {
    Blame(*call, absl::StrCat(endpoints_[index]->address.url, ": ", why.text));
    call->overlapped = true;
    call->endpoint = Other(index);
    ++call->places;
    ++counters_.failovers;
    Resume(std::move(call), 0);
  }
}

void Client::Pool::Hedge(int64_t now_us) {
  while (CallPtr call = hedging_.NextLate(now_us)) {
    if (!call->hedges) continue;                                       // it has become part of a large upload
    if (endpoints_[call->endpoint]->shedding.sheds(now_us)) continue;  // it is late for want of room
    const std::optional<size_t> other = UpEndpoint(Other(call->endpoint), now_us, call->endpoint);
    if (!other.has_value() || !endpoints_[*other]->watch.up()) continue;
    const bool is_due = endpoints_[call->endpoint]->watch.is_suspect() || hedging_.TakeAllowance(now_us);
    if (!is_due || !budget_.TakeIfSpare(now_us)) continue;
    call->late_at = std::exchange(call->endpoint, *other);
    call->overlapped = true;
    ++call->places;
    ++counters_.retries;
    endpoints_[*other]->queue.push_back(std::move(call));
    Pump(*other);
  }
}

void Client::Pool::NotePace(const ClientCall& call, const ClientConnection& from) {
  const int64_t now_us = NowMicros();
  if (endpoints_[from.endpoint]->watch.NoteTime(from.began_us, hedging_.after_us(), now_us))
    hedging_.Record(now_us - from.began_us);
  if (call.late_at.has_value() && *call.late_at != from.endpoint)
    endpoints_[*call.late_at]->watch.Outrun(now_us);
  hedging_.Answered();
}

/// Notes what went wrong last, and says it where the call has taken long already.
void Client::Pool::Blame(ClientCall& call, std::string trouble) {
  call.trouble = std::move(trouble);
  const int64_t now_us = NowMicros();
  if (!options_.on_waiting || now_us - call.sent_us < absl::ToInt64Microseconds(options_.absence_patience))
    return;
  if (call.deadline_us <= now_us || call.request.only.has_value()) return;  // it is told as the outcome
  if (told_us_ != 0 && now_us - told_us_ < kTellUsMin) return;
  told_us_ = now_us;
  options_.on_waiting(call.trouble);
}

/// Whether no door can be opened, and waiting does not mend it. Where nobody was ever reached a refused connection is such a cause
/// too, after a while in which a cluster that starts has opened its ports.
bool Client::Pool::InVain(const ClientCall& call, int64_t now_us) const {
  const bool patient = now_us - call.sent_us < absl::ToInt64Microseconds(options_.absence_patience);
  return std::all_of(endpoints_.begin(), endpoints_.end(), [&](const auto& endpoint) {
    const DoorTrouble& trouble = endpoint->trouble;
    if (trouble.text.empty() || trouble.outlook == Outlook::kMayPass) return false;
    return trouble.outlook == Outlook::kLasting || (!reached_ && !patient);
  });
}

/// Doors with the same trouble are named together.
std::string Client::Pool::AllTroubles() const {
  std::vector<std::pair<std::string, std::string>> doors_by_trouble;
  for (const auto& endpoint : endpoints_) {
    const std::string& text = endpoint->trouble.text;
    const auto same = std::find_if(doors_by_trouble.begin(), doors_by_trouble.end(),
                                   [&](const auto& known) { return known.first == text; });
    if (same == doors_by_trouble.end()) {
      doors_by_trouble.emplace_back(text, endpoint->address.url);
    } else {
      absl::StrAppend(&same->second, ", ", endpoint->address.url);
    }
  }
  std::string all;
  for (const auto& [trouble, doors] : doors_by_trouble)
    absl::StrAppend(&all, all.empty() ? "" : "; ", doors, ": ", trouble);
  return all;
}

int64_t Client::Pool::Pause(const ClientCall& call) {
  const int64_t longest = std::min(kPauseUsMin << std::min(call.attempts, 8U), kPauseUsMax);
  return random_.Between(longest / 2, longest);
}

/// Another attempt after a pause that grows with their number, unless one is under way in another place. The pause is found here: who
/// gives a call away has no more reason to look into it.
void Client::Pool::TryAgain(CallPtr call, int64_t pause_us_min) {
  if (UnderWayElsewhere(*call)) return;
  const int64_t pause_us = std::max(Pause(*call), pause_us_min);
  Resume(std::move(call), pause_us);
}

void Client::Pool::TryAtOnce(CallPtr call) {
  if (!UnderWayElsewhere(*call)) Resume(std::move(call), 0);
}

/// Whether the call needs no attempt from here: it is over, or another place has it, to which it is left then.
bool Client::Pool::UnderWayElsewhere(ClientCall& call) {
  if (call.over) return true;
  if (call.places == 1) return false;
  --call.places;
  return true;
}

void Client::Pool::Resume(CallPtr call, int64_t pause_us) {
  const int64_t now_us = NowMicros();
  if (call->attempts > 0) {
    ++counters_.retries;
    pause_us = std::max(pause_us, budget_.Take(now_us));
  }
  if (now_us + pause_us >= call->deadline_us) return GiveUp(std::move(call));
  if (pause_us == 0) return Dispatch(std::move(call));
  later_.emplace(now_us + pause_us, std::move(call));
}

/// In this place; elsewhere it may still be answered.
void Client::Pool::GiveUp(CallPtr call) {
  if (call->over || --call->places > 0) return;
  ClientAnswer answer;
  const std::string reason =
      call->trouble.empty() ? "no data centre could be reached in time" : call->trouble;
  answer.failure =
      call->may_have_had_effect ? absl::DeadlineExceededError(reason) : absl::UnavailableError(reason);
  answer.endpoint = call->endpoint;
  answer.shed = call->shed && !call->may_have_had_effect;
  Finish(std::move(call), std::move(answer));
}

void Client::Pool::Finish(CallPtr call, ClientAnswer answer) {
  answer.attempts = call->attempts;
  answer.last_http_status = call->last_http_status;
  answer.unsure = call->unsure();
  if (answer.unsure && answer.failure.ok() && call->kind == WriteKind::kBatch)
    MarkUnrecordedItemsInDoubt(&answer.body);
  call->over = true;
  absl::AnyInvocable<void(ClientAnswer)> done = std::move(call->done);
  call.reset();
  done(std::move(answer));
}

void Client::Pool::ArmTick() {
  tick_.expires_after(std::chrono::microseconds(kTickUs));
  tick_.async_wait([this](boost::system::error_code error) {
    if (error) return;
    Tick();
    ArmTick();
  });
}

void Client::Pool::Tick() {
  const int64_t now_us = NowMicros();
  if (now_us - looked_us_ < 4 * kTickUs) Hedge(now_us);  // else their answers may lie unread
  ExcuseDoors(now_us);
  ExpireConnections(now_us);
  ExpireParts(now_us);
  for (size_t index = 0; index < endpoints_.size(); ++index) {
    if (doors_.RankOf(index) != DoorList::Rank::kGone && endpoints_[index]->watch.WantsProbe(now_us))
      Probe(index, now_us);
  }
  FollowDoors(now_us);
  std::vector<CallPtr> late;
  for (auto& endpoint : endpoints_) {
    for (CallPtr& call : endpoint->queue) {
      if (call->deadline_us <= now_us) late.push_back(std::move(call));
    }
    std::erase_if(endpoint->queue, [](const CallPtr& call) { return call == nullptr; });
  }
  for (CallPtr& call : late) GiveUp(std::move(call));
  while (!later_.empty() && later_.begin()->first <= now_us) {
    CallPtr call = std::move(later_.begin()->second);
    later_.erase(later_.begin());
    Dispatch(std::move(call));
  }
}

/// While this thread had other work, such as hundreds of handshakes, answers lay unread. Doors that were taken for dead then would cost as
/// many handshakes again, and so on.
void Client::Pool::ExcuseDoors(int64_t now_us) {
  const int64_t busy_us = now_us - std::exchange(looked_us_, now_us) - kTickUs;
  if (busy_us < kTickUs || busy_us == now_us - kTickUs) return;
  for (const auto& endpoint : endpoints_) {
    endpoint->watch.NobodyListened(busy_us, now_us);
    if (endpoint->probe != nullptr) endpoint->probe->deadline_us += busy_us;
    for (const auto& connection : endpoint->connections) {
      const CallPtr& call = connection->call;
      if (call != nullptr && (call == endpoint->probe || call->own)) connection->expires_us += busy_us;
    }
  }
}

void Client::Pool::ExpireConnections(int64_t now_us) {
  for (size_t index = 0; index < endpoints_.size(); ++index) {
    std::vector<std::shared_ptr<ClientConnection>> late;
    for (const auto& connection : endpoints_[index]->connections) {
      if ((!connection->ready() || connection->call != nullptr) && connection->expires_us <= now_us) {
        late.push_back(connection);
      }
    }
    for (const auto& connection : late) {
      const bool was_ready = connection->ready();
      const DoorTrouble why = connection->Slowness();
      connection->Lose(why);
      // Let others go elsewhere for a while.
      if (was_ready && endpoints_[index]->watch.up()) TakeDown(index, why);
    }
  }
}

}  // namespace paxledger
