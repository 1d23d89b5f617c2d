#include <algorithm>
#include <csignal>
#include <cstdlib>
#include <random>
#include <string>
#include <thread>
#include <utility>
#include <vector>

#include "absl/strings/numbers.h"
#include "absl/strings/str_cat.h"
#include "absl/strings/str_format.h"
#include "absl/strings/str_split.h"
#include "base/json/json_document.h"
#include "ops/bench/load.h"
#include "ops/ledgerctl/cli/command_table.h"
#include "ops/ledgerctl/cli/connection.h"
#include "ops/ledgerctl/cli/json_read.h"
#include "ops/ledgerctl/cli/table.h"
#include "ops/ledgerctl/cli/terminal.h"
#include "txn/shard/limits.h"
#include "txn/shard/placement.h"

namespace paxledger {
namespace {

constexpr absl::string_view kIdKindNames[] = {"placed", "arbitrary", "uuid"};        // by IdKind
constexpr absl::string_view kPaymentKindNames[] = {"transfers", "holds", "orders"};  // by PaymentKind

constexpr std::string_view kName = "ledger-bench";
constexpr char kHelp[] = R"(ledger-bench [flags]

Sends transfers between random accounts over HTTPS, and reports the rate, latency percentiles and fsyncs.
It first creates and funds the accounts, which have balance limits, and then picks them uniformly.
If you interrupt it, it waits for the requests in progress and then reports.

  ledger-bench --connections 64                    closed loop, single transfers
  ledger-bench --connections 8 --batch 1000        closed loop, batches
  ledger-bench --kind holds --batch 1000           batches of holds, and batches of their captures
  ledger-bench --rate 2000                         open loop; latency counts from each request's scheduled time

Flags:
)";
constexpr char kExitCodes[] = R"(
Exit codes:
  0  success
  1  a set-up request was rejected
  2  the command line is wrong
  3  some transfers failed or have an unknown outcome
  4  no data centre responds
)";

std::vector<Flag> BenchFlags() {
  return WithConnectionFlags({
      {"connections", "N", "64", "the total number of connections, spread over the data centres"},
      {"rate", "R", "0", "requests per second in an open loop; 0 runs a closed loop"},
      {"impatient", "", "",
       "with --rate: do not retry shed requests, and skip requests while all connections are busy"},
      {"connect-first", "", "", "open the connections before the warm-up instead of on demand"},
      {"combine", "", "", "let the client combine concurrent single transfers into one request"},
      {"batch", "N", "1", "transfers per request; 1 sends single transfers"},
      {"kind", "transfers|holds|orders", "transfers",
       "what counts as one transfer: a plain one, a hold with its capture, or an order with two shares"},
      {"open-holds", "N", "0", "with --kind holds: place N holds first, and always capture the oldest"},
      {"accounts", "N", "10000", "the number of accounts to pick from"},
      {"hot", "N", "0", "every transfer credits one of N accounts without a limit; 0 picks uniformly"},
      {"hot-limited", "", "",
       "the hot accounts have limits too, and every transfer goes to or from one of them"},
      {"prefix", "TEXT", "bench:", "the prefix of the account ids"},
      {"asset", "CODE/SCALE", "USD/2", "the asset of the accounts"},
      {"ids", "placed|arbitrary|uuid", "placed",
       "transfer ids: placed in the debit account's shard (as by the client library), arbitrary, or random "
       "UUIDs"},
      {"details", "", "", "give every transfer a code, a reference and metadata"},
      {"warmup", "DURATION", "3s", "how long to run before measuring"},
      {"duration", "DURATION", "15s", "how long to measure"},
      {"transfers", "N", "0",
       "stop after N transfers have a response, including the warm-up; 0 sets no limit"},
      {"opened", "", "", "skip the set-up, because an earlier run created and funded the accounts"},
      {"seed", "N", "0", "the random seed; 0 picks one"},
      {"events", "FILE", "",
       "write every transfer to this CSV file, including the warm-up; single transfers only"},
      {"reads", "N", "0", "with --events: make a strong read of an account with every Nth transfer"},
      {"no-discovery", "", "", "use only the given endpoints, not all that the cluster lists"},
  });
}

absl::Status ReadPaymentKind(const Arguments& arguments, LoadOptions* options) {
  const auto* kind = std::ranges::find(kPaymentKindNames, arguments.Get("kind"));
  if (kind == std::end(kPaymentKindNames))
    return absl::InvalidArgumentError("--kind must be transfers, holds or orders");
  options->kind = static_cast<PaymentKind>(kind - std::begin(kPaymentKindNames));
  const absl::StatusOr<uint64_t> open_holds = arguments.GetNumber("open-holds", 0, 10'000'000);
  if (!open_holds.ok()) return open_holds.status();
  options->open_holds = *open_holds;
  if (arguments.Given("open-holds") && options->kind != PaymentKind::kHolds)
    return absl::InvalidArgumentError("--open-holds requires --kind holds");
  if (arguments.Given("events") && options->kind != PaymentKind::kTransfers)
    return absl::InvalidArgumentError("--events works only with --kind transfers");
  if (options->kind == PaymentKind::kOrders &&
      (options->batch > 1 || options->details || options->accounts < 3))
    return absl::InvalidArgumentError(
        "--kind orders needs at least 3 accounts, and works without --batch and --details");
  return absl::OkStatus();
}

absl::StatusOr<LoadOptions> ReadOptions(const Arguments& arguments) {
  LoadOptions options;
  options.ledger = arguments.Get("ledger");
  options.ledger_path = LedgerPath(arguments);
  options.prefix = arguments.Get("prefix");
  options.asset = arguments.Get("asset");
  const absl::StatusOr<uint64_t> connections = arguments.GetNumber("connections", 1, 4096);
  if (!connections.ok()) return connections.status();
  options.connections = *connections;
  const absl::StatusOr<uint64_t> batch = arguments.GetNumber("batch", 1, limits::kBatchItemsMax);
  if (!batch.ok()) return batch.status();
  options.batch = *batch;
  if (options.batch != 1 && arguments.Given("events")) {
    return absl::InvalidArgumentError("--events works only with single transfers (--batch 1)");
  }
  const absl::StatusOr<uint64_t> accounts = arguments.GetNumber("accounts", 2, 10'000'000);
  if (!accounts.ok()) return accounts.status();
  options.accounts = static_cast<uint32_t>(*accounts);
  const absl::StatusOr<uint64_t> hot = arguments.GetNumber("hot", 0, 10'000);
  if (!hot.ok()) return hot.status();
  options.hot = static_cast<uint32_t>(*hot);
  options.hot_limited = arguments.Given("hot-limited");
  if (options.hot_limited && options.hot == 0) {
    return absl::InvalidArgumentError("--hot-limited requires --hot");
  }
  const absl::StatusOr<uint64_t> transfers = arguments.GetNumber("transfers", 0, 1'000'000'000);
  if (!transfers.ok()) return transfers.status();
  options.transfers_max = *transfers;
  const absl::StatusOr<uint64_t> reads = arguments.GetNumber("reads", 0, 1'000'000);
  if (!reads.ok()) return reads.status();
  options.read_every = *reads;
  const absl::StatusOr<uint64_t> seed = arguments.GetNumber("seed", 0, UINT64_MAX);
  if (!seed.ok()) return seed.status();
  options.seed = *seed != 0 ? *seed : std::random_device{}();
  if (!absl::SimpleAtod(arguments.Get("rate"), &options.rate) || options.rate < 0 || options.rate > 1e6) {
    return absl::InvalidArgumentError("--rate must be a number of requests per second, from 0 to 1000000");
  }
  options.impatient = arguments.Given("impatient");
  if (options.impatient && options.rate == 0)
    return absl::InvalidArgumentError("--impatient requires --rate");
  const auto* ids = std::ranges::find(kIdKindNames, arguments.Get("ids"));
  if (ids == std::end(kIdKindNames))
    return absl::InvalidArgumentError("--ids must be placed, arbitrary or uuid");
  options.ids = static_cast<IdKind>(ids - std::begin(kIdKindNames));
  options.details = arguments.Given("details");
  const absl::StatusOr<absl::Duration> warmup = arguments.GetDuration("warmup");
  if (!warmup.ok()) return warmup.status();
  options.warmup = *warmup;
  const absl::StatusOr<absl::Duration> duration = arguments.GetDuration("duration");
  if (!duration.ok()) return duration.status();
  options.duration = *duration;
  if (absl::Status kind = ReadPaymentKind(arguments, &options); !kind.ok()) return kind;
  return options;
}

/// `paxledger_engine_syncs_total` of an endpoint; -1: it does not say.
double ReadSyncs(Client& client, size_t endpoint) {
  const ClientAnswer answer =
      client.Call({.target = "/metrics", .timeout = absl::Seconds(5), .only = endpoint});
  if (!AnswerStatus(answer).ok()) return -1;
  double sum = -1;
  for (const absl::string_view line : absl::StrSplit(answer.body, '\n')) {
    if (!absl::StartsWith(line, "paxledger_engine_syncs_total")) continue;
    double value = 0;
    if (absl::SimpleAtod(line.substr(line.rfind(' ') + 1), &value)) sum = (sum < 0 ? 0 : sum) + value;
  }
  return sum;
}

struct Syncs {
  std::vector<double> before;
  std::vector<double> after;
};

std::vector<double> ReadAllSyncs(Client& client) {
  std::vector<double> syncs;
  for (size_t i = 0; i < client.endpoints(); ++i) syncs.push_back(ReadSyncs(client, i));
  return syncs;
}

/// Over all transfers of the run, warm-up included: the counters were read around it.
double PerTransfer(const Syncs& syncs, size_t i, double transfers) {
  if (i >= syncs.before.size() || syncs.before[i] < 0 || syncs.after[i] < 0 || transfers <= 0) return -1;
  return (syncs.after[i] - syncs.before[i]) / transfers;
}

struct Report {
  const LoadOptions& options;
  const LoadResult& result;
  const Client& client;
  const Syncs& syncs;

  double rate() const { return static_cast<double>(result.transfers) / result.seconds; }
  double share(uint64_t part) const {
    return result.transfers == 0 ? 0 : static_cast<double>(part) / static_cast<double>(result.transfers);
  }
  double syncs_per_transfer(size_t i) const {
    return PerTransfer(syncs, i, static_cast<double>(result.transfers_all));
  }
  double cpu_us_per_request() const {
    return result.requests == 0 ? 0 : result.cpu_seconds * 1e6 / static_cast<double>(result.requests);
  }
  uint64_t refused() const {
    uint64_t total = 0;
    for (const auto& [code, count] : result.refused) total += count;
    return total;
  }
};

constexpr std::pair<const char*, double> kQuantiles[] = {
    {"p50", 0.5}, {"p90", 0.9}, {"p99", 0.99}, {"p999", 0.999}};

void PrintJson(const Report& r) {
  std::string refused;
  for (const auto& [code, count] : r.result.refused) {
    if (!refused.empty()) refused.push_back(',');
    AppendJsonString(&refused, code);
    absl::StrAppend(&refused, ":", count);
  }
  std::string latency;
  for (const auto& [name, share] : kQuantiles) {
    absl::StrAppend(&latency, "\"", name, "\":", r.result.latency_us.Quantile(share), ",");
  }
  absl::StrAppendFormat(&latency, "\"max\":%d,\"mean\":%.1f", r.result.latency_us.max(),
                        r.result.latency_us.mean());
  std::string syncs;
  for (size_t i = 0; i < r.client.endpoints(); ++i) {
    const double value = r.syncs_per_transfer(i);
    absl::StrAppend(&syncs, i > 0 ? "," : "", "\"", r.client.endpoint(i),
                    "\":", value < 0 ? "null" : absl::StrFormat("%.4f", value));
  }
  const ClientCounters& counters = r.client.counters();
  std::string out = absl::StrFormat(
      R"({"loop":"%s","connections":%d,"rate":%g,"batch":%d,"ids":"%s","accounts":%d,"shards":%d,"warmup_s":%g,)"
      R"("duration_s":%g,"requests":%d,"requests_per_second":%.1f,"transfers":%d,"transfers_per_second":%.1f,)",
      r.options.rate > 0 ? "open" : "closed", r.options.connections, r.options.rate, r.options.batch,
      kIdKindNames[static_cast<size_t>(r.options.ids)], r.options.accounts, r.options.shards,
      absl::ToDoubleSeconds(r.options.warmup), r.result.seconds, r.result.requests,
      static_cast<double>(r.result.requests) / r.result.seconds, r.result.transfers, r.rate());
  absl::StrAppendFormat(
      &out,
      R"("accepted":%d,"refused":%d,"refused_by_code":{%s},"failed":%d,"unknown":%d,"latency_us":{%s},"crossing_fraction":%.4f,)"
      R"("three_participants_fraction":%.4f,"syncs_per_transfer":{%s},"client_cpu_us_per_request":%.1f,)"
      R"("retries":%d,"failovers":%d,"connections_opened":%d,"shed":%d,"unsent":%d,"late":%d,)"
      R"("client_cpu_share":%.3f,"kind":"%s","first_failure":)",
      r.result.accepted, r.refused(), refused, r.result.failed, r.result.unknown, latency,
      r.share(r.result.crossing), r.share(r.result.three), syncs, r.cpu_us_per_request(), counters.retries,
      counters.failovers, counters.connections, r.result.shed, r.result.unsent, r.result.late,
      r.result.cpu_seconds / r.result.seconds, kPaymentKindNames[static_cast<size_t>(r.options.kind)]);
  AppendJsonString(&out, r.result.first_failure);
  WriteJson(out + "}");
}

void PrintTable(const Report& r) {
  const absl::string_view kind = kPaymentKindNames[static_cast<size_t>(r.options.kind)];
  std::string shape = absl::StrFormat(
      "%s loop, %d connections, %s", r.options.rate > 0 ? "open" : "closed", r.options.connections,
      r.options.batch == 1 ? absl::StrCat("single ", kind) : absl::StrCat("batches of ", r.options.batch));
  if (r.options.kind == PaymentKind::kHolds) shape.append(", each hold counted with its capture");
  if (r.options.rate > 0) absl::StrAppendFormat(&shape, ", %g requests/s scheduled", r.options.rate);
  Say("%s, %s ids, %s accounts, %.0f s\n\n", shape, kIdKindNames[static_cast<size_t>(r.options.ids)],
      Grouped(r.options.accounts), r.result.seconds);
  TextTable table({"metric", "value"});
  table.Add({"transfers per second", Grouped(static_cast<uint64_t>(r.rate()))});
  table.Add({"accepted", Grouped(r.result.accepted)});
  for (const auto& [code, count] : r.result.refused)
    table.Add({absl::StrCat("declined ", code), Grouped(count)});
  table.Add({"failed", Grouped(r.result.failed)});
  if (r.result.unknown > 0) table.Add({"of these, possibly booked", Grouped(r.result.unknown)});
  if (r.options.impatient) {
    table.Add({"requests shed", Grouped(r.result.shed)});
    table.Add({"requests not sent", Grouped(r.result.unsent)});
    table.Add({"responses slower than 1 s", Grouped(r.result.late)});
  }
  for (const auto& [name, share] : kQuantiles) {
    table.Add({absl::StrCat("latency ", name, ", ms"),
               absl::StrFormat("%.2f", static_cast<double>(r.result.latency_us.Quantile(share)) / 1000)});
  }
  table.Add(
      {"latency max, ms", absl::StrFormat("%.2f", static_cast<double>(r.result.latency_us.max()) / 1000)});
  table.Add({"crossing shards", absl::StrFormat("%.1f%%", 100 * r.share(r.result.crossing))});
  table.Add({"three participants", absl::StrFormat("%.1f%%", 100 * r.share(r.result.three))});
  for (size_t i = 0; i < r.client.endpoints(); ++i) {
    const double syncs = r.syncs_per_transfer(i);
    table.Add({absl::StrCat("fsyncs per transfer, ", r.client.endpoint(i)),
               syncs < 0 ? "not reported" : absl::StrFormat("%.4f", syncs)});
  }
  table.Add({"client CPU per request, us", absl::StrFormat("%.1f", r.cpu_us_per_request())});
  table.Add({"retries", Grouped(r.client.counters().retries)});
  WriteTable(table);
  if (!r.result.first_failure.empty()) Say("\nfirst failure: %s\n", r.result.first_failure);
}

volatile sig_atomic_t interrupted = 0;

/// The second time it ends at once.
void Interrupt(int signal) {
  interrupted = 1;
  (void)std::signal(signal, SIG_DFL);
}

ExitCode RunBench(const Arguments& arguments) {
  absl::StatusOr<LoadOptions> options = ReadOptions(arguments);
  if (!options.ok()) return ReportUsage(kName, options.status());
  // In the closed loop each endpoint has room for all, so that the others take over when one dies.
  const std::string& urls = arguments.Get("endpoints");
  const auto endpoints = static_cast<size_t>(1 + std::count(urls.begin(), urls.end(), ','));
  const size_t share = (options->connections + endpoints - 1) / endpoints;
  absl::StatusOr<ClientOptions> doors =
      ReadClientOptions(arguments, options->rate > 0 ? share : options->connections);
  if (!doors.ok()) return ReportUsage(kName, doors.status());
  doors->discover = !arguments.Given("no-discovery");
  doors->hedge = true;
  doors->combine = arguments.Given("combine");
  absl::StatusOr<std::unique_ptr<Client>> client = Client::Create(*std::move(doors));
  if (!client.ok()) return ReportUsage(kName, client.status());
  const absl::StatusOr<uint32_t> shards = ReadShardCount(**client, options->ledger);
  if (!shards.ok()) return ReportFailure(kName, shards.status());
  options->shards = *shards;
  const absl::StatusOr<boost::json::object> ledger =
      ReadObject((*client)->Call({.target = absl::StrCat("/v1/ledgers/", UrlEncode(options->ledger))}));
  // It only says which transfers cross shards: a key that may not read ledgers does as well.
  const bool together = ledger.ok() && JsonText(*ledger, "placement") == "together";
  options->books_ledger = together ? TogetherName(options->ledger, *shards) : options->ledger;
  std::unique_ptr<EventLog> events;
  if (const std::string& path = arguments.Get("events"); !path.empty()) {
    absl::StatusOr<std::unique_ptr<EventLog>> created = EventLog::Create(path);
    if (!created.ok()) return ReportUsage(kName, created.status());
    events = *std::move(created);
    options->events = events.get();
  }
  options->interrupted = [] { return interrupted != 0; };
  Load load(**client, *options);
  if (!arguments.Given("opened")) {
    if (const absl::Status status = load.Prepare(); !status.ok()) return ReportFailure(kName, status);
  }
  if (const absl::Status status = load.PlaceFirstHolds(); !status.ok()) return ReportFailure(kName, status);
  if (arguments.Given("connect-first")) (*client)->Connect(share);
  Syncs syncs;
  syncs.before = ReadAllSyncs(**client);
  (void)std::signal(SIGINT, Interrupt);
  const LoadResult result = load.Run();
  syncs.after = ReadAllSyncs(**client);
  if (events != nullptr) {
    if (const absl::Status closed = events->Close(); !closed.ok()) return ReportFailure(kName, closed);
  }
  const Report report{*options, result, **client, syncs};
  if (arguments.Given("json")) {
    PrintJson(report);
  } else {
    PrintTable(report);
  }
  return result.failed > 0 ? ExitCode::kUnfinished : ExitCode::kOk;
}

}  // namespace
}  // namespace paxledger

int main(int argc, char** argv) {
  using namespace paxledger;
  const CliCommand bench{
      kName, kHelp, BenchFlags(), kExitCodes, {{"", kEveryFlag, RunBench, {Needs("reads", "events")}}}};
  return static_cast<int>(RunCommand(bench, {argv + 1, argv + argc}));
}
