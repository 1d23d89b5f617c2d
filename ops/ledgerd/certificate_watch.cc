#include "ops/ledgerd/certificate_watch.h"

#include <openssl/bio.h>
#include <openssl/pem.h>
#include <openssl/x509.h>
#include <openssl/x509v3.h>

#include <chrono>
#include <ctime>
#include <memory>
#include <utility>

#include "absl/status/statusor.h"
#include "absl/strings/str_cat.h"
#include "absl/time/clock.h"
#include "base/bytes.h"
#include "base/host_port.h"
#include "base/log.h"
#include "cluster/json_document.h"

namespace paxledger {
namespace {

constexpr std::chrono::seconds kLookEvery{1};
constexpr int64_t kDay = 86'400;
constexpr int64_t kWarnAhead = 14 * kDay;

struct FreeOpenSsl {
  void operator()(BIO* bio) const { BIO_free(bio); }
  void operator()(X509* certificate) const { X509_free(certificate); }
};

}  // namespace

int64_t ExpiryOf(const std::string& pem) {
  const std::unique_ptr<BIO, FreeOpenSsl> bio(BIO_new_mem_buf(pem.data(), static_cast<int>(pem.size())));
  const std::unique_ptr<X509, FreeOpenSsl> certificate(
      PEM_read_bio_X509(bio.get(), nullptr, nullptr, nullptr));
  std::tm time{};
  if (certificate == nullptr || ASN1_TIME_to_tm(X509_get0_notAfter(certificate.get()), &time) != 1) return 0;
  return ::timegm(&time);
}

absl::Status CheckAdvertised(const std::string& path, const std::string& address) {
  const std::unique_ptr<BIO, FreeOpenSsl> bio(BIO_new_file(path.c_str(), "r"));
  const std::unique_ptr<X509, FreeOpenSsl> certificate(
      bio == nullptr ? nullptr : PEM_read_bio_X509(bio.get(), nullptr, nullptr, nullptr));
  const absl::StatusOr<HostPort> named = HostPort::Parse(address);
  if (certificate == nullptr || !named.ok())
    return absl::OkStatus();  // whoever reads them says what is wrong
  const std::string& host = named->host;
  if (X509_check_ip_asc(certificate.get(), host.c_str(), 0) == 1 ||
      X509_check_host(certificate.get(), host.data(), host.size(), 0, nullptr) == 1)
    return absl::OkStatus();
  return absl::InvalidArgumentError(
      absl::StrCat("https.advertise: ", path, " is not valid for ", host,
                   ", so clients would reject this node: use a name that the certificate lists"));
}

CertificateWatch::CertificateWatch(std::vector<WatchedCertificate> certificates, Metrics& metrics)
    : unread_(metrics.gauge("paxledger_certificates_unread")) {
  for (WatchedCertificate& certificate : certificates) {
    Gauge& expires = metrics.gauge(
        absl::StrCat("paxledger_certificate_expires_timestamp_seconds{door=\"", certificate.door, "\"}"));
    watched_.push_back({std::move(certificate), &expires, "", "", 0});
  }
}

void CertificateWatch::Start() {
  thread_ = std::jthread([this](const std::stop_token& stop) { Run(stop); });
}

void CertificateWatch::Run(const std::stop_token& stop) {
  while (!stop.stop_requested()) {
    Look(absl::ToUnixSeconds(absl::Now()));
    std::unique_lock lock(mutex_);
    stopped_.wait_for(lock, stop, kLookEvery, [] { return false; });
  }
}

void CertificateWatch::Look(int64_t now_s) {
  bool all_read = true;
  for (Watched& watched : watched_) {
    const absl::Status followed = Follow(watched, now_s);
    all_read = all_read && followed.ok();
    WarnOfExpiry(watched, now_s);
    const std::string wrong(followed.message());
    if (wrong == std::exchange(watched.wrong, wrong) || followed.ok()) continue;
    Log(LogLevel::kWarn, "ledgerd",
        "a renewed certificate cannot be used: the node keeps the previous one until you correct the files")
        .With("door", watched.certificate.door)
        .With("why", wrong);
  }
  unread_.Set(all_read ? 0 : 1);
}

absl::Status CertificateWatch::Follow(Watched& watched, int64_t now_s) {
  std::string text;
  for (const std::string& path : watched.certificate.files) {
    const absl::StatusOr<std::string> file = ReadTextFile(path);
    if (!file.ok()) return file.status();
    absl::StrAppend(&text, *file, "\n");
  }
  if (text == watched.seen) return absl::OkStatus();
  const int64_t expires_s = ExpiryOf(text);
  if (!watched.seen.empty() && expires_s != 0 && expires_s <= now_s)
    return absl::InvalidArgumentError(absl::StrCat(watched.certificate.files.front(),
                                                   " has expired: write a valid certificate to this file"));
  // At the first look too: a start may have taken minutes since the files were read.
  if (absl::Status renewed = watched.certificate.renew(); !renewed.ok()) return renewed;
  if (!watched.seen.empty())
    Log(LogLevel::kInfo, "ledgerd", "the certificate was renewed").With("door", watched.certificate.door);
  watched.expires->Set(expires_s);
  watched.seen = std::move(text);
  return absl::OkStatus();
}

void CertificateWatch::WarnOfExpiry(Watched& watched, int64_t now_s) {
  const int64_t expires_s = watched.expires->value();
  if (expires_s == 0 || expires_s - now_s > kWarnAhead || now_s - watched.warned_s < kDay) return;
  watched.warned_s = now_s;
  Log(LogLevel::kWarn, "ledgerd",
      expires_s <= now_s
          ? "the certificate has expired, so clients and nodes reject it: write a new one to the same file. "
            "No restart is needed"
          : "the certificate expires soon: write a new one to the same file. No restart is needed")
      .With("door", watched.certificate.door)
      .With("file", watched.certificate.files.front())
      .With("expires",
            absl::FormatTime(absl::RFC3339_sec, absl::FromUnixSeconds(expires_s), absl::UTCTimeZone()));
}

}  // namespace paxledger
