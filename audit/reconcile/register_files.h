#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "absl/container/flat_hash_set.h"
#include "audit/reconcile/worksheet.h"

/// Which files a register has, which bank accounts they name, and which of them have a line.
namespace paxledger::audit {

/// nullptr: an earlier release has read the file, or the register does not have it.
const FileRecord* FindRecord(const RegisterClaims& claims, uint64_t file);
/// nullptr for the id 0.
const KnownAccount* FindAccount(const RegisterClaims& claims, uint64_t id);

/// An intraday report or a notification: a later statement has its lines again, perhaps in other words.
bool IsPreliminary(const FileRecord& record);
/// A statement that has all lines of its days.
bool IsFinal(const FileRecord& record);

/// Takes files out of the state. Their lines stay until `LineSources` says that no other file has them.
void EndFiles(const std::set<uint64_t>& files, RegisterState* state);
/// Forgets the bank accounts that no file names any more.
void ForgetUnusedAccounts(RegisterClaims* claims);

struct AccountNaming {
  std::string key{};   // needed if `hides` is set, or if the register has a keyed account
  bool hides = false;  // a new account is kept as a keyed hash
};

/// Makes the record of a statement that was just read. Its findings become faults, and new bank accounts join the register.
FileRecord RecordFile(uint64_t file, std::string id, const AccountNaming& naming, Worksheet* statement,
                      RegisterState* state);
void MarkListedAccounts(const std::vector<std::string>& listed, std::string_view key, RegisterClaims* claims);

/// An earlier release wrote `sheet`, so it has no claims. Gives it those of an earlier worksheet, for the files that it still has.
void InheritClaims(RegisterClaims earlier, Worksheet* sheet);

/// The files of a register at one time.
class LineSources {
 public:
  explicit LineSources(const RegisterState& state);

  /// The tokens of those that have the line. A file of an earlier release has its hash as its token.
  std::vector<uint64_t> Of(const MoneyLine& line) const;
  /// An earlier release noted only that a second file has a line, and not which.
  static constexpr uint64_t kUnknown = 1;

 private:
  absl::flat_hash_set<uint64_t> tokens_;
  std::vector<DayRange> unrecorded_;  // the days of the files without a record
};

}  // namespace paxledger::audit
