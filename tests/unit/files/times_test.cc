// The time in a date cell is read, or is known to be unreadable. It is never dropped in silence.
#include <gtest/gtest.h>

#include <string>
#include <string_view>

#include "absl/time/time.h"
#include "files/cells/text.h"
#include "files/payments/imported_transfers.h"
#include "files/rows/reader.h"

namespace paxledger::files {
namespace {

Payment PaymentAt(std::string_view cell, std::string_view options = "") {
  const Mapping mapping =
      Mapping::Parse(Cat("asset = EUR/2\ndebit = a\ncredit = b\namount = {amount}\ndate = {date}\n", options))
          .value();
  const File file = Inspect("", Spool(Cat("date;amount\n", cell, ";1\n")), mapping, Purpose::kImport).value();
  Payment payment;
  Read(file, [&](const Row& row) {
    payment = MakePayment(file, row);
    return true;
  });
  return payment;
}

/// The time in UTC at which a ledger with these days books the row, "day" if it gets only the day, or the code of its rejection.
std::string BookedTime(std::string_view cell, std::string_view options = "",
                       LedgerDays days = LedgerDays::kOwn) {
  Payment payment = PaymentAt(cell, options);
  SettleTime(&payment, days);
  if (payment.standing != Standing::kPayment) return payment.cause;
  return payment.whole_day
             ? "day"
             : absl::FormatTime("%m-%d %H:%M", absl::FromUnixMicros(payment.at_us), absl::UTCTimeZone());
}

constexpr const char* kOtherForms[] = {"31.03.2025 18:30:00.5 CEST",
                                       "2025-03-31 18:30:00 +0200 CEST",
                                       "2025-03-31T18:30:00+02:00[Europe/Berlin]",
                                       "2025-03-31T16:30:00Z[UTC]",
                                       "2025-03-31 18:30:00 Europe/Berlin",
                                       "2025-03-31 12:30 America/New_York",
                                       "3/31/2025 12:30 PM EDT",
                                       "Mon Mar 31 2025 18:30:00 GMT+0200 (Central European Summer Time)",
                                       "2025-03-31 18:30 UTC +2",
                                       "2025-03-31 at 4:30 p.m.",
                                       "31.03.2025 16:30 Uhr",
                                       "2025-03-31-16.30.00.000000",
                                       "2025-03-31T163000Z",
                                       "20250331163000",
                                       "20250331113000.000[-5:EST]"};

TEST(Times, AreReadWithTheNameOfTheirZone) {
  for (const char* cell : kOtherForms) EXPECT_EQ(BookedTime(cell), "03-31 16:30") << cell;
  EXPECT_EQ(BookedTime("2025-11-02 01:30 CST", "time-zone = America/Chicago"), "11-02 07:30");
  EXPECT_EQ(BookedTime("2025-11-02 01:30 CDT", "time-zone = America/Chicago"), "11-02 06:30");
  EXPECT_EQ(BookedTime("1743438600", "date-format = %s"), "03-31 16:30");
  EXPECT_EQ(BookedTime("31.03.2025 16:30 local", "date-format = %d.%m.%Y %H:%M local"), "03-31 16:30");
}

TEST(Times, InOtherFormsLeaveTheDerivedIdAsItWas) {
  // As release 0.10.0 derived it for each of these cells.
  for (const char* cell : kOtherForms) EXPECT_EQ(PaymentAt(cell).id, PaymentAt("2025-03-31").id) << cell;
  EXPECT_EQ(PaymentAt("2025-03-31 25:30:00").id, PaymentAt("2025-03-31").id);
  EXPECT_NE(PaymentAt("2025-03-31 18:30:00+02").id, PaymentAt("2025-03-31").id);
}

TEST(Times, ThatCannotBeReadRejectTheRowWhereTheyCanDecideTheDay) {
  for (const char* cell : {"2025-03-31 25:30:00", "2025-03-31 18:30 CST", "2025-03-31 18:30+15:00",
                           "2025-03-31 6:30 +02:00 PM"}) {
    EXPECT_EQ(BookedTime(cell), "invalid_date") << cell;
    EXPECT_EQ(BookedTime(cell, "time-zone = Europe/Berlin", LedgerDays::kOfUtc), "invalid_date") << cell;
    EXPECT_EQ(BookedTime(cell, "", LedgerDays::kOfUtc), "day") << cell;
  }
  for (const char* cell :
       {"2025-03-31+02:00", "2025-03-31-05:00", "2025-03-31Z", "2025-03-31 Mon", "20250331000000"})
    EXPECT_EQ(BookedTime(cell), "day") << cell;
}

TEST(Times, OutsideADerivedIdAreSentOnlyIfTheyChangeTheDay) {
  EXPECT_EQ(BookedTime("2025-03-31 18:30 CEST", "", LedgerDays::kOfUtc), "day");
  EXPECT_EQ(BookedTime("2025-03-31 00:30 CEST", "", LedgerDays::kOfUtc), "03-30 22:30");
  EXPECT_EQ(BookedTime("2025-03-31 18:30 CEST", "id = p-{row}", LedgerDays::kOfUtc), "03-31 16:30");
}

}  // namespace
}  // namespace paxledger::files
