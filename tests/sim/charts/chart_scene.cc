// accounting.md on whole nodes, through the API: sums are read while money moves, accounts open, the chart changes and nodes fail.
#include <algorithm>
#include <deque>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "absl/strings/str_cat.h"
#include "absl/strings/str_format.h"
#include "base/json/json_member.h"
#include "tests/sim/charts/sum_check.h"
#include "tests/sim/fleet_scenes.h"
#include "tests/sim/orders/order_clients.h"
#include "tests/unit/audit/audit_books.h"

namespace paxledger::sim {
namespace {

std::string TextOfResponse(const OrderRequest& request, std::string_view name) {
  JsonDocument document;
  const std::string body = request.outcome.value_or(HttpResponse{}).body;
  return document.Parse(body).ok() ? std::string(JsonMemberText(document.root(), name)) : "";
}

bool HasSucceeded(const OrderRequest& request) {
  return request.outcome.has_value() && request.outcome->status < 300;
}

/// The audit pages of the first data centre.
class PagesOfCluster : public audit::PageSource {
 public:
  /// `forged`: the part whose pages get a wrong checksum of days, or a wrong number of accounts.
  PagesOfCluster(ShellCluster& cluster, std::optional<audit::PagePart> forged)
      : cluster_(cluster), forged_(forged) {}

  std::vector<absl::StatusOr<std::string>> Read(const std::vector<audit::PageWish>& requests) override {
    std::vector<absl::StatusOr<std::string>> pages;
    for (const audit::PageWish& requested : requests) {
      const uint32_t node = cluster_.HostIn(1, requested.shard);
      const AuditPageRequest request{static_cast<AuditPageRequest::Part>(requested.part), requested.shard,
                                     requested.from, requested.after, 50};
      absl::StatusOr<std::string>& page = pages.emplace_back(cluster_.Await<std::string>([&](auto done) {
        cluster_.node(node).ReadAuditPage(request, cluster_.In(node, absl::Seconds(20)), done);
      }));
      const size_t asset = page.ok() && requested.part == forged_ ? page->rfind("USD/2") : std::string::npos;
      if (asset != std::string::npos)
        (*page)[requested.part == audit::PagePart::kClassDays ? page->size() - 1 : asset + 5] ^= 2;
    }
    return pages;
  }
  void Pause() override { cluster_.RunFor(absl::Milliseconds(50)); }

 private:
  ShellCluster& cluster_;
  const std::optional<audit::PagePart> forged_;
};

class ChartRaces {
 public:
  explicit ChartRaces(uint64_t seed)
      : seed_(seed),
        random_(seed),
        clients_(seed, seed % 4 == 0 ? LedgerPlacement::kTogether : LedgerPlacement::kSpread) {}

  void Play() {
    for (const char* id : {"bank", "fees"})
      Check(HasSucceeded(*Run(Add("/accounts", absl::StrFormat(R"({"id":"%s","asset":"USD/2"})", id)))),
            "a plain account opens");
    Check(HasSucceeded(*Run(ChangeOfChart())), "a chart is accepted");
    for (int wave = 0; wave < kWavesOfCharts; ++wave) {
      for (int64_t n = random_.Between(0, 2); n > 0; --n) UseNewWalletAtOnce();
      if (random_.Chance(1, 2)) OpenBesideFirstCredit();
      Race();
    }
    CheckHistory();
    Check(Audit(std::nullopt).findings.empty(), "the audit passes");
    const audit::PagePart forged =
        seed_ % 2 == 0 ? audit::PagePart::kClassTotals : audit::PagePart::kClassDays;
    Check(!Audit(forged).findings.empty(), "the audit finds a wrong sum");
    absl::PrintF("%d sums", reads_.size());
    for (const char* mark : {"chart.blocked_by_opening", "chart.open_put_off", "chart.read_met_opening",
                             "sums.later_changes", "sums.too_late"})
      absl::PrintF(", %s %d", mark, clients_.cluster().Hits(mark));
    absl::PrintF("\n");
  }

 private:
  static constexpr int kWavesOfCharts = 5;
  static constexpr char kWalletFields[] =
      R"("asset":"USD/2","limit":"debits_must_not_exceed_credits","overdraft":"40")";

  OrderRequest* Add(std::string path, std::string body = "") {
    return &requests_.emplace_back(std::move(path), std::move(body));
  }
  OrderRequest* Run(OrderRequest* request) {
    clients_.Finish({request});
    return request;
  }

  /// The seed decides which accounts share a shard.
  std::string WalletNumber(int64_t number) const { return absl::StrFormat("user:%d-%d:cash", seed_, number); }
  /// Mostly one of the newest, which may not be open yet.
  std::string AnyWallet() {
    return WalletNumber(
        random_.Between(random_.Chance(1, 3) ? 0 : std::max<int64_t>(wallets_ - 1, 0), wallets_));
  }
  std::string AnyDay() { return absl::StrCat("2001-01-0", random_.Between(1, 5)); }

  OrderRequest* ChangeOfChart() {
    const char* fees = (++charts_ % 2 == 0) ? "" : R"(,{"match":"fees","type":"revenue"})";
    OrderRequest* request = Add(
        "/chart",
        absl::StrFormat(
            R"({"classes":[{"match":"bank","type":"asset"},{"match":"%s","type":"liability","open_on_first_credit":{%s}}%s]})",
            kWalletPattern, kWalletFields, fees));
    request->is_put = true;
    return request;
  }

  std::string LegBetween(const std::string& debit, const std::string& credit, int64_t amount) {
    return absl::StrFormat(
        R"({"debit_account":"%s","credit_account":"%s","amount":"%d","asset":"USD/2"%s})", debit, credit,
        amount, random_.Chance(1, 2) ? absl::StrFormat(R"(,"effective_date":"%s")", AnyDay()) : "");
  }
  OrderRequest* Payment(const std::string& legs, const char* more = "") {
    return payments_.emplace_back(Add("/transactions", absl::StrFormat(R"({"id":"p%d",%s"transfers":[%s]})",
                                                                       payments_.size(), more, legs)));
  }

  OrderRequest* Opening(const std::string& wallet) {
    return openings_.emplace_back(
        Add("/accounts", absl::StrFormat(R"({"id":"%s",%s})", wallet, kWalletFields)));
  }

  OrderRequest* AnyWrite() {
    const std::string wallet = AnyWallet();
    const int64_t amount = random_.Between(1, 90);
    const uint64_t choice = random_.Below(8);
    if (choice == 0) return Opening(wallet);
    if (choice < 3)
      return Payment(LegBetween("bank", wallet, amount), random_.Chance(1, 4) ? R"("pending":true,)" : "");
    if (choice < 6) return Payment(LegBetween(AnyWallet(), wallet, amount));
    const std::string deposit = LegBetween("bank", wallet, amount);
    return Payment(deposit + "," +
                   LegBetween(random_.Chance(2, 3) ? wallet : AnyWallet(), "fees", random_.Between(1, 150)));
  }

  OrderRequest* AnySum() {
    const std::string on = random_.Chance(1, 2) ? "on=" + AnyDay() : "";
    const char* paths[] = {"/balances?group_by=class&", "/balances?group_by=class&", "/balances?group_by=1&",
                           "/reports/balance-sheet?"};
    OrderRequest* request = Add(paths[random_.Below(4)] + on);
    std::string acknowledged;
    for (const OrderRequest* payment : payments_) {
      if (HasSucceeded(*payment))
        acknowledged = std::max(acknowledged, TextOfResponse(*payment, "committed_at"));
    }
    reads_.emplace_back(request, std::move(acknowledged));
    return request;
  }

  /// The wallet's shard may not know the outcome of the deposit yet.
  void UseNewWalletAtOnce() {
    const std::string wallet = WalletNumber(++wallets_);
    Check(HasSucceeded(*Run(Payment(LegBetween("bank", wallet, 50)))), "a first credit is booked");
    OrderRequest* use =
        random_.Chance(1, 2) ? Add("/accounts/" + wallet) : Payment(LegBetween(wallet, "fees", 5));
    Check(HasSucceeded(*Run(use)), "an account that a booked credit opened exists for every later request");
  }

  void OpenBesideFirstCredit() {
    const std::string wallet = WalletNumber(++wallets_);
    const std::vector<OrderRequest*> both = {Payment(LegBetween(AnyWallet(), wallet, 30)), Opening(wallet)};
    clients_.Send(both[0]);
    clients_.cluster().RunFor(absl::Microseconds(random_.Between(0, 1'000)));
    clients_.Finish(both);
  }

  void Race() {
    ShellCluster& cluster = clients_.cluster();
    ++wallets_;
    const auto victim = static_cast<uint32_t>(random_.Between(1, cluster.nodes()));
    const uint64_t fault = random_.Below(5);
    const int64_t count = random_.Between(6, 16);
    const int64_t fault_at = random_.Between(0, count - 1);
    const int64_t change_at = random_.Between(0, 3 * count);
    std::vector<OrderRequest*> sent;
    for (int64_t i = 0; i < count; ++i) {
      clients_.Send(sent.emplace_back(i == change_at         ? ChangeOfChart()
                                      : random_.Chance(1, 3) ? AnySum()
                                                             : AnyWrite()));
      cluster.RunFor(absl::Microseconds(random_.Between(0, random_.Chance(1, 16) ? 700'000 : 3'000)));
      if (i == fault_at && fault == 0) clients_.Kill(victim);
      if (i == fault_at && fault == 1) cluster.Isolate(victim);
    }
    if (fault == 0) clients_.Start(victim);
    cluster.network().HealAll();
    clients_.Finish(sent);
  }

  void CheckHistory() {
    KnownBooks books;
    for (const OrderRequest* payment : payments_) {
      if (HasSucceeded(*payment)) AddBookedLegs(payment->outcome.value_or(HttpResponse{}).body, &books);
    }
    std::set<std::string> wanted;
    for (const BookedLeg& leg : books.legs) wanted.insert(leg.credit_account);
    for (const OrderRequest* opening : openings_) {
      Check(HasSucceeded(*opening), "opening an account with its class's settings succeeds");
      wanted.insert(TextOfResponse(*opening, "id"));
    }
    for (int64_t number = 0; number <= wallets_; ++number) {
      const OrderRequest* account = Run(Add("/accounts/" + WalletNumber(number)));
      Check(HasSucceeded(*account) == wanted.contains(WalletNumber(number)),
            "only a booked credit or a request opens an account");
      if (HasSucceeded(*account))
        books.wallets[WalletNumber(number)] = TextOfResponse(*account, "created_at");
    }
    Run(AnySum());
    for (const auto& [read, acknowledged] : reads_) {
      const std::string body = read->outcome.value_or(HttpResponse{}).body;
      if (!HasSucceeded(*read)) absl::PrintF("%s: %s\n", read->path, body);
      Check(HasSucceeded(*read), "a sum can be read");
      CheckSumRead(books, body, acknowledged);
    }
  }

  audit::AuditReport Audit(std::optional<audit::PagePart> forged) {
    ShellCluster& cluster = clients_.cluster();
    Check(cluster.RunUntil([&] { return cluster.Settled(); }), "everything is decided in time");
    PagesOfCluster pages(cluster, forged);
    IdsInMemory ids;
    absl::StatusOr<audit::AuditReport> report = audit::Auditor(pages, ids, nullptr).Run("");
    Check(report.ok(), "the books can be read");
    for (const std::string& what : report->not_checked) absl::PrintF("not checked: %s\n", what);
    if (!forged.has_value() && !report->findings.empty())
      absl::PrintF("the audit found: %s\n", report->findings.front().text);
    Check(report->not_checked.empty(), "the audit is complete");
    return *std::move(report);
  }

  const uint64_t seed_;
  Random random_;
  std::deque<OrderRequest> requests_;
  OrderClients clients_;
  std::vector<OrderRequest*> payments_;
  std::vector<OrderRequest*> openings_;
  std::vector<std::pair<OrderRequest*, std::string>>
      reads_;  // with the latest commit that was acknowledged before
  int64_t wallets_ = 0;
  int charts_ = 0;
};

}  // namespace

void PlayCharts(uint64_t seed) { ChartRaces(seed).Play(); }

}  // namespace paxledger::sim
