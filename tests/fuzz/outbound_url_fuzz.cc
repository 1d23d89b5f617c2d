// A URL that is taken means the same to us and to libcurl, which is given it. Nothing is resolved or sent.

#include <curl/curl.h>

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "base/check.h"
#include "base/host_port.h"
#include "services/http_client/address.h"
#include "services/http_client/url.h"

namespace paxledger {
namespace {

std::string PartOf(CURLU* url, CURLUPart which) {
  char* text = nullptr;
  curl_url_get(url, which, &text, CURLU_DEFAULT_PORT);
  std::string part = text == nullptr ? "" : text;
  curl_free(text);
  return part;
}

void Judge(const std::string& text) {
  const absl::StatusOr<HttpUrl> url = HttpUrl::Parse(text);
  if (!url.ok()) return;
  const std::string written = url->Format();
  const absl::StatusOr<HttpUrl> again = HttpUrl::Parse(written);
  Check(written.size() > HttpUrl::kBytesMax || (again.ok() && *again == *url),
        "what is written is read the same");
  CURLU* theirs = curl_url();
  Check(curl_url_set(theirs, CURLUPART_URL, written.c_str(), CURLU_PATH_AS_IS) == CURLUE_OK,
        "libcurl takes it");
  const std::string host = PartOf(theirs, CURLUPART_HOST);
  Check(IpAddress::Parse(WithoutBrackets(host)) == url->address &&
            (url->address.has_value() || host == url->host),
        "libcurl sees the same host");
  Check(PartOf(theirs, CURLUPART_PORT) == std::to_string(url->port), "libcurl sees the same port");
  Check(PartOf(theirs, CURLUPART_USER).empty(), "libcurl sees no user");
  curl_url_cleanup(theirs);
}

}  // namespace
}  // namespace paxledger

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  using namespace paxledger;
  const std::string in(reinterpret_cast<const char*>(data), size);
  Judge(in);
  Judge("https://" + in);
  if (const std::optional<IpNetwork> network = IpNetwork::Parse(in))
    Check(network->Holds(network->first), "a network holds its first address");
  return 0;
}
