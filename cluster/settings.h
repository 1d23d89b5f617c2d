#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "cluster/directory.h"

/// What the settings of a cluster mean to this release. No code that judges entries may know of it (tests/tidy.py).
namespace paxledger {

/// The fields of settings.proto.
enum class Setting : uint8_t {
  kRequestTimeoutMs = 1,
  kPaymentGatherUs = 2,
  kIntakeWaitMs = 3,
  kCallsHedge = 4,
  kLogRequests = 5,
  kScrubMibPerSecond = 6,
  kBackfillMibPerSecond = 7,
  kNodeRest = 8,
  kOverloadControl = 9,
  kOverloadQueueMs = 10,
  kOverloadRequestsMin = 11,
  kBackgroundPercent = 12,
  kQuotaPerSecond = 13,
  kQuotaBurst = 14,
  kArchiveKeepLocalS = 15,
  kArchiveScrubPeriodS = 16,
  kTimersPaused = 17,
  kShutdownLeaveNote = 18,
  kAccessClosed = 19,
};

inline constexpr std::string_view kAccessClosedName = "access.closed";

struct SettingSpec {
  Setting id;
  std::string name;
  std::string help;
  std::string unit;
  int64_t least = 0;
  int64_t most = 0;
  int64_t preset = 0;
  bool of_requests = false;

  /// A switch takes on, off, true and false too. nullopt: no number within its bounds.
  std::optional<int64_t> Read(std::string_view text) const;
};

std::span<const SettingSpec> SettingSpecs();
/// nullptr: this release does not know it.
const SettingSpec* FindSetting(std::string_view name);

/// The first `percent` of accounts in a release are those whose lot modulo 100 is less. Each release draws anew, and apart from placement.
uint64_t LotOf(uint64_t release, std::string_view ledger, std::string_view account);

/// The values that hold on one node. Of several the narrowest counts: that of a node, of a ledger, of a data centre, of all.
/// Threads: any; it never changes.
class Settings {
 public:
  /// The defaults.
  Settings() = default;
  /// `release`: the one under way; nullptr: none, or it is not to count.
  Settings(const std::vector<SettingValue>& values, const SettingChange* release, const NodeEntry& self);

  /// `ledger`: as clients call it. Without an account, a release to a share of them does not count.
  int64_t Of(Setting setting, std::string_view ledger = {}, std::string_view account = {}) const;
  /// Names of values that this release does not know, or that are out of its bounds: they count as not set.
  const std::vector<std::string>& ignored() const { return ignored_; }

 private:
  struct Value {
    Setting id;
    std::string ledger;
    int narrowness;
    int64_t number;
  };
  std::vector<Value> Select(const std::vector<SettingValue>& values, const NodeEntry& self);

  std::vector<std::string> ignored_;
  std::vector<Value> values_;    // narrowest first
  std::vector<Value> released_;  // in their place, for `percent_` of accounts
  uint64_t release_ = 0;
  uint8_t percent_ = 0;
};

/// What the threads of a node's API server know of the cluster without asking the strand.
struct FleetView {
  std::string books;           // which they are; a copy for a drill is other books
  uint64_t doors_version = 0;  // grows with each change of the directory, and with each restore
  NodeEntry self;
  Directory directory;
  Settings settings;
  // By access.closed and timers.paused, which also hold for a node that runs with the default settings.
  bool is_closed = false;
  bool timers_paused = false;
};

}  // namespace paxledger
