// Seeded reports with random columns, languages, skipped rows and currencies: an import is right, or it does not succeed.
#include <gtest/gtest.h>

#include <algorithm>
#include <array>
#include <cstdint>
#include <cstdlib>
#include <string>
#include <utility>
#include <vector>

#include "absl/strings/str_join.h"
#include "base/random.h"
#include "files/cells/day.h"
#include "files/cells/text.h"
#include "tests/files/trial_import.h"

namespace paxledger::files {
namespace {

enum Field : uint8_t {
  kDay,
  kGross,
  kFirstFee,
  kSecondFee,
  kNetAmount,
  kRunning,
  kSide,
  kStatus,
  kCode,
  kOrder,
  kFields
};

struct Language {
  std::array<const char*, kFields> names;
  const char *in, *out, *done, *pending;
  bool comma;
  bool known;  // the reader has words of it
};
constexpr Language kLanguages[] = {
    {{"Date", "Gross", "Fee", "Scheme fee", "Net", "Balance", "Credit or debit", "Status", "Currency",
      "Order"},
     "CR",
     "DR",
     "Completed",
     "Pending",
     false,
     true},
    {{"Datum", "Brutto", "Gebühr", "Aufschlag", "Netto", "Guthaben", "Auswirkung", "Status", "Währung",
      "Auftrag"},
     "Haben",
     "Soll",
     "Abgeschlossen",
     "Ausstehend",
     true,
     true},
    {{"Date", "Brut", "Commission", "Retenue", "Net", "Solde", "Sens du mouvement", "État", "Devise",
      "Commande"},
     "Crédit",
     "Débit",
     "Terminé",
     "En attente",
     true,
     true},
    {{"Päivä", "Määrä", "Kulu", "Pidätys", "Tilitys", "Jäljellä", "Suunta", "Tila", "Valuutta", "Tilaus"},
     "Tulo",
     "Meno",
     "Valmis",
     "Odottaa",
     true,
     false},
    {{"记录日", "发生额", "费用", "扣留", "到账", "结余", "收/支", "进度", "币种", "单号"},
     "收",
     "支",
     "完成",
     "处理中",
     false,
     false}};

struct Event {
  int64_t gross = 0;  // in cents
  std::array<int64_t, 2> fees{};
  bool pending = false, moves = true, euros = true;

  int64_t net() const { return gross - fees[0] - fees[1]; }
};

class Report {
 public:
  explicit Report(uint64_t seed)
      : random_(seed), language_(kLanguages[random_.Below(std::size(kLanguages))]) {
    for (bool& has : has_) has = random_.Chance(1, 2);
    has_[kDay] = has_[kGross] = true;
    has_[kSecondFee] = has_[kSecondFee] && has_[kFirstFee];
    // In other languages, only the balance shows that a row did not move money.
    has_[kStatus] = has_[kStatus] && (language_.known || has_[kRunning]);
    events_.resize(4 + random_.Below(8));
    for (size_t i = 0; i < events_.size(); ++i) events_[i] = MakeEvent(i);
    for (size_t field = 0; field < kFields; ++field) {
      if (has_[field])
        columns_.insert(columns_.begin() + random_.Between(0, std::ssize(columns_)),
                        static_cast<Field>(field));
    }
  }

  std::string Text() {
    std::vector<std::string> lines;
    std::array<int64_t, 2> balances = {random_.Between(0, 99'999), random_.Between(0, 99'999)};
    for (const Event& event : events_) {
      int64_t& balance = balances[event.euros ? 0 : 1];
      balance += event.moves ? event.net() : 0;
      const std::array<std::string, kFields> cells = {
          DayText(20'500 + std::ssize(lines)),
          Amount(has_[kSide] ? std::abs(event.gross) : event.gross),
          Amount(event.fees[0]),
          Amount(event.fees[1]),
          Amount(event.net()),
          Amount(balance),
          event.gross < 0 ? language_.out : language_.in,
          event.pending ? language_.pending : language_.done,
          event.euros ? "EUR" : "USD",
          Cat(random_.Between(1, 99'999))};
      lines.push_back(
          absl::StrJoin(columns_, ";", [&](std::string* to, Field field) { *to += cells[field]; }));
    }
    if (random_.Chance(1, 2)) std::ranges::reverse(lines);
    return Cat(
        absl::StrJoin(columns_, ";", [&](std::string* to, Field field) { *to += language_.names[field]; }),
        "\n", absl::StrJoin(lines, "\n"), "\n");
  }

  /// Those of a user who describes every column, or of one who forgets some.
  std::string Options(bool complete) {
    std::string options = Cat("amount = ", Column(kGross), "\ndate = ", Column(kDay), "\n");
    const auto add = [&](Field field, const auto&... parts) {
      if (has_[field] && (complete || random_.Chance(2, 3))) options += Cat(parts..., "\n");
    };
    const bool both_fees = has_[kSecondFee] && (complete || random_.Chance(1, 2));
    add(kFirstFee, "fee-account = fees\nfee = ", Column(kFirstFee),
        both_fees ? " + " + Column(kSecondFee) : "");
    add(kNetAmount, "net = ", Column(kNetAmount));
    add(kRunning, "balance = ", Column(kRunning));
    add(kSide, "direction = ", Column(kSide), "\ncredit-words = ", language_.in,
        "\ndebit-words = ", language_.out);
    add(kCode, "currency = ", Column(kCode), "\ntake = ", language_.names[kCode], "=EUR");
    add(kStatus, "moves = ", Column(kStatus), "=", language_.done,
        pending_moves_ ? "," : "\nskip = " + Column(kStatus) + "=", language_.pending);
    return options;
  }

  std::string Truth() const {
    TrialImport truth;
    for (const Event& event : events_) {
      if (!event.euros || !event.moves) continue;
      ++truth.payments;
      truth.balance += Number(event.net(), 2);
      truth.fees += Number(event.gross - event.net(), 2);
    }
    return truth.Text();
  }

 private:
  Event MakeEvent(size_t index) {
    // The first rows are a completed credit and debit in euros, so that the file shows both directions and a first balance.
    const bool free = index >= 2;
    Event event{.gross =
                    random_.Between(500, 500'000) * (index == 1 || (free && random_.Chance(1, 3)) ? -1 : 1)};
    for (size_t i = 0; i < event.fees.size(); ++i) {
      if (has_[kFirstFee + i] && random_.Chance(3, 4))
        event.fees[i] = random_.Between(1, std::abs(event.gross) / 20);
    }
    event.euros = !(free && has_[kCode] && random_.Chance(1, 3));
    event.pending = free && has_[kStatus] && random_.Chance(1, 3);
    pending_moves_ = pending_moves_ && has_[kRunning];
    event.moves = !event.pending || pending_moves_;
    return event;
  }
  std::string Column(Field field) const { return Cat("{", language_.names[field], "}"); }
  std::string Amount(int64_t cents) const {
    std::string text = Number(cents, 2).Text();
    if (language_.comma) std::ranges::replace(text, '.', ',');
    return text;
  }

  Random random_;
  const Language& language_;
  bool pending_moves_ = random_.Chance(1, 2);  // as a pending withdrawal does at PayPal
  std::array<bool, kFields> has_{};
  std::vector<Field> columns_;
  std::vector<Event> events_;
};

constexpr uint64_t kReportSeeds = 3000;

TEST(ProviderProperties, AReportThatIsFullyDescribedIsBookedExactly) {
  for (uint64_t seed = 1; seed <= kReportSeeds; ++seed) {
    Report report(seed);
    const std::string text = report.Text(), options = report.Options(true);
    ASSERT_EQ(TryImport(text, options).Text(), report.Truth()) << "seed " << seed << "\n" << options << text;
  }
}

TEST(ProviderProperties, ForgottenOptionsNeverGiveAWrongLedger) {
  uint64_t booked = 0;
  for (uint64_t seed = 1; seed <= kReportSeeds; ++seed) {
    Report report(seed);
    const std::string text = report.Text(), options = report.Options(false);
    const TrialImport result = TryImport(text, options);
    if (!result.problem.empty()) continue;
    ++booked;
    ASSERT_EQ(result.Text(), report.Truth()) << "seed " << seed << "\n" << options << text;
  }
  EXPECT_GT(booked, kReportSeeds / 3) << "stopping at every file would pass too";
}

}  // namespace
}  // namespace paxledger::files
