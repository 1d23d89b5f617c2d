#include "ops/ledgerd/service_notify.h"

#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

#include <cstddef>
#include <cstdint>
#include <cstdlib>
#include <cstring>

#include "absl/strings/numbers.h"

namespace paxledger {
namespace {

std::string Environment(const char* name) {
  const char* value = std::getenv(name);
  return value == nullptr ? "" : value;
}

}  // namespace

ServiceNotify::ServiceNotify() : address_(Environment("NOTIFY_SOCKET")) {
  int64_t micros = 0;
  int64_t pid = 0;
  const std::string whose = Environment("WATCHDOG_PID");
  const bool ours = whose.empty() || (absl::SimpleAtoi(whose, &pid) && pid == ::getpid());
  if (ours && absl::SimpleAtoi(Environment("WATCHDOG_USEC"), &micros) && micros > 0)
    watchdog_ = absl::Microseconds(micros);
}

void ServiceNotify::Tell(std::string_view state) const {
  sockaddr_un to{};
  to.sun_family = AF_UNIX;
  if (address_.empty() || address_.size() >= sizeof to.sun_path) return;
  std::memcpy(to.sun_path, address_.data(), address_.size());
  if (to.sun_path[0] == '@') to.sun_path[0] = '\0';
  const int fd = ::socket(AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC, 0);
  if (fd < 0) return;
  const auto size = static_cast<socklen_t>(offsetof(sockaddr_un, sun_path) + address_.size());
  // Who does not listen must not hold up payments.
  const int patience = state == "WATCHDOG=1" ? MSG_DONTWAIT : 0;
  (void)::sendto(fd, state.data(), state.size(), MSG_NOSIGNAL | patience,
                 reinterpret_cast<const sockaddr*>(&to), size);
  ::close(fd);
}

}  // namespace paxledger
