#include "txn/index/search/hit_order.h"

#include <algorithm>

#include "txn/shard/command_view.h"

namespace paxledger {

namespace {

/// Bounds the cost of a page. A transaction that this many candidates have overtaken is listed out of order.
constexpr size_t kRepeatedMax = 65'536;
constexpr std::pair<LogTime, uint64_t> kNoneReleased{LogTime{kLogTimeMaxUs}, 0};

}  // namespace

HitOrder::HitOrder(const SearchQuestion& question, uint64_t documents, SearchAnswer& answer)
    : answer_(answer),
      limit_(question.limit),
      scanned_(std::min(question.below, documents)),
      scanned_before_(question.window.empty() ? scanned_ : question.window.scanned),
      released_(question.window.empty() ? kNoneReleased
                                        : Key(question.window.last_at, question.window.last_number)) {}

SearchWindow HitOrder::Window() const {
  if (waiting_.empty()) return {};
  return {*waiting_numbers_.rbegin() + 1, scanned_, released_.first, released_.second};
}

void HitOrder::Release(LogTime newest) {
  while (!is_full() && !waiting_.empty() &&
         (waiting_.rbegin()->first.first >= newest || repeated_ > kRepeatedMax)) {
    SearchHit& hit = answer_.hits.emplace_back(std::move(waiting_.rbegin()->second));
    if (*waiting_numbers_.rbegin() != scanned_) hit.window = Window();
    released_ = waiting_.rbegin()->first;
    waiting_.erase(released_);
    waiting_numbers_.erase(released_.second);
  }
  if (waiting_.empty()) released_ = kNoneReleased;
}

void HitOrder::Take(LogTime newest, std::optional<SearchHit> hit) {
  const bool repeats = is_repeating();
  repeated_ += repeats ? 1 : 0;
  if (!repeats) Release(newest);
  if (is_full()) return;
  if (hit.has_value()) {
    const Key key(hit->at, hit->number);
    if (key < released_) {
      waiting_numbers_.insert(key.second);
      waiting_.emplace(key, *std::move(hit));
    } else if (
        !repeats) {  // an old document gave a wrong `newest`, and the next page would take this hit for listed
      hit->window = Window();
      answer_.hits.push_back(*std::move(hit));
    }
  }
  --scanned_;
  if (!repeats) Release(newest);
}

void HitOrder::Finish(LogTime newest) {
  Release(newest);
  answer_.below = waiting_.empty() ? scanned_ : *waiting_numbers_.rbegin() + 1;
  answer_.window = Window();
  answer_.searched_to = waiting_.empty() ? newest : std::max(newest, waiting_.rbegin()->first.first);
}

}  // namespace paxledger
