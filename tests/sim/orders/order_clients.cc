#include "tests/sim/orders/order_clients.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "absl/strings/str_format.h"
#include "absl/strings/str_replace.h"
#include "base/json/json_member.h"
#include "tests/unit/audit/shell_audit.h"

namespace paxledger::sim {
namespace {

/// What no retry may change. The details of a decline can depend on the state at the time of the response.
std::string LastingPart(const HttpResponse& response) {
  JsonDocument body;
  Check(body.Parse(response.body).ok(), "a response is JSON");
  if (response.status >= 300) return std::string(JsonMemberText(body.root(), "code"));
  // The contract lets a node that is cut off from the accounts leave their asset open.
  return absl::StrReplaceAll(response.body, {{R"("asset":null)", R"("asset":"USD/2")"}});
}

void Record(HttpResponse response, OrderRequest* request) {
  if (response.status == 202 || response.status == 429 || response.status >= 500) return;
  if (!request->outcome.has_value()) request->outcome = response;
  if (request->body.empty() || LastingPart(*request->outcome) == LastingPart(response)) return;
  absl::PrintF("%s %s\nfirst: %s\nlater: %s\n", request->path, request->body, request->outcome->body,
               response.body);
  Check(false, "every final response to a request is the same");
}

}  // namespace

OrderClients::OrderClients(uint64_t seed, LedgerPlacement placement)
    : placement_(placement),
      random_(seed),
      cluster_(seed, seed % 5 == 0 ? 2 : 1, ShellCluster::Founders::kAll, ShellCluster::kShards, {},
               kLevelMax) {
  for (uint32_t id = 1; id <= cluster_.nodes(); ++id) Serve(id);
}

void OrderClients::Serve(uint32_t id) {
  static Metrics metrics;
  Server& server = servers_[id];
  server.names = std::make_unique<LedgerNames>(cluster_.node(id), placement_);
  server.api = std::make_unique<SimApi>(*server.names, cluster_.clock(id), metrics, cluster_.strand(id), "dc",
                                        random_.Next());
}

void OrderClients::Kill(uint32_t id) {
  Server& server = servers_.at(id);
  for (OrderRequest* request : server.open) --request->in_flight;
  server.api.reset();
  cluster_.Kill(id);
  servers_.erase(id);
}

void OrderClients::Start(uint32_t id) {
  cluster_.StartNode(id);
  // As in ledgerd, the API opens once the node has started.
  Check(cluster_.RunUntil([&] { return cluster_.node(id).fleet()->directory.level == kLevelMax; }),
        "a node starts in time");
  Serve(id);
}

void OrderClients::Send(OrderRequest* request) {
  Server& server =
      std::next(servers_.begin(), static_cast<std::ptrdiff_t>(random_.Below(servers_.size())))->second;
  HttpRequest http;
  http.method = request->body.empty() ? "GET" : request->is_put ? "PUT" : "POST";
  if (request->is_patch) http.method = "PATCH";
  http.if_match = request->if_match;
  http.target = "/v1/ledgers/main" + request->path;
  http.host = "ledger";
  http.authorization = request->may_force ? SimApi::Authorization() : SimApi::PayersAuthorization();
  http.content_type = request->body.empty() ? "" : "application/json";
  http.request_timeout_ms = "2000";
  http.body = request->body;
  ++request->in_flight;
  server.open.push_back(request);
  server.api->Serve(std::move(http), [request, &server](HttpResponse response) {
    --request->in_flight;
    server.open.erase(std::ranges::find(server.open, request));
    Record(std::move(response), request);
  });
}

void OrderClients::Finish(const std::vector<OrderRequest*>& requests) {
  constexpr int kRoundsMax = 40;
  for (int round = 0; round < kRoundsMax; ++round) {
    for (OrderRequest* request : requests) {
      if (!request->outcome.has_value() && request->in_flight == 0) Send(request);
    }
    const auto is_idle = [](const OrderRequest* request) { return request->in_flight == 0; };
    Check(cluster_.RunUntil([&] { return std::ranges::all_of(requests, is_idle); }),
          "every request is answered in time");
    if (std::ranges::all_of(requests,
                            [](const OrderRequest* request) { return request->outcome.has_value(); }))
      return;
    cluster_.RunFor(absl::Milliseconds(200));
  }
  Check(false, "every request gets its outcome in time");
}

void OrderClients::Race(const std::vector<OrderRequest*>& requests, Random& random) {
  const auto pause = [&] {
    cluster_.RunFor(absl::Microseconds(random.Between(0, random.Chance(1, 8) ? 700'000 : 6'000)));
  };
  const auto victim = static_cast<uint32_t>(random.Between(1, cluster_.nodes()));
  const uint64_t fault = random.Below(4);
  const uint64_t fault_at = random.Below(requests.size());
  for (size_t i = 0; i < requests.size(); ++i) {
    for (int64_t copies = random.Between(1, 2); copies > 0; --copies) Send(requests[i]);
    pause();
    if (i == fault_at && fault == 0) Kill(victim);
    if (i == fault_at && fault == 1) cluster_.Isolate(victim);
  }
  pause();
  for (OrderRequest* request : requests) Send(request);
  pause();
  if (fault == 0) Start(victim);
  cluster_.network().HealAll();
  Finish(requests);
}

HttpResponse OrderClients::Call(std::string path, std::string body) {
  OrderRequest* request =
      calls_.emplace_back(std::make_unique<OrderRequest>(std::move(path), std::move(body))).get();
  Finish({request});
  return request->outcome.value_or(HttpResponse{});
}

void OrderClients::CheckAudit() {
  const audit::AuditReport report = AuditOf(cluster_);
  for (const audit::Finding& finding : report.findings)
    Check(false, ("the audit passes, but it found: " + finding.text).c_str());
  Check(report.not_checked.empty(), "the audit passes");
}

}  // namespace paxledger::sim
