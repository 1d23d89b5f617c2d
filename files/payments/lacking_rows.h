#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "files/cells/day.h"

namespace paxledger::files {

/// How the claims of an earlier import compare with those of a file.
struct ImportLikeness {
  enum class Account : uint8_t { kUnknown, kSame, kOther };
  Account account = Account::kUnknown;
  bool same_start = false;  // a statement of the file opens where that import did
  bool same_end = false;
};

/// Finds the days that a bank has corrected since an earlier import. Two downloads with checked balances are both unbroken runs of one
/// account's rows. If one lacks a row of the other where the runs must overlap, its own new rows there may be changed versions of it.
class LackingRows {
 public:
  using Days = std::pair<Day, Day>;  // of the first and the last row

  /// Returns the import's number.
  uint32_t AddImport(ImportLikeness likeness, Days days);
  /// The file has a row of that import, so an import without a named account is of the file's.
  void AddShared(uint32_t import) { imports_[import].shares_row = true; }
  void AddLacking(uint32_t import, Day day) { imports_[import].lacking.insert(day); }
  /// Call it after those, if the file's rows agree with its balances.
  void Settle(Days file);

  /// A new row of that day may replace one that was imported.
  bool MayBeChanged(Day day) const;
  /// A correction explains why a known row of that day has another balance, or why one is lacking.
  bool FollowsCorrection(Day day) const { return first_corrected_.has_value() && day >= *first_corrected_; }

 private:
  struct Import {
    ImportLikeness likeness;
    Days days;
    bool shares_row = false;
    std::set<Day> lacking{};
  };

  std::vector<Import> imports_;
  std::set<Day> corrected_;
  std::optional<Day> first_corrected_;  // of those that the file has from their start
  std::optional<Days> imported_;        // all imports of the file's account
};

}  // namespace paxledger::files
