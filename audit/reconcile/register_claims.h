#pragma once

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "base/wide_amount.h"
#include "files/claims/bank_account.h"
#include "files/claims/checks.h"
#include "files/claims/claims.h"

/// What a register keeps of the claims of its files (ADR 0077).
namespace paxledger::audit {

/// A bank account that a file of the register names.
struct KnownAccount {
  std::string label;  // with a retention time, only its last four characters
  files::AccountFingerprint fingerprint{};
  bool is_keyed = false;
  /// Statements of one chain continue each other's balances. Chain 0 is that of the first account, and of earlier releases.
  uint64_t chain = 0;
  bool is_listed = false;  // in the settings

  uint64_t id() const { return fingerprint.number | 1; }
};

/// A failed check that was found when a file was read.
struct FileFault {
  files::CheckName check = files::CheckName::kComplete;
  std::string message{};
  uint64_t other = 0;  // the token of a second file: the fault ends with either of them
  bool is_only_strict = false;
};

struct FileRecord {
  uint64_t file = 0;   // as in RegisteredStatement
  uint64_t token = 0;  // differs each time that the file is read
  std::string id{};    // of its reconciliation
  uint64_t chain = 0;  // of its lines
  bool has_period = false;
  std::vector<std::pair<uint64_t, files::Claims>> statements{};  // each with the id of its account, or 0
  std::vector<FileFault> faults{};
  files::CheckableClaims checkable{};
};

/// The options of the newest run, which a review and a run without a file use again.
struct LastOptions {
  Uint128 tolerance = 0;
  int64_t days_apart = 3;
  int64_t days_before = 3;  // how long before its statement a transfer can be dated
  int64_t through = 0;      // 0: none
  std::string group_by{};
  std::string time_zone{};
  std::string unseen_account{};  // the last digits of one that the settings list, but that no file names
  bool is_strict = false;
  bool lists_accounts = false;
  bool shows_proof = false;
};

struct RegisterClaims {
  std::vector<FileRecord> files{};       // oldest first; a statement of an earlier release has none
  std::vector<KnownAccount> accounts{};  // oldest first
  std::vector<std::pair<std::pair<uint64_t, int64_t>, WideAmount>>
      chain_days{};                          // the lines of chains other than 0, by day
  std::vector<files::CheckResult> checks{};  // as far as they are possible; open lines say which have failed
  int64_t first_due_day = INT32_MAX;         // these stay when a file leaves
  int64_t last_due_day = INT32_MIN;
  int64_t covered_through = 0;  // 0: no day is
  uint64_t files_read = 0;
  uint64_t fields_key = 0;  // see RegisteredLine
  LastOptions options{};
};

}  // namespace paxledger::audit
