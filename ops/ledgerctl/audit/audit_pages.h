#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "absl/status/statusor.h"
#include "audit/fold/auditor.h"
#include "clients/cpp/client.h"

namespace paxledger {

/// Journals and accounts as one data centre has them, over its HTTPS door. It is asked again for half a minute where it does not
/// answer, and nobody else is.
class HttpsPages : public audit::PageSource {
 public:
  /// `endpoint`: of the client.
  HttpsPages(Client& client, size_t endpoint) : client_(client), endpoint_(endpoint) {}
  std::vector<absl::StatusOr<std::string>> Read(const std::vector<audit::PageWish>& wishes) override;
  void Pause() override;
  bool has_indexes() const override { return true; }

  /// A page that needs an unavailable archive is then kDataLoss at once.
  void DoNotWaitForArchive() { waits_for_archive_ = false; }

 private:
  Client& client_;
  size_t endpoint_;
  bool waits_for_archive_ = true;
};

}  // namespace paxledger
