#pragma once

#include <condition_variable>
#include <cstdint>
#include <functional>
#include <mutex>
#include <stop_token>
#include <string>
#include <thread>
#include <vector>

#include "absl/status/status.h"
#include "base/metrics/metrics.h"

namespace paxledger {

struct CertificateFile {
  enum class Kind : uint8_t {
    kOther,                // only watched for changes, such as a private key
    kChain,                // the node's certificate and its intermediates
    kAuthorities,          // CAs of nodes or of clients
    kOutboundAuthorities,  // CAs of servers that the node calls; may be a bundle of public CAs
  };
  std::string path;
  Kind kind = Kind::kOther;
  std::string label{};  // under which its expiry is reported
};

/// Files that belong together.
struct WatchedCertificate {
  std::string door;  // for logs
  /// Called at each look, since the configuration may name other files by then.
  std::function<std::vector<CertificateFile>()> files;
  /// Takes the files as they are now for all connections from then on, or says what is wrong with them.
  /// Null: only their expiry is watched.
  std::function<absl::Status(const std::vector<CertificateFile>&)> renew;
};

/// Takes over certificates that were renewed while the node runs: open connections go on with the old one. Files that cannot be used, or of which only one
/// was written yet, change nothing: the log says why, and `paxledger_certificates_unread` is 1 until that is mended. Says when one is about to expire.
/// Owns:    its thread, from `Start` on. Borrows the metrics.
class CertificateWatch {
 public:
  CertificateWatch(std::vector<WatchedCertificate> certificates, Metrics& metrics);
  /// Looks each second.
  void Start();
  /// One look at all files; `now_s`: seconds since the Unix epoch. Not beside `Start`.
  void Look(int64_t now_s);

 private:
  /// The certificate of a file that expires first.
  struct Expiry {
    CertificateFile file;
    std::string subject;
    int64_t at_s = 0;
    int64_t warned_s = 0;
  };
  struct Watched {
    WatchedCertificate certificate;
    std::string seen{};   // the files as they were when they were taken over
    std::string wrong{};  // what the log was told last; empty: all is well
    bool loaded = false;
    std::vector<Expiry> expiries{};  // of `seen`
  };
  void Run(const std::stop_token& stop);
  absl::Status Follow(Watched& watched, int64_t now_s);
  void Publish(Watched& watched, std::vector<Expiry> expiries);
  static void WarnOfExpiry(Expiry& expiry, int64_t now_s);

  std::vector<Watched> watched_;
  Metrics& metrics_;
  Gauge& unread_;
  std::mutex mutex_;
  std::condition_variable_any stopped_;
  std::jthread thread_;
};

/// When the first certificate in a PEM text expires, in seconds since the Unix epoch; 0: there is none.
int64_t ExpiryOf(const std::string& pem);
/// Errors: kInvalidArgument  the certificate in the file is not for the host of `address` (host:port)
absl::Status CheckAdvertised(const std::string& path, const std::string& address);

}  // namespace paxledger
