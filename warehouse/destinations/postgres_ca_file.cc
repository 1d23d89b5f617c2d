#include "warehouse/destinations/postgres_ca_file.h"

#include <openssl/err.h>
#include <openssl/pem.h>
#include <openssl/x509v3.h>
#include <sys/mman.h>
#include <unistd.h>

#include <algorithm>
#include <cstdlib>
#include <memory>
#include <string_view>
#include <vector>

#include "absl/strings/str_cat.h"
#include "base/text/text_file.h"

namespace paxledger::warehouse {
namespace {

std::string ConnectionOption(const PQconninfoOption* options, std::string_view keyword) {
  for (; options != nullptr && options->keyword != nullptr; ++options) {
    if (options->keyword == keyword && options->val != nullptr) return options->val;
  }
  return "";
}

/// The CA file that libpq would read. Empty if a service in the URL may name it, which only libpq looks up.
std::string FindCaFile(const PQconninfoOption* url_options) {
  std::string path = ConnectionOption(url_options, "sslrootcert");
  if (!path.empty() || !ConnectionOption(url_options, "service").empty()) return path;
  const std::unique_ptr<PQconninfoOption, decltype(&PQconninfoFree)> defaults(PQconndefaults(),
                                                                              PQconninfoFree);
  path = ConnectionOption(defaults.get(), "sslrootcert");
  const char* home = std::getenv("HOME");
  return path.empty() && home != nullptr ? absl::StrCat(home, "/.postgresql/root.crt") : path;
}

/// The certificates in `pem` whose issuer is not there, as trusted certificates. The others stay as they
/// are, because a check of revocation lists needs the chain up to the root.
std::string MarkIntermediates(const std::string& pem) {
  using Bio = std::unique_ptr<BIO, decltype(&BIO_free)>;
  using Certificate = std::unique_ptr<X509, decltype(&X509_free)>;
  const Bio in(BIO_new_mem_buf(pem.data(), static_cast<int>(pem.size())), BIO_free);
  std::vector<Certificate> all;
  while (X509* read = PEM_read_bio_X509(in.get(), nullptr, nullptr, nullptr))
    all.emplace_back(read, X509_free);
  const Bio out(BIO_new(BIO_s_mem()), BIO_free);
  for (const Certificate& one : all) {
    const bool has_issuer = std::ranges::any_of(all, [&](const Certificate& other) {
      return X509_check_issued(other.get(), one.get()) == X509_V_OK;
    });
    if (!has_issuer && X509_add1_trust_object(one.get(), OBJ_nid2obj(NID_server_auth)) == 1)
      PEM_write_bio_X509_AUX(out.get(), one.get());
  }
  ERR_clear_error();  // the end of the text
  std::string marked(BIO_ctrl_pending(out.get()), '\0');
  BIO_read(out.get(), marked.data(), static_cast<int>(marked.size()));
  return marked;
}

}  // namespace

PostgresCaFile::PostgresCaFile(const PQconninfoOption* url_options) {
  const std::string original = FindCaFile(url_options);
  if (original == "system") return;  // libpq's word for the system's CAs
  const absl::StatusOr<std::string> pem = ReadTextFile(original);
  if (!pem.ok()) return;
  const std::string marked = MarkIntermediates(*pem);
  if (marked.empty()) return;
  const std::string copy = marked + *pem;  // of two equal certificates, OpenSSL keeps the first
  descriptor_ = ::memfd_create("postgres-ca", MFD_CLOEXEC);
  if (descriptor_ >= 0 && ::write(descriptor_, copy.data(), copy.size()) == std::ssize(copy))
    path_ = absl::StrCat("/proc/self/fd/", descriptor_);
}

PostgresCaFile::~PostgresCaFile() {
  if (descriptor_ >= 0) ::close(descriptor_);
}

}  // namespace paxledger::warehouse
