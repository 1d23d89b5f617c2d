#include "backup/replay/control_changes.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "backup/resend/id_list.h"
#include "services/auth/access_list.h"
#include "services/ledgers/ledger_status.h"
#include "services/webhooks/records.h"

namespace paxledger::backup {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;

constexpr int64_t kRestorePoint = 100;

/// The values of one row: the first is from before the restore point, and empty if there was none.
std::vector<std::string> Lost(const LedgerKey& row, const std::vector<std::string>& values,
                              std::optional<int64_t> after_us = kRestorePoint) {
  ControlHistory history(after_us);
  int64_t at_us = kRestorePoint;
  for (const std::string& value : values) {
    if (!value.empty()) history.Add(row, at_us, value);
    ++at_us;
  }
  std::vector<std::string> ids;
  for (const RecordedChange& change : history.Take()) ids.push_back(change.ledger + change.id());
  return ids;
}

std::string KeyRow(uint64_t number, int64_t made_at_us, int64_t revoked_at_us) {
  const KeyRecord key{.name = "k",
                      .scopes = {"reader"},
                      .ledgers = {"shop"},
                      .made_at_us = made_at_us,
                      .revoked_at_us = revoked_at_us,
                      .proofs = {{.value = std::string(64, 'a')}}};
  return EncodeAccessChange({number, key});
}

TEST(ControlChanges, AKeyIsComparedWithItsStateAtTheRestorePoint) {
  const LedgerKey head{"!access", "head"};
  EXPECT_THAT(Lost(head, {KeyRow(1, 5, 0)}), IsEmpty());
  EXPECT_THAT(Lost(head, {KeyRow(1, 5, 0), KeyRow(1, 5, 0)}), IsEmpty())
      << "it was only copied to its own row";
  EXPECT_THAT(Lost(head, {"", KeyRow(1, 5, 0), KeyRow(2, 5, 9)}), IsEmpty());
  EXPECT_THAT(Lost(head, {KeyRow(1, 5, 0), KeyRow(2, 5, 9), KeyRow(3, 10, 0)}),
              ElementsAre("shop!/revoke_key/k/2", "shop!/create_key/k/2"));
}

TEST(ControlChanges, AResendFindsTheRowsOfAnyRestorePoint) {
  const std::vector<std::string> values = {KeyRow(1, 5, 0), KeyRow(2, 5, 9), KeyRow(3, 10, 0)};
  for (int64_t at_us = kRestorePoint - 1; at_us < kRestorePoint + 2; ++at_us) {
    const std::vector<std::string> listed = Lost({"!access", "head"}, values, at_us);
    EXPECT_THAT(listed, testing::AllOf(testing::Not(IsEmpty()),
                                       testing::IsSubsetOf(Lost({"!access", "head"}, values, std::nullopt))));
  }
}

TEST(ControlChanges, ADeletionHasItsOwnTime) {
  using enum LedgerState;
  ControlHistory history(kRestorePoint);
  int64_t at_us = kRestorePoint;
  for (const LedgerState state : {kSuspended, kActive, kSuspended, kDeleted})
    history.Add({"!access", "status:1"}, ++at_us, EncodeLedgerStatus({.ledger = "shop", .state = state}));
  EXPECT_EQ(history.Take().back().at_us, at_us);
}

TEST(ControlChanges, WhatForbidsIsRepeatedAndWhatGrantsIsListed) {
  const std::string none = R"({"ledger":"shop","amounts":{},"periods":false})";
  const std::string rules = R"({"ledger":"shop","amounts":{},"periods":true})";
  EXPECT_THAT(Lost({"!access", "eyes:1"}, {"", rules}), ElementsAre("shop!/set_approval_rules/1"));
  EXPECT_THAT(Lost({"!access", "eyes:1"}, {rules, none}), ElementsAre("shop!/remove_approval_rules/2"));
  EXPECT_THAT(Lost({"!access", "eyes:1"}, {"", rules, none}), IsEmpty());

  const auto status = [](LedgerState state) {
    return EncodeLedgerStatus({.ledger = "shop", .state = state});
  };
  EXPECT_THAT(
      Lost({"!access", "status:1"}, {"", status(LedgerState::kSuspended), status(LedgerState::kActive)}),
      IsEmpty());
  EXPECT_THAT(Lost({"!access", "status:1"}, {status(LedgerState::kSuspended), status(LedgerState::kActive)}),
              ElementsAre("shop!/resume_ledger/2"));
  EXPECT_THAT(
      Lost({"!access", "status:1"}, {"", status(LedgerState::kSuspended), status(LedgerState::kDeleted)}),
      ElementsAre("shop!/suspend_ledger/1", "shop!/delete_ledger/1"));

  EXPECT_THAT(Lost({"!access", "status:1"}, {"", EncodeLedgerStatus({.ledger = "two", .copy_of = "shop"})}),
              ElementsAre("two!/link_copy/1"));

  const auto hook = [](Subscription::Status state) {
    return EncodeRow(Subscription{.ledger = "shop",
                                  .id = "h",
                                  .url = "https://a.example/",
                                  .types = 1,
                                  .status = state,
                                  .created_us = 1});
  };
  using enum Subscription::Status;
  EXPECT_THAT(Lost({"!access", "hook:1"}, {hook(kActive), hook(kEnded)}),
              ElementsAre("shop!/end_webhook/h/2"));
  EXPECT_THAT(Lost({"!access", "hook:1"}, {hook(kActive), hook(kPaused)}),
              ElementsAre("shop!/change_webhook/h/2"));
}

TEST(ControlChanges, ACopyKeepsOnlyWhatIsInForceInItsLedger) {
  ControlHistory history = ControlHistory::InForce("shop");
  const auto status = [](const char* ledger, LedgerState state) {
    return EncodeLedgerStatus({.ledger = ledger, .state = state});
  };
  history.Add({"!access", "status:1"}, 1, status("shop", LedgerState::kSuspended));
  history.Add({"!access", "status:2"}, 2, status("other", LedgerState::kSuspended));
  history.Add({"!access", "eyes:1"}, 3, R"({"ledger":"shop","amounts":{},"periods":true})");
  history.Add({"!access", "status:1"}, 4, status("shop", LedgerState::kActive));
  history.Add({"!novel", "a"}, 5, "{}");
  const std::vector<RecordedChange> kept = history.Take();
  ASSERT_EQ(kept.size(), 1);
  EXPECT_EQ(kept.front().kind, RecordedChange::Kind::kApprovalRules);
}

TEST(ControlChanges, ARowThatCannotBeReadIsListed) {
  EXPECT_THAT(Lost({"!access", "novel:1"}, {"", "{}"}), ElementsAre("!/unknown_row/!access/novel:1/1"));
  EXPECT_THAT(Lost({"!novel", "a"}, {"", "{}"}), ElementsAre("!/unknown_row/!novel/a/1"));
  EXPECT_THAT(Lost({"!access", "eyes:1"}, {"", R"({"ledger":"shop","novel":true})"}),
              ElementsAre("!/unknown_row/!access/eyes:1/1"));
}

TEST(IdList, TwoLedgersCanUseOneId) {
  const std::string table = "Later\n\nLedger;Transaction ID\na;x\nb;x\n;!/revoke_key/k/2\n";
  EXPECT_EQ(*ReadIdList(table, ""),
            (IdList{{{"a", "x"}, 4}, {{"b", "x"}, 5}, {{"", "!/revoke_key/k/2"}, 6}}));
  EXPECT_EQ(*ReadIdList(table, "b"), (IdList{{{"b", "x"}, 5}}));
  EXPECT_THAT(ReadIdList(table, "main").status().message(), HasSubstr("no row of ledger main"));
  EXPECT_THAT(ReadIdList("transaction_id\nx\n", "").status().message(), HasSubstr("line 2 has no ledger"));
}

}  // namespace
}  // namespace paxledger::backup
