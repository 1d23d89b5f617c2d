#include "replication/net/message_rules.h"

#include <algorithm>
#include <string_view>
#include <variant>

#include "absl/strings/str_cat.h"
#include "base/bytes.h"
#include "base/limits.h"
#include "replication/core/envelope.h"
#include "replication/core/limits.h"

namespace paxledger {
namespace {

// A million entries a second take 2,000 years to get there.
constexpr uint64_t kIndexMax = uint64_t{1} << 56;
// A ballot is raised by one when it is lost: as many would take as long.
constexpr uint64_t kRoundMax = uint64_t{1} << 40;
constexpr int64_t kWallMaxUs = 253'402'300'799'000'000;  // the end of the year 9999
constexpr int64_t kMonotonicMaxUs = int64_t{1} << 60;
constexpr uint32_t kHopsMax = 127;
constexpr uint64_t kPartsMax = uint64_t{1} << 56;

constexpr char kFarOff[] = "a journal index that is out of range";

bool Reachable(LogIndex index) { return index.value <= kIndexMax; }

/// None, or of somebody, in a round that leaves higher ones.
bool IsBallot(Ballot ballot) {
  if (ballot.none()) return true;
  return ballot.packed >> 16 > 0 && ballot.replica() != ReplicaId{} && ballot.round() <= kRoundMax;
}

bool IsRecord(const Record& record) {
  return IsBallot(record.promised) && IsBallot(record.accepted) && record.accepted <= record.promised &&
         record.accepted.none() == record.digest.none();
}

/// Exactly one: they are put into an entry as they are, and an entry that cannot be read would be chosen for ever.
bool IsCommand(std::string_view bytes) {
  if (bytes.size() > limits::kEntryBytesMax) return false;
  if (!SplitAttachment(bytes).attachment.empty()) return true;
  ByteReader in(bytes);
  in.U8();
  in.Bytes();
  return in.AtEnd();
}

struct Rules {
  absl::string_view operator()(const PaxosMessage& m) const {
    if (!Reachable(m.index) || !Reachable(m.chosen)) return kFarOff;
    if (!IsRecord(m.mine) || !IsRecord(m.yours)) return "an invalid consensus record";
    if (!IsBallot(m.proposed) || m.proposed.none() != m.proposed_digest.none()) {
      return "a proposal without a ballot or a value";
    }
    if (m.chosen > LogIndex{} && m.chosen_digest.none()) return "a chosen entry without a digest";
    if (m.value != nullptr && !DecodeEnvelope(*m.value).ok())
      return "a value that is not a valid journal entry";
    return "";
  }
  absl::string_view operator()(const FetchRequest& m) const {
    return Reachable(m.from) && Reachable(m.to) ? "" : kFarOff;
  }
  absl::string_view operator()(const FetchAnswer& m) const {
    if (!Reachable(m.from) || m.entries.size() > limits::kFetchEntriesMax) return kFarOff;
    LogIndex next = m.from;
    for (const ChosenValue& entry : m.entries) {
      if (entry.index != next) return "entries that are not consecutive";
      if (entry.value == nullptr || !DecodeEnvelope(*entry.value).ok())
        return "a value that is not a valid journal entry";
      next = Next(next);
    }
    return "";
  }
  absl::string_view operator()(const BarrierRequest&) const { return ""; }
  absl::string_view operator()(const BarrierAnswer& m) const {
    return Reachable(m.highest) && Reachable(m.chosen) ? "" : kFarOff;
  }
  absl::string_view operator()(const ForwardedCommands& m) const {
    if (!Reachable(m.chosen)) return kFarOff;
    if (m.hops > kHopsMax) return "commands that were forwarded too many times";
    bool sound = std::all_of(m.commands.begin(), m.commands.end(), [](const SharedBytes& command) {
      return command != nullptr && IsCommand(*command);
    });
    return sound ? "" : "an invalid command";
  }
  absl::string_view operator()(const Notices& m) const {
    if (m.shards.size() > limits::kShardsMax) return "too many shards";
    if (m.condition.stalled_percent > 100) return "a percentage above 100";
    bool sound = std::all_of(m.shards.begin(), m.shards.end(), [](const ShardNotice& notice) {
      return Reachable(notice.members.since) && Reachable(notice.durable) && Reachable(notice.whole) &&
             Reachable(notice.pruned);
    });
    return sound ? "" : kFarOff;
  }
  absl::string_view operator()(const DiskNotice&) const { return ""; }
  absl::string_view operator()(const RowsRequest& m) const {
    if (!Reachable(m.from) || !Reachable(m.to)) return kFarOff;
    if (m.part > kPartsMax || m.parts_end > kPartsMax) return "a part number that is out of range";
    // There is no entry 0, and what comes before it is everything.
    bool begins = m.kind == RowsKind::kLog && m.part == 0;
    return begins && (m.from == LogIndex{} || m.to < m.from) ? "an invalid range of journal entries" : "";
  }
  absl::string_view operator()(const RowsHead& m) const {
    return Reachable(m.index) && m.members.since <= m.index ? "" : kFarOff;
  }
  absl::string_view operator()(const RowsPart& m) const {
    return m.part <= kPartsMax ? "" : "a part number that is out of range";
  }
  absl::string_view operator()(const AppMessage&) const { return ""; }  // its own layer knows
  absl::string_view operator()(const StartQuestion&) const { return ""; }
  absl::string_view operator()(const StopNote&) const { return ""; }
  absl::string_view operator()(const StartAnswer& m) const {
    const bool sound = std::all_of(m.records.begin(), m.records.end(),
                                   [](const StartRecord& record) { return Reachable(record.highest); });
    return sound ? "" : kFarOff;
  }
};

bool IsTime(int64_t us, int64_t most_us) { return us >= 0 && us <= most_us; }

}  // namespace

absl::Status CheckPeerMessage(const PeerMessage& message) {
  absl::string_view wrong = std::visit(Rules{}, message);
  return wrong.empty() ? absl::OkStatus()
                       : absl::InvalidArgumentError(absl::StrCat("a message contains ", wrong));
}

absl::Status CheckPeerFrame(const PeerFrame& frame) {
  const FrameTimes& times = frame.times;
  bool sound = IsTime(times.wall_us, kWallMaxUs) && IsTime(times.sent_us, kMonotonicMaxUs) &&
               IsTime(times.echo_us, kMonotonicMaxUs) && IsTime(times.held_us, kMonotonicMaxUs) &&
               IsTime(times.withheld_us, kWallMaxUs) && IsTime(times.unconfirmed_us, kWallMaxUs);
  if (!sound) return absl::InvalidArgumentError("a frame contains a timestamp that is out of range");
  for (const PeerMessage& message : frame.messages) {
    if (absl::Status checked = CheckPeerMessage(message); !checked.ok()) return checked;
  }
  return absl::OkStatus();
}

}  // namespace paxledger
