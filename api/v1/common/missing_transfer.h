#pragma once

#include <string_view>

#include "absl/status/status.h"
#include "absl/strings/str_cat.h"
#include "api/v1/common/handlers.h"
#include "api/v1/requests/parse.h"

namespace paxledger {

/// The 404 for the transfer or transaction in the call's path. It repeats only what the caller sent, so any key may see it.
inline HttpResponse NoSuchTransfer(const Call& call) {
  if (call.id.empty()) return ProblemAt(ApiCode::kTransferNotFound, call.path);
  const bool is_transaction =
      call.spec != nullptr && call.spec->pattern.find("/transactions/") != std::string_view::npos;
  // An invalid id can be any bytes.
  const bool is_valid = TransactionOfTransfer(call.id).has_value();
  return ProblemAt(ApiCode::kTransferNotFound, call.path,
                   absl::StrCat("No such ", is_transaction ? "transaction: " : "transfer: ",
                                is_valid ? call.id : "the id is not valid"));
}

/// ReadProblem for a read of that transfer or transaction.
inline HttpResponse TransferReadProblem(const absl::Status& status, const Call& call) {
  return absl::IsNotFound(status) ? NoSuchTransfer(call)
                                  : ReadProblem(status, ApiCode::kTransferNotFound, call.path);
}

}  // namespace paxledger
