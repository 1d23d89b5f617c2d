#include "base/host_port.h"

#include <algorithm>

#include "absl/status/status.h"
#include "absl/strings/ascii.h"
#include "absl/strings/str_cat.h"
#include "base/bytes.h"

namespace paxledger {
namespace {

constexpr size_t kHostBytesMax = 253;  // RFC 1035; the longest address is far shorter
constexpr size_t kPortDigitsMax = 5;

bool IsAlnum(char c) { return absl::ascii_isalnum(static_cast<unsigned char>(c)); }

/// The resolver judges the rest. A zone (`fe80::1%eth0`) is a name of the machine's.
bool LooksLikeIpv6(std::string_view host) {
  std::string_view address = host.substr(0, host.find('%'));
  return std::count(address.begin(), address.end(), ':') >= 2 &&
         std::all_of(address.begin(), address.end(),
                     [](char c) {
                       return absl::ascii_isxdigit(static_cast<unsigned char>(c)) || c == ':' || c == '.';
                     }) &&
         std::all_of(host.begin() + static_cast<std::ptrdiff_t>(address.size()), host.end(),
                     [](char c) { return IsAlnum(c) || c == '%' || c == '-' || c == '_' || c == '.'; });
}

bool LooksLikeName(std::string_view host) {
  return !host.empty() && std::all_of(host.begin(), host.end(),
                                      [](char c) { return IsAlnum(c) || c == '-' || c == '_' || c == '.'; });
}

bool ReadPort(std::string_view digits, uint16_t* port) {
  uint32_t number = 0;
  if (digits.empty() || digits.size() > kPortDigitsMax) return false;
  for (char c : digits) {
    if (!absl::ascii_isdigit(static_cast<unsigned char>(c))) return false;
    number = number * 10 + static_cast<uint32_t>(c - '0');
  }
  *port = static_cast<uint16_t>(number);
  return number <= UINT16_MAX;
}

}  // namespace

std::string_view WithoutBrackets(std::string_view host) {
  bool bracketed = host.size() > 2 && host.front() == '[' && host.back() == ']';
  return bracketed ? host.substr(1, host.size() - 2) : host;
}

absl::StatusOr<HostPort> HostPort::Parse(std::string_view text) {
  auto wrong = [text](absl::string_view why) {
    return absl::InvalidArgumentError(absl::StrCat("\"", ToAbsl(text), "\" is not host:port: ", why));
  };
  size_t colon = text.rfind(':');
  if (colon == std::string_view::npos) return wrong("there is no port");
  std::string_view written = text.substr(0, colon);
  std::string_view host = WithoutBrackets(written);
  HostPort parsed{std::string(host), 0};
  if (!ReadPort(text.substr(colon + 1), &parsed.port)) return wrong("the port must be a number up to 65535");
  bool sound =
      host.size() < written.size() ? LooksLikeIpv6(host) : LooksLikeName(host) || LooksLikeIpv6(host);
  if (!sound || host.size() > kHostBytesMax) {
    return wrong("the host must be a name, an IPv4 address, or an IPv6 address in brackets");
  }
  return parsed;
}

std::string HostPort::Format() const {
  bool brackets = host.find(':') != std::string::npos;
  return absl::StrCat(brackets ? "[" : "", host, brackets ? "]:" : ":", port);
}

}  // namespace paxledger
