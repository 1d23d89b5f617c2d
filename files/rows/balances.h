#pragma once

#include <cstdint>
#include <deque>
#include <optional>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "files/claims/checks.h"
#include "files/rows/row.h"

namespace paxledger::files {

/// What a file says about itself, and whether its rows agree.
struct Balances {
  std::vector<Claims>
      statements{};  // of the account and currency that are meant; a table has one for each account
  // Of the whole file, if it has one account:
  std::optional<Number> opening{}, closing{};
  /// Rows of one day that cancel out fit in both orders. In the other order, this is the opening and the closing balance.
  std::optional<Number> if_reversed{};
  std::optional<Day> first_day{}, last_day{};  // that the file names
  bool newest_first = false;
  bool has_running_balance = false;   // and no closing balance of its own
  bool has_later_balance = false;     // in place of a closing balance
  bool has_unusable_balance = false;  // as in CheckableClaims
  /// Those that no other file can resolve. Their numbers of statements mean nothing.
  std::vector<Failure> failures{};
  std::vector<std::string> findings{};  // their messages

  /// By the file alone.
  CheckableClaims Checkable() const;
};

/// Follows the balance of one account through the rows of a table, in their order. Borrows the file.
class RunningBalance {
 public:
  explicit RunningBalance(const File& file) : file_(file) {}

  void Stated(Summary which, const std::optional<Number>& balance, std::optional<Day> day = {});
  void StatedPeriod(std::pair<Day, Day> days) { std::tie(first_day_, last_day_) = days; }
  /// A row that is the one before it again, with the same balance, becomes doubtful.
  void See(Row* row);
  /// With one statement, and the breaks of the running balance as failures.
  Balances End() const;

 private:
  /// From the top or from the bottom: a balance less the rows up to it is always the same.
  struct Chain {
    std::optional<Number> first, last;
    /// What `last` would be if rows that were left out since had moved the balance. They may be of another account.
    std::deque<Number> alternatives;
    bool took_alternative = false;
    uint64_t gaps = 0;
    std::vector<std::string> findings;
  };
  /// A balance that is labelled neither as opening nor as closing.
  struct DatedBalance {
    Number amount;
    std::optional<Day> day;
    uint64_t rows_above = 0;
    bool is_heading = false;  // above the header
  };
  void TakeDatedBalance(const DatedBalance& stated, Balances* balances) const;
  void Link(Chain& chain, const Number& base, const Row& row) const;
  void LeaveOut(const Row& row);

  const File& file_;
  Chain down_, up_;
  Number sum_;
  uint64_t rows_ = 0;
  bool has_seen_table_ = false;
  bool whole_ = true;  // all rows that moved the balance are in the sum
  bool has_other_currency_ = false;
  Cells before_;
  std::optional<Day> top_day_, bottom_day_, earliest_day_, latest_day_;
  std::optional<Day> first_day_, last_day_;  // as stated
  std::optional<Number> opening_, closing_;
  std::vector<DatedBalance> dated_;  // the first and the last
};

}  // namespace paxledger::files
