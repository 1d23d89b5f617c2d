#include "services/http_client/url.h"

#include <algorithm>
#include <charconv>

#include "absl/strings/ascii.h"
#include "absl/strings/match.h"
#include "absl/strings/str_cat.h"
#include "base/bytes.h"

namespace paxledger {
namespace {

constexpr size_t kNowhere = std::string_view::npos;

bool IsPlain(char c) { return c > ' ' && c < 0x7f && c != '\\' && c != '#'; }

absl::Status ReadAuthority(std::string_view authority, HttpUrl* url) {
  if (authority.find('@') != kNowhere)
    return absl::InvalidArgumentError("the URL must not contain a user name or password");
  const size_t colon = authority.rfind(':');
  if (colon != kNowhere && !authority.ends_with(']')) {
    const char* end = authority.data() + authority.size();
    const auto [stop, error] = std::from_chars(authority.data() + colon + 1, end, url->port);
    if (error != std::errc() || stop != end || url->port == 0)
      return absl::InvalidArgumentError("the port of the URL must be a number from 1 to 65535");
    authority = authority.substr(0, colon);
  }
  const bool bracketed = authority.starts_with('[') && authority.ends_with(']');
  if (bracketed == (authority.find(':') != kNowhere))
    url->address = IpAddress::Parse(bracketed ? authority.substr(1, authority.size() - 2) : authority);
  url->host = url->address.has_value() ? url->address->Format() : absl::AsciiStrToLower(ToAbsl(authority));
  if (!url->address.has_value() && !IsHostName(url->host))
    return absl::InvalidArgumentError("the host of the URL is not a valid host name or IP address");
  return absl::OkStatus();
}

}  // namespace

bool IsHostName(std::string_view text) {
  if (text.size() > 253 || text.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789-_.") != kNowhere)
    return false;
  while (true) {
    const std::string_view label = text.substr(0, text.find('.'));
    if (label.empty() || label.size() > 63) return false;
    // Resolvers take 2130706433 and 0x7f.1 for addresses.
    if (label.size() == text.size())
      return label.find_first_not_of("0123456789") != kNowhere && !label.starts_with("0x");
    text.remove_prefix(label.size() + 1);
  }
}

absl::StatusOr<HttpUrl> HttpUrl::Parse(std::string_view text) {
  if (text.size() > kBytesMax)
    return absl::InvalidArgumentError(absl::StrCat("the URL must have at most ", kBytesMax, " bytes"));
  if (!std::all_of(text.begin(), text.end(), IsPlain))
    return absl::InvalidArgumentError("the URL must be ASCII, with no spaces, backslashes or '#'");
  HttpUrl url;
  url.secure = absl::StartsWithIgnoreCase(ToAbsl(text), "https://");
  if (!url.secure && !absl::StartsWithIgnoreCase(ToAbsl(text), "http://"))
    return absl::InvalidArgumentError("the URL must begin with https://");
  url.port = url.secure ? 443 : 80;
  text.remove_prefix(text.find("//") + 2);
  const std::string_view authority = text.substr(0, text.find_first_of("/?"));
  if (absl::Status read = ReadAuthority(authority, &url); !read.ok()) return read;
  text.remove_prefix(authority.size());
  url.target = absl::StrCat(text.starts_with('/') ? "" : "/", ToAbsl(text));
  return url;
}

std::string HttpUrl::Format() const {
  const std::string other_port = port == (secure ? 443 : 80) ? "" : absl::StrCat(":", port);
  return absl::StrCat(secure ? "https://" : "http://", host, other_port, target);
}

bool HttpUrl::NamesLoopback() const {
  return address.has_value() ? KindOf(*address) == AddressKind::kLoopback : host == "localhost";
}

}  // namespace paxledger
