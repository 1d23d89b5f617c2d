// Plays five weeks of a bank and a ledger, with a strict daily job. PAXLEDGER_MONTHS sets the number of seeds.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <array>
#include <cstdlib>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "base/random.h"
#include "base/text/fields.h"
#include "files/cells/text.h"
#include "tests/unit/reconciliation/reconciled_account.h"
#include "tests/unit/reconciliation/statement_files.h"

namespace paxledger::audit {
namespace {

using files::Cat;
using testing::IsEmpty;

constexpr size_t kBankingDays = 25;
constexpr int64_t kTransitDays = 4;

uint64_t Months(uint64_t usual) {
  const char* text = std::getenv("PAXLEDGER_MONTHS");
  const uint64_t months = text == nullptr ? usual : ParseUint64(text).value_or(0);
  EXPECT_GT(months, 0U) << "PAXLEDGER_MONTHS must be a positive number";
  return months;
}

int64_t BankingDay(size_t number) { return static_cast<int64_t>(1 + number / 5 * 7 + number % 5); }

/// What the tests share: the days, and a job that reconciles each of them.
class Month {
 public:
  Month(uint64_t seed, FileFormat file_format) : format(file_format), random_(seed) {
    account.options.is_strict = true;
    account.options.transit_days = kTransitDays;
  }

  int64_t Below(int64_t bound) { return static_cast<int64_t>(random_.Below(static_cast<uint64_t>(bound))); }

  DayStatement& NextDay() {
    const int64_t balance = days.empty() ? 0 : days.back().closing;
    return days.emplace_back(DayStatement{BankingDay(days.size()), 40 + std::ssize(days), balance, balance});
  }

  /// Posts the transfers up to that day, and lets the job expect its statement.
  void Begin(size_t number) {
    std::erase_if(transfers, [&](const Payment& one) {
      return one.day <= days[number].day && !account.Post(one).empty();
    });
    account.options.through = kMonthStart + days[number].day;
  }

  absl::StatusOr<ReconciledBooks> Upload(const DayStatement& statement) {
    return account.Reconcile(WriteStatement(format, statement), MappingFor(format, statement));
  }

  const FileFormat format;
  ReconciledAccount account;
  std::vector<DayStatement> days;
  std::vector<Payment> transfers;  // that are not posted yet

 private:
  Random random_;
};

enum class Damage : uint8_t {
  kNone,
  kLostRow,
  kDoubledRow,
  kChangedRow,
  kMissingFile,
  kRepeatedFile,
  kCutFile,
  kCorrectedFile,
  kOtherAccount,
  kCount
};

class DamagedMonth : public Month {
 public:
  explicit DamagedMonth(uint64_t seed)
      : Month(seed, static_cast<FileFormat>(seed % static_cast<uint64_t>(FileFormat::kCount))),
        damage_(static_cast<Damage>(seed / static_cast<uint64_t>(FileFormat::kCount) %
                                    static_cast<uint64_t>(Damage::kCount))),
        damaged_(static_cast<size_t>(2 + Below(17))),
        resolved_(damaged_ + static_cast<size_t>(Below(6))),
        is_swept_(Below(3) == 0) {
    while (days.size() < kBankingDays) {
      DayStatement& day = NextDay();
      for (int64_t rows = days.size() == damaged_ + 1 ? 2 + Below(5) : Below(6); rows > 0; --rows)
        Pay(day, (Below(4) == 0 ? 4'900 : 100 + Below(90'000)) * (Below(3) == 0 ? -1 : 1),
            std::min(Below(3), day.day - 1));
      if (is_swept_ && day.closing != 0) Pay(day, -day.closing, 0);
    }
  }

  void Play() {
    for (size_t number = 0; number < kBankingDays; ++number) {
      SCOPED_TRACE(Cat("day ", number, ", damage ", static_cast<int>(damage_), " on day ", damaged_,
                       ", format ", static_cast<int>(format), is_swept_ ? ", swept" : ""));
      Begin(number);
      const bool is_damaged = damage_ != Damage::kNone && number >= damaged_ && number <= resolved_;
      const absl::StatusOr<ReconciledBooks> result =
          is_damaged && number == damaged_ ? UploadDamaged() : Upload(days[number]);
      ASSERT_TRUE(result.ok()) << result.status();
      if (!is_damaged) {
        ASSERT_THAT(OpenItemsOf(*result), IsEmpty());
        ASSERT_EQ(result->sheet.state.claims.covered_through, kMonthStart + days[number].day);
        continue;
      }
      if (CanShow(number)) ASSERT_FALSE(result->explained()) << shown_ << RenderReconciliationJson(*result);
      ASSERT_EQ(OpenItemsOf(*result).size(),
                OpenItemsOf(account.Review({.through = account.options.through})).size());
      if (number == resolved_) ASSERT_THAT(OpenItemsOf(Resolve()), IsEmpty()) << shown_;
    }
  }

 private:
  void Pay(DayStatement& day, int64_t amount, int64_t days_earlier) {
    const std::string reference = Cat("INV-", ++references_);
    day.Add({reference, "Payment", amount});
    transfers.push_back({reference, amount, day.day - days_earlier});
  }

  /// Whether the files up to that day, or an overdue transfer, can show the damage.
  bool CanShow(size_t number) const {
    if (days[number].day >= days[damaged_].day + kTransitDays) return true;
    return number == damaged_ ? !looks_like_earlier_download_ : !leaves_no_trace_;
  }

  /// A file that was not read leaves the job with the account's state.
  ReconciledBooks UploadText(std::string text, const DayStatement& statement) {
    shown_ = std::move(text);
    absl::StatusOr<ReconciledBooks> result = account.Reconcile(shown_, MappingFor(format, statement));
    if (result.ok()) wrong_file_ = account.newest().state.file;
    if (!result.ok()) MissDay();
    return result.ok() ? *std::move(result) : account.Review({.through = account.options.through});
  }

  void MissDay() {
    leaves_no_trace_ = format > FileFormat::kMt940 && days[damaged_].opening == days[damaged_].closing;
  }

  ReconciledBooks UploadDamaged() {
    DayStatement wrong = days[damaged_];
    const auto row = wrong.rows.begin() + Below(std::ssize(wrong.rows));
    const bool is_download = format == FileFormat::kRunningBalance;
    if (damage_ == Damage::kMissingFile || damage_ == Damage::kRepeatedFile) {
      MissDay();
      return damage_ == Damage::kMissingFile ? account.Review({.through = account.options.through})
                                             : Upload(days[damaged_ - 1]).value();
    }
    if (damage_ == Damage::kCorrectedFile) return UploadCorrection();
    if (damage_ == Damage::kCutFile) return UploadCut(*row);
    looks_like_earlier_download_ = is_download && damage_ == Damage::kLostRow && row + 1 == wrong.rows.end();
    if (damage_ == Damage::kLostRow) wrong.rows.erase(row);
    if (damage_ == Damage::kDoubledRow) wrong.rows.insert(row, BankRow(*row));
    if (damage_ == Damage::kChangedRow) row->amount += row->amount == -1 ? 2 : 1;
    if (damage_ == Damage::kOtherAccount) {
      wrong = {wrong.day, wrong.number, wrong.opening, wrong.opening, {}, "99999"};
      if (is_download || Below(2) == 0) wrong.Add({"X-1", "Payment", 700});
    }
    return UploadText(WriteStatement(format, wrong), wrong);
  }

  /// Cuts at the start of the row's line, or anywhere before.
  ReconciledBooks UploadCut(const BankRow& row) {
    const std::string text = WriteStatement(format, days[damaged_]);
    const size_t line = text.rfind('\n', text.find(row.reference)) + 1;
    looks_like_earlier_download_ = format >= FileFormat::kRunningBalance;
    leaves_no_trace_ = looks_like_earlier_download_ && days[damaged_].closing == 0;
    return UploadText(
        text.substr(0, Below(2) == 0 ? line : static_cast<size_t>(Below(static_cast<int64_t>(line)))),
        days[damaged_]);
  }

  /// The bank books a credit that the ledger has too, and then reissues the statement without it.
  ReconciledBooks UploadCorrection() {
    const DayStatement& right = days[damaged_];
    DayStatement first{right.day, right.number, right.opening, right.opening};
    const int64_t place = Below(std::ssize(right.rows) + 1);
    for (int64_t i = 0; i <= std::ssize(right.rows); ++i)
      first.Add(i == place ? BankRow{"BAD-1", "Payment", 5'001}
                           : right.rows[static_cast<size_t>(i > place ? i - 1 : i)]);
    undone_ = {account.Post({"BAD-1", 5'001, right.day})};
    EXPECT_THAT(OpenItemsOf(UploadText(WriteStatement(format, first), first)), IsEmpty());
    looks_like_earlier_download_ = format == FileFormat::kRunningBalance && place == std::ssize(right.rows);
    return Upload(right).value();
  }

  ReconciledBooks Resolve() {
    if (!undone_.empty()) undone_.push_back(account.Post({"BAD-1 reversed", -5'001, days[damaged_].day}));
    if (wrong_file_.has_value() && Below(2) == 0) {
      account.Withdraw(*wrong_file_);
    } else {
      account.options.replaces = wrong_file_;
    }
    const ReconciledBooks result = Upload(days[damaged_]).value();
    return undone_.empty() ? result : account.Decide({"explain", undone_, {}, "", ""});
  }

  const Damage damage_;
  const size_t damaged_, resolved_;
  const bool is_swept_;  // to zero every night, so that balances show nothing
  int references_ = 1'000;
  std::string shown_;
  std::optional<uint64_t> wrong_file_;
  std::vector<std::string> undone_;
  bool looks_like_earlier_download_ = false;
  bool leaves_no_trace_ = false;
};

TEST(BankMonth, EveryDamageShowsUntilItIsResolvedAndOtherDaysAreClean) {
  for (uint64_t seed = 0; seed < Months(216) && !HasFailure(); ++seed) {
    SCOPED_TRACE(Cat("seed ", seed));
    DamagedMonth(seed).Play();
  }
}

/// The bank writes its own numbers, pays out card sales net of a fee, and charges for the account.
class MonthWithoutReferences : public Month {
 public:
  explicit MonthWithoutReferences(uint64_t seed)
      : Month(seed, static_cast<FileFormat>(seed % static_cast<uint64_t>(FileFormat::kCount))) {
    account.SetRules(R"({"rules":[
      {"name":"by-party","same":[{"line":"text","transfer":"metadata.party"}],"days":[0,2],"result":"match"},
      {"name":"cards","line":{"text":"acquirer"},"transfer":{"code":"card"},"group_by":"date","days":[1,3],
       "fee":{"rate":"3/100","fixed":"30","account":"fees"},"result":"match"},
      {"name":"charges","line":{"text":"account charge","max":"5000"},"fee":{"account":"fees"}}]})");
    while (days.size() < kBankingDays) {
      DayStatement& day = NextDay();
      for (int64_t rows = Below(8); rows > 0; --rows) PayParty(day);
      if (days.size() > 1) PayOutCards(day, days.rbegin()[1].day);
      if (Below(5) == 0) AddRow(day, "Account charge", -100 - Below(900), "");
    }
  }

  /// Returns the number of days that needed no person.
  size_t Play() {
    size_t clean = 0;
    for (size_t number = 0; number < kBankingDays; ++number) {
      Begin(number);
      ReconciledBooks result = Upload(days[number]).value();
      CheckMatches(result);
      CheckMatches(result = account.BookFees(result));
      clean += result.explained() ? 1U : 0U;
      if (!result.explained())
        EXPECT_THAT(OpenItemsOf(LetPersonDecide(result)), IsEmpty()) << "day " << number;
    }
    return clean;
  }

 private:
  void AddRow(DayStatement& day, const std::string& text, int64_t amount, const std::string& truth) {
    const std::string number = Cat(884'400'000 + truth_.size());
    day.Add({number, text, amount});
    truth_[number] = truth;
  }

  void PayParty(DayStatement& day) {
    constexpr std::array<std::array<const char*, 2>, 6> kParties = {{{"North Trading", "NORTH TRADING LTD"},
                                                                     {"Müller", "MUELLER GMBH"},
                                                                     {"Café Léon", "CAFE LEON"},
                                                                     {"North", "NORTH"},
                                                                     {"West Power", "WEST POWER"},
                                                                     {"Easton", "J. Easton"}}};
    const auto& [party, at_bank] = kParties[static_cast<size_t>(Below(kParties.size()))];
    const bool is_subscription = Below(3) == 0 && party != kParties[3][0];
    const int64_t amount = is_subscription ? 4'900 : (5'000 + Below(200'000)) * (Below(3) == 0 ? -1 : 1);
    AddRow(day, Cat("Payment ", at_bank), amount, Cat(party, " ", amount));
    Book({"", amount, day.day - std::min(Below(3), day.day - 1), {{"metadata.party", party}}},
         Cat(party, " ", amount));
  }

  void PayOutCards(DayStatement& day, int64_t sold_on) {
    int64_t sum = 0;
    for (int64_t sales = 1 + Below(8); sales > 0; --sales) {
      const int64_t amount = 500 + Below(20'000);
      Book({"", amount, sold_on, {{"code", "card"}}}, Cat("cards ", sold_on));
      sum += amount;
    }
    AddRow(day, "ACQUIRER payout", sum - sum * 29 / 1'000 - 25, Cat("cards ", sold_on));
  }

  void Book(Payment transfer, const std::string& truth) {
    transfer.reference = Cat("INV-", 1'000 + truth_.size());
    truth_[transfer.reference] = truth;
    transfers.push_back(std::move(transfer));
  }

  void CheckMatches(const ReconciledBooks& result) {
    const auto check = [&](size_t theirs, size_t ours) {
      const MoneyLine& line = result.there.lines[theirs];
      if (!result.here[ours].id.starts_with("fee-"))
        EXPECT_EQ(truth_.at(result.here[ours].reference),
                  truth_.at(line.reference.empty() ? line.end_to_end_id : line.reference));
    };
    for (const LinePair& pair : result.result.matched) check(pair.there, pair.here);
    for (const LineGroup& group : result.sheet.groups) {
      for (size_t i = 0; group.kind == LineGroup::Kind::kMatched && i < group.here.size(); ++i)
        check(group.there.front(), group.here[i]);
    }
  }

  ReconciledBooks LetPersonDecide(ReconciledBooks result) {
    for (LineGroup& group : result.sheet.groups) group.is_ambiguous = false;
    return account.BookFees(result);
  }

  std::map<std::string, std::string> truth_;  // by reference; alike items have the same
};

TEST(BankMonth, ThreeRulesDoWithoutOurReferences) {
  size_t clean = 0;
  const uint64_t months = Months(36);
  for (uint64_t seed = 0; seed < months && !HasFailure(); ++seed) {
    SCOPED_TRACE(Cat("seed ", seed));
    const size_t days = MonthWithoutReferences(seed).Play();
    EXPECT_GE(days, kBankingDays - 1);
    clean += days;
  }
  RecordProperty("clean_days", Cat(clean, " of ", months * kBankingDays));
}

}  // namespace
}  // namespace paxledger::audit
