#include "api/middleware/overload/queue_meter.h"

#include <algorithm>
#include <utility>

namespace paxledger {

int64_t QueueMeter::Mean::Take(int64_t otherwise) {
  const int64_t mean = count == 0 ? otherwise : sum / count;
  *this = {};
  return mean;
}

void QueueMeter::Advance(int64_t now_us) {
  if (now_us <= advanced_us_) return;  // threads read the clock before they have their turn here
  under_way_us_ += under_way_ * (now_us - std::exchange(advanced_us_, now_us));
}

void QueueMeter::Begin(int64_t now_us) {
  Advance(now_us);
  ++under_way_;
  ++read_;
}

void QueueMeter::End(int64_t took_us, int64_t now_us) {
  Advance(now_us);
  --under_way_;
  took_.Add(took_us);
}

QueueReading QueueMeter::EndWindow(int64_t now_us) {
  Advance(now_us);
  QueueReading reading;
  reading.span_us = std::max<int64_t>(1, now_us - std::exchange(window_us_, now_us));
  reading.ended = took_.count;
  // Where nothing came back in a whole window, things are no better than they were.
  const QueueReading before = under_way_ > 0 ? last_ : QueueReading{};
  reading.server_us = door_.Take(before.server_us);
  reading.node_us = node_.Take(before.node_us);
  reading.server_percent = work_.Take(before.server_percent);
  reading.queue_us = reading.server_us + reading.node_us;
  reading.took_us = took_.Take(before.took_us);
  reading.crowd =
      (std::exchange(under_way_us_, 0) + std::exchange(read_, 0) * reading.server_us) / reading.span_us;
  last_ = reading;
  return reading;
}

}  // namespace paxledger
