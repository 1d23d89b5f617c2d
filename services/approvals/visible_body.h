#pragma once

#include <string>

#include "services/approvals/approval.h"
#include "services/auth/principal.h"

namespace paxledger {

struct VisibleBody {
  std::string json;
  bool is_partly_hidden = false;
};

/// What a reader may see of a stored request. The rule is that of events and lists: the ledger that got a request sees all of it, and
/// another ledger sees the legs that touch its accounts. Of a new API key, it sees the ledgers that overlap with its own.
VisibleBody VisibleBodyOf(const WaitingRequest& request, const Permit& reader);

}  // namespace paxledger
