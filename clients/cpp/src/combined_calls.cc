// How the pool puts calls into a combined request, and takes them out again.
#include <algorithm>
#include <utility>

#include "clients/cpp/src/pool.h"
#include "clients/cpp/src/upload_time.h"

namespace paxledger {

Client::Pool::CallPtr Client::Pool::TakeNext(std::deque<CallPtr>& queue) const {
  CallPtr first = queue.front();
  const auto fits = [&](const CallPtr& call) {
    return CombinedCalls::Fits(*call) && call->request.target == first->request.target;
  };
  auto end = queue.begin();
  if (options_.combine && fits(first))
    end = std::partition(end, end + std::min<std::ptrdiff_t>(std::ssize(queue), CombinedCalls::kPartsMax),
                         fits);
  if (end - queue.begin() < 2) {
    queue.pop_front();
    return first;
  }
  auto carrier = std::make_shared<ClientCall>();
  ClientRequest& request = carrier->request;
  request = {.method = HttpMethod::kPost,
             .target = first->request.target,
             .server_deadline = {},
             .content_type = "application/http"};
  carrier->combined = std::make_shared<CombinedCalls>();
  carrier->combined->parts.assign(queue.begin(), end);
  queue.erase(queue.begin(), end);
  const int64_t now_us = NowMicros();
  for (const CallPtr& part : carrier->combined->parts) {
    ++part->attempts;
    part->shed = false;
    request.body += WriteRequest(*part, "", "Host: part\r\n", "", now_us);
    request.server_deadline = std::max(request.server_deadline, part->request.server_deadline);
    carrier->deadline_us = std::max(carrier->deadline_us, part->deadline_us);
  }
  if (IsLargeUpload(request.body.size())) {
    for (const CallPtr& part : carrier->combined->parts) part->hedges = false;
  }
  return carrier;
}

void Client::Pool::EndCombined(const CallPtr& carrier, const ClientConnection& from,
                               const ClientResponse& response) {
  if (response.status == 200) {  // it has a body here if a proxy dropped Request-Id
    carrier->combined->Feed(response.body, [&](CallPtr call, ClientResponse own) {
      TakeResponse(std::move(call), from, std::move(own));
    });
  }
  // An older server, a proxy or a firewall rejected the combined form, so no part was processed.
  const bool needs_single_calls = response.status == 413 || response.status == 415 ||
                                  (response.status / 100 == 4 && !IsApiProblem(response.body));
  for (CallPtr& call : CallsIn(carrier)) {
    if (needs_single_calls) {
      options_.combine = false;
      endpoints_[from.endpoint]->queue.push_back(std::move(call));
    } else if (response.status < 300) {
      TakeSilence(std::move(call), from.endpoint, "the combined response has no part for this call");
    } else {
      TakeResponse(std::move(call), from, response);
    }
  }
}

void Client::Pool::ExpireParts(int64_t now_us) {
  std::vector<std::pair<CallPtr, size_t>> late;
  for (const auto& endpoint : endpoints_) {
    for (const auto& connection : endpoint->connections) {
      if (connection->call == nullptr || connection->call->combined == nullptr) continue;
      for (CallPtr& part : connection->call->combined->parts) {
        if (part != nullptr && part->deadline_us <= now_us)
          late.emplace_back(std::move(part), connection->endpoint);
      }
    }
  }
  for (auto& [call, index] : late) TakeSilence(std::move(call), index, "it did not respond in time");
}

}  // namespace paxledger
