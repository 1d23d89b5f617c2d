// An account's register gives the same result however the bank's lines are cut into files.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <cstdint>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "base/random.h"
#include "files/cells/day.h"
#include "files/cells/text.h"
#include "tests/unit/reconciliation/reconciled_account.h"

namespace paxledger::audit {

namespace {

using files::Cat;

/// With amounts in whole units.
class YenAccount : public ReconciledAccount {
 public:
  YenAccount() : ReconciledAccount("JPY/0") {}

  void Reconcile(const std::string& csv) { ASSERT_TRUE(ReconciledAccount::Reconcile(csv).ok()); }

  std::multiset<std::string> OpenItems() const {
    std::multiset<std::string> items;
    for (const std::string& item : OpenItemsOf(BooksOf("", newest()))) items.insert(item);
    return items;
  }
};

/// A month at the bank and in the ledger, with the faults that were planted in it.
class CutMonth {
 public:
  explicit CutMonth(uint64_t seed) : random_(seed), has_balances_(seed % 2 == 0), has_faults_(seed % 3 != 0) {
    for (int64_t day = 0, number = 100; day < 30; day += Below(3) == 0 ? 1 + Below(2) : 0, ++number) {
      const Payment line{Cat("INV-", number), (number * 1000 + Below(1000)) * (Below(3) == 0 ? -1 : 1), day};
      const int64_t fault = has_faults_ && day > 3 && day < 26 ? Below(70) : -1;
      if (fault != 0) lines_.push_back(line);
      if (fault != 1) transfers.push_back({line.reference, line.amount, day - Below(4)});
      if (fault == 2 && has_balances_) lines_.push_back(line);  // paid twice
      if (fault == 0) faults.insert("ledger " + line.reference);
      if (fault == 1 || (fault == 2 && has_balances_)) faults.insert("bank " + line.reference);
    }
    CutIntoFiles();
    for (size_t i = files.size(); i > 1 && seed % 5 != 0; --i)
      std::swap(files[i - 1], files[random_.Below(i)]);
  }

  int64_t Below(uint64_t bound) { return static_cast<int64_t>(random_.Below(bound)); }

  std::vector<Payment> transfers;
  std::vector<std::string> files;
  std::string lost_file;
  std::multiset<std::string> faults;

 private:
  void CutIntoFiles() {
    for (size_t first = 0, reach = 0; first < lines_.size();) {
      const size_t end = std::min(lines_.size(), first + 1 + random_.Below(12));
      if (has_faults_ && lost_file.empty() && lines_[first].day > 3 && end < lines_.size() &&
          Below(12) == 0) {
        lost_file = FileOf(first, end);
        reach = end;
      } else {
        files.push_back(FileOf(Below(3) == 0 ? first - random_.Below(first - reach + 1) : first, end));
        if (Below(5) == 0) files.push_back(Below(2) == 0 ? files.back() : FileOf(0, 0));
      }
      first = end;
    }
  }

  std::string FileOf(size_t first, size_t end) const {
    std::string csv = Cat("Date,Reference,Amount", has_balances_ ? ",Balance\n" : "\n");
    int64_t balance = 0;
    for (size_t i = 0; i < end; ++i) {
      balance += lines_[i].amount;
      if (i >= first)
        csv += Cat(files::DayText(kMonthStart + lines_[i].day), ",", lines_[i].reference, ",",
                   lines_[i].amount, has_balances_ ? Cat(",", balance) : "", "\n");
    }
    return csv;
  }

  Random random_;
  bool has_balances_;
  bool has_faults_;
  std::vector<Payment> lines_;
};

TEST(Register, IsCleanExactlyIfNothingIsWrongWhateverTheFilesAndTheirOrder) {
  for (uint64_t seed = 1; seed <= 600; ++seed) {
    CutMonth month(seed);
    YenAccount account;
    std::vector<Payment> backdated;
    for (const Payment& transfer : month.transfers) {
      if (month.Below(10) == 0) {
        backdated.push_back(transfer);
      } else {
        account.Post(transfer);
      }
    }
    for (const std::string& file : month.files) {
      for (; !backdated.empty() && (&file == &month.files.back() || month.Below(2) == 0);
           backdated.pop_back())
        account.Post(backdated.back());
      account.Reconcile(file);
    }
    if (!month.lost_file.empty()) {
      // Without balances, nothing shows that a file of only foreign lines exists.
      const bool can_show = std::ranges::any_of(
          month.transfers, [&](const Payment& one) { return files::Holds(month.lost_file, one.reference); });
      EXPECT_TRUE(account.OpenItems() != month.faults || (!can_show && !account.newest().state.has_balances))
          << "seed " << seed;
      account.Reconcile(month.lost_file);
    }
    EXPECT_EQ(account.OpenItems(), month.faults) << "seed " << seed;
  }
}

TEST(Register, MatchesATransferOnceAndWaitsForACheque) {
  YenAccount account;
  account.Post({"cheque 1", -5, 1});
  account.Post({"late 1", 7, 4});
  account.Reconcile("Date,Reference,Amount\n2026-03-01,fee 1,-1\n2026-03-04,late 1,7\n");
  EXPECT_THAT(account.OpenItems(), testing::ElementsAre("bank fee 1", "ledger cheque 1"));
  account.Reconcile("Date,Reference,Amount\n2026-03-06,late 1,7\n2026-03-25,cheque 1,-5\n");
  EXPECT_THAT(account.OpenItems(), testing::ElementsAre("bank fee 1", "bank late 1"));
}

TEST(Register, KeepsEveryLineThatMovesTheBalance) {
  YenAccount sweeps;
  for (const char* line : {"in 1,10,10", "in 2,10,10", "out 1,-10,0"})
    sweeps.Reconcile(Cat("Date,Reference,Amount,Balance\n2026-03-02,", line, "\n"));
  EXPECT_THAT(sweeps.OpenItems(), testing::ElementsAre("bank in 1", "bank in 2", "bank out 1"));
  sweeps.Reconcile("Date,Reference,Amount,Balance\n2026-03-03,newer,-4,10\n2026-03-03,older,4,14\n");
  EXPECT_THAT(sweeps.OpenItems(), testing::SizeIs(5));
  YenAccount fuel;
  fuel.Reconcile(
      "Date,Reference,Amount,Balance\n2026-03-02,a,1,1\n2026-03-03,b,2,3\n2026-03-04,Total Fuels,3,6\n");
  EXPECT_THAT(fuel.OpenItems(), testing::Contains("bank Total Fuels"));
}

TEST(Register, FindsATransferThatWasBackdatedToBeforeTheFirstStatement) {
  YenAccount account;
  account.Post({"A1", 30, 0});
  const std::string file = "Date,Reference,Amount,Balance\n2026-03-01,A1,30,30\n";
  account.Reconcile(file);
  EXPECT_THAT(account.OpenItems(), testing::IsEmpty());
  account.Post({"B1", 5000, -200});
  account.Reconcile(file);
  EXPECT_THAT(account.OpenItems(), testing::ElementsAre(testing::HasSubstr("5000")));
}

}  // namespace

}  // namespace paxledger::audit
