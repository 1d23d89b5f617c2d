#pragma once

#include <cstdint>
#include <string>
#include <vector>

/// Writes a bank's statement of one day in each format.
namespace paxledger::audit {

struct BankRow {
  std::string reference, text;
  int64_t amount = 0;   // cents
  int64_t balance = 0;  // after it
  std::string code = "NTRF";
};

/// Balances and totals are stated, so they stay when a test changes the rows.
struct DayStatement {
  int64_t day = 0;  // from kMonthStart
  int64_t number = 0;
  int64_t opening = 0, closing = 0;
  std::vector<BankRow> rows{};
  std::string account = "40417";

  /// Moves the closing balance.
  void Add(BankRow row) {
    row.balance = closing += row.amount;
    rows.push_back(std::move(row));
  }
};

enum class FileFormat : uint8_t { kCamt, kMt940, kBai2, kOfx, kRunningBalance, kStatedBalances, kCount };

std::string WriteStatement(FileFormat format, const DayStatement& statement);
/// The options that a job gives with the file.
std::string MappingFor(FileFormat format, const DayStatement& statement);

}  // namespace paxledger::audit
