// How the pool follows the cluster's list of endpoints.
#include <algorithm>
#include <utility>

#include "clients/cpp/src/pool.h"

namespace paxledger {

void Client::Pool::SendOwn(size_t index, std::string target, absl::AnyInvocable<void(ClientAnswer)> done) {
  auto call = std::make_shared<ClientCall>();
  call->request = {.target = std::move(target), .only = index};
  call->endpoint = index;
  call->own = true;
  call->deadline_us = NowMicros() + absl::ToInt64Microseconds(call->request.server_deadline);
  call->done = std::move(done);
  Dispatch(std::move(call));
}

void Client::Pool::FollowDoors(int64_t now_us) {
  if (now_us >= std::max(ask_doors_us_, asked_doors_us_ + kDoorsAgainUs)) {
    asked_doors_us_ = now_us;
    if (const std::optional<size_t> up = UpEndpoint(told_doors_, now_us))
      SendOwn(*up, "/v1/doors", [this](const ClientAnswer& answer) { LearnDoors(answer); });
  }
  for (size_t index = 0; index < endpoints_.size(); ++index) {
    if (endpoints_[index]->watch.up() && doors_.TakeSample(index, now_us))
      SendOwn(index, "/readyz", [](const ClientAnswer&) {});
  }
  doors_.Choose(now_us);
}

void Client::Pool::LearnDoors(const ClientAnswer& answer) {
  // A key that is refused, or a proxy that does not know the path, will be no different in a moment.
  if (answer.http_status / 100 == 4) asked_doors_us_ = NowMicros() + kDoorsIdleUs;
  std::optional<DoorNews> news = answer.http_status == 200 ? ParseDoorNews(answer.body) : std::nullopt;
  if (!news.has_value()) return;
  ask_doors_us_ = NowMicros() + kDoorsIdleUs;
  for (DoorNews::Door& door : news->doors) {
    if (absl::StrContains(door.url, '%') || !ParseEndpoint(door.url).ok()) door.url.clear();
  }
  for (size_t index : doors_.Learn(*news)) {
    if (index == endpoints_.size())
      Check(AddEndpoint(doors_.url(index)).ok(), "a listed door has an address");
    endpoints_[index]->watch.Renew();
  }
}

}  // namespace paxledger
