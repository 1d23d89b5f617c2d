#include "ops/ledgerctl/import/batch_sender.h"

#include <algorithm>
#include <chrono>
#include <utility>

#include "absl/strings/str_cat.h"
#include "base/status/cause.h"

namespace paxledger {
namespace {

constexpr absl::Duration kTick = absl::Milliseconds(20);
constexpr int64_t kAgainUsMin = 20'000;
constexpr int64_t kAgainUsMax = 2'000'000;

int64_t NowMicros() {
  return std::chrono::duration_cast<std::chrono::microseconds>(
             std::chrono::steady_clock::now().time_since_epoch())
      .count();
}

}  // namespace

BatchSender::BatchSender(Client& client, BatchWork work, BatchLimits limits)
    : client_(client),
      work_(std::move(work)),
      limits_(limits),
      first_sent_us_(work_.items, 0),
      tries_(work_.items, 0),
      unsure_(work_.items, false) {}

absl::Status BatchSender::Run() {
  if (work_.items == 0) return absl::OkStatus();
  ArmTick();
  Fill();
  while (!stopped_) client_.Run();
  *alive_ = false;
  const auto unknown = std::count(unsure_.begin(), unsure_.end(), true);
  if (status_.ok() || unknown == 0) return status_;
  return absl::UnknownError(
      absl::StrCat("the outcome of ", unknown, " items is unknown: ", status_.message()));
}

void BatchSender::ArmTick() {
  client_.After(kTick, [this, alive = alive_] {
    if (!*alive || stopped_) return;
    work_.on_tick(retried_);
    Fill();
    ArmTick();
  });
}

void BatchSender::Fill() {
  // Requests in flight may still book something, so an error ends the run only after their responses.
  if (!status_.ok()) {
    if (under_way_ == 0) Stop();
    return;
  }
  const int64_t now_us = NowMicros();
  while (!stopped_ && under_way_ < limits_.clients) {
    std::vector<uint32_t> items;
    for (size_t i = 0; i < again_.size() && items.size() < limits_.batch;) {
      if (again_[i].due_us > now_us) {
        ++i;
        continue;
      }
      items.push_back(again_[i].item);
      again_[i] = again_.back();
      again_.pop_back();
    }
    work_.order.Take(limits_.batch - items.size(), &items);
    if (items.empty()) return;
    for (const uint32_t item : items) {
      if (first_sent_us_[item] == 0) first_sent_us_[item] = now_us;
    }
    SendItems(std::move(items));
  }
}

void BatchSender::SendItems(std::vector<uint32_t> items) {
  ClientRequest request = work_.make_single
                              ? work_.make_single(items.front())
                              : ClientRequest{.method = HttpMethod::kPost, .target = work_.single_path};
  request.timeout = limits_.give_up;
  if (limits_.batch == 1) {
    request.unsure = unsure_[items.front()];
    if (!work_.make_single) work_.encode(items.front(), &request.body);
  } else {
    absl::StrAppend(&request.target, "/batch");
    request.body.reserve(items.size() * 160);
    absl::StrAppend(&request.body, "{\"", absl::string_view(work_.array.data(), work_.array.size()), "\":[");
    for (size_t i = 0; i < items.size(); ++i) {
      if (i > 0) request.body.push_back(',');
      work_.encode(items[i], &request.body);
    }
    request.body.append("]}");
  }
  ++under_way_;
  client_.Send(std::move(request),
               [this, alive = alive_, sent = std::move(items)](ClientAnswer answer) mutable {
                 if (*alive) OnAnswer(std::move(sent), std::move(answer));
               });
}

absl::StatusOr<std::vector<ItemResult>> BatchSender::Read(size_t count, const ClientAnswer& answer) const {
  if (limits_.batch > 1) {
    if (answer.http_status == 200) return ParseBatchAnswer(answer.body, count);
    const std::string problem = DescribeProblem(answer.http_status, answer.body);
    if (answer.http_status == 401 || answer.http_status == 403) return absl::PermissionDeniedError(problem);
    if (ProblemCode(answer.body) == "not_found")
      return WithCause(absl::InvalidArgumentError(problem), Cause::kUnknownRoute);
    if (answer.http_status >= 400 && answer.http_status < 500) return absl::InvalidArgumentError(problem);
    return absl::InternalError(problem);
  }
  absl::StatusOr<ItemResult> single = ParseSingleAnswer(answer.http_status, answer.body);
  if (!single.ok()) return single.status();
  if (single->code == "ledger_not_found") {
    return absl::InvalidArgumentError(DescribeProblem(answer.http_status, answer.body));
  }
  single->replayed = answer.replayed;
  return std::vector<ItemResult>{*std::move(single)};
}

void BatchSender::OnAnswer(std::vector<uint32_t> items, ClientAnswer answer) {
  --under_way_;
  if (answer.failure.ok()) {
    OnResponse(items, answer);
  } else {
    OnFailure(items, answer);
  }
  if (!stopped_) Fill();
}

void BatchSender::OnFailure(const std::vector<uint32_t>& items, const ClientAnswer& answer) {
  if (!reached_ && absl::IsUnavailable(answer.failure)) return status_.Update(answer.failure);
  const std::string why(answer.failure.message());
  const int last = answer.last_http_status;
  const bool rejected = last >= 300 && last < 500 && last != 408 && last != 429;
  for (const uint32_t item : items) {
    const bool was_unsure = unsure_[item];
    if (answer.unsure) unsure_[item] = true;
    // A second call that ends with a rejection shows that waiting does not help.
    was_unsure&& rejected ? GiveUp(item, why) : TryAgain(item, why);
  }
}

void BatchSender::OnResponse(const std::vector<uint32_t>& items, const ClientAnswer& answer) {
  reached_ = true;
  const absl::StatusOr<std::vector<ItemResult>> results = Read(items.size(), answer);
  if (results.ok()) {
    if (work_.on_response) work_.on_response(items, answer.body);
    for (size_t i = 0; i < items.size(); ++i) OnResult(items[i], (*results)[i]);
    return;
  }
  for (const uint32_t item : items) {
    if (answer.http_status < 300) unsure_[item] = true;  // it was accepted, but its results cannot be read
    if (absl::IsInternal(results.status())) TryAgain(item, std::string(results.status().message()));
  }
  if (!absl::IsInternal(results.status())) status_.Update(results.status());
}

void BatchSender::OnResult(uint32_t item, const ItemResult& result) {
  if (result.status == ItemStatus::kInvalid && unsure_[item])
    return GiveUp(item, "an earlier attempt may have been booked; the last attempt returned " + result.code);
  switch (result.status) {
    case ItemStatus::kInDoubt:
      unsure_[item] = true;
      return TryAgain(item, "in_doubt");
    case ItemStatus::kAborted:
      return TryAgain(item, result.code.empty() ? "aborted" : result.code);
    case ItemStatus::kPosted:
    case ItemStatus::kPending:
    case ItemStatus::kRefused:
    case ItemStatus::kInvalid:
    case ItemStatus::kOpened:
    case ItemStatus::kExists:
    case ItemStatus::kCancelled:
      unsure_[item] = false;
      work_.on_final(item, result);
      return Settle(item);
  }
}

void BatchSender::TryAgain(uint32_t item, std::string why) {
  const int64_t now_us = NowMicros();
  if (now_us - first_sent_us_[item] >= absl::ToInt64Microseconds(limits_.give_up)) return GiveUp(item, why);
  const int64_t pause_us = std::min(kAgainUsMin << std::min<int>(tries_[item], 8), kAgainUsMax);
  if (tries_[item] < UINT8_MAX) ++tries_[item];
  ++retried_;
  again_.push_back({now_us + pause_us, item});
}

void BatchSender::GiveUp(uint32_t item, const std::string& why) {
  work_.on_failed(item, why);
  Settle(item);
}

void BatchSender::Settle(uint32_t item) {
  work_.order.Done(item);
  if (++settled_ == work_.items) Stop();
}

void BatchSender::Stop() {
  stopped_ = true;
  work_.on_tick(retried_);
  client_.Stop();
}

}  // namespace paxledger
