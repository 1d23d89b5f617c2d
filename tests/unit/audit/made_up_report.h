#pragma once

#include <cstdint>
#include <string>

#include "absl/strings/str_cat.h"
#include "audit/report/report.h"

namespace paxledger::audit {

/// The report of an audit that never was: a million transfers of three currencies over eighteen months, and something wrong.
inline AuditReport MadeUpReport() {
  constexpr int64_t kHourUs = 3'600'000'000;
  constexpr int64_t kBegin = 1'735'689'600'000'000;  // 2025-01-01
  constexpr int64_t kHours = 18 * 30 * 24;
  const std::string assets[] = {"EUR/2", "JPY/0", "USD/2"};
  AuditReport report;
  report.cluster_id = "payments-eu";
  report.data_centre = "dc1";
  report.made_at_us = kBegin + kHours * kHourUs;
  report.seconds = 41.5;
  report.ordered_by = "auditor";
  report.verdict = Verdict::kFail;
  report.findings_total = 3;
  report.findings = {{Check::kTotalsEqualFold,
                      ShardId{3},
                      LogIndex{81'244},
                      {"main/merchant-0042"},
                      "credits 1204500",
                      "credits 1205500",
                      "dc1",
                      "The totals of an account are not what its journal adds up to"},
                     {Check::kReplicasAgree,
                      ShardId{3},
                      LogIndex{81'240},
                      {"main/merchant-0042"},
                      "debits 0, credits 1204500",
                      "debits 0, credits 1205500",
                      "dc1",
                      "Since entry 81240 the state in dc1 is not that of the others"}};
  report.not_checked = {"shard 7 behind index 90112: <the journal> ends there & nobody has more"};
  for (uint32_t shard = 0; shard < 12; ++shard) {
    report.shards.push_back({ShardId{shard}, LogIndex{1}, LogIndex{90'000 + shard * 37},
                             report.made_at_us - 40'000, Sha256(absl::StrCat(shard)), 83'000 + shard * 61,
                             4'100 + shard});
    for (const char* centre : {"dc1", "dc2", "dc3"}) {
      const bool bad = shard == 3 && std::string(centre) == "dc1";
      const int64_t lag_us = std::string(centre) == "dc3" ? 38'000 : 900;
      report.replicas.push_back(
          {centre, ShardId{shard}, LogIndex{90'000 + shard * 37}, LogIndex{90'000}, !bad, lag_us});
    }
  }
  report.trusted_disks = {{"dc2-<b>", 81'004, 1'735'689'600'000'000}};
  uint64_t amount = 17;
  for (int64_t hour = 0; hour < kHours; ++hour) {
    for (size_t i = 0; i < 3; ++i) {
      const int64_t of_day = hour % 24;
      const uint64_t transfers =
          static_cast<uint64_t>(5 + (of_day > 7 && of_day < 21 ? 38 : 0) + hour / 400) / (i + 1);
      amount = amount * 6'364'136'223'846'793'005 + 1;
      report.flows.push_back(
          {assets[i], kBegin + hour * kHourUs, transfers, transfers * (2'000 + (amount >> 50))});
    }
  }
  for (const std::string& asset : assets) {
    report.assets.push_back({"main", asset, 16'400, 918'273'645'546, 918'273'645'546, 12'400'000});
    report.assets.push_back({"loyalty", asset, 1'200, 5'512'000, 5'512'000, 0});
    report.holds.push_back({asset, "under an hour", 420, 8'100'000});
    report.holds.push_back({asset, "under a day", 133, 3'300'000});
    report.holds.push_back({asset, "older", 9, 1'000'000});
    for (int i = 0; i < 5; ++i) {
      report.largest.push_back({"main", absl::StrCat("settle-2026-0", i + 1), absl::StrCat("bank-", i),
                                "clearing-house", asset, static_cast<Uint128>(950'000'000 - i * 31'000'000),
                                kBegin + kHourUs * 900 * i, "Settlement <b>"});
    }
  }
  for (int i = 0; i < 3; ++i)
    report.in_flight.push_back(
        {"main", absl::StrCat("pay-", 881'020 + i), {ShardId{2}, ShardId{9}}, 4'000 + i * 1'700});
  return report;
}

}  // namespace paxledger::audit
