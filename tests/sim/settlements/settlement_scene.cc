// Settlements of one account race from different data centres with earnings, refunds and failed payouts, while nodes die and are cut off.
#include <algorithm>
#include <deque>
#include <string>
#include <utility>
#include <vector>

#include "absl/strings/str_cat.h"
#include "absl/strings/str_format.h"
#include "absl/time/time.h"
#include "base/json/json_member.h"
#include "tests/sim/fleet_scenes.h"
#include "tests/sim/orders/order_history.h"
#include "tests/sim/settlements/settlement_history.h"

namespace paxledger::sim {
namespace {

constexpr int kSettlementWaves = 6;
constexpr int64_t kNoCap = 1'000'000;

/// The text at the end of `path` in a JSON object; empty: there is none.
std::string TextOf(const std::string& json, const std::vector<std::string_view>& path) {
  JsonDocument document;
  Check(document.Parse(json).ok(), "a response is JSON");
  JsonValue at = document.root();
  for (const std::string_view name : path) {
    const std::optional<JsonValue> member = JsonMember(at, name);
    if (!member.has_value()) return "";
    at = member->is_array() ? *member->begin() : *member;
  }
  return std::string(at.is_string() ? at.text() : "");
}

int64_t CommitTimeOf(const std::string& json) {
  absl::Time time;
  Check(absl::ParseTime(absl::RFC3339_full, TextOf(json, {"committed_at"}), &time, nullptr),
        "a booked request has a commit time");
  return absl::ToUnixMicros(time);
}

class SettlementRaces {
 public:
  explicit SettlementRaces(uint64_t seed)
      : seed_(seed),
        random_(seed),
        clients_(seed, seed % 4 == 0 ? LedgerPlacement::kTogether : LedgerPlacement::kSpread) {}

  void Play() {
    for (const std::string_view role : {"bank", "rider", "driver", "fees"}) {
      const HttpResponse opened = clients_.Call(
          "/accounts", absl::StrFormat(R"({"id":"%s","asset":"USD/2","limit":"%s"})", Named(role),
                                       role == "driver" ? "debits_must_not_exceed_credits" : "none"));
      Check(opened.status < 300, "an account is opened");
    }
    for (int wave = 0; wave < kSettlementWaves; ++wave) Race();
    ShellCluster& cluster = clients_.cluster();
    cluster.RunFor(absl::Seconds(1));
    Step* last = AddSettlement(cluster.clock(1).WallMicros(), kNoCap, "");
    clients_.Finish({&last->request});
    Check(last->is_booked(), "a settlement that nothing competes with succeeds");
    CheckSettlements(History());
    clients_.CheckAudit();
  }

 private:
  enum class Kind : uint8_t { kEarning, kSettlement, kCapture, kGivesBack };
  struct Step {
    Kind kind = Kind::kEarning;
    std::string id;
    OrderRequest request;
    int64_t amount = 0;  // for the driver, unless it is a settlement
    int64_t until = 0;
    HttpResponse response() const { return request.outcome.value_or(HttpResponse{}); }
    bool is_booked() const { return request.outcome.has_value() && request.outcome->status < 300; }
  };

  /// The seed decides which accounts share a shard.
  std::string Named(std::string_view role) const { return absl::StrCat(ToAbsl(role), "-", seed_); }
  std::string Leg(std::string_view debit, std::string_view credit, int64_t amount) const {
    return absl::StrFormat(R"(,"debit_account":"%s","credit_account":"%s","amount":"%d")", Named(debit),
                           Named(credit), amount);
  }

  Step* Add(Kind kind, std::string path, const std::string& fields, int64_t amount) {
    const std::string id = absl::StrCat("r", steps_.size());
    return &steps_.emplace_back(
        kind, id, OrderRequest{std::move(path), absl::StrFormat(R"({"id":"%s"%s})", id, fields)}, amount);
  }

  Step* AddSettlement(int64_t until, int64_t cap, const std::string& fields) {
    const std::string time =
        absl::FormatTime("%Y-%m-%dT%H:%M:%E6SZ", absl::FromUnixMicros(until), absl::UTCTimeZone());
    Step* step = Add(Kind::kSettlement, "/transfers",
                     absl::StrFormat(R"(%s,"amount_mode":"settle","until":"%s"%s)",
                                     Leg("driver", "bank", cap), time, fields),
                     0);
    step->until = until;
    return step;
  }

  /// Most cuts are so recent that lines before them are still in doubt. Some repeat the cut of another run.
  Step* Settle(int64_t now_us) {
    if (last_until_ == 0 || random_.Chance(3, 4))
      last_until_ = now_us - random_.Between(0, random_.Chance(1, 5) ? 500'000 : 2'000);
    const int64_t cap = random_.Chance(1, 6) ? random_.Between(1, 500) : kNoCap;
    std::string fields = random_.Chance(2, 3) ? R"(,"pending":true)" : "";
    const bool has_payout_rules = seed_ % 2 == 1;
    if (random_.Chance(1, 3))
      absl::StrAppendFormat(&fields, R"(,"reserve":{"rate":"10/100","days":30,"of":"%s"})",
                            has_payout_rules ? "net" : "credits");
    if (has_payout_rules && random_.Chance(2, 3))
      absl::StrAppendFormat(&fields, R"(,"fee":{"credit_account":"%s","rate":"1/100","fixed":"25"})",
                            Named("fees"));
    if (has_payout_rules && cap == kNoCap && random_.Chance(1, 2)) fields += R"(,"min_amount":"200")";
    return AddSettlement(last_until_, cap, fields);
  }

  /// The bank pays, rejects or returns a payout. Several of these can race, and the ledger declines those that do not fit.
  Step* FollowUp() {
    const Step* payout = payouts_[random_.Below(payouts_.size())];
    const bool captures = random_.Chance(1, 2);
    const char* gives_back = random_.Chance(1, 2) ? "/void" : "/refund";
    return Add(captures ? Kind::kCapture : Kind::kGivesBack,
               absl::StrCat("/transactions/", payout->id, captures ? "/capture" : gives_back), "",
               FigureOf(payout->response().body, {"amount"}) +
                   FigureOf(payout->response().body, {"settlement", "fee"}));
  }

  Step* AnyStep(int64_t now_us) {
    const uint64_t choice = random_.Below(12);
    const int64_t amount = random_.Between(1, 900);
    if (choice < 4) return Settle(now_us);
    if (choice < 7 && !payouts_.empty()) return FollowUp();
    if (choice < 11) return Add(Kind::kEarning, "/transfers", Leg("rider", "driver", amount), amount);
    return Add(Kind::kEarning, "/transfers",
               Leg("driver", "rider", amount) + (random_.Chance(1, 2) ? R"(,"force":true)" : ""), -amount);
  }

  void Race() {
    ShellCluster& cluster = clients_.cluster();
    const size_t first = steps_.size();
    const auto count = static_cast<size_t>(random_.Between(3, 8));
    // Nodes 1 to 3 are in different data centres, and nodes 4 to 6, if there are any, beside them.
    const auto victim = static_cast<uint32_t>(random_.Between(1, 3));
    const uint64_t fault = random_.Below(3);
    const uint64_t fault_at = random_.Below(count);
    std::vector<OrderRequest*> requests;
    for (size_t i = 0; i < count; ++i) {
      requests.push_back(&AnyStep(cluster.clock((victim % 3) + 1).WallMicros())->request);
      for (int64_t copies = random_.Between(1, 2); copies > 0; --copies) clients_.Send(requests.back());
      cluster.RunFor(absl::Microseconds(random_.Between(0, random_.Chance(1, 8) ? 700'000 : 4'000)));
      for (uint32_t node = victim; i == fault_at && node <= cluster.nodes(); node += 3) {
        if (fault == 0) clients_.Kill(node);
        if (fault == 1) cluster.Isolate(node);
      }
    }
    if (fault == 0) {
      clients_.Finish(requests);
      for (uint32_t node = victim; node <= cluster.nodes(); node += 3) clients_.Start(node);
    }
    cluster.network().HealAll();
    clients_.Finish(requests);
    for (size_t i = first; i < steps_.size(); ++i) NoteOutcome(steps_[i]);
  }

  void NoteOutcome(const Step& step) {
    if (step.kind != Kind::kSettlement) return;
    const std::string body = step.response().body;
    if (step.is_booked() && FigureOf(body, {"amount"}) > 0) payouts_.push_back(&step);
    if (step.is_booked()) return;
    const bool is_overtaken = std::ranges::any_of(
        steps_, [&](const Step& other) { return other.is_booked() && other.until >= step.until; });
    Check(TextOf(body, {"code"}) == "already_settled" && is_overtaken,
          "a settlement is declined only if another has reached its cut");
  }

  int64_t CountLines(const std::string& settlement) {
    const HttpResponse response = clients_.Call(
        absl::StrCat("/accounts/", Named("driver"), "/postings?limit=1000&settlement=", settlement));
    JsonDocument page;
    Check(response.status == 200 && page.Parse(response.body).ok(), "a settlement has a statement");
    int64_t lines = 0;
    for (const JsonValue line : JsonMember(page.root(), "data").value_or(page.root())) {
      Check(JsonMemberText(line, "settlement") == settlement, "a line names its settlement");
      ++lines;
    }
    return lines;
  }

  SettlementHistory History() {
    SettlementHistory history;
    for (const Step& step : steps_) {
      if (!step.is_booked() || step.kind == Kind::kCapture) continue;
      const std::string body = step.response().body;
      const int64_t at = CommitTimeOf(body);
      if (step.kind == Kind::kEarning) history.earned.push_back({at, step.amount});
      if (step.kind == Kind::kGivesBack) history.given_back.push_back({at, step.amount});
      if (step.kind != Kind::kSettlement) continue;
      const auto figure = [&body](std::string_view name) { return FigureOf(body, {"settlement", name}); };
      history.settlements.push_back({step.id, TextOf(body, {"settlement", "previous"}), at, step.until,
                                     FigureOf(body, {"amount"}) + figure("fee"), figure("brought_forward"),
                                     figure("credits"), figure("debits"), figure("reserved"),
                                     figure("carried_forward"), !TextOf(body, {"reserve", "rate"}).empty(),
                                     CountLines(step.id), TextOf(body, {"reserve", "of"}) == "net"});
      const int64_t amount = FigureOf(body, {"amount"});
      const bool has_fee = amount != 0 && !TextOf(body, {"fee", "rate"}).empty();
      Check(amount == 0 || amount >= 200 || TextOf(body, {"min_amount"}).empty(),
            "no payout is below its minimum");
      Check(figure("fee") == (has_fee ? (amount + figure("fee") + 50) / 100 + 25 : 0),
            "the fee is a share of what is paid");
    }
    return history;
  }

  const uint64_t seed_;
  Random random_;
  std::deque<Step> steps_;  // outlives the clients, which point into it
  OrderClients clients_;
  std::vector<const Step*> payouts_;
  int64_t last_until_ = 0;
};

}  // namespace

void PlaySettlements(uint64_t seed) { SettlementRaces(seed).Play(); }

}  // namespace paxledger::sim
