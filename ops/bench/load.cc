#include "ops/bench/load.h"

#include <sys/resource.h>

#include <algorithm>
#include <chrono>
#include <utility>

#include "absl/container/inlined_vector.h"
#include "absl/strings/str_cat.h"
#include "base/json/json_fields.h"
#include "ops/ledgerctl/import/import.h"
#include "txn/shard/placement.h"

namespace paxledger {
namespace {

constexpr Amount kFunds = 1'000'000'00;  // per account: a million transfers of the mean amount
constexpr Amount kHotFunds = 1'000 * kFunds;
constexpr uint64_t kAmountMax = 200;
constexpr uint64_t kOrderAmountMin = 100;  // so that no share is 0
constexpr int64_t kHoldTimeoutSeconds = 86'400;
constexpr absl::Duration kPace = absl::Milliseconds(1);
constexpr uint64_t kUnderWayMax = 100'000;
constexpr int64_t kLateUs = 1'000'000;

int64_t NowMicros() {
  return std::chrono::duration_cast<std::chrono::microseconds>(
             std::chrono::steady_clock::now().time_since_epoch())
      .count();
}

int64_t WallMillis() {
  return std::chrono::duration_cast<std::chrono::milliseconds>(
             std::chrono::system_clock::now().time_since_epoch())
      .count();
}

double CpuSeconds() {
  rusage usage{};
  getrusage(RUSAGE_SELF, &usage);
  const auto seconds = [](const timeval& t) {
    return static_cast<double>(t.tv_sec) + static_cast<double>(t.tv_usec) / 1e6;
  };
  return seconds(usage.ru_utime) + seconds(usage.ru_stime);
}

/// Version 4 (RFC 9562).
std::string RandomUuid(Random& random) {
  const auto bits = [&random](int count) { return random.Below(uint64_t{1} << count); };
  return absl::StrCat(absl::Hex(bits(32), absl::kZeroPad8), "-", absl::Hex(bits(16), absl::kZeroPad4), "-",
                      absl::Hex(0x4000 | bits(12)), "-", absl::Hex(0x8000 | bits(14)), "-",
                      absl::Hex(bits(48), absl::kZeroPad12));
}

/// A result for each transfer of a call. A call that has none gives kAborted only if it is certain that nothing was booked, and the reason
/// as `code`.
std::vector<ItemResult> ResultsOf(const ClientAnswer& answer, size_t transfers) {
  const auto all = [&](ItemStatus status, absl::string_view why) {
    return std::vector<ItemResult>(transfers, {.status = status, .code = std::string(why)});
  };
  if (!answer.failure.ok()) {
    return all(absl::IsUnavailable(answer.failure) ? ItemStatus::kAborted : ItemStatus::kInDoubt,
               answer.failure.message());
  }
  if (answer.http_status == 201) return all(ItemStatus::kPosted, "");
  if (transfers == 1) {
    if (absl::StatusOr<ItemResult> item = ParseSingleAnswer(answer.http_status, answer.body); item.ok())
      return {*std::move(item)};
  } else if (answer.http_status == 200) {
    if (absl::StatusOr<std::vector<ItemResult>> items = ParseBatchAnswer(answer.body, transfers); items.ok())
      return *std::move(items);
  }
  return all(answer.http_status < 300 ? ItemStatus::kInDoubt : ItemStatus::kAborted,
             DescribeProblem(answer.http_status, answer.body));
}

/// As the event log spells it.
std::string OutcomeName(const ItemResult& item) {
  if (item.status == ItemStatus::kPosted) return "posted";
  if (item.status == ItemStatus::kAborted) return "failed";
  if (item.status == ItemStatus::kRefused || item.status == ItemStatus::kInvalid)
    return "refused:" + item.code;
  return "unknown";
}

}  // namespace

Load::Load(Client& client, LoadOptions options)
    : client_(client),
      options_(std::move(options)),
      random_(options_.seed),
      ids_(options_.ledger, options_.shards, options_.seed ^ static_cast<uint64_t>(WallMillis())),
      uuids_(options_.seed ^ static_cast<uint64_t>(WallMillis())) {
  for (uint32_t i = 0; i < options_.accounts + options_.hot; ++i) {
    const bool hot = i >= options_.accounts;
    accounts_.push_back(hot ? absl::StrCat(options_.prefix, "hot:", i - options_.accounts)
                            : absl::StrCat(options_.prefix, i));
    shard_of_.push_back(ShardOfAccount(options_.books_ledger, accounts_.back(), options_.shards).value);
  }
}

absl::Status Load::Prepare() {
  ImportOptions setup;
  setup.asset = options_.asset;
  setup.open_limit = "debits_must_not_exceed_credits";
  setup.funding_account = absl::StrCat(options_.prefix, "world");
  ImportPlan plan;
  ImportPlan hot;
  for (size_t i = 0; i < accounts_.size(); ++i) {
    if (i >= options_.accounts && !options_.hot_limited) {
      hot.AccountNumber(accounts_[i]);
      continue;
    }
    const uint32_t number = plan.AccountNumber(accounts_[i]);
    const Amount funds = i >= options_.accounts ? kHotFunds : kFunds;
    plan.fundings.push_back({absl::StrCat("fund-", accounts_[i]), number, funds});
  }
  if (options_.hot > 0 && !options_.hot_limited) {
    ImportOptions unlimited = setup;
    unlimited.open_limit = "none";
    Import open(client_, options_.ledger_path, unlimited, hot, BatchLimits{.clients = 4, .batch = 1000});
    if (absl::Status status = open.OpenAccounts(); !status.ok()) return status;
  }
  Import import(client_, options_.ledger_path, setup, plan, BatchLimits{.clients = 4, .batch = 1000});
  if (absl::Status status = import.OpenAccounts(); !status.ok()) return status;
  return import.Fund();
}

absl::Status Load::PlaceFirstHolds() {
  constexpr size_t kHoldsPerRequest = 1000;
  while (open_holds_.size() < options_.open_holds && !options_.interrupted()) {
    now_ms_ = WallMillis();
    // ResultsOf takes the response for one item to be that of a single call.
    const size_t count = std::clamp<size_t>(options_.open_holds - open_holds_.size(), 2, kHoldsPerRequest);
    Shape shape;
    const std::vector<ItemResult> results = ResultsOf(
        client_.Call(BatchOf("transfers", count, [&](std::string* out) { AppendTransfer(out, &shape); })),
        count);
    for (const ItemResult& item : results) {
      if (item.status != ItemStatus::kPending)
        return absl::FailedPreconditionError(
            absl::StrCat("a hold was not placed: ", OutcomeName(item), " ", item.code));
    }
    KeepPlacedHolds(std::move(shape), results);
  }
  return absl::OkStatus();
}

LoadResult Load::Run() {
  started_us_ = NowMicros();
  measure_us_ = started_us_ + absl::ToInt64Microseconds(options_.warmup);
  end_us_ = measure_us_ + absl::ToInt64Microseconds(options_.duration);
  now_ms_ = WallMillis();
  pacing_ = options_.rate > 0;
  if (pacing_) {
    SendDue();
  } else {
    for (size_t loop = 0; loop < options_.connections; ++loop) SendOne(NowMicros(), loop);
  }
  client_.Run();
  const int64_t ended_us = std::max(measure_us_ + 1, std::min(end_us_, NowMicros()));
  result_.seconds = static_cast<double>(ended_us - measure_us_) / 1e6;
  return std::move(result_);
}

/// Sends all requests that are due by now, and comes back in a millisecond.
void Load::SendDue() {
  const int64_t now_us = NowMicros();
  now_ms_ = WallMillis();
  if (options_.interrupted() || Over(now_us)) end_us_ = std::min(end_us_, now_us);
  size_t unjudged = 0;  // sent in this turn: the client may yet hold them back
  while (under_way_ < kUnderWayMax) {
    const int64_t due_us =
        started_us_ + static_cast<int64_t>(static_cast<double>(due_) * 1e6 / options_.rate);
    if (due_us > now_us || due_us >= end_us_) break;
    if (!options_.impatient || under_way_ < options_.connections + unjudged) {
      SendOne(due_us, due_ % options_.connections);
      ++unjudged;
    } else if (Counts(due_us)) {
      ++result_.unsent;
    }
    ++due_;
  }
  if (now_us < end_us_) {
    client_.After(kPace, [this] { SendDue(); });
    return;
  }
  pacing_ = false;
  StopIfDone(now_us);
}

// Not while `SendDue` is to come back: whoever runs the client's loop next would send transfers that nobody waits for, or counts.
void Load::StopIfDone(int64_t now_us) {
  if (Over(now_us) && under_way_ == 0 && !pacing_) client_.Stop();
}

std::pair<uint32_t, uint32_t> Load::DrawAccounts() {
  uint64_t debit = random_.Below(options_.accounts);
  uint64_t credit = random_.Below(options_.accounts - 1);
  if (credit >= debit) ++credit;
  if (options_.hot > 0) credit = options_.accounts + random_.Below(options_.hot);
  if (options_.hot_limited && random_.Chance(1, 2)) std::swap(debit, credit);
  return {static_cast<uint32_t>(debit), static_cast<uint32_t>(credit)};
}

std::string Load::NewId(std::initializer_list<uint32_t> accounts, Shape* shape) {
  const uint32_t debit = *accounts.begin();
  const bool placed = options_.ids == IdKind::kPlaced;
  std::string id = placed                          ? ids_.Make(accounts_[debit], now_ms_)
                   : options_.ids == IdKind::kUuid ? RandomUuid(uuids_)
                                                   : ids_.Stem(now_ms_);
  absl::InlinedVector<uint32_t, 4> shards{
      placed ? shard_of_[debit] : ShardOfTransaction(options_.books_ledger, id, options_.shards).value};
  for (const uint32_t account : accounts) {
    if (std::ranges::count(shards, shard_of_[account]) == 0) shards.push_back(shard_of_[account]);
  }
  ++shape->transfers;
  if (shards.size() > 1) ++shape->crossing;
  if (shards.size() > 2) ++shape->three;
  return id;
}

void Load::AppendTransfer(std::string* out, Shape* shape) {
  const auto [debit, credit] = DrawAccounts();
  const std::string id = NewId({debit, credit}, shape);
  shape->debit = debit;
  shape->credit = credit;
  shape->amount = 1 + random_.Below(kAmountMax);
  if (options_.events != nullptr) shape->id = id;
  const bool holds = options_.kind == PaymentKind::kHolds;
  if (holds) shape->holds.push_back({id, debit, credit});
  const bool details = options_.details;
  const std::string reference = details ? absl::StrCat("INV-", random_.Below(1'000'000'000)) : "";
  const std::string metadata =
      details ? absl::StrCat(R"({"channel":"web","customer":"cus_)", debit, "\"}") : "";
  TransferFields transfer{.id = id,
                          .debit_account = accounts_[debit],
                          .credit_account = accounts_[credit],
                          .amount = shape->amount,
                          .asset = options_.asset,
                          .code = details ? "sale" : "",
                          .reference = reference,
                          .metadata = metadata};
  transfer.pending = holds;
  if (holds) transfer.timeout_seconds = kHoldTimeoutSeconds;
  AppendTransferJson(out, transfer);
}

void Load::AppendOrder(std::string* out, Shape* shape) {
  const auto [buyer, seller] = DrawAccounts();
  uint32_t agent = buyer;
  while (agent == buyer || agent == seller) agent = static_cast<uint32_t>(random_.Below(options_.accounts));
  JsonFields order(out);
  order.Text("id", NewId({buyer, seller, agent}, shape));
  std::string* legs = order.Value("transfers");
  legs->push_back('[');
  JsonFields(legs)
      .Text("name", "price")
      .Text("debit_account", accounts_[buyer])
      .Text("credit_account", accounts_[seller])
      .Amount("amount", kOrderAmountMin + random_.Below(kAmountMax));
  for (const auto& [name, share] :
       {std::pair("fee", R"({"of":"price","fixed":"5"})"),
        std::pair("commission", R"({"of":"price","less":["fee"],"rate":"1/10"})")}) {
    legs->push_back(',');
    JsonFields(legs)
        .Text("name", name)
        .Text("debit_account", accounts_[seller])
        .Text("credit_account", accounts_[agent])
        .Json("share", share);
  }
  legs->push_back(']');
}

ClientRequest Load::BatchOf(std::string_view array, size_t count,
                            absl::FunctionRef<void(std::string*)> append) const {
  ClientRequest request{HttpMethod::kPost, absl::StrCat(options_.ledger_path, "/", ToAbsl(array), "/batch")};
  request.body.reserve(count * 150);
  absl::StrAppend(&request.body, "{\"", ToAbsl(array), "\":[");
  for (size_t i = 0; i < count; ++i) {
    if (i > 0) request.body.push_back(',');
    append(&request.body);
  }
  request.body.append("]}");
  return request;
}

ClientRequest Load::CaptureOldest(Shape* shape) {
  const auto take = [&] {
    Hold hold = std::move(open_holds_.front());
    open_holds_.pop_front();
    return std::pair(NewId({hold.debit, hold.credit}, shape), std::move(hold.id));
  };
  if (options_.batch > 1) {
    return BatchOf("holds", options_.batch, [&](std::string* out) {
      const auto [id, hold] = take();
      JsonFields(out).Text("id", id).Text("capture", hold);
    });
  }
  const auto [id, hold] = take();
  ClientRequest request{HttpMethod::kPost,
                        absl::StrCat(options_.ledger_path, "/transfers/", hold, "/capture")};
  AppendFollowUpJson(&request.body, {.id = id});
  return request;
}

ClientRequest Load::NextRequest(Shape* shape) {
  if (open_holds_.size() >= options_.open_holds + options_.batch) return CaptureOldest(shape);
  if (options_.batch > 1)
    return BatchOf("transfers", options_.batch, [&](std::string* out) { AppendTransfer(out, shape); });
  const bool is_order = options_.kind == PaymentKind::kOrders;
  ClientRequest request{HttpMethod::kPost,
                        options_.ledger_path + (is_order ? "/transactions" : "/transfers")};
  is_order ? AppendOrder(&request.body, shape) : AppendTransfer(&request.body, shape);
  return request;
}

void Load::KeepPlacedHolds(Shape shape, const std::vector<ItemResult>& results) {
  for (size_t i = 0; i < shape.holds.size(); ++i) {
    if (results[i].status == ItemStatus::kPending || results[i].status == ItemStatus::kPosted)
      open_holds_.push_back(std::move(shape.holds[i]));
  }
}

void Load::SendOne(int64_t due_us, size_t loop) {
  Shape shape;
  ClientRequest request = NextRequest(&shape);
  request.prefer = loop;
  if (options_.impatient) request.when_shed = WhenShed::kGiveUp;
  ++under_way_;
  client_.Send(std::move(request),
               [this, due_us, loop, shape = std::move(shape)](const ClientAnswer& answer) mutable {
                 OnAnswer(due_us, loop, std::move(shape), answer);
               });
  if (options_.events != nullptr && options_.read_every > 0 && ++sent_ % options_.read_every == 0)
    SendRead(due_us, sent_ / options_.read_every, static_cast<uint32_t>(random_.Below(options_.accounts)));
}

void Load::SendRead(int64_t due_us, size_t loop, uint32_t account) {
  ++under_way_;
  ClientRequest request{.target = absl::StrCat(options_.ledger_path, "/accounts/", accounts_[account]),
                        .prefer = loop};
  client_.Send(std::move(request), [this, due_us, account](const ClientAnswer& answer) {
    const int64_t now_us = NowMicros();
    options_.events->Write({.sent_us = due_us,
                            .done_us = now_us,
                            .endpoint = answer.endpoint,
                            .attempts = answer.attempts,
                            .debit = account,
                            .outcome = answer.http_status == 200 ? "read" : "unread"});
    --under_way_;
    StopIfDone(now_us);
  });
}

void Load::OnAnswer(int64_t due_us, size_t loop, Shape shape, const ClientAnswer& answer) {
  --under_way_;
  if (shape.holds.empty()) result_.transfers_all += shape.transfers;
  const int64_t now_us = NowMicros();
  if (options_.interrupted()) end_us_ = std::min(end_us_, now_us);
  if (options_.events != nullptr) Note(due_us, now_us, loop, shape, answer);
  if (now_us >= measure_us_ && cpu_before_ < 0) cpu_before_ = CpuSeconds();
  // The closed loop counts what was answered while measured; the open loop what was due, however late its
  // answer.
  const bool open = options_.rate > 0;
  const int64_t counted_us = open ? due_us : now_us;
  if (Counts(counted_us) && options_.impatient && answer.shed) {
    ++result_.shed;
  } else if (Counts(counted_us)) {
    if (now_us - due_us > kLateUs) ++result_.late;
    result_.latency_us.Record(static_cast<uint64_t>(now_us - due_us));
    Count(shape, answer);
    result_.cpu_seconds = CpuSeconds() - cpu_before_;
  }
  if (const size_t holds = shape.holds.size(); holds > 0)
    KeepPlacedHolds(std::move(shape), ResultsOf(answer, holds));
  if (!open && !Over(now_us)) {
    now_ms_ = WallMillis();
    SendOne(now_us, loop);
  }
  StopIfDone(now_us);
}

void Load::Note(int64_t due_us, int64_t now_us, size_t loop, const Shape& shape, const ClientAnswer& answer) {
  const std::string outcome = OutcomeName(ResultsOf(answer, 1).front());
  options_.events->Write({.sent_us = due_us,
                          .done_us = now_us,
                          .client = loop,
                          .endpoint = answer.endpoint,
                          .attempts = answer.attempts,
                          .debit = shape.debit,
                          .credit = shape.credit,
                          .debit_shard = shard_of_[shape.debit],
                          .credit_shard = shard_of_[shape.credit],
                          .amount = shape.amount,
                          .outcome = outcome,
                          .id = shape.id});
}

void Load::Count(const Shape& shape, const ClientAnswer& answer) {
  ++result_.requests;
  const uint64_t accepted = result_.accepted;
  for (const ItemResult& item : ResultsOf(answer, shape.transfers)) CountItem(item);
  if (!shape.holds.empty()) {
    result_.accepted = accepted;  // a hold counts when it is captured
    return;
  }
  if (!answer.failure.ok() || (options_.batch > 1 && answer.http_status != 200)) return;
  result_.transfers += shape.transfers;
  result_.crossing += shape.crossing;
  result_.three += shape.three;
}

void Load::CountItem(const ItemResult& item) {
  switch (item.status) {
    case ItemStatus::kPosted:
    case ItemStatus::kPending:
      ++result_.accepted;
      return;
    case ItemStatus::kRefused:
    case ItemStatus::kInvalid:
      ++result_.refused[item.code];
      return;
    case ItemStatus::kInDoubt:
    case ItemStatus::kAborted:
    case ItemStatus::kOpened:
    case ItemStatus::kExists:
    case ItemStatus::kCancelled:
      ++result_.failed;
      if (item.status == ItemStatus::kInDoubt) ++result_.unknown;
      if (result_.first_failure.empty()) result_.first_failure = item.code.empty() ? "in_doubt" : item.code;
      return;
  }
}

}  // namespace paxledger
