#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "base/metrics/metrics.h"
#include "services/auth/access_store.h"
#include "services/runtime/books_origin.h"
#include "services/runtime/worker.h"

namespace paxledger {

/// Reads the access list every second, so that this node learns of new and revoked keys.
class AccessRefresher : public Worker {
 public:
  /// What it asks other nodes when it cannot read the list.
  static constexpr std::string_view kQuestion = "A";

  AccessRefresher(NodeClient& node, AccessStore& store, Keyring& keyring, const BooksOrigin& origin,
                  Metrics& metrics);

  Task<int64_t> RunOnce() override;
  /// The reply to `kQuestion`: the number of the last change that this node has.
  std::string Reply() const;

 private:
  Task<void> ConfirmWithPeers();
  void SetGauges();

  NodeClient& node_;
  AccessStore& store_;
  Keyring& keyring_;
  const BooksOrigin& origin_;
  Metrics& metrics_;
  std::optional<int64_t> read_at_us_;  // when the last successful read began, or else the first round
};

}  // namespace paxledger
