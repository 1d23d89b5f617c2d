#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "base/bytes.h"

/// The settings of a cluster as its directory keeps them: names and texts. What they mean is not known here (settings.h), since that differs
/// between releases, and replicas must come to the same.
/// Format:  docs/internals/formats.md#settings
namespace paxledger {

/// No setting, but changed like one: the program that a node was watched with and found good.
inline constexpr std::string_view kProgramOfNode = "node.program";
/// Becomes 1 for a node whose new program is worse.
inline constexpr std::string_view kRestOfNode = "node.rest";
inline constexpr std::string_view kTimersPausedName = "timers.paused";

/// A setting, and for whom it holds. What is empty does not limit that.
struct SettingKey {
  std::string name;
  std::string ledger{};
  std::string data_centre{};
  std::string node{};
  friend auto operator<=>(const SettingKey&, const SettingKey&) = default;
};

struct SettingValue {
  SettingKey key;
  std::string text;
  friend bool operator==(const SettingValue&, const SettingValue&) = default;
};

struct Authorship {
  int64_t at_us = 0;  // by the clock of the node that was asked
  std::string who{};  // the name of an API key
  std::string why{};
  friend bool operator==(const Authorship&, const Authorship&) = default;
};

/// The mean time of a payment in microseconds: in the group that gets something new, and in its two controls.
using GroupTimes = std::array<uint32_t, 3>;

/// Who gets a new value next: one of the first three is given.
struct ReleaseStep {
  uint8_t percent = 0;  // of accounts, those of earlier steps included
  std::string data_centre{};
  std::string node{};
  GroupTimes usual{};  // before the first step
  friend bool operator==(const ReleaseStep&, const ReleaseStep&) = default;
};

enum class ChangeState : uint8_t { kUnderWay = 1, kDone = 2, kTakenBack = 3 };

/// One with steps is a release; one without holds at once.
struct SettingChange {
  SettingKey key;
  std::string value{};  // empty: none of its own
  Authorship by{};
  std::vector<ReleaseStep> steps{};
  uint32_t step_s = 0;  // how long each is watched at least

  // What became of it.
  uint64_t version = 0;  // of the directory that it made
  std::string old_value{};
  ChangeState state = ChangeState::kUnderWay;
  uint8_t step = 0;  // how many are in force; 0: what is usual is being measured
  int64_t decided_at_us = 0;
  std::string verdict{};     // why it was taken back, or what it waits for
  uint64_t old_process = 0;  // of kProgramOfNode: the incarnation that ran before
  friend bool operator==(const SettingChange&, const SettingChange&) = default;
};

/// Takes a release back, or writes the old value of a change as a new one.
struct UndoChange {
  uint64_t version = 0;
  Authorship by{};
  friend bool operator==(const UndoChange&, const UndoChange&) = default;
};

/// It names release and step, so that two judges cannot decide twice.
struct ReleaseVerdict {
  enum class Kind : uint8_t { kGrow = 1, kTakeBack = 2, kWait = 3 };
  uint64_t version = 0;
  uint8_t step = 0;
  Kind kind = Kind::kWait;
  Authorship by{};
  std::vector<GroupTimes> usual{};  // after step 0: of each step
  uint64_t old_process = 0;
  friend bool operator==(const ReleaseVerdict&, const ReleaseVerdict&) = default;
};

/// How a drill ended; `by.why` sums it up.
struct DrillRecord {
  Authorship by;
  bool passed = false;
  friend bool operator==(const DrillRecord&, const DrillRecord&) = default;
};

struct SettingLog {
  std::vector<SettingValue> values;    // by key
  std::vector<SettingChange> changes;  // the latest, oldest first; one at most is under way
  friend bool operator==(const SettingLog&, const SettingLog&) = default;

  /// Empty: it has none of its own.
  std::string_view ValueOf(const SettingKey& key) const;
  /// nullptr: none is.
  const SettingChange* UnderWay() const;
};

enum class SettingOutcome : uint8_t {
  kChanged,
  kAsBefore,
  kAnotherUnderWay,
  kChangedSince,
  kUnknownChange,
  kFull
};

/// An empty text takes the value out.
void PutValue(const SettingKey& key, const std::string& text, std::vector<SettingValue>& values);

/// Functions of their arguments; only kChanged changes anything. `version`: of the directory after it.
SettingOutcome Apply(const SettingChange& request, uint64_t version, SettingLog& log);
SettingOutcome Apply(const UndoChange& undo, uint64_t version, SettingLog& log);
SettingOutcome Apply(const ReleaseVerdict& verdict, uint64_t version, SettingLog& log);

/// `Record`: SettingLog, SettingChange, UndoChange, ReleaseVerdict, DrillRecord. What breaks a bound fails the reader.
template <class Record>
void WriteRecord(const Record& record, ByteWriter& out);
template <class Record>
Record ReadRecord(ByteReader& in);

}  // namespace paxledger
