#include "warehouse/usage/usage_state.h"

#include <utility>

#include "base/bytes.h"
#include "base/digest.h"
#include "base/limits.h"
#include "ledger/encoding.h"
#include "txn/write/sandbox_names.h"

namespace paxledger::warehouse {
namespace {

constexpr uint8_t kUsageVersion = 1;
constexpr std::string_view kPositionKey = "p";
constexpr size_t kHashBytes = 16;
constexpr size_t kDayKeyBytes = 5;
constexpr size_t kRecentAccountsMax = 100'000;

absl::Status DamagedState() {
  return absl::FailedPreconditionError("the state folder is damaged. Remove it to count again");
}

std::string HashedKey(char kind, std::string_view ledger, std::string_view id) {
  std::string name;
  AppendLedgerKey(&name, ledger, id);
  return std::string(1, kind).append(Sha256(name).view().substr(0, kHashBytes));
}

/// Big-endian, so that days are sorted.
std::string KeyOfDay(Date day) {
  const auto number = static_cast<uint32_t>(day.value - kDateMin.value);
  std::string key = "r";
  for (int shift = 24; shift >= 0; shift -= 8) key.push_back(static_cast<char>(number >> shift));
  return key;
}

Date DayOfKey(std::string_view key) {
  uint32_t number = 0;
  for (const char byte : key.substr(1, kDayKeyBytes - 1)) number = number << 8 | static_cast<uint8_t>(byte);
  return Date{static_cast<int32_t>(number) + kDateMin.value};
}

std::string EncodeUsage(const Usage& usage) {
  std::string bytes;
  ByteWriter out(&bytes);
  for (const int64_t count :
       {usage.transactions, usage.legs, usage.declines, usage.new_accounts, usage.journal_bytes})
    out.I64(count);
  return bytes;
}

std::optional<Usage> DecodeUsage(std::string_view bytes) {
  if (bytes.empty()) return Usage{};
  ByteReader in(bytes);
  const Usage usage{in.I64(), in.I64(), in.I64(), in.I64(), in.I64()};
  return in.AtEnd() ? std::optional(usage) : std::nullopt;
}

}  // namespace

std::string EncodeUsagePosition(const UsagePosition& position) {
  std::string bytes;
  ByteWriter out(&bytes);
  out.U8(kUsageVersion);
  out.Bytes(position.books_id);
  out.U32(position.generation);
  out.Bytes(position.cluster_id);
  out.Varint(position.shards.size());
  for (const JournalCursor::Place& place : position.shards) {
    out.Varint(place.index.value);
    out.Bytes(place.sha256);
    out.I64(place.clock.value);
  }
  for (const auto& [key, since] : position.in_doubt) {
    out.Bytes(key);
    out.I64(since.value);
  }
  return bytes;
}

absl::StatusOr<UsagePosition> DecodeUsagePosition(std::string_view bytes) {
  ByteReader in(bytes);
  if (in.U8() > kUsageVersion)
    return absl::FailedPreconditionError(
        "a newer release wrote the state folder. Use its ledgerctl, or another folder");
  UsagePosition position{std::string(in.Bytes()), in.U32(), std::string(in.Bytes()), {}};
  const uint64_t shards = in.Varint();
  if (shards > limits::kShardsMax) in.Fail();
  for (uint64_t i = 0; i < shards && in.ok(); ++i)
    position.shards.push_back({LogIndex{in.Varint()}, std::string(in.Bytes()), LogTime{in.I64()}});
  while (in.ok() && in.remaining() > 0) {
    const std::string_view key = in.Bytes();
    position.in_doubt.emplace(key, LogTime{in.I64()});
  }
  if (!in.ok()) return DamagedState();
  return position;
}

absl::StatusOr<std::optional<UsagePosition>> UsageState::ReadPosition() {
  const absl::StatusOr<std::string> bytes = store_.Get(kPositionKey);
  if (!bytes.ok()) return bytes.status();
  if (bytes->empty()) return std::nullopt;
  absl::StatusOr<UsagePosition> position = DecodeUsagePosition(*bytes);
  if (!position.ok()) return position.status();
  return *std::move(position);
}

absl::Status UsageState::Save(const UsagePosition& position) {
  for (auto& [key, usage] : std::exchange(added_, {})) {
    const absl::StatusOr<std::string> bytes = store_.Get(key);
    if (!bytes.ok()) return bytes.status();
    const std::optional<Usage> before = DecodeUsage(*bytes);
    if (!before.has_value()) return DamagedState();
    unsaved_[key] = EncodeUsage(usage += *before);
  }
  unsaved_.emplace(kPositionKey, EncodeUsagePosition(position));
  return store_.Write(std::exchange(unsaved_, {}));
}

absl::StatusOr<std::string> UsageState::Get(const std::string& key) {
  const auto found = unsaved_.find(key);
  return found == unsaved_.end() ? store_.Get(key) : found->second;
}

std::string UsageState::KeyOfId(std::string_view ledger, std::string_view id) {
  return HashedKey('t', ledger, id);
}

absl::StatusOr<IdState> UsageState::ReadId(const std::string& key) {
  const absl::StatusOr<std::string> bytes = Get(key);
  if (!bytes.ok()) return bytes.status();
  const std::optional<IdState> state = DecodeIdState(*bytes);
  if (!state.has_value()) return DamagedState();
  return *state;
}

absl::StatusOr<bool> UsageState::NoteAccount(std::string_view ledger, std::string_view id) {
  std::string key = HashedKey('a', ledger, id);
  if (recent_accounts_.size() == kRecentAccountsMax) recent_accounts_.clear();
  if (!recent_accounts_.insert(key).second) return false;
  const absl::StatusOr<std::string> known = Get(key);
  if (!known.ok()) return known.status();
  if (known->empty()) unsaved_.emplace(std::move(key), "1");
  return known->empty();
}

void UsageState::Add(std::string_view ledger, const DayUsage& added) {
  if (added.usage == Usage{}) return;
  added_[KeyOfDay(added.day).append(IsSandboxName(ledger) ? "s" : "l").append(ClientsName(ledger))] +=
      added.usage;
}

absl::StatusOr<std::vector<UsageRow>> UsageState::ReadRows(Date first, Date last) {
  std::vector<UsageRow> rows;
  absl::Status status;
  status.Update(
      store_.Scan(KeyOfDay(first), KeyOfDay(Next(last)), [&](std::string_view key, std::string_view value) {
        const std::optional<Usage> usage = DecodeUsage(value);
        if (!usage.has_value() || key.size() <= kDayKeyBytes) return status.Update(DamagedState());
        if (*usage != Usage{})
          rows.push_back(
              {DayOfKey(key), std::string(key.substr(kDayKeyBytes + 1)), key[kDayKeyBytes] == 's', *usage});
      }));
  if (!status.ok()) return status;
  return rows;
}

}  // namespace paxledger::warehouse
