// An account's register gives the same result however the bank's lines are cut into files.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <cstdint>
#include <cstdlib>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "audit/reconcile/balance_proof.h"
#include "audit/reconcile/register_update.h"
#include "audit/reconcile/statement_lines.h"
#include "base/digest.h"
#include "base/random.h"
#include "files/cells/day.h"
#include "files/cells/text.h"

namespace paxledger::audit {

namespace {

using files::Cat;

constexpr int64_t kMonthStart = 20'513;  // 2026-03-01

struct Movement {
  std::string reference;
  int64_t amount = 0;
  int64_t day = 0;  // of the month, from 0
};

/// An account and its stored register.
class ReconciledAccount : public RegisterStore, public AccountPostings {
 public:
  void Post(const Movement& transfer) {
    MoneyLine& line = postings_.emplace_back(
        MoneyLine{transfer.reference, transfer.amount < 0 ? Flow::kDebit : Flow::kCredit,
                  static_cast<Uint128>(std::abs(transfer.amount)), kMonthStart + transfer.day,
                  Cat("t", postings_.size())});
    line.registered.committed_at_us = ++end_.at_us;
    (transfer.amount < 0 ? end_.debits : end_.credits) += line.amount;
  }

  void Reconcile(const std::string& csv) {
    const Worksheet statement =
        ReadStatementLines(files::Spool(csv), {}, "JPY/0", Perspective::kSame).value();
    const Worksheet entry =
        ReconcileStatement(statement, {.today = kMonthStart + 40, .file = Checksum64(csv)},
                           entries_.empty() ? Worksheet() : newest(), *this, *this)
            .value();
    entries_.push_back(DecodeWorksheet(EncodeWorksheet(entry)).value_or(Worksheet()));
    EXPECT_TRUE(DecodeRegisterPart(EncodeRegisterPart(entry), &entries_.back()));
  }

  const Worksheet& newest() const { return entries_.back(); }

  /// All that keeps the newest result from being clean.
  std::multiset<std::string> OpenItems() const {
    std::multiset<std::string> items(newest().findings.begin(), newest().findings.end());
    const Reconciliation summary = newest().Summary();
    for (const size_t line : summary.missing_here) items.insert("bank " + newest().there[line].reference);
    for (const size_t line : summary.missing_there) items.insert("ledger " + newest().here[line].reference);
    for (const std::string& finding : BalanceFindings(newest()))
      items.insert(finding.ends_with("is missing") ? "statement" : finding);
    for (const LineGroup& group : newest().groups) {
      if (!group.settled()) items.insert("unsettled " + newest().there[group.there.front()].reference);
    }
    return items;
  }

  absl::Status ForEachEarlier(uint64_t /*first_entry*/, DayRange days,
                              absl::FunctionRef<void(const Worksheet&)> visit) override {
    for (size_t i = entries_.size() - 1; i-- > 0;) {
      if (SettledDays(entries_[i]).Overlaps(days)) visit(entries_[i]);
    }
    return absl::OkStatus();
  }
  absl::StatusOr<Decisions> ReadDecisions(uint64_t /*after*/, DayRange /*days*/) override {
    return Decisions();
  }
  absl::StatusOr<std::string> DescribeReading() override { return ""; }
  absl::StatusOr<End> Read(int64_t from_us, absl::FunctionRef<absl::Status(MoneyLine)> visit) override {
    for (const MoneyLine& line : postings_) {
      absl::Status visited = line.registered.committed_at_us < from_us ? absl::OkStatus() : visit(line);
      if (!visited.ok()) return visited;
    }
    return end_;
  }

 private:
  End end_{.at_us = (kMonthStart + 35) * files::kDayMicros};
  std::vector<MoneyLine> postings_;
  std::vector<Worksheet> entries_;
};

/// A month at the bank and in the ledger, with the faults that were planted in it.
class BankMonth {
 public:
  explicit BankMonth(uint64_t seed)
      : random_(seed), has_balances_(seed % 2 == 0), has_faults_(seed % 3 != 0) {
    for (int64_t day = 0, number = 100; day < 30; day += Below(3) == 0 ? 1 + Below(2) : 0, ++number) {
      const Movement line{Cat("INV-", number), (number * 1000 + Below(1000)) * (Below(3) == 0 ? -1 : 1), day};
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

  std::vector<Movement> transfers;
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
  std::vector<Movement> lines_;
};

TEST(Register, IsCleanExactlyIfNothingIsWrongWhateverTheFilesAndTheirOrder) {
  for (uint64_t seed = 1; seed <= 600; ++seed) {
    BankMonth month(seed);
    ReconciledAccount account;
    std::vector<Movement> backdated;
    for (const Movement& transfer : month.transfers)
      month.Below(10) == 0 ? backdated.push_back(transfer) : account.Post(transfer);
    for (const std::string& file : month.files) {
      for (; !backdated.empty() && (&file == &month.files.back() || month.Below(2) == 0);
           backdated.pop_back())
        account.Post(backdated.back());
      account.Reconcile(file);
    }
    if (!month.lost_file.empty()) {
      // Without balances, nothing shows that a file of only foreign lines exists.
      const bool can_show = std::ranges::any_of(
          month.transfers, [&](const Movement& one) { return files::Holds(month.lost_file, one.reference); });
      EXPECT_TRUE(account.OpenItems() != month.faults || (!can_show && !account.newest().state.has_balances))
          << "seed " << seed;
      account.Reconcile(month.lost_file);
    }
    EXPECT_EQ(account.OpenItems(), month.faults) << "seed " << seed;
  }
}

TEST(Register, MatchesATransferOnceAndWaitsForACheque) {
  ReconciledAccount account;
  account.Post({"cheque 1", -5, 1});
  account.Post({"late 1", 7, 4});
  account.Reconcile("Date,Reference,Amount\n2026-03-01,fee 1,-1\n2026-03-04,late 1,7\n");
  EXPECT_THAT(account.OpenItems(), testing::ElementsAre("bank fee 1", "ledger cheque 1"));
  account.Reconcile("Date,Reference,Amount\n2026-03-06,late 1,7\n2026-03-25,cheque 1,-5\n");
  EXPECT_THAT(account.OpenItems(), testing::ElementsAre("bank fee 1", "bank late 1"));
}

TEST(Register, KeepsEveryLineThatMovesTheBalance) {
  ReconciledAccount sweeps;
  for (const char* line : {"in 1,10,10", "in 2,10,10", "out 1,-10,0"})
    sweeps.Reconcile(Cat("Date,Reference,Amount,Balance\n2026-03-02,", line, "\n"));
  EXPECT_THAT(sweeps.OpenItems(), testing::ElementsAre("bank in 1", "bank in 2", "bank out 1"));
  sweeps.Reconcile("Date,Reference,Amount,Balance\n2026-03-03,newer,-4,10\n2026-03-03,older,4,14\n");
  EXPECT_THAT(sweeps.OpenItems(), testing::SizeIs(5));
  ReconciledAccount fuel;
  fuel.Reconcile(
      "Date,Reference,Amount,Balance\n2026-03-02,a,1,1\n2026-03-03,b,2,3\n2026-03-04,Total Fuels,3,6\n");
  EXPECT_THAT(fuel.OpenItems(), testing::Contains("bank Total Fuels"));
}

TEST(Register, FindsATransferThatWasBackdatedToBeforeTheFirstStatement) {
  ReconciledAccount account;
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
