#include "object_store/aws_signature.h"

#include <curl/curl.h>
#include <openssl/hmac.h>

#include <map>
#include <memory>
#include <string_view>
#include <utility>

#include "absl/strings/ascii.h"
#include "absl/strings/str_cat.h"
#include "absl/strings/str_join.h"
#include "absl/strings/str_replace.h"
#include "absl/strings/str_split.h"
#include "base/check.h"
#include "base/digest.h"

namespace paxledger::object_store {
namespace {

Digest HmacSha256(std::string_view key, absl::string_view text) {
  Digest mac;
  Check(HMAC(EVP_sha256(), key.data(), static_cast<int>(key.size()),
             reinterpret_cast<const unsigned char*>(text.data()), text.size(), mac.bytes.data(),
             nullptr) != nullptr,
        "HMAC works");
  return mac;
}

/// Empty if the URL has no such part.
std::string UrlPart(CURLU* url, CURLUPart part, unsigned flags = 0) {
  char* text = nullptr;
  if (curl_url_get(url, part, &text, flags) != CURLUE_OK) return "";
  std::string copy = text;
  curl_free(text);
  return copy;
}

}  // namespace

std::vector<std::string> SignedHeaders(const CurlRequest& request, absl::Time now) {
  std::vector<std::string> headers = request.headers;
  const std::unique_ptr<CURLU, decltype(&curl_url_cleanup)> url(curl_url(), curl_url_cleanup);
  if (curl_url_set(url.get(), CURLUPART_URL, request.url.c_str(), CURLU_GUESS_SCHEME) != CURLUE_OK)
    return headers;
  const std::string port = UrlPart(url.get(), CURLUPART_PORT, CURLU_NO_DEFAULT_PORT);
  const std::string time = absl::FormatTime("%Y%m%dT%H%M%SZ", now, absl::UTCTimeZone());
  headers.push_back(
      absl::StrCat("Host: ", UrlPart(url.get(), CURLUPART_HOST), port.empty() ? "" : ":", port));
  headers.push_back("X-Amz-Date: " + time);

  std::map<std::string, std::string> values;  // by the name in lower case
  for (const std::string& header : headers) {
    const std::pair<absl::string_view, absl::string_view> field =
        absl::StrSplit(header, absl::MaxSplits(':', 1));
    values[absl::AsciiStrToLower(field.first)] =
        absl::StrJoin(absl::StrSplit(field.second, ' ', absl::SkipEmpty()), " ");
  }
  std::string canonical = absl::StrCat(request.method, "\n", UrlPart(url.get(), CURLUPART_PATH), "\n",
                                       UrlPart(url.get(), CURLUPART_QUERY), "\n");
  std::string names;
  for (const auto& [name, value] : values) {
    absl::StrAppend(&canonical, name, ":", value, "\n");
    absl::StrAppend(&names, names.empty() ? "" : ";", name);
  }
  const auto body_hash = values.find("x-amz-content-sha256");
  absl::StrAppend(&canonical, "\n", names, "\n",
                  body_hash != values.end() ? body_hash->second : Sha256(request.body).hex());

  const std::string day = time.substr(0, time.find('T'));
  const std::string place = absl::StrReplaceAll(request.sign_for, {{":", "/"}}) + "/aws4_request";
  const std::string scope = absl::StrCat(day, "/", place);
  Digest key = HmacSha256("AWS4" + request.secret, day);
  for (const absl::string_view part : absl::StrSplit(place, '/')) key = HmacSha256(key.view(), part);
  const Digest signature = HmacSha256(
      key.view(), absl::StrCat("AWS4-HMAC-SHA256\n", time, "\n", scope, "\n", Sha256(canonical).hex()));
  headers.push_back(absl::StrCat("Authorization: AWS4-HMAC-SHA256 Credential=", request.key_id, "/", scope,
                                 ", SignedHeaders=", names, ", Signature=", signature.hex()));
  return headers;
}

}  // namespace paxledger::object_store
