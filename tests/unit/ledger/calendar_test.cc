// Business days (corrections.md rule 4).
#include "ledger/calendar.h"

#include <gtest/gtest.h>

#include <random>
#include <string>

namespace paxledger {
namespace {

constexpr int64_t kHourUs = kDayUs / 24;

/// Up to 14 hours off UTC either way, with an hour of summer time that comes and goes.
Calendar SomeZone(std::mt19937& random) {
  Calendar calendar;
  const int64_t offset_us = (static_cast<int64_t>(random() % 29) - 14) * kHourUs;
  for (int32_t day = 0, n = 0; day < 60; day += 1 + static_cast<int32_t>(random() % 20), ++n)
    calendar.shifts.push_back({Date{day}, offset_us + n % 2 * kHourUs});
  return calendar;
}

TEST(Calendar, NamesDaysAndMonths) {
  EXPECT_EQ(DateText(Date{0}), "1970-01-01");
  EXPECT_EQ(DateText(kDateMin), "0001-01-01");
  EXPECT_EQ(DateText(kDateMax), "9999-12-31");
  const Date leap_day{19'782};
  EXPECT_EQ(DateText(leap_day), "2024-02-29");
  EXPECT_EQ(DateText(FirstOfMonth(leap_day)), "2024-02-01");
  EXPECT_EQ(FirstOfNextMonth(leap_day), Next(leap_day));
}

TEST(Calendar, EachMomentIsOfOneDay) {
  for (uint32_t seed = 0; seed < 100; ++seed) {
    std::mt19937 random(seed);
    const Calendar calendar = SomeZone(random);
    for (Date date{-5}; date < Date{70}; date = Next(date)) {
      ASSERT_EQ(calendar.DateOf(calendar.BeginOf(date)), date) << seed;
      ASSERT_EQ(calendar.DateOf(LogTime{calendar.EndOf(date).value - 1}), date) << seed;
    }
  }
}

TEST(Calendar, AnotherZoneLeavesClosedDaysAlone) {
  for (uint32_t seed = 0; seed < 300; ++seed) {
    std::mt19937 random(seed);
    const Calendar before = SomeZone(random);
    const Calendar requested = SomeZone(random);
    const Date closed{static_cast<int32_t>(random() % 60)};
    const Calendar spliced = Spliced(before, closed, requested);
    for (Date date{-5}; date < Date{70}; date = Next(date)) {
      const LogTime end =
          date <= closed ? before.EndOf(date) : std::max(requested.EndOf(date), before.EndOf(closed));
      ASSERT_EQ(spliced.EndOf(date), end) << "seed " << seed << ", " << DateText(date);
    }
    std::string bytes;
    ByteWriter out(&bytes);
    WriteCalendar(out, spliced);
    ByteReader in(bytes);
    ASSERT_EQ(ReadCalendar(in), spliced) << seed;
    ASSERT_TRUE(in.AtEnd()) << seed;
  }
}

TEST(Calendar, OneWhoseDaysGoBackIsNotRead) {
  Calendar calendar;
  calendar.shifts = {{Date{0}, 0}, {Date{5}, -kDayUs - 1}};
  std::string bytes;
  ByteWriter out(&bytes);
  WriteCalendar(out, calendar);
  ByteReader in(bytes);
  (void)ReadCalendar(in);
  EXPECT_FALSE(in.ok());
}

}  // namespace
}  // namespace paxledger
