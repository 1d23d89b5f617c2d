#include "backup/resend/change_series.h"

#include <gtest/gtest.h>

#include <boost/json.hpp>
#include <set>
#include <string>
#include <vector>

#include "base/random.h"

namespace paxledger::backup {
namespace {

using Action = ChangeSeries::Step::Action;
using Role = ChangeSeries::Role;

boost::json::object Object(const std::string& json) { return boost::json::parse(json).as_object(); }

void Merge(const boost::json::object& patch, boost::json::object& into) {
  for (const auto& member : patch) {
    if (member.value().is_null()) {
      into.erase(member.key());
    } else if (member.value().is_object()) {
      boost::json::value& inner = into[member.key()];
      Merge(member.value().get_object(), inner.is_object() ? inner.get_object() : inner.emplace_object());
    } else {
      into[member.key()] = member.value();
    }
  }
}

/// An account in one cluster.
struct Patched {
  boost::json::object fields =
      Object(R"({"frozen":"none","limit":"none","overdraft":"0","metadata":{"k":0}})");
  uint64_t version = 1;
  std::vector<RecordedChange> history{};

  bool Patch(const std::string& patch) {
    const boost::json::object before = fields;
    Merge(Object(patch), fields);
    if (fields == before) return false;
    history.push_back({.kind = RecordedChange::Kind::kAccount,
                       .version = ++version,
                       .before = boost::json::serialize(before),
                       .after = boost::json::serialize(fields)});
    return true;
  }
};

/// The old cluster goes on after the restore point. The new one gets runs of a resend.
struct Restore {
  Patched old{};
  Patched now{};
  size_t restored = 0;
  std::set<size_t> left_out{};
  std::set<size_t> receipts{};

  void Point() {
    now = old;
    restored = old.history.size();
  }

  /// Returns the number of reports. It is interrupted after `sends_max` requests.
  int Resend(size_t sends_max = SIZE_MAX) {
    ChangeSeries series;
    const auto is_listed = [&](size_t i) { return i >= restored && !left_out.contains(i); };
    for (size_t i = 0; i < old.history.size(); ++i)
      series.Add(old.history[i], !is_listed(i)          ? Role::kSkipped
                                 : receipts.contains(i) ? Role::kSent
                                                        : Role::kListed);
    int reports = 0;
    for (size_t i = 0; i < old.history.size() && sends_max > 0; ++i) {
      if (!is_listed(i)) continue;
      boost::json::object current = now.fields;
      current["version"] = now.version;
      const ChangeSeries::Step step = series.Plan(i, current);
      reports += step.action == Action::kReportNewer ? 1 : 0;
      if (step.action != Action::kSend) continue;
      EXPECT_EQ(step.if_version, now.version);
      EXPECT_TRUE(now.Patch(step.body)) << step.body;
      series.NoteSent(i);
      receipts.insert(i);
      --sends_max;
    }
    return reports;
  }
};

constexpr char kFreeze[] = R"({"frozen":"both"})";
constexpr char kUnfreeze[] = R"({"frozen":"none"})";

TEST(ChangeSeries, ASecondRunKeepsANewerFreezeAndReportsNothing) {
  Restore restore;
  restore.Point();
  restore.old.Patch(kFreeze);
  restore.old.Patch(kUnfreeze);
  EXPECT_EQ(restore.Resend(), 0);
  restore.now.Patch(kFreeze);
  EXPECT_EQ(restore.Resend(), 0);
  EXPECT_EQ(restore.now.fields.at("frozen"), "both");
}

TEST(ChangeSeries, AFreezeBeforeTheFirstRunIsNotTakenForTheRecordedOne) {
  Restore restore;
  restore.Point();
  restore.old.Patch(kFreeze);
  restore.old.Patch(kUnfreeze);
  restore.now.Patch(kFreeze);
  EXPECT_EQ(restore.Resend(), 1);
  EXPECT_EQ(restore.now.fields.at("frozen"), "both");
}

TEST(ChangeSeries, ChangesAfterAMistakeThatWasLeftOutAreRepeated) {
  Restore restore;
  restore.old.Patch(R"({"overdraft":"5"})");
  restore.Point();
  restore.old.Patch(R"({"overdraft":"999","metadata":{"wrong":1}})");
  restore.old.Patch(R"({"overdraft":"50"})");
  restore.left_out = {1};
  EXPECT_EQ(restore.Resend(), 0);
  EXPECT_EQ(restore.now.fields,
            Object(R"({"frozen":"none","limit":"none","overdraft":"50","metadata":{"k":0}})"));
}

std::string AnyPatch(Random& random) {
  const std::vector<std::string> patches = {kFreeze,
                                            kUnfreeze,
                                            R"({"overdraft":"0"})",
                                            R"({"overdraft":"7","frozen":"debits"})",
                                            R"({"metadata":{"a":1}})",
                                            R"({"metadata":{"a":{"b":2}}})",
                                            R"({"metadata":{"a":{"b":null,"c":3}}})",
                                            R"({"metadata":{"a":null}})"};
  return patches[random.Below(patches.size())];
}

TEST(ChangeSeries, InterruptedRunsRepeatAllAndNeverOverwriteANewerChange) {
  int with_newer_change = 0;
  for (uint64_t seed = 1; seed <= 3000; ++seed) {
    SCOPED_TRACE(seed);
    Random random(seed);
    Restore restore;
    for (uint64_t count = random.Below(4); count > 0; --count) restore.old.Patch(AnyPatch(random));
    restore.Point();
    for (uint64_t count = random.Below(7); count > 0; --count) restore.old.Patch(AnyPatch(random));
    for (uint64_t runs = random.Below(3); runs > 0; --runs) ASSERT_EQ(restore.Resend(random.Below(3)), 0);
    const bool was_finished = restore.receipts.size() + restore.restored == restore.old.history.size();
    if (random.Below(2) == 0 || !restore.now.Patch(AnyPatch(random))) {
      ASSERT_EQ(restore.Resend(), 0);
      ASSERT_EQ(restore.now.fields, restore.old.fields);
      continue;
    }
    ++with_newer_change;
    const boost::json::object newer = restore.now.fields;
    const int reports = restore.Resend();
    ASSERT_EQ(restore.now.fields, newer);
    ASSERT_TRUE(!was_finished || reports == 0);
  }
  EXPECT_GT(with_newer_change, 500);
}

TEST(ChangeSeries, SettingsWithoutAVersionKeepANewerValue) {
  const RecordedChange change{.kind = RecordedChange::Kind::kSettings,
                              .version = 4,
                              .before = R"({"time_zone":"UTC","day_ends":"00:00"})",
                              .after = R"({"time_zone":"Europe/Berlin","day_ends":"00:00"})"};
  const auto plan = [&](Role role, const std::string& current) {
    ChangeSeries series;
    return series.Plan(series.Add(change, role), Object(current));
  };
  EXPECT_EQ(plan(Role::kListed, R"({"time_zone":"UTC","day_ends":"17:00"})").body,
            R"({"time_zone":"Europe/Berlin"})");
  EXPECT_EQ(plan(Role::kListed, R"({"time_zone":"Asia/Tokyo"})").action, Action::kReportNewer);
  EXPECT_EQ(plan(Role::kSent, R"({"time_zone":"UTC"})").action, Action::kNothing);
}

TEST(ChangeSeries, OnlyWhatCanDeclineAnEarlierPaymentWaitsForIt) {
  const auto restricts = [](const std::string& first, const std::string& second) {
    Patched account;
    account.fields["status"] = "open";
    account.Patch(first);
    account.Patch(second);
    return RestrictsPayments(account.history.back());
  };
  for (const char* patch :
       {kFreeze, R"({"status":"closed"})", R"({"limit":"debits_must_not_exceed_credits"})",
        R"({"overdraft":"1"})", R"({"spending":{"day":"1"}})"})
    EXPECT_TRUE(restricts(R"({"overdraft":"5"})", patch)) << patch;
  for (const char* patch : {kUnfreeze, R"({"overdraft":"9"})", R"({"metadata":{"a":1}})"})
    EXPECT_FALSE(restricts(kFreeze, patch)) << patch;
}

}  // namespace
}  // namespace paxledger::backup
