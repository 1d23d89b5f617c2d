#pragma once

#include <memory>
#include <string>

#include "replication/store/engine.h"
#include "txn/index/day_tail.h"
#include "txn/index/index_head.h"

namespace paxledger {

/// An index at one moment, with the part that is still in memory.
struct IndexView {
  std::shared_ptr<EngineReader> rows;
  std::string prefix;
  IndexHead head;
  std::shared_ptr<const DayTail> day_tail{};  // may be null
};

}  // namespace paxledger
