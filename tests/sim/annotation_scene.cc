// annotations.md on whole nodes, through the API: patches of one transaction race from different data centres, while nodes die and are cut off.
#include <algorithm>
#include <deque>
#include <map>
#include <string>
#include <vector>

#include "absl/strings/str_cat.h"
#include "absl/strings/str_format.h"
#include "base/json/json_objects.h"
#include "tests/sim/fleet_scenes.h"
#include "tests/sim/orders/order_clients.h"

namespace paxledger::sim {
namespace {

/// It sets a field of its own, and the field `last`, which all patches of the transaction compete for.
struct RacingPatch {
  std::string transaction;
  std::string name;
  int64_t if_version = -1;  // -1: it has no If-Match
  OrderRequest request;
  bool was_sent_once = false;  // so its response describes all that it did

  int status() const { return request.outcome.value_or(HttpResponse{}).status; }
};

boost::json::object ObjectIn(const HttpResponse& response) {
  Check(response.status == 200, "annotations, their events and searches can be read");
  return ParseJsonObject(response.body).value_or(boost::json::object());
}

class AnnotationRaces {
 public:
  explicit AnnotationRaces(uint64_t seed)
      : seed_(seed),
        random_(seed),
        clients_(seed, seed % 4 == 0 ? LedgerPlacement::kTogether : LedgerPlacement::kSpread) {}

  void Play() {
    constexpr int kTransactions = 2;
    constexpr int kRacesOfEach = 3;
    for (const char* role : {"payer", "payee"})
      Book("/accounts", absl::StrFormat(R"({"id":"%s-%d","asset":"USD/2"})", role, seed_));
    std::vector<std::string> ids;
    for (int n = 0; n < kTransactions; ++n) {
      const std::string id = ids.emplace_back(absl::StrCat("t", n, "-", seed_));
      Book("/transfers",
           absl::StrFormat(
               R"({"id":"%s","debit_account":"payer-%d","credit_account":"payee-%d","amount":"5"})", id,
               seed_, seed_));
      for (int64_t race = 0, version = 0; race < kRacesOfEach; ++race) version = Race(id, version);
    }
    clients_.CheckAudit();  // it also waits until the replicas have equal digests
    for (const std::string& id : ids) CheckHistory(id);
    const auto was_rejected = [](const RacingPatch& patch) { return patch.status() == 412; };
    absl::PrintF("%d patches, %d rejected, %d without a retry\n", patches_.size(),
                 std::ranges::count_if(patches_, was_rejected),
                 std::ranges::count_if(patches_, &RacingPatch::was_sent_once));
  }

 private:
  void Book(std::string path, std::string body) {
    Check(clients_.Call(std::move(path), std::move(body)).status < 300, "a plain request succeeds");
  }
  boost::json::object Current(const std::string& id) {
    return ObjectIn(clients_.Call("/transactions/" + id + "/annotations"));
  }

  RacingPatch* NewPatch(const std::string& id, int64_t version) {
    const std::string name = absl::StrCat("p", patches_.size());
    RacingPatch& patch = patches_.emplace_back(
        id, name, random_.Chance(1, 3) ? version + random_.Between(0, 1) : -1,
        OrderRequest{"/transactions/" + id + "/annotations",
                     absl::StrFormat(R"({"annotations":{"%s":1,"last":"%s"}})", name, name)});
    patch.request.is_patch = true;
    if (patch.if_version >= 0) patch.request.if_match = absl::StrCat("\"", patch.if_version, "\"");
    return &patch;
  }

  /// Returns the version afterwards.
  int64_t Race(const std::string& id, int64_t version) {
    ShellCluster& cluster = clients_.cluster();
    const auto victim = static_cast<uint32_t>(random_.Between(1, cluster.nodes()));
    const uint64_t fault = random_.Below(3);
    const int64_t count = random_.Between(2, 7);
    const int64_t fault_at = random_.Between(0, count - 1);
    std::vector<RacingPatch*> racing;
    std::vector<OrderRequest*> requests;
    for (int64_t i = 0; i < count; ++i) {
      clients_.Send(requests.emplace_back(&racing.emplace_back(NewPatch(id, version))->request));
      cluster.RunFor(absl::Microseconds(random_.Between(0, random_.Chance(1, 10) ? 300'000 : 4'000)));
      if (i == fault_at && fault == 0) clients_.Kill(victim);
      if (i == fault_at && fault == 1) cluster.Isolate(victim);
    }
    cluster.RunFor(absl::Milliseconds(random_.Between(0, 2'500)));
    if (fault == 0) clients_.Start(victim);
    cluster.network().HealAll();
    const auto is_idle = [](const OrderRequest* request) { return request->in_flight == 0; };
    Check(cluster.RunUntil([&] { return std::ranges::all_of(requests, is_idle); }),
          "every patch is answered in time");
    for (RacingPatch* patch : racing) patch->was_sent_once = patch->request.outcome.has_value();
    clients_.Finish(requests);
    const boost::json::object current = Current(id);
    for (const RacingPatch& patch : patches_) {
      if (patch.transaction == id && patch.status() == 200)
        Check(JsonObject(current, "annotations").contains(patch.name), "no acknowledged change is lost");
    }
    return JsonInteger(current, "version");
  }

  /// The annotations of each version, from 0 on, as the events have them.
  std::vector<boost::json::object> VersionsOf(const std::string& id) {
    const boost::json::object page =
        ObjectIn(clients_.Call("/events?start=oldest&types=annotated&limit=1000"));
    std::vector<boost::json::object> versions(1);
    for (const boost::json::object& event : JsonObjects(page, "data")) {
      if (JsonText(event, "transaction_id") != id) continue;
      Check(static_cast<size_t>(JsonInteger(event, "annotations_version")) == versions.size(),
            "each version has one event, in order");
      versions.push_back(JsonObject(event, "annotations"));
    }
    return versions;
  }

  static void CheckPatch(const RacingPatch& patch, const std::vector<boost::json::object>& versions) {
    const auto writes = std::ranges::count_if(
        versions, [&](const boost::json::object& one) { return JsonText(one, "last") == patch.name; });
    Check(patch.if_version < 0 || writes <= 1, "a conditional patch is applied at most once");
    if (patch.status() != 200) {
      Check(patch.status() == 412 && patch.if_version >= 0, "only a conditional patch is rejected");
      Check(!patch.was_sent_once || writes == 0, "a rejected patch changes nothing");
      return;
    }
    const boost::json::object response = ObjectIn(patch.request.outcome.value_or(HttpResponse{}));
    const auto version = static_cast<size_t>(JsonInteger(response, "version"));
    Check(version < versions.size() && versions[version] == JsonObject(response, "annotations"),
          "a response shows a version that exists");
    Check(patch.if_version < 0 || version == static_cast<size_t>(patch.if_version) + 1,
          "a conditional patch follows the version that it names");
    Check(!patch.was_sent_once || writes == 1, "a request is applied once");
  }

  size_t Found(const std::string& filter) {
    return JsonArray(ObjectIn(clients_.Call("/transactions?annotations." + filter)), "data").size();
  }

  void CheckHistory(const std::string& id) {
    const std::vector<boost::json::object> versions = VersionsOf(id);
    const boost::json::object current = Current(id);
    Check(static_cast<size_t>(JsonInteger(current, "version")) + 1 == versions.size() &&
              JsonObject(current, "annotations") == versions.back(),
          "the last event has the current annotations");
    for (const RacingPatch& patch : patches_) {
      if (patch.transaction != id) continue;
      CheckPatch(patch, versions);
      Check(Found("last=" + patch.name) == (JsonText(versions.back(), "last") == patch.name ? 1U : 0U),
            "a search finds the current value, and no other");
      Check(Found(patch.name + "=1") == (versions.back().contains(patch.name) ? 1U : 0U),
            "a search finds a transaction once, however many versions have the value");
    }
  }

  const uint64_t seed_;
  Random random_;
  std::deque<RacingPatch> patches_;
  OrderClients clients_;
};

}  // namespace

void PlayAnnotations(uint64_t seed) { AnnotationRaces(seed).Play(); }

}  // namespace paxledger::sim
