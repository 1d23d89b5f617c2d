#pragma once

#include <libpq-fe.h>

#include <string>

namespace paxledger::warehouse {

/// Lets libpq trust an intermediate CA without its root. libpq has no option for that, but OpenSSL trusts
/// any certificate that a file marks as a TRUSTED CERTIFICATE. This is such a copy of the CA file, in memory.
/// Owns: the copy's file descriptor.
class PostgresCaFile {
 public:
  /// `url_options`: what `PQconninfoParse` returned for the URL.
  explicit PostgresCaFile(const PQconninfoOption* url_options);
  ~PostgresCaFile();
  PostgresCaFile(const PostgresCaFile&) = delete;
  PostgresCaFile& operator=(const PostgresCaFile&) = delete;

  /// The value for `sslrootcert`. Empty, which libpq ignores, if the original file needs no change or cannot
  /// be read.
  const std::string& path() const { return path_; }

 private:
  int descriptor_ = -1;
  std::string path_;
};

}  // namespace paxledger::warehouse
