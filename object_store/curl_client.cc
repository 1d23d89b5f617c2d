#include "object_store/curl_client.h"

#include <curl/curl.h>
#include <netdb.h>
#include <sys/socket.h>
#include <sys/stat.h>

#include <cstdio>
#include <cstring>
#include <memory>
#include <utility>

#include "absl/strings/ascii.h"
#include "absl/strings/str_cat.h"
#include "absl/strings/str_format.h"
#include "absl/time/clock.h"
#include "base/check.h"
#include "object_store/aws_signature.h"

namespace paxledger::object_store {
namespace {

constexpr long kConnectSeconds = 10;
// A store that moves less than this for so long has stalled.
constexpr long kSlowBytesPerSecond = 1000;
constexpr long kSlowSeconds = 30;

/// What libcurl's callbacks share during one request.
struct Exchange {
  const CurlRequest& request;
  CurlResponse response{};
  size_t sent = 0;
  bool too_large = false;
  bool forbidden_address = false;
};

size_t TakeBody(char* bytes, size_t size, size_t count, void* context) {
  Exchange& exchange = *static_cast<Exchange*>(context);
  exchange.too_large = exchange.response.body.size() + size * count > exchange.request.response_bytes_max;
  if (exchange.too_large) return 0;
  exchange.response.body.append(bytes, size * count);
  return size * count;
}

size_t GiveBody(char* to, size_t size, size_t count, void* context) {
  Exchange& exchange = *static_cast<Exchange*>(context);
  const size_t copied = exchange.request.body.copy(to, size * count, exchange.sent);
  exchange.sent += copied;
  return copied;
}

// Where a connection that was kept open turns out to be closed, the body is sent once more.
int GoBack(void* context, curl_off_t offset, int origin) {
  if (origin != SEEK_SET) return CURL_SEEKFUNC_CANTSEEK;
  static_cast<Exchange*>(context)->sent = static_cast<size_t>(offset);
  return CURL_SEEKFUNC_OK;
}

curl_socket_t OpenSocket(void* context, curlsocktype /*purpose*/, curl_sockaddr* address) {
  char host[NI_MAXHOST] = "";
  if (::getnameinfo(&address->addr, address->addrlen, host, sizeof host, nullptr, 0, NI_NUMERICHOST) == 0 &&
      IsInstanceMetadataAddress(host)) {
    static_cast<Exchange*>(context)->forbidden_address = true;
    return CURL_SOCKET_BAD;
  }
  return ::socket(address->family, address->socktype | SOCK_CLOEXEC, address->protocol);
}

void SetOptions(CURL* curl, Exchange* exchange) {
  const CurlRequest& request = exchange->request;
  curl_easy_setopt(curl, CURLOPT_URL, request.url.c_str());
  curl_easy_setopt(curl, CURLOPT_PROTOCOLS_STR, "http,https");
  curl_easy_setopt(curl, CURLOPT_NOSIGNAL, 1L);
  curl_easy_setopt(curl, CURLOPT_CONNECTTIMEOUT, kConnectSeconds);
  curl_easy_setopt(curl, CURLOPT_TIMEOUT, request.seconds_max);
  curl_easy_setopt(curl, CURLOPT_LOW_SPEED_LIMIT, kSlowBytesPerSecond);
  curl_easy_setopt(curl, CURLOPT_LOW_SPEED_TIME, kSlowSeconds);
  curl_easy_setopt(curl, CURLOPT_OPENSOCKETFUNCTION, OpenSocket);
  curl_easy_setopt(curl, CURLOPT_OPENSOCKETDATA, exchange);
  curl_easy_setopt(curl, CURLOPT_WRITEFUNCTION, TakeBody);
  curl_easy_setopt(curl, CURLOPT_WRITEDATA, exchange);
  if (request.bypass_proxy) curl_easy_setopt(curl, CURLOPT_NOPROXY, "*");
  if (!request.range.empty()) curl_easy_setopt(curl, CURLOPT_RANGE, request.range.c_str());
  if (request.method == "PUT") {
    curl_easy_setopt(curl, CURLOPT_UPLOAD, 1L);
    curl_easy_setopt(curl, CURLOPT_INFILESIZE_LARGE, static_cast<curl_off_t>(request.body.size()));
    curl_easy_setopt(curl, CURLOPT_READFUNCTION, GiveBody);
    curl_easy_setopt(curl, CURLOPT_READDATA, exchange);
    curl_easy_setopt(curl, CURLOPT_SEEKFUNCTION, GoBack);
    curl_easy_setopt(curl, CURLOPT_SEEKDATA, exchange);
  } else if (request.method == "POST") {
    curl_easy_setopt(curl, CURLOPT_COPYPOSTFIELDS, std::string(request.body).c_str());
  } else {
    curl_easy_setopt(curl, CURLOPT_CUSTOMREQUEST, request.method.c_str());
  }
}

std::string FileStamp(const std::string& path) {
  struct stat file{};
  if (path.empty() || ::stat(path.c_str(), &file) != 0) return "";
  return absl::StrCat(file.st_ino, " ", file.st_size, " ", file.st_ctim.tv_sec, " ", file.st_ctim.tv_nsec);
}

}  // namespace

std::string HostOfUrl(const std::string& url) {
  const std::unique_ptr<CURLU, decltype(&curl_url_cleanup)> parsed(curl_url(), curl_url_cleanup);
  char* host = nullptr;
  if (curl_url_set(parsed.get(), CURLUPART_URL, url.c_str(), 0) != CURLUE_OK ||
      curl_url_get(parsed.get(), CURLUPART_HOST, &host, 0) != CURLUE_OK)
    return "";
  std::string copy = host;
  curl_free(host);
  return copy;
}

bool IsInstanceMetadataAddress(std::string_view address) {
  if (address.starts_with("::ffff:")) address.remove_prefix(std::strlen("::ffff:"));
  return address == "169.254.169.254" || address == "fd00:ec2::254";
}

std::string PercentEncoded(std::string_view text) {
  std::string encoded;
  for (const char c : text) {
    const auto byte = static_cast<unsigned char>(c);
    if (absl::ascii_isalnum(byte) || c == '-' || c == '.' || c == '_' || c == '~') {
      encoded.push_back(c);
    } else {
      absl::StrAppendFormat(&encoded, "%%%02X", byte);
    }
  }
  return encoded;
}

CurlClient::CurlClient(std::string ca_file) : ca_file_(std::move(ca_file)) {
  static const CURLcode started = curl_global_init(CURL_GLOBAL_DEFAULT);
  Check(started == CURLE_OK, "libcurl starts");
  Reconnect();
}

CurlClient::~CurlClient() { curl_easy_cleanup(handle_); }

// A handle keeps its connection, its TLS sessions and the parsed CA file, so only a new one forgets a CA.
void CurlClient::Reconnect() {
  curl_easy_cleanup(handle_);
  ca_stamp_ = FileStamp(ca_file_);
  handle_ = curl_easy_init();
  Check(handle_ != nullptr, "libcurl starts");
}

absl::StatusOr<CurlResponse> CurlClient::Send(const CurlRequest& request, const std::string& server) {
  if (FileStamp(ca_file_) != ca_stamp_) Reconnect();
  CURL* curl = handle_;
  curl_slist* list = nullptr;
  for (const std::string& header :
       request.sign_for.empty() ? request.headers : SignedHeaders(request, absl::Now()))
    list = curl_slist_append(list, header.c_str());
  const std::unique_ptr<curl_slist, decltype(&curl_slist_free_all)> headers(list, curl_slist_free_all);
  Exchange exchange{request};
  char error[CURL_ERROR_SIZE] = "";
  SetOptions(curl, &exchange);
  curl_easy_setopt(curl, CURLOPT_ERRORBUFFER, error);
  curl_easy_setopt(curl, CURLOPT_HTTPHEADER, headers.get());
  if (!ca_file_.empty()) curl_easy_setopt(curl, CURLOPT_CAINFO, ca_file_.c_str());
  const CURLcode done = curl_easy_perform(curl);
  const char* content_type = nullptr;
  curl_easy_getinfo(curl, CURLINFO_RESPONSE_CODE, &exchange.response.status);
  curl_easy_getinfo(curl, CURLINFO_CONTENT_TYPE, &content_type);
  if (content_type != nullptr) exchange.response.content_type = content_type;
  curl_easy_reset(curl);  // all but its connection
  if (done == CURLE_OK) return std::move(exchange.response);
  if (done == CURLE_PEER_FAILED_VERIFICATION || done == CURLE_SSL_CACERT_BADFILE) {
    Reconnect();  // the system's certificates may be updated too
    return absl::PermissionDeniedError(
        absl::StrCat(server, " has a certificate that is not trusted here: ", error,
                     "; give its CA certificate with ca=FILE in the store's URL, or in AWS_CA_BUNDLE"));
  }
  if (exchange.forbidden_address)
    return absl::PermissionDeniedError(absl::StrCat(
        server, " is an instance metadata address and was not contacted: use credential_process instead"));
  if (exchange.too_large)
    return absl::PermissionDeniedError(absl::StrCat(server, " sent more than the limit of ",
                                                    request.response_bytes_max, " bytes: check its address"));
  return absl::UnavailableError(absl::StrCat(server, ": ", error[0] != 0 ? error : curl_easy_strerror(done)));
}

}  // namespace paxledger::object_store
