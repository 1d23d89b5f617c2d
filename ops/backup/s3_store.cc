#include "ops/backup/s3_store.h"

#include <curl/curl.h>
#include <openssl/evp.h>

#include <algorithm>
#include <boost/property_tree/ptree.hpp>
#include <boost/property_tree/xml_parser.hpp>
#include <cstdio>
#include <cstring>
#include <exception>
#include <sstream>
#include <utility>

#include "absl/strings/escaping.h"
#include "absl/strings/str_cat.h"
#include "absl/strings/strip.h"
#include "base/bytes.h"
#include "base/check.h"
#include "base/digest.h"

namespace paxledger::backup {
namespace {

constexpr long kConnectSeconds = 10;
// A store that moves less than this for so long has stalled.
constexpr long kSlowBytesPerSecond = 1000;
constexpr long kSlowSeconds = 30;

struct Headers {
  curl_slist* list = nullptr;
  Headers() = default;
  ~Headers() { curl_slist_free_all(list); }
  Headers(const Headers&) = delete;
  Headers& operator=(const Headers&) = delete;
  void Add(const std::string& header) { list = curl_slist_append(list, header.c_str()); }
};

size_t TakeBody(char* bytes, size_t size, size_t count, void* to) {
  static_cast<std::string*>(to)->append(bytes, size * count);
  return size * count;
}

struct Upload {
  std::string_view body;
  size_t sent = 0;
};

size_t GiveBody(char* to, size_t size, size_t count, void* from) {
  Upload& upload = *static_cast<Upload*>(from);
  const std::string_view part = upload.body.substr(upload.sent, size * count);
  std::memcpy(to, part.data(), part.size());
  upload.sent += part.size();
  return part.size();
}

// Where a connection that was kept open turns out to be closed, the body is sent once more.
int GoBack(void* from, curl_off_t offset, int origin) {
  if (origin != SEEK_SET) return CURL_SEEKFUNC_CANTSEEK;
  static_cast<Upload*>(from)->sent = static_cast<size_t>(offset);
  return CURL_SEEKFUNC_OK;
}

std::string Md5(std::string_view bytes) {
  std::string digest(16, '\0');
  Check(EVP_Digest(bytes.data(), bytes.size(), reinterpret_cast<unsigned char*>(digest.data()), nullptr,
                   EVP_md5(), nullptr) == 1,
        "MD5 works");
  return digest;
}

/// As a path or a query may have it.
std::string Escaped(const std::string& text) {
  char* escaped = curl_easy_escape(nullptr, text.data(), static_cast<int>(text.size()));
  std::string copy = escaped;
  curl_free(escaped);
  return copy;
}

std::string EscapedPath(const std::string& path) {
  std::string escaped;
  for (size_t at = 0; at <= path.size();) {
    const size_t slash = std::min(path.find('/', at), path.size());
    absl::StrAppend(&escaped, at > 0 ? "/" : "", Escaped(path.substr(at, slash - at)));
    at = slash + 1;
  }
  return escaped;
}

using Xml = boost::property_tree::ptree;

/// Empty where it is none.
Xml ReadXml(const std::string& text) {
  Xml xml;
  try {
    std::istringstream in(text);
    boost::property_tree::read_xml(in, xml);
  } catch (const std::exception&) {
    return {};
  }
  return xml;
}

absl::Status StatusOf(long code, const std::string& body, const std::string& url) {
  if (code / 100 == 2) return absl::OkStatus();
  const Xml error = ReadXml(body);
  const std::string reason = error.get<std::string>("Error.Code", "");
  const std::string said = absl::StrCat(url, " returned ", code, reason.empty() ? "" : " ", reason);
  if (reason == "RequestTimeTooSkewed")
    return absl::PermissionDeniedError(absl::StrCat(said, ": the clock of this machine is wrong"));
  if (reason == "NoSuchBucket")
    return absl::PermissionDeniedError(absl::StrCat(said, ": create the bucket first"));
  if (code == 404) return absl::NotFoundError(said);
  if (code == 301 || code == 307 || reason == "AuthorizationHeaderMalformed")
    return absl::PermissionDeniedError(
        absl::StrCat(said, ": the bucket is in another region; set region= in the store's URL"));
  if (code == 401 || code == 403)
    return absl::PermissionDeniedError(absl::StrCat(said, ": the credentials are wrong or lack permission"));
  if (code == 400) return absl::PermissionDeniedError(said);
  return absl::UnavailableError(said);
}

}  // namespace

struct S3Store::Request {
  const char* method;
  std::string path;
  std::string query{};  // names in order, as the signature wants them
  std::string_view body{};
  std::string range{};  // of bytes; empty: all
};

S3Store::S3Store(S3Options options) : options_(std::move(options)) {
  static const CURLcode started = curl_global_init(CURL_GLOBAL_DEFAULT);
  connection_ = curl_easy_init();
  Check(started == CURLE_OK && connection_ != nullptr, "libcurl starts");
}

S3Store::~S3Store() { curl_easy_cleanup(connection_); }

absl::StatusOr<std::string> S3Store::Send(const Request& request) {
  CURL* curl = connection_;
  curl_easy_reset(curl);  // all but its connection
  const std::string place =
      absl::StrCat(options_.endpoint, "/", EscapedPath(options_.bucket), "/", EscapedPath(request.path));
  const std::string url = absl::StrCat(place, request.query.empty() ? "" : "?", request.query);
  Headers headers;
  // Given here, else an upload would be signed as if it were empty.
  headers.Add(absl::StrCat("x-amz-content-sha256: ", Sha256(request.body).hex()));
  // Buckets with a lock against deletion want it.
  if (!request.body.empty())
    headers.Add(absl::StrCat("Content-MD5: ", absl::Base64Escape(Md5(request.body))));
  if (!options_.session.empty()) headers.Add(absl::StrCat("x-amz-security-token: ", options_.session));
  std::string answer;
  Upload upload{request.body};
  char error[CURL_ERROR_SIZE] = "";
  curl_easy_setopt(curl, CURLOPT_ERRORBUFFER, error);
  curl_easy_setopt(curl, CURLOPT_URL, url.c_str());
  curl_easy_setopt(curl, CURLOPT_PROTOCOLS_STR, "http,https");
  curl_easy_setopt(curl, CURLOPT_NOSIGNAL, 1L);
  curl_easy_setopt(curl, CURLOPT_AWS_SIGV4, absl::StrCat("aws:amz:", options_.region, ":s3").c_str());
  curl_easy_setopt(curl, CURLOPT_USERNAME, options_.key_id.c_str());
  curl_easy_setopt(curl, CURLOPT_PASSWORD, options_.secret.c_str());
  curl_easy_setopt(curl, CURLOPT_HTTPHEADER, headers.list);
  curl_easy_setopt(curl, CURLOPT_CONNECTTIMEOUT, kConnectSeconds);
  curl_easy_setopt(curl, CURLOPT_LOW_SPEED_LIMIT, kSlowBytesPerSecond);
  curl_easy_setopt(curl, CURLOPT_LOW_SPEED_TIME, kSlowSeconds);
  curl_easy_setopt(curl, CURLOPT_WRITEFUNCTION, TakeBody);
  curl_easy_setopt(curl, CURLOPT_WRITEDATA, &answer);
  if (!options_.ca_file.empty()) curl_easy_setopt(curl, CURLOPT_CAINFO, options_.ca_file.c_str());
  if (std::strcmp(request.method, "PUT") == 0) {
    curl_easy_setopt(curl, CURLOPT_UPLOAD, 1L);
    curl_easy_setopt(curl, CURLOPT_INFILESIZE_LARGE, static_cast<curl_off_t>(request.body.size()));
    curl_easy_setopt(curl, CURLOPT_READFUNCTION, GiveBody);
    curl_easy_setopt(curl, CURLOPT_READDATA, &upload);
    curl_easy_setopt(curl, CURLOPT_SEEKFUNCTION, GoBack);
    curl_easy_setopt(curl, CURLOPT_SEEKDATA, &upload);
  } else {
    curl_easy_setopt(curl, CURLOPT_CUSTOMREQUEST, request.method);
  }
  if (!request.range.empty()) curl_easy_setopt(curl, CURLOPT_RANGE, request.range.c_str());
  const CURLcode done = curl_easy_perform(curl);
  if (done == CURLE_PEER_FAILED_VERIFICATION || done == CURLE_SSL_CACERT_BADFILE) {
    return absl::PermissionDeniedError(
        absl::StrCat(options_.endpoint, " has a certificate that is not trusted here: ", error,
                     "; give its CA certificate with ca=FILE in the store's URL"));
  }
  if (done != CURLE_OK)
    return absl::UnavailableError(
        absl::StrCat(options_.endpoint, ": ", error[0] != 0 ? error : curl_easy_strerror(done)));
  long code = 0;
  curl_easy_getinfo(curl, CURLINFO_RESPONSE_CODE, &code);
  if (absl::Status status = StatusOf(code, answer, place); !status.ok()) return status;
  return answer;
}

absl::Status S3Store::Put(const std::string& name, std::string_view bytes) {
  return Send({.method = "PUT", .path = options_.prefix + name, .body = bytes}).status();
}

absl::StatusOr<std::string> S3Store::Get(const std::string& name) {
  return Send({.method = "GET", .path = options_.prefix + name});
}

absl::StatusOr<std::string> S3Store::GetStart(const std::string& name, size_t bytes) {
  return Send({.method = "GET", .path = options_.prefix + name, .range = absl::StrCat("0-", bytes - 1)});
}

absl::Status S3Store::Remove(const std::string& name) {
  const absl::Status removed = Send({.method = "DELETE", .path = options_.prefix + name}).status();
  return absl::IsNotFound(removed) ? absl::OkStatus() : removed;
}

absl::StatusOr<std::vector<StoredObject>> S3Store::List(const std::string& prefix) {
  std::vector<StoredObject> objects;
  std::string next;
  do {
    const std::string from = next.empty() ? "" : absl::StrCat("continuation-token=", Escaped(next), "&");
    const absl::StatusOr<std::string> answer =
        Send({.method = "GET",
              .path = "",
              .query = absl::StrCat(from, "list-type=2&prefix=", Escaped(options_.prefix + prefix))});
    if (!answer.ok()) return answer.status();
    const Xml xml = ReadXml(*answer);
    const auto list = xml.get_child_optional("ListBucketResult");
    if (!list.has_value())
      return absl::UnavailableError(
          absl::StrCat(options_.endpoint, " returned a response that is not an object listing"));
    for (const auto& [tag, object] : *list) {
      if (tag != "Contents") continue;
      const std::string key = object.get<std::string>("Key", "");
      absl::string_view name = key;
      if (absl::ConsumePrefix(&name, options_.prefix))
        objects.push_back({std::string(name), object.get<uint64_t>("Size", 0)});
    }
    next = list->get<std::string>("IsTruncated", "") == "true"
               ? list->get<std::string>("NextContinuationToken", "")
               : "";
  } while (!next.empty());
  return objects;
}

}  // namespace paxledger::backup
