#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "cluster/directory.h"
#include "cluster/payment_counts.h"

namespace paxledger {

/// Judges one step of a release: the group that has the new value beside two controls, each held against what was usual for it before, so
/// that hot accounts and longer ways do not count. Step 0 finds what is usual. Pure.
/// Source:  ADR 0025
class ReleaseJudge {
 public:
  static constexpr size_t kWindows = 24;         // of a step
  static constexpr size_t kWindowsWorse = 20;    // of them, to be taken back
  static constexpr uint64_t kPaymentsMin = 200;  // in each group of a window, which grows until it has them
  static constexpr uint64_t kPaymentsFew = 3;  // in the new group of a thin window, which can only take back
  static constexpr uint32_t kRoundsOfPatience = 60;  // without a window: then it says what it waits for

  explicit ReleaseJudge(SettingChange release);

  /// What the nodes counted in one round; who is missing did not answer. The caller signs the verdict. nullopt: none yet.
  std::optional<ReleaseVerdict> Hear(const Directory& directory,
                                     const std::map<ReplicaId, PaymentCounts>& round);

 private:
  /// Of the new group and its two controls.
  struct Windows {
    std::array<PaymentCounts::Sum, 3> open{};
    std::vector<GroupTimes> closed{};  // the last kWindows

    bool CanClose(uint64_t payments_of_new_group) const;
    void Close();
  };
  /// Of one step.
  struct Comparison {
    ReleaseStep step;
    Windows full{};
    Windows thin{};  // clients leave a data centre that is slow, so its full windows may never close
    std::array<std::set<uint64_t>, 3> unlucky{};  // of the full window that is open
  };
  struct Seen {
    uint64_t process = 0;
    uint64_t divergences = 0;
    uint32_t restarts = 0;
  };

  // Each says why the release is to be taken back; empty: no reason.
  std::string Breakage(const NodeEntry& node, const PaymentCounts& counts);
  std::string Absence(const Directory& directory, const std::map<ReplicaId, PaymentCounts>& round);
  static std::string Errors(const Comparison& comparison);
  static std::string Slowness(const ReleaseStep& step, const std::vector<GroupTimes>& windows,
                              double times_min);

  static void Add(const Directory& directory, const NodeEntry& node, const PaymentCounts& counts,
                  Comparison& to);
  /// Why the round does not count; empty: it does.
  std::string Disturbance(const Directory& directory, const std::map<ReplicaId, PaymentCounts>& round) const;
  bool CloseWindow();
  std::optional<ReleaseVerdict> Wait(std::string why);
  ReleaseVerdict Grow(const Directory& directory);
  ReleaseVerdict Verdict(ReleaseVerdict::Kind kind, std::string why) const;

  SettingChange release_;
  std::vector<Comparison> comparisons_;  // of the step in force; in step 0 of all
  std::map<ReplicaId, Seen> seen_;
  uint32_t rounds_in_vain_ = 0;
  uint64_t rounds_absent_ = 0;  // in a row, of all nodes of the new group
};

/// "10% of accounts", "dc2".
std::string DescribeGroup(const ReleaseStep& step);

}  // namespace paxledger
