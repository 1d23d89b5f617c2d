#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "absl/strings/str_cat.h"
#include "clients/cpp/client.h"
#include "clients/cpp/src/requests.h"

namespace paxledger::backup {

struct ResendTally {
  uint64_t posted = 0;
  uint64_t there = 0;  // the cluster already had them
  std::vector<std::string> refused;
  std::vector<std::string> notes;
  std::vector<std::string> by_hand;  // controls that the operator has to repeat
  uint64_t changes = 0;              // that moved no money

  /// Adds a response that ends this request, but not the run. False: it is another one.
  bool NoteIfDeclined(const std::string& what, const ClientAnswer& answer) {
    const int status = answer.http_status;
    if (!answer.failure.ok() || status < 400 || status == 401 || status > 422) return false;
    refused.push_back(absl::StrCat(what, ": ", DescribeProblem(status, answer.body)));
    return true;
  }
};

/// The request was rejected because of the status of a ledger.
inline bool IsLedgerInactive(const ClientAnswer& answer) {
  const std::string code =
      answer.http_status == 403 || answer.http_status == 410 ? ProblemCode(answer.body) : "";
  return code == "ledger_suspended" || code == "ledger_deleted";
}

}  // namespace paxledger::backup
