#pragma once

#include <string_view>

#include "backup/format/slice.h"
#include "base/digest.h"
#include "txn/shard/journal/decoded_entry.h"

namespace paxledger::backup {

/// Where a journal stands after the entry `value`, which follows `mark`. The entry may be of any format level.
inline Mark NextMark(
    const Mark& mark, std::string_view value, DecodedEntry::Visitor visit = [](const CommandView&) {}) {
  return {Next(mark.index), Sha256(mark.chain.view(), Sha256(value).view()), mark.chain,
          DecodedEntry::SkimAnyLevel(value, visit, LogTime{mark.clock_us}).value};
}

}  // namespace paxledger::backup
