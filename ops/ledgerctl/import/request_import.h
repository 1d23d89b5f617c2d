#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <string_view>

#include "absl/status/status.h"
#include "clients/cpp/client.h"
#include "files/formats/spool.h"
#include "ops/ledgerctl/import/batch_sender.h"

namespace paxledger {

/// What became of one line. The views are valid during the callback.
struct LineOutcome {
  enum class Kind : uint8_t { kAccepted, kAlreadyThere, kRefused, kUnknown, kMissing, kDifferent };
  Kind kind = Kind::kAccepted;
  uint64_t number = 0;
  std::string_view text{}, id{}, code{}, why{};
};

struct RequestImport {
  enum class Mode : uint8_t { kBook, kCheck };
  Mode mode = Mode::kBook;
  std::string ledger{}, ledger_path{};
  BatchLimits limits{};
  size_t single_requests = 1;  // in flight, on the routes that have no batches
  /// Whether the lines of an account must be booked in the order of the file.
  std::function<bool(std::string_view account)> is_ordered{};
  /// Called once for each line that is not blank, in the order in which the lines are finished.
  std::function<void(const LineOutcome&)> on_outcome{};
};

/// Sends the accounts, then the transfers and transactions, then the refunds, and closes accounts last. Each payment is tried first, and
/// is sent only if it would be booked, so that a decline does not use up its id. Memory does not grow with the file.
/// Errors: those of ForEachRequestLine, before anything is sent or reported;
///         those of BatchSender::Run, after which the remaining lines are reported as unknown
[[nodiscard]] absl::Status RunRequestImport(Client& client, const RequestImport& import,
                                            const files::Spool& file);

}  // namespace paxledger
