#pragma once

#include <string_view>

namespace paxledger::audit {

/// Of a ledger's name in the journal: "{ledger}!{generation}!{shard}" (docs/internals/formats.md#placement). Such books are checked as all are, but
/// what they hold is no money, and stands in no figure of a report.
inline bool IsOfSandbox(std::string_view ledger) {
  return !ledger.starts_with('!') && ledger.find('!') != ledger.rfind('!');
}

}  // namespace paxledger::audit
