// The bytes of setting_log.h. Each record names its fields once, for the writer and the reader.
#include <algorithm>
#include <concepts>
#include <functional>
#include <type_traits>

#include "cluster/limits.h"
#include "cluster/setting_log.h"

namespace paxledger {
namespace {

template <class Given, class Record>
concept Is = std::same_as<std::remove_const_t<Given>, Record>;

void Fields(auto& io, Is<SettingKey> auto& key) { io.All(key.name, key.ledger, key.data_centre, key.node); }
void Fields(auto& io, Is<SettingValue> auto& value) {
  io.All(value.key, value.text);
  io.Require(!value.text.empty());
}
void Fields(auto& io, Is<Authorship> auto& by) { io.All(by.at_us, by.who, by.why); }
void Fields(auto& io, Is<GroupTimes> auto& times) { io.All(times[0], times[1], times[2]); }
void Fields(auto& io, Is<ReleaseStep> auto& step) {
  io.All(step.percent, step.data_centre, step.node, step.usual);
  io.Require(step.percent < 100);
}
void Fields(auto& io, Is<SettingChange> auto& change) {
  io.All(change.key, change.value, change.by);
  io.List(change.steps, limits::kReleaseStepsMax);
  io.All(change.step_s, change.version, change.old_value, change.state, change.step, change.decided_at_us,
         change.verdict, change.old_process);
  io.Require(change.state >= ChangeState::kUnderWay && change.state <= ChangeState::kTakenBack &&
             change.step <= change.steps.size() && (change.steps.empty() || change.step_s > 0));
}
void Fields(auto& io, Is<UndoChange> auto& undo) { io.All(undo.version, undo.by); }
void Fields(auto& io, Is<ReleaseVerdict> auto& verdict) {
  io.All(verdict.version, verdict.step, verdict.kind, verdict.by, verdict.old_process);
  io.List(verdict.usual, limits::kReleaseStepsMax);
  io.Require(verdict.kind >= ReleaseVerdict::Kind::kGrow && verdict.kind <= ReleaseVerdict::Kind::kWait);
}
void Fields(auto& io, Is<DrillRecord> auto& drill) { io.All(drill.by, drill.passed); }
void Fields(auto& io, Is<SettingLog> auto& log) {
  io.List(log.values, limits::kSettingValuesMax);
  io.List(log.changes, limits::kSettingChangesKept);
  io.Require(std::ranges::adjacent_find(log.values, std::greater_equal(), &SettingValue::key) ==
             log.values.end());
  io.Require(std::ranges::count(log.changes, ChangeState::kUnderWay, &SettingChange::state) <= 1);
  io.Require(log.UnderWay() == nullptr || !log.UnderWay()->steps.empty());
}

struct Writer {
  ByteWriter& out;

  void All(const auto&... fields) { (One(fields), ...); }
  void List(const auto& items, size_t /*most*/) {
    out.Varint(items.size());
    for (const auto& item : items) One(item);
  }
  void Require(bool /*holds*/) {}
  template <class Field>
  void One(const Field& field) {
    if constexpr (std::is_same_v<Field, std::string>) {
      out.Bytes(field);
    } else if constexpr (std::is_scalar_v<Field>) {
      out.Varint(static_cast<uint64_t>(field));
    } else {
      Fields(*this, field);
    }
  }
};

struct Reader {
  ByteReader& in;

  void All(auto&... fields) { (One(fields), ...); }
  void List(auto& items, size_t most) {
    const uint64_t count = in.Varint();
    Require(count <= most);
    for (uint64_t i = 0; i < count && in.ok(); ++i) One(items.emplace_back());
  }
  void Require(bool holds) {
    if (!holds) in.Fail();
  }
  template <class Field>
  void One(Field& field) {
    if constexpr (std::is_same_v<Field, std::string>) {
      field = in.Bytes();
      Require(field.size() <= limits::kRemarkBytesMax);
    } else if constexpr (std::is_scalar_v<Field>) {
      const uint64_t number = in.Varint();
      field = static_cast<Field>(number);
      Require(static_cast<uint64_t>(field) == number);
    } else {
      Fields(*this, field);
    }
  }
};

}  // namespace

template <class Record>
void WriteRecord(const Record& record, ByteWriter& out) {
  Writer{out}.One(record);
}

template <class Record>
Record ReadRecord(ByteReader& in) {
  Record record;
  Reader{in}.One(record);
  return record;
}

template void WriteRecord(const SettingLog&, ByteWriter&);
template SettingLog ReadRecord(ByteReader&);
template void WriteRecord(const SettingChange&, ByteWriter&);
template SettingChange ReadRecord(ByteReader&);
template void WriteRecord(const UndoChange&, ByteWriter&);
template UndoChange ReadRecord(ByteReader&);
template void WriteRecord(const ReleaseVerdict&, ByteWriter&);
template ReleaseVerdict ReadRecord(ByteReader&);
template void WriteRecord(const DrillRecord&, ByteWriter&);
template DrillRecord ReadRecord(ByteReader&);

}  // namespace paxledger
