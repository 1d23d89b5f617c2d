#include "services/http_client/transport.h"

#include <curl/curl.h>

#include <algorithm>
#include <utility>

#include "absl/strings/str_cat.h"
#include "absl/strings/str_join.h"
#include "absl/strings/str_split.h"
#include "base/check.h"
#include "base/digest.h"
#include "base/https/tls_policy.h"

namespace paxledger {
namespace {

constexpr long kConnectMsMax = 5'000;
constexpr long kConnectionsKept = 128;
constexpr size_t kHeadBytesMax = 32 << 10;

class Lines {
 public:
  Lines() = default;
  ~Lines() { curl_slist_free_all(list_); }
  Lines(const Lines&) = delete;
  Lines& operator=(const Lines&) = delete;

  void Add(const std::string& line) {
    list_ = curl_slist_append(list_, line.c_str());
    Check(list_ != nullptr, "there is memory for a line");
  }
  curl_slist* list() const { return list_; }

 private:
  curl_slist* list_ = nullptr;
};

std::string Listed(const std::vector<IpAddress>& addresses) {
  return absl::StrJoin(addresses, ",", [](std::string* out, const IpAddress& one) { *out += one.Format(); });
}

OutboundFailure FailureOf(CURLcode code) {
  if (code == CURLE_OPERATION_TIMEDOUT) return OutboundFailure::kTimeout;
  const bool of_tls = code == CURLE_PEER_FAILED_VERIFICATION || code == CURLE_SSL_CONNECT_ERROR ||
                      code == CURLE_SSL_CACERT_BADFILE;
  return of_tls ? OutboundFailure::kTls : OutboundFailure::kConnection;
}

}  // namespace

class OutboundTransport::Exchange {
 public:
  explicit Exchange(OutboundCall call) : call_(std::move(call)), handle_(curl_easy_init()) {
    Check(handle_ != nullptr, "there is memory for a request");
  }
  ~Exchange() { curl_easy_cleanup(handle_); }
  Exchange(const Exchange&) = delete;
  Exchange& operator=(const Exchange&) = delete;

  CURL* handle() const { return handle_; }
  OutboundCall& call() { return call_; }

  // libcurl keeps addresses and connections by name. So it is told to connect to a name that no resolver knows and that
  // stands for exactly these addresses; the URL's host stays for SNI, the certificate and Host.
  void Aim(std::vector<IpAddress> addresses) {
    const std::string in_order = Listed(addresses);
    std::sort(addresses.begin(), addresses.end());
    const std::string place =
        absl::StrCat(Sha256(Listed(addresses)).hex().substr(0, 48), ".invalid:", call_.url.port);
    addresses_.Add(absl::StrCat("+", place, ":", in_order));  // '+': forgotten after a while
    place_.Add("::" + place);
    Set(CURLOPT_RESOLVE, addresses_.list());
    Set(CURLOPT_CONNECT_TO, place_.list());
    Set(CURLOPT_URL, call_.url.Format().c_str());
    Set(CURLOPT_PATH_AS_IS, 1L);
    Set(CURLOPT_PROXY, "");
    Set(CURLOPT_PROTOCOLS_STR, "http,https");
  }

  void Trust(const std::string& guarded_ca_file) {
    const OutboundRequest& request = call_.request;
    const long minimum =
        MinimumTlsVersion() > TLS1_2_VERSION ? CURL_SSLVERSION_TLSv1_3 : CURL_SSLVERSION_TLSv1_2;
    Set(CURLOPT_SSLVERSION, minimum);
    if (request.ca_file.empty() && request.reach == Reach::kGuarded && !guarded_ca_file.empty()) {
      Set(CURLOPT_CAINFO, guarded_ca_file.c_str());  // the machine's are still found in their folder
      return;
    }
    if (!request.ca_file.empty()) Set(CURLOPT_CAINFO, request.ca_file.c_str());
    Set(CURLOPT_CAPATH, static_cast<const char*>(nullptr));
  }

  void Fill(int64_t timeout_us) {
    const OutboundRequest& request = call_.request;
    for (const absl::string_view line :
         absl::StrSplit(request.headers, absl::ByAnyChar("\r\n"), absl::SkipEmpty()))
      headers_.Add(std::string(line));
    headers_.Add("Expect:");  // else a long body waits for a 100 that many never send
    Set(CURLOPT_HTTPHEADER, headers_.list());
    Set(CURLOPT_USERAGENT, "PaxLedger");
    Set(CURLOPT_HTTP_VERSION, static_cast<long>(CURL_HTTP_VERSION_1_1));
    if (request.method != "GET") {
      Set(CURLOPT_CUSTOMREQUEST, request.method.c_str());
      Set(CURLOPT_POSTFIELDSIZE_LARGE, static_cast<curl_off_t>(request.body.size()));
      Set(CURLOPT_POSTFIELDS, request.body.c_str());
    }
    Set(CURLOPT_NOSIGNAL, 1L);
    Set(CURLOPT_CONNECTTIMEOUT_MS, kConnectMsMax);
    Set(CURLOPT_TIMEOUT_MS, std::max<long>(timeout_us / 1000, 1));
    Set(CURLOPT_HEADERFUNCTION, &TakeHead);
    Set(CURLOPT_HEADERDATA, this);
    Set(CURLOPT_WRITEFUNCTION, &TakeBody);
    Set(CURLOPT_WRITEDATA, this);
  }

  OutboundAnswer Answer(CURLcode code) {
    if (code != CURLE_OK && !cut_) return {.failure = FailureOf(code)};
    long status = 0;
    curl_off_t retry_after_s = 0;
    curl_easy_getinfo(handle_, CURLINFO_RESPONSE_CODE, &status);
    curl_easy_getinfo(handle_, CURLINFO_RETRY_AFTER, &retry_after_s);
    if (status < 200) return {.failure = OutboundFailure::kConnection};
    return {.status = static_cast<int>(status),
            .body = std::move(body_),
            .retry_after_s = std::clamp<int64_t>(retry_after_s, 0, INT32_MAX)};
  }

 private:
  template <class Value>
  void Set(CURLoption option, Value value) {
    const CURLcode code = curl_easy_setopt(handle_, option, value);
    Check(code == CURLE_OK, "libcurl has the options that keep a request where it was aimed");
  }

  static size_t TakeHead(char*, size_t, size_t bytes, void* to) {
    Exchange& exchange = *static_cast<Exchange*>(to);
    exchange.head_bytes_ += bytes;
    return exchange.head_bytes_ <= kHeadBytesMax ? bytes : 0;
  }

  static size_t TakeBody(char* data, size_t, size_t bytes, void* to) {
    Exchange& exchange = *static_cast<Exchange*>(to);
    const size_t taken = std::min(bytes, exchange.call_.request.answer_bytes_max - exchange.body_.size());
    exchange.body_.append(data, taken);
    exchange.cut_ = taken < bytes;
    return taken;
  }

  OutboundCall call_;
  Lines addresses_;
  Lines place_;
  Lines headers_;
  CURL* handle_;
  size_t head_bytes_ = 0;
  std::string body_;
  bool cut_ = false;
};

OutboundTransport::OutboundTransport(std::string guarded_ca_file)
    : guarded_ca_file_(std::move(guarded_ca_file)) {
  static const CURLcode started = curl_global_init(CURL_GLOBAL_DEFAULT);
  multi_ = curl_multi_init();
  Check(started == CURLE_OK && multi_ != nullptr, "libcurl starts");
  curl_multi_setopt(multi_, CURLMOPT_MAXCONNECTS, kConnectionsKept);
}

OutboundTransport::~OutboundTransport() {
  Abandon();
  curl_multi_cleanup(multi_);
}

void OutboundTransport::Begin(OutboundCall call, std::vector<IpAddress> addresses, int64_t timeout_us) {
  auto exchange = std::make_unique<Exchange>(std::move(call));
  exchange->Aim(std::move(addresses));
  exchange->Trust(guarded_ca_file_);
  exchange->Fill(timeout_us);
  CURL* handle = exchange->handle();
  exchanges_.emplace(handle, std::move(exchange));
  if (curl_multi_add_handle(multi_, handle) != CURLM_OK) End(handle, {.failure = OutboundFailure::kBusy});
}

void OutboundTransport::Work(int wait_ms_max) {
  int count = 0;
  curl_multi_perform(multi_, &count);
  while (const CURLMsg* message = curl_multi_info_read(multi_, &count)) {
    if (message->msg != CURLMSG_DONE) continue;
    End(message->easy_handle, exchanges_.at(message->easy_handle)->Answer(message->data.result));
  }
  curl_multi_poll(multi_, nullptr, 0, wait_ms_max, nullptr);
}

void OutboundTransport::Wake() { curl_multi_wakeup(multi_); }

void OutboundTransport::Abandon() {
  while (!exchanges_.empty()) End(exchanges_.begin()->first, {.failure = OutboundFailure::kStopped});
}

void OutboundTransport::End(void* handle, OutboundAnswer answer) {
  curl_multi_remove_handle(multi_, handle);
  const auto ended = exchanges_.extract(handle);
  ended.mapped()->call().done(std::move(answer));
}

}  // namespace paxledger
