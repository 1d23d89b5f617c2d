#include "replication/net/peer_codec.h"

#include <algorithm>
#include <array>
#include <type_traits>
#include <utility>
#include <variant>

#include "base/bytes.h"
#include "base/check.h"
#include "base/limits.h"
#include "base/wire_message.h"
#include "replication/core/limits.h"
#include "replication/net/peer.pb.h"

namespace paxledger {
namespace {

// Wire tags of fields that are written by hand: (field << 3) | wire type.
constexpr uint8_t kVersionTag = (1 << 3) | 0;
constexpr uint8_t kWallTag = (2 << 3) | 1;
constexpr uint8_t kSentTag = (6 << 3) | 1;
constexpr uint8_t kEchoTag = (7 << 3) | 1;
constexpr uint8_t kHeldTag = (8 << 3) | 1;
constexpr uint8_t kWrittenTag = (9 << 3) | 0;
constexpr uint8_t kStandingTag = (10 << 3) | 0;
constexpr uint8_t kWithheldTag = (11 << 3) | 0;
constexpr uint8_t kUnconfirmedTag = (12 << 3) | 0;
constexpr uint8_t kStandbyTag = (13 << 3) | 0;
constexpr uint8_t kValueTag = (15 << 3) | 2;
constexpr uint32_t kMessagesField = 3;
constexpr uint32_t kHelloField = 4;
constexpr uint32_t kRejectField = 5;
constexpr size_t kFrameTailBytes = 2 + 4 * 9 + 11 + 2 + 2 * 11 + 2;
constexpr size_t kReasonBytesMax = 1024;       // of a refusal, for the log
constexpr size_t kPartsMax = size_t{1} << 19;  // of a frame
// A scratch object that once held more messages than this is thrown away.
constexpr size_t kScratchMessagesMax = 4096;

constexpr uint8_t NestedTag(uint32_t field) { return static_cast<uint8_t>((field << 3) | 2); }

size_t VarintBytes(uint64_t v) {
  size_t n = 1;
  for (; v >= 0x80; v >>= 7) ++n;
  return n;
}

SharedBytes TakeShared(std::string* from) { return std::make_shared<const std::string>(std::move(*from)); }

using wire_message::FromWire;
using wire_message::ReadAll;
using wire_message::ToWire;

std::string ToWire(const Digest& digest) {
  return digest.none() ? std::string() : std::string(digest.view());
}
bool FromWire(const std::string& from, Digest* to) {
  *to = from.empty() ? Digest() : Digest::FromRaw(from);
  return from.empty() || from.size() == to->bytes.size();
}
template <class Enum>
  requires(std::is_enum_v<Enum> && std::is_unsigned_v<std::underlying_type_t<Enum>>)
bool FromWire(uint32_t from, Enum* to) {
  *to = static_cast<Enum>(from);
  return static_cast<uint32_t>(*to) == from;
}

/// Sorted, each once, none of them nobody.
bool AreMembers(const std::vector<ReplicaId>& members) {
  const auto unsorted = [](ReplicaId a, ReplicaId b) { return !(a < b); };
  return (members.empty() || members.front() != ReplicaId{}) &&
         std::adjacent_find(members.begin(), members.end(), unsorted) == members.end();
}

/// A message has a head, and behind it the long byte strings that belong to it: `values` notes them where it is written, and they are taken
/// out of it where it is read.
template <bool kWrites>
struct Messages {
  template <class Message>
  using Wire = wire_message::Wire<kWrites, Message>;
  template <class Value>
  using Of = wire_message::Of<kWrites, Value>;

  std::conditional_t<kWrites, std::vector<std::string_view>, google::protobuf::RepeatedPtrField<std::string>>&
      values;

  size_t count() const { return static_cast<size_t>(values.size()); }
  bool ValueIfAny(Of<SharedBytes>& value) {
    if constexpr (kWrites) {
      if (value != nullptr) values.push_back(*value);
      return true;
    } else {
      if (count() == 1) value = TakeShared(&values[0]);
      return count() <= 1;
    }
  }
  bool Value(Of<SharedBytes>& value) {
    if constexpr (kWrites) Check(value != nullptr, "a message has the bytes that it is about");
    return ValueIfAny(value) && count() > 0;
  }

  bool Both(Wire<wire::Paxos>& w, Of<PaxosMessage>& m) {
    return FIELD(shard, m.shard) && FIELD(index, m.index) && FIELD(mine_promised, m.mine.promised.packed) &&
           FIELD(mine_accepted, m.mine.accepted.packed) && FIELD(mine_digest, m.mine.digest) &&
           FIELD(yours_promised, m.yours.promised.packed) && FIELD(yours_accepted, m.yours.accepted.packed) &&
           FIELD(yours_digest, m.yours.digest) && FIELD(proposed, m.proposed.packed) &&
           FIELD(proposed_digest, m.proposed_digest) && FIELD(ask, m.ask) && FIELD(chosen, m.chosen) &&
           FIELD(chosen_digest, m.chosen_digest) && FIELD(partial, m.partial) && FIELD(by_all, m.by_all) &&
           FIELD(votes_to_owner, m.votes_to_owner) && ValueIfAny(m.value);
  }
  bool Both(Wire<wire::FetchRequest>& w, Of<FetchRequest>& m) {
    return FIELD(shard, m.shard) && FIELD(from, m.from) && FIELD(to, m.to);
  }
  bool Both(Wire<wire::FetchAnswer>& w, Of<FetchAnswer>& m) {
    const bool read = FIELD(shard, m.shard) && FIELD(from, m.from) && FIELD(lacks, m.lacks);
    if constexpr (kWrites) {
      for (const ChosenValue& entry : m.entries) {
        w.add_indexes(entry.index.value);
        Value(entry.value);
      }
    } else {
      if (w.indexes_size() != values.size()) return false;
      m.entries.reserve(count());
      for (int i = 0; i < values.size(); ++i)
        m.entries.push_back({LogIndex{w.indexes(i)}, TakeShared(&values[i])});
    }
    return read;
  }
  bool Both(Wire<wire::BarrierRequest>& w, Of<BarrierRequest>& m) {
    return FIELD(shard, m.shard) && FIELD(round, m.round);
  }
  bool Both(Wire<wire::BarrierAnswer>& w, Of<BarrierAnswer>& m) {
    return FIELD(shard, m.shard) && FIELD(round, m.round) && FIELD(highest, m.highest) &&
           FIELD(chosen, m.chosen);
  }
  bool Both(Wire<wire::ForwardedCommands>& w, Of<ForwardedCommands>& m) {
    if constexpr (kWrites) {
      for (const SharedBytes& command : m.commands) Value(command);
    } else {
      m.commands.reserve(count());
      for (std::string& command : values) m.commands.push_back(TakeShared(&command));
    }
    uint32_t bulk = m.urgency == Urgency::kBulk ? 1 : 0;
    Urgency urgency = bulk != 0 ? Urgency::kNow : m.urgency;
    const bool sound = FIELD(shard, m.shard) && FIELD(hops, m.hops) && FIELD(urgency, urgency) &&
                       FIELD(chosen, m.chosen) && FIELD(bulk, bulk) && urgency <= Urgency::kLazy && bulk <= 1;
    if constexpr (!kWrites) m.urgency = bulk != 0 ? Urgency::kBulk : urgency;
    return sound;
  }
  bool Both(Wire<wire::Notice>& w, Of<ShardNotice>& m) {
    return FIELD(shard, m.shard) && FIELD(since, m.members.since) &&
           LIST(members, m.members.members, limits::kReplicasMax) && FIELD(durable, m.durable) &&
           FIELD(whole, m.whole) && FIELD(owner, m.owner.replica) &&
           FIELD(owner_incarnation, m.owner.incarnation) && FIELD(quorum_distance_us, m.quorum_distance_us) &&
           FIELD(pruned, m.pruned) && !m.members.members.empty() && AreMembers(m.members.members);
  }
  bool Both(Wire<wire::Notices>& w, Of<Notices>& m) {
    return MESSAGES(shards, m.shards, kPartsMax) && FIELD(has_condition, m.has_condition) &&
           LIST(unreached, m.condition.unreached, limits::kNodesMax) &&
           FIELD(stalled_percent, m.condition.stalled_percent);
  }
  bool Both(Wire<wire::DiskNotice>& w, Of<DiskNotice>& m) {
    return FIELD(full, m.full) && FIELD(in_doubt, m.in_doubt);
  }
  bool Both(Wire<wire::StartQuestion>& w, Of<StartQuestion>& m) {
    return FIELD(process, m.process) && FIELD(round, m.round) && FIELD(tell, m.tell) &&
           FIELD(last_process, m.last.process) && FIELD(last_number, m.last.number);
  }
  bool Both(Wire<wire::StopNote>& w, Of<StopNote>& m) {
    return FIELD(process, m.last.process) && FIELD(number, m.last.number) && FIELD(taken, m.taken);
  }
  bool Both(Wire<wire::StartRecord>& w, Of<StartRecord>& m) {
    return FIELD(shard, m.shard) && FIELD(highest, m.highest);
  }
  bool Both(Wire<wire::StartAnswer>& w, Of<StartAnswer>& m) {
    return FIELD(process, m.process) && FIELD(round, m.round) && FIELD(tell, m.tell) &&
           MESSAGES(records, m.records, limits::kShardsMax) && FIELD(noted, m.noted) &&
           FIELD(heard_process, m.heard.process) && FIELD(heard_number, m.heard.number);
  }
  bool Both(Wire<wire::RowsRequest>& w, Of<RowsRequest>& m) {
    return FIELD(shard, m.shard) && FIELD(session, m.session) && FIELD(kind, m.kind) && FIELD(from, m.from) &&
           FIELD(to, m.to) && FIELD(part, m.part) && FIELD(parts_end, m.parts_end) &&
           FIELD(position, m.position) && FIELD(again, m.again) &&
           (m.kind == RowsKind::kState || m.kind == RowsKind::kLog);
  }
  bool Both(Wire<wire::RowsHead>& w, Of<RowsHead>& m) {
    return FIELD(shard, m.shard) && FIELD(session, m.session) && FIELD(refusal, m.refusal) &&
           FIELD(index, m.index) && FIELD(since, m.members.since) &&
           LIST(members, m.members.members, limits::kReplicasMax) && FIELD(journal, m.journal) &&
           ValueIfAny(m.value) && m.refusal <= RowsRefusal::kGone && AreMembers(m.members.members);
  }
  bool Both(Wire<wire::RowsPart>& w, Of<RowsPart>& m) {
    return FIELD(shard, m.shard) && FIELD(session, m.session) && FIELD(part, m.part) &&
           FIELD(table, m.table) && FIELD(next, m.next) && FIELD(checksum, m.checksum) && Value(m.rows);
  }
  bool Both(Wire<wire::App>& w, Of<AppMessage>& m) {
    if constexpr (kWrites) {
      values.push_back(m.bytes);
    } else {
      if (count() != 1) return false;
      m.bytes = std::move(values[0]);
    }
    return FIELD(machine, m.machine);
  }

  bool Both(Wire<wire::Message>& w, Of<PeerMessage>& body) {
    int kinds = 0;
    KIND(paxos, PaxosMessage)
    KIND(fetch_request, FetchRequest)
    KIND(fetch_answer, FetchAnswer)
    KIND(barrier_request, BarrierRequest)
    KIND(barrier_answer, BarrierAnswer)
    KIND(forwarded_commands, ForwardedCommands)
    KIND(notices, Notices)
    KIND(disk, DiskNotice)
    KIND(rows_request, RowsRequest)
    KIND(rows_head, RowsHead)
    KIND(rows_part, RowsPart)
    KIND(app, AppMessage)
    KIND(start_question, StartQuestion)
    KIND(start_answer, StartAnswer)
    KIND(stop_note, StopNote)
    return kWrites || kinds == 1;
  }

  static bool Both(Wire<wire::Hello>& w, Of<PeerHello>& m) {
    return FIELD(protocol, m.protocol) && FIELD(cluster_id, m.cluster_id) && FIELD(from, m.from) &&
           FIELD(to, m.to) && FIELD(incarnation, m.lineage.incarnation) &&
           LIST(before, m.lineage.before, Lineage::kBeforeMax) && FIELD(process, m.process) &&
           FIELD(name, m.name) && FIELD(asks, m.lineage.asks) && Both(w, m.lineage.levels);
  }
  static bool Both(Wire<wire::Hello>& w, Of<Levels>& m) {
    if constexpr (kWrites) {
      if (m.max == 1) return true;  // as a release writes it that knows no other
      w.set_level_min(m.min);
      w.set_level_max(m.max);
    } else {
      m.min = std::max(w.level_min(), uint32_t{1});
      m.max = std::max(w.level_max(), m.min);
    }
    return true;
  }
};

bool ReadReject(const wire::Reject& from, PeerReject* to) {
  if (from.code() < wire::REJECT_PROTOCOL || from.code() > wire::REJECT_SET_BACK) return false;
  to->code = static_cast<RejectCode>(from.code());
  to->reason = from.reason().substr(0, kReasonBytesMax);
  return true;
}

/// What Protobuf makes of the repeated fields of a frame takes far more memory than their bytes: of an empty message two hundred times as
/// much. So they are counted first; no node sends nearly as many.
class Parts {
 public:
  static bool AreFew(std::string_view frame) {
    if (frame.size() <= kShortFrameBytes) return true;
    Parts parts;
    return parts.Count(frame, kMessagesField, &Parts::CountMessage);
  }

 private:
  static constexpr size_t kShortFrameBytes = size_t{256} << 10;
  static constexpr uint32_t kNoticesField = 8;
  static constexpr uint32_t kNoticeField = 1;
  static constexpr uint32_t kValuesField = 15;

  bool CountMessage(std::string_view message) {
    return Count(message, kValuesField, nullptr) && Count(message, kNoticesField, &Parts::CountNotices);
  }
  bool CountNotices(std::string_view notices) { return Count(notices, kNoticeField, nullptr); }
  /// Those of `field` in `bytes`, and what `inside` counts in each. False: too many, or not of a Protobuf type.
  bool Count(std::string_view bytes, uint32_t field, bool (Parts::*inside)(std::string_view)) {
    ByteReader in(bytes);
    while (in.ok() && in.remaining() > 0) {
      uint64_t tag = in.Varint();
      std::string_view value;
      switch (tag & 7) {
        case 0:
          in.Varint();
          break;
        case 1:
          in.Raw(8);
          break;
        case 2:
          value = in.Bytes();
          break;
        case 5:
          in.Raw(4);
          break;
        default:
          return false;
      }
      if (tag != NestedTag(field)) continue;
      if (++count_ > kPartsMax || (inside != nullptr && !(this->*inside)(value))) return false;
    }
    return in.ok();
  }

  size_t count_ = 0;
};

absl::Status Malformed(const char* what) {
  return absl::InvalidArgumentError(std::string("malformed frame: ") + what);
}

}  // namespace

struct FrameWriter::Scratch {
  wire::Message head;
  std::vector<std::string_view> values;
};

FrameWriter::FrameWriter() : scratch_(std::make_unique<Scratch>()) {}
FrameWriter::~FrameWriter() = default;

void FrameWriter::Begin() {
  if (building_) return;
  building_ = true;
  frame_at_ = buffer_.size();
  buffer_.append(kFrameHeadBytes, '\0');
}

bool FrameWriter::Add(const PeerMessage& message) {
  wire::Message& head = scratch_->head;
  std::vector<std::string_view>& values = scratch_->values;
  head.Clear();
  values.clear();
  Messages<true>{values}.Both(head, message);
  size_t head_bytes = head.ByteSizeLong();
  size_t bytes = head_bytes;
  for (std::string_view value : values) bytes += 1 + VarintBytes(value.size()) + value.size();
  size_t overhead = 1 + VarintBytes(bytes) + kFrameTailBytes;
  if (building_bytes() + bytes + overhead > limits::kFrameBytesMax) return false;
  Begin();
  // At once: to grow while it is filled would move a long value several times.
  const size_t needed = buffer_.size() + bytes + overhead;
  if (needed > buffer_.capacity()) buffer_.reserve(std::max(needed, 2 * buffer_.capacity()));
  ByteWriter out(&buffer_);
  out.U8(NestedTag(kMessagesField));
  out.Varint(bytes);
  size_t at = buffer_.size();
  buffer_.resize(at + head_bytes);
  head.SerializeWithCachedSizesToArray(reinterpret_cast<uint8_t*>(buffer_.data() + at));
  for (std::string_view value : values) {
    out.U8(kValueTag);
    out.Bytes(value);
  }
  return true;
}

void FrameWriter::AddNested(uint32_t field, std::string_view bytes) {
  Begin();
  ByteWriter out(&buffer_);
  out.U8(NestedTag(field));
  out.Bytes(bytes);
}

void FrameWriter::AddHello(const PeerHello& hello) {
  wire::Hello to;
  Messages<true>::Both(to, hello);
  AddNested(kHelloField, to.SerializeAsString());
}

void FrameWriter::AddReject(const PeerReject& reject) {
  wire::Reject to;
  to.set_code(static_cast<wire::RejectCode>(reject.code));
  to.set_reason(reject.reason);
  AddNested(kRejectField, to.SerializeAsString());
}

void FrameWriter::EndFrame(const FrameTimes& times) {
  Begin();
  ByteWriter out(&buffer_);
  out.U8(kVersionTag);
  out.U8(static_cast<uint8_t>(kPeerProtocol));
  out.U8(kWallTag);
  out.I64(times.wall_us);
  out.U8(kSentTag);
  out.I64(times.sent_us);
  out.U8(kEchoTag);
  out.I64(times.echo_us);
  out.U8(kHeldTag);
  out.I64(times.held_us);
  if (times.written != 0) {
    out.U8(kWrittenTag);
    out.Varint(times.written);
  }
  if (times.standing != ClockStanding::kUnguarded) {
    out.U8(kStandingTag);
    out.U8(static_cast<uint8_t>(times.standing));
  }
  if (times.withheld_us != 0) {
    out.U8(kWithheldTag);
    out.Varint(static_cast<uint64_t>(times.withheld_us));
  }
  if (times.unconfirmed_us != 0) {
    out.U8(kUnconfirmedTag);
    out.Varint(static_cast<uint64_t>(times.unconfirmed_us));
  }
  if (times.is_standby) {
    out.U8(kStandbyTag);
    out.U8(1);
  }
  std::string length;
  ByteWriter(&length).U32(static_cast<uint32_t>(buffer_.size() - frame_at_ - kFrameHeadBytes));
  buffer_.replace(frame_at_, kFrameHeadBytes, length);
  building_ = false;
}

void FrameWriter::Exchange(std::string* buffer) {
  Check(!building_, "a frame is sent when it is whole");
  buffer->clear();
  buffer_.swap(*buffer);
}

uint32_t FrameLength(std::string_view head) { return ByteReader(head).U32(); }

struct FrameReader::Scratch {
  wire::PeerFrame frame;
};

FrameReader::FrameReader() : scratch_(std::make_unique<Scratch>()) {}
FrameReader::~FrameReader() = default;

absl::Status FrameReader::Decode(std::string_view body, PeerFrame* frame) {
  if (body.size() > limits::kFrameBytesMax) return Malformed("too long");
  if (!Parts::AreFew(body)) return Malformed("of too many parts");
  wire::PeerFrame& from = scratch_->frame;
  if (!from.ParseFromArray(body.data(), static_cast<int>(body.size())))
    return Malformed("not of its Protobuf type");
  if (from.version() != kPeerProtocol) return Malformed("of an unknown version");
  frame->times = {from.sent_wall_us(), from.sent_us(), from.echo_us(), from.held_us(), from.written()};
  // A standing that a later release adds confirms nothing here.
  const bool known = from.clock_standing() <= static_cast<uint32_t>(ClockStanding::kConfirmed);
  frame->times.standing =
      known ? static_cast<ClockStanding>(from.clock_standing()) : ClockStanding::kStarting;
  frame->times.withheld_us = static_cast<int64_t>(from.withheld_us());
  frame->times.unconfirmed_us = static_cast<int64_t>(from.unconfirmed_us());
  frame->times.is_standby = from.standby();
  frame->messages.clear();
  frame->hello.reset();
  frame->reject.reset();
  frame->messages.reserve(static_cast<size_t>(from.messages_size()));
  for (wire::Message& message : *from.mutable_messages()) {
    if (!Messages<false>{*message.mutable_values()}.Both(message, frame->messages.emplace_back()))
      return Malformed("a message breaks its format");
  }
  if (from.has_hello() && !Messages<false>::Both(from.hello(), frame->hello.emplace()))
    return Malformed("hello");
  if (from.has_reject() && !ReadReject(from.reject(), &frame->reject.emplace())) return Malformed("reject");
  if (static_cast<size_t>(from.messages_size()) > kScratchMessagesMax) scratch_ = std::make_unique<Scratch>();
  return absl::OkStatus();
}

}  // namespace paxledger
