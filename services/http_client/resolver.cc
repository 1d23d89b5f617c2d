#include "services/http_client/resolver.h"

#include <netdb.h>
#include <netinet/in.h>

#include <algorithm>
#include <cstring>
#include <map>
#include <mutex>
#include <system_error>
#include <thread>
#include <utility>

#include "base/system_clock.h"

namespace paxledger {
namespace {

constexpr size_t kLookupsMax = 64;
constexpr size_t kNamesMax = 4096;
constexpr size_t kAddressesMax = 16;  // of a name; the rest is neither judged nor used
constexpr int64_t kNever = INT64_MIN;

Resolver::Addresses AskMachine(const std::string& host) {
  addrinfo wanted{};
  wanted.ai_socktype = SOCK_STREAM;
  addrinfo* list = nullptr;
  if (::getaddrinfo(host.c_str(), nullptr, &wanted, &list) != 0) return {};
  Resolver::Addresses found;
  for (const addrinfo* one = list; one != nullptr; one = one->ai_next) {
    if (one->ai_family == AF_INET) {
      const in_addr& address = reinterpret_cast<const sockaddr_in*>(one->ai_addr)->sin_addr;
      found.push_back(IpAddress::OfIpv4(reinterpret_cast<const uint8_t*>(&address)));
    } else if (one->ai_family == AF_INET6) {
      const in6_addr& address = reinterpret_cast<const sockaddr_in6*>(one->ai_addr)->sin6_addr;
      std::memcpy(found.emplace_back().bytes.data(), &address, sizeof(address));
    }
  }
  ::freeaddrinfo(list);
  return found;
}

Resolver::Addresses Ask(const Resolver::Lookup& lookup, const std::string& host) {
  if (lookup == nullptr) return AskMachine(host);
  Resolver::Addresses found;
  for (const std::string& text : lookup(host)) {
    if (const std::optional<IpAddress> address = IpAddress::Parse(text)) found.push_back(*address);
  }
  return found;
}

}  // namespace

struct Resolver::Name {
  Addresses addresses;  // of the last lookup that found any
  int64_t ended_us = kNever;
  bool failed = false;
  bool under_way = false;
};

struct Resolver::Names {
  void LookUp(const std::string& host) {
    Addresses found = Ask(lookup, host);
    found.resize(std::min(found.size(), kAddressesMax));
    std::lock_guard lock(mutex);
    Name& name = by_host[host];
    name.failed = found.empty();
    if (!name.failed) name.addresses = std::move(found);
    name.ended_us = SystemClock().MonotonicMicros();
    name.under_way = false;
    --under_way;
    if (wake != nullptr) wake();
  }

  Lookup lookup;
  std::mutex mutex;  // guards what follows
  std::function<void()> wake;
  std::map<std::string, Name> by_host;
  size_t under_way = 0;
};

Resolver::Resolver(Lookup lookup, std::function<void()> wake) : names_(std::make_shared<Names>()) {
  names_->lookup = std::move(lookup);
  names_->wake = std::move(wake);
}

Resolver::~Resolver() {
  std::lock_guard lock(names_->mutex);
  names_->wake = nullptr;
}

const Resolver::Name& Resolver::Refresh(const std::string& host, int64_t since_us) {
  if (names_->by_host.size() >= kNamesMax)
    std::erase_if(names_->by_host, [](const auto& entry) { return !entry.second.under_way; });
  Name& name = names_->by_host[host];
  if (name.ended_us >= since_us || name.under_way || names_->under_way >= kLookupsMax) return name;
  try {
    std::thread([names = names_, host] { names->LookUp(host); }).detach();
  } catch (const std::system_error&) {
    return name;  // no thread is to be had: who waits asks again, or runs out of time
  }
  name.under_way = true;
  ++names_->under_way;
  return name;
}

std::optional<Resolver::Addresses> Resolver::Fresh(const std::string& host, int64_t since_us) {
  std::lock_guard lock(names_->mutex);
  const Name& name = Refresh(host, since_us);
  if (name.ended_us < since_us) return std::nullopt;
  return name.failed ? Addresses() : name.addresses;
}

std::optional<Resolver::Addresses> Resolver::Known(const std::string& host, int64_t since_us) {
  std::lock_guard lock(names_->mutex);
  const Name& name = Refresh(host, since_us);
  if (name.ended_us == kNever) return std::nullopt;
  return name.addresses;
}

}  // namespace paxledger
