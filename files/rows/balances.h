#pragma once

#include <cstdint>
#include <deque>
#include <optional>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "files/rows/row.h"

namespace paxledger::files {

/// What the balances of a file say of its rows.
struct Balances {
  std::optional<Number> opening, closing;
  /// Rows of one day that cancel out fit in both orders. In the other order, this is the opening and the closing balance.
  std::optional<Number> if_reversed;
  std::optional<Day> first_day, last_day;  // that the file names
  bool newest_first = false;
  std::vector<std::string> findings;  // where they do not fit, with place and amount; the first ones
};

/// Holds the rows of a file, in its order, against its balances. Borrows the file.
class BalanceCheck {
 public:
  explicit BalanceCheck(const File& file) : file_(file) {}

  void Stated(Summary which, const std::optional<Number>& balance, std::optional<Day> day = {});
  void StatedPeriod(std::pair<Day, Day> days) { std::tie(first_day_, last_day_) = days; }
  /// A row that is the one before it again, with the same balance, becomes doubtful. A statement's row gets its balance.
  void See(Row* row);
  Balances End() const;

 private:
  /// From the top or from the bottom: a balance less the rows up to it is always the same.
  struct Chain {
    std::optional<Number> first, last;
    /// What `last` would be if rows that were left out since had moved the balance. They may be of another account.
    std::deque<Number> alternatives;
    uint64_t gaps = 0;
    std::vector<std::string> findings;
  };
  void Link(Chain& chain, const Number& base, const Row& row) const;
  void LeaveOut(const Row& row);
  Balances OfStatements() const;

  const File& file_;
  Chain down_, up_;
  Number sum_;
  uint64_t statement_ = 0;  // that the sum is of
  bool whole_ = true;       // all rows that moved the balance are in the sum
  Cells before_;
  std::optional<Day> top_day_, bottom_day_;
  std::optional<Day> first_day_, last_day_;  // as stated
  std::optional<Number> opening_, closing_;
};

}  // namespace paxledger::files
