#include "services/jobs/upload_expiry.h"

#include <utility>
#include <vector>

#include "absl/strings/str_format.h"
#include "base/level.h"
#include "base/log.h"
#include "base/text/hex.h"
#include "services/privacy/key_coordinator.h"
#include "services/system_tables/system_rows.h"

namespace paxledger {
namespace {

constexpr char kExpiryPrefix[] = "expiry:";
constexpr int64_t kExpiryRoundUs = 1'000'000;
constexpr size_t kExpiryRowsAtOnce = 64;
/// A row can appear after its time, if its retention was short or this replica is behind. So recent rows are read again in every round.
constexpr int64_t kLateRowUsMax = 600'000'000;

/// Sorts before the rows of this time, and after those of earlier times.
std::string ExpiryRowsAt(int64_t at_us) { return absl::StrFormat("%s%016x:", kExpiryPrefix, at_us); }

}  // namespace

Task<absl::Status> ScheduleKeyExpiry(NodeClient& node, SubjectId subject, int64_t expires_at_us,
                                     Deadline deadline) {
  SystemRows rows(node);
  const std::string id = ExpiryRowsAt(expires_at_us) + ToHex(BytesIn(subject));
  const std::string pending = R"({"destroyed":false})";
  const absl::StatusOr<bool> written = co_await rows.Put(id, 0, pending, deadline);
  co_return written.status();
}

Task<int64_t> UploadExpiry::RunOnce() {
  jobs_.ForgetExpired();
  if (!node_.IsActive(Feature::kArchive) || origin_.drill) co_return kExpiryRoundUs;
  const absl::Status destroyed = co_await DestroyDueKeys();
  if (!destroyed.ok())
    Log(LogLevel::kDebug, "keys", "a round of upload expiry did not finish")
        .With("why", ToStd(destroyed.message()));
  co_return kExpiryRoundUs;
}

Task<absl::Status> UploadExpiry::DestroyDueKeys() {
  const int64_t now_us = node_.clock().WallMicros();
  const std::string not_due = ExpiryRowsAt(now_us);
  const std::string recent = ExpiryRowsAt(now_us - kLateRowUsMax);
  std::string after = done_through_;
  for (bool has_more = true; has_more;) {
    // A local read, so that an idle cluster sends no messages for this.
    const absl::StatusOr<AccountPage> page = co_await node_.Ask(
        &AccountService::ListAccounts, std::string(kBookOfAccess), std::string(kExpiryPrefix), after,
        kExpiryRowsAtOnce, ReadMode::kLocal, node_.DefaultDeadline());
    if (!page.ok()) co_return page.status();
    for (const AccountRow& row : page->accounts) {
      if (row.key.id > not_due) co_return absl::OkStatus();
      if (row.account.version == 1) {
        const absl::Status destroyed = co_await DestroyKey(row.key.id);
        if (!destroyed.ok()) co_return destroyed;
      }
      after = row.key.id;
      if (after < recent) done_through_ = after;
    }
    has_more = page->has_more && !page->accounts.empty();
  }
  co_return absl::OkStatus();
}

Task<absl::Status> UploadExpiry::DestroyKey(std::string row) {
  const auto subject = ArrayOf<SubjectId>(FromHex(std::string_view(row).substr(row.rfind(':') + 1)));
  KeyCoordinator key_coordinator(node_.service(), vault_, node_.clock(), node_.queue(),
                                 node_.DefaultDeadline());
  const std::string remark = R"({"by":"retention"})";
  const absl::Status recorded = co_await key_coordinator.Forget(subject, remark);
  if (!recorded.ok()) co_return recorded;
  const absl::StatusOr<std::vector<std::string>> waiting = co_await key_coordinator.Destroy(subject);
  if (!waiting.ok()) co_return waiting.status();
  SystemRows rows(node_);
  const std::string done = R"({"destroyed":true})";
  const absl::StatusOr<bool> marked = co_await rows.Put(std::move(row), 1, done, node_.DefaultDeadline());
  if (marked.value_or(false))
    Log(LogLevel::kInfo, "keys", "destroyed the key of an expired statement")
        .With("nodes_to_follow", waiting->size());
  co_return marked.status();
}

}  // namespace paxledger
