// The rules of reconciling.
#include "audit/reconcile/matching.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <array>
#include <cstdint>
#include <cstdlib>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "absl/strings/str_cat.h"
#include "absl/strings/str_join.h"
#include "base/bytes.h"
#include "base/random.h"

namespace paxledger::audit {
namespace {

using Lines = std::vector<MoneyLine>;

MoneyLine Line(const std::string& reference, int64_t amount, int64_t day = 10) {
  return {reference, amount < 0 ? Flow::kDebit : Flow::kCredit, static_cast<Uint128>(std::abs(amount)), day,
          absl::StrCat("#", reference, amount, "@", day)};
}

Worksheet SheetOf(Lines here, Lines there, int64_t first_day = 1) {
  Worksheet sheet;
  sheet.here = std::move(here);
  sheet.there = std::move(there);
  sheet.first_day = first_day;
  sheet.last_day = first_day + 29;

  Match(3, &sheet);
  return DecodeWorksheet(EncodeWorksheet(sheet)).value();
}

/// Each group as ours, a sign for its kind, and theirs.
std::string Groups(const Worksheet& sheet) {
  std::set<std::string> groups;
  for (const LineGroup& group : sheet.groups)
    groups.insert(absl::StrJoin(group.here, "+") + "?!=D<"[static_cast<size_t>(group.kind)] +
                  absl::StrJoin(group.there, "+"));
  return absl::StrJoin(groups, " ");
}
std::string Groups(Lines here, Lines there) { return Groups(SheetOf(std::move(here), std::move(there))); }

TEST(Match, ComparesReferencesAsPeopleWriteThem) {
  MoneyLine next = Line("INV-11", 5);
  next.text = "follows INV-10";
  EXPECT_EQ(Groups({Line("INV-10", 5)}, {next}), "");
  for (const char* theirs : {"GRÜN-0041", "grün 00 41", "GRUEN-0041", "Grun 41",
                             "Thanks for GRUEN 0041, see you", "SVWZ+grün-0041"})
    EXPECT_EQ(Groups({Line("Grün-0042", 5), Line("Grün-0041", 5)}, {Line(theirs, 5)}), "1=0") << theirs;
  for (const char* theirs : {"for INV-100", "INV-10-2", "INV-20"})
    EXPECT_EQ(Groups({Line("INV-10", 5)}, {Line(theirs, 5)}), "") << theirs;
  EXPECT_EQ(Groups({Line("A-1-23", 5), Line("A-12-3", 5)}, {Line("a123", 5)}), "");
  EXPECT_EQ(Groups({Line("A1", 5), Line("B1", 5), Line("C1", 5)},
                   {Line("a1", 6), Line("B1", 5, 20), Line("C1", -5)}),
            "0!0 1!1 2!2");
}

TEST(Match, SimilarReferencesAreNoMatch) {
  const auto matches = [](const char* ours, const char* theirs, const char* text = "") {
    MoneyLine line = Line(theirs, 5);
    line.text = text;
    return Groups({Line(ours, 5)}, {line}) == "0=0";
  };
  EXPECT_FALSE(matches("2026/1/11", "2026/11/1"));
  EXPECT_FALSE(matches("INV-1-23", "INV-12-3"));
  EXPECT_TRUE(matches("INV-1-23", "inv123"));
  EXPECT_FALSE(matches("INV-99", "INV-100", "follows INV-99"));
  for (const char* text : {"INV-100/2", "INV-100.5", "INV-100-A"})
    EXPECT_FALSE(matches("INV-100", "", text)) << text;
  for (const char* text : {"for INV-100.", "INV-100/INV-101", "/EREF/INV-100/REMI/x", "pay INV-00100"})
    EXPECT_TRUE(matches("INV-100", "", text)) << text;
  EXPECT_FALSE(matches("12500", "", "paid EUR 125,00."));
  EXPECT_FALSE(matches("20260301", "", "paid on 2026-03-01"));
  EXPECT_TRUE(matches("2026/1/7", "", "invoice 2026/1/7, thanks"));
  EXPECT_TRUE(matches("10001", "88213", "Invoice 10001"));
  MoneyLine both = Line("INV-101", 30);
  both.text = "INV-101 and INV-102";
  EXPECT_EQ(Groups({Line("INV-101", 10), Line("INV-102", 20)}, {both}), "0+1=0");
}

TEST(Match, OnlyProposesWhatAgreesInAmountsAlone) {
  EXPECT_EQ(Groups({Line("A1", 5)}, {Line("", 5, 12)}), "0?0");
  EXPECT_EQ(Groups({Line("A1", 5)}, {Line("", 5, 14)}), "");
  EXPECT_EQ(Groups({Line("A1", 5), Line("A2", 5)}, {Line("", 5), Line("", 5)}), "0+1?0+1");
  EXPECT_EQ(Groups({Line("A1", 5), Line("A2", 5)}, {Line("", 5)}), "");
  EXPECT_EQ(Groups({Line("A1", 5, 2), Line("A2", 7, 9), Line("fee", -1, 9)}, {Line("payout", 11)}),
            "0+1+2?0");
  EXPECT_EQ(Groups({Line("", 9)}, {Line("", 1), Line("", 2), Line("", 8)}), "0?0+2");
  EXPECT_EQ(Groups({Line("", 9)}, {Line("", 1), Line("", 2), Line("", 8), Line("", 7)}), "");
}

TEST(Match, MatchesOneWithTheManyThatItNames) {
  EXPECT_EQ(Groups({Line("P1", 5, 2), Line("P1", 7), Line("P1", -1)}, {Line("p1", 11)}), "0+1+2=0");
  EXPECT_EQ(Groups({Line("INV-10", 5), Line("INV-11", 7)}, {Line("INV-10,INV-11", 12)}), "0+1=0");
  Lines batch = {Line("x", 5), Line("y", -1)};
  batch[0].batch_id = batch[1].batch_id = "po_7";
  EXPECT_EQ(Groups({Line("po_7", 4)}, batch), "0=0+1");
}

TEST(Match, WhatIsSettledAddsUpWhateverTheLinesAre) {
  for (uint64_t seed = 1; seed <= 300; ++seed) {
    Random random(seed);
    std::array<Lines, 2> sides;
    for (int i = 0; i < 20; ++i)
      sides[random.Below(2)].push_back(Line(random.Chance(1, 2) ? "" : absl::StrCat("INV-1", random.Below(5)),
                                            random.Between(-3, 9), random.Between(1, 12)));
    const Worksheet sheet = SheetOf(sides[0], sides[1]);
    size_t lines = sheet.Summary().missing_here.size() + sheet.Summary().missing_there.size();
    for (const LineGroup& group : sheet.groups) {
      lines += group.here.size() + group.there.size();
      ASSERT_TRUE(group.kind == LineGroup::Kind::kDiffering ||
                  SumOf(sheet.here, group.here) == SumOf(sheet.there, group.there))
          << seed;
    }
    ASSERT_EQ(lines, 20U) << seed;
  }
}

TEST(ApplyDecisions, TouchOnlyWhatIsOpen) {
  Worksheet sheet = SheetOf({Line("A1", 5), Line("", 6)}, {Line("A1", 5), Line("", 6), Line("", 7)});
  const auto decide = [&](const char* action, size_t ours, size_t theirs) {
    const LineDecision decision{action, {sheet.here[ours].id}, {sheet.there[theirs].id}, "", ""};
    return ApplyDecisions({&decision, 1}, &sheet) == 0 ? Groups(sheet) : "refused";
  };
  EXPECT_EQ(decide("explain", 0, 2), "refused");
  EXPECT_EQ(decide("match", 1, 2), "refused");
  EXPECT_EQ(decide("reject", 1, 1), "0=0");
  EXPECT_EQ(decide("match", 1, 1), "0=0 1D1");
  EXPECT_EQ(decide("explain", 1, 2), "refused");
  EXPECT_EQ(decide("reopen", 1, 1), "0=0");
}

TEST(Matching, SumsThatDifferByAMultipleOf2To128AreNotEqual) {
  Lines here{Line("payout", 1), Line("payout", 2), Line("payout", 7)};
  EXPECT_EQ(SheetOf(here, {Line("payout", 10)}).groups.at(0).here.size(), 3u);
  here[0].amount = here[1].amount = (Uint128{1} << 127) - 1;
  for (const LineGroup& group : SheetOf(here, {Line("payout", 5)}).groups) EXPECT_LT(group.here.size(), 3u);
}

}  // namespace

}  // namespace paxledger::audit
