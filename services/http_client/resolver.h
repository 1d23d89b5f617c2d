#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "services/http_client/address.h"

namespace paxledger {

/// The addresses of names, without waiting for them. The machine's resolver cannot be interrupted, so each name is looked
/// up by a thread of its own that nobody joins: a name that hangs holds up neither other names nor the node's end.
/// Threads: any.
/// Units:   times are SystemClock's monotonic ones.
class Resolver {
 public:
  using Addresses = std::vector<IpAddress>;  // empty: the name has none, or nobody answered
  using Lookup = std::function<std::vector<std::string>(const std::string& host)>;

  /// `lookup`: null for the machine's. `wake` is called when a lookup has ended, and not after the destructor.
  Resolver(Lookup lookup, std::function<void()> wake);
  ~Resolver();
  Resolver(const Resolver&) = delete;
  Resolver& operator=(const Resolver&) = delete;

  /// What a lookup found that ended at `since_us` or later; nullopt: ask again after `wake`.
  std::optional<Addresses> Fresh(const std::string& host, int64_t since_us);
  /// What was found last, however old; looks again if no lookup has ended since `since_us`. Nullopt until the first ends.
  std::optional<Addresses> Known(const std::string& host, int64_t since_us);

 private:
  struct Name;
  struct Names;
  const Name& Refresh(const std::string& host, int64_t since_us);

  std::shared_ptr<Names> names_;
};

}  // namespace paxledger
