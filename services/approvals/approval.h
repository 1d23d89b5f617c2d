#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/digest.h"
#include "base/limits.h"
#include "services/approvals/approved_amounts.h"
#include "services/auth/principal.h"
#include "txn/shard/notice.h"

/// A request that waits for a second person, and how that stands.
/// Units:   times are of the API servers' wall clocks, in microseconds since the Unix epoch.
/// Format:  docs/internals/formats.md#approvals
namespace paxledger {

/// All that it takes to carry a call out later, on any node.
struct WaitingRequest {
  /// Scopes that were added after the format was fixed. They are not stored: a role that gains one would change the digests of its
  /// pending approvals, and an earlier release would find the stored request damaged. See `Approval::later_scopes`.
  static constexpr Scopes kLaterScopes{Scope::kTransfersAnnotate, Scope::kTransfersAdvice,
                                       Scope::kTransfersPropose};

  std::string method;
  std::string pattern;  // of the route
  std::string ledger;
  std::string id;
  std::string idempotency_key;
  std::optional<std::vector<uint64_t>> if_match;
  std::string body;  // JSON
  Principal asker;   // who it is and what it may, without its proof
  std::string reference;
  uint64_t generation = 0;  // of the books of a sandbox that it is about; 0: none

  std::string Path() const;
  /// The same for any spelling of the body, and for any proof of the same caller.
  Digest Meaning() const;

  std::string Encode() const;
  static std::optional<WaitingRequest> Decode(std::string_view bytes);
};

enum class ApprovalStatus : uint8_t { kPending, kApproved, kDone, kFailed, kDeclined, kExpired };
std::string_view ApprovalStatusName(ApprovalStatus status);
std::optional<ApprovalStatus> ApprovalStatusNamed(std::string_view name);

struct Approval {
  static constexpr int64_t kLifeUs = int64_t{24} * 3600 * 1'000'000;
  static constexpr size_t kIdBytes = 26;

  struct Act {
    std::string caller;
    std::string person;
    int64_t at_us = 0;  // 0: nobody acted
    std::string remark{};

    static Act Of(const Permit& permit, int64_t at_us, std::string_view remark);
    bool IsOfSameCaller(const Act& other) const { return caller == other.caller && person == other.person; }
  };
  /// How the request was answered.
  struct Ending {
    int status = 0;  // 0: not yet
    std::string code{};
    std::string title{};
    std::string detail{};  // for the asker alone
  };

  std::string ledger;
  std::string id;
  ApprovalStatus status = ApprovalStatus::kPending;  // never kExpired
  std::string digest;                                // of the request's meaning
  std::string document;                              // names the rows of the request
  std::string reason;
  std::string method;
  std::string path;
  Act asked;
  Act decided;
  std::optional<uint64_t> at_version;  // of the account or the rules: only that one may be changed
  Ending ending;
  uint64_t fences = 0;   // grows to make a write fail that somebody may still have under way
  uint64_t version = 0;  // of its row; not encoded
  ApprovedAmounts amounts{};
  std::string replaced_by{};  // the approval that asks again, because the request would have moved more
  bool reported = false;      // the maker has been told how it ended, by repeating a request without an id
  Scopes later_scopes{};  // those of `WaitingRequest::kLaterScopes` that the maker had when it was approved
  std::optional<RowEvent> event{};  // of the next write; not decoded

  /// Newer ones sort first.
  static std::string IdOf(int64_t asked_us, std::string_view digest);
  int64_t expires_us() const { return asked.at_us + kLifeUs; }
  ApprovalStatus StatusAt(int64_t now_us) const;
  std::string Url() const;

  /// Up to limits::kMetadataBytesMax.
  std::string Encode() const;
  static std::optional<Approval> Decode(std::string_view json);
  /// Shows only what belongs to the reader's ledgers. `request`: null where it is not shown.
  void AppendTo(std::string* out, int64_t now_us, const WaitingRequest* request,
                const Permit& reader = {}) const;
  /// For the ledger's events. It has no reason, which can name an account's limits.
  void AppendEvent(std::string* out) const;
};

}  // namespace paxledger
