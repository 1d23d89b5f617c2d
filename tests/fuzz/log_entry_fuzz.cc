// Values of the log, which peers send and the disk holds, and the rows that they stand in: any bytes are refused without a fault,
// and what is accepted has one encoding.
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "base/bytes.h"
#include "base/check.h"
#include "replication/core/envelope.h"
#include "replication/driver/log_row.h"

namespace paxledger {
namespace {

void TryValue(std::string_view bytes) {
  const EnvelopeHead head = PeekEnvelope(bytes);
  Check(PeekEnvelope(EncodeEnvelope(head, {})).window == head.window, "a window can be copied");
  absl::StatusOr<Envelope> entry = DecodeEnvelope(bytes);
  if (!entry.ok()) return;
  Check(head.owner == entry->owner && head.stamp_us == entry->stamp_us && head.change == entry->change,
        "the head alone says what the whole says");
  std::vector<std::string> commands;
  const char* previous = nullptr;
  for (const Command& command : entry->commands) {
    const bool includes_previous = previous != nullptr && command.bytes.data() < previous;
    previous = command.bytes.data();
    if (includes_previous) {
      commands.back() = EncodeCommand(command.machine, command.bytes);
      continue;
    }
    ByteWriter out(&commands.emplace_back());
    out.U8(static_cast<uint8_t>(command.machine));
    out.Bytes(command.bytes);
  }
  const std::vector<std::string_view> views(commands.begin(), commands.end());
  Check(EncodeEnvelope(entry->owner, entry->stamp_us, views, entry->change) == bytes,
        "a value has one encoding");
}

void TryRow(std::string_view bytes) {
  const std::string key = LogKey(ShardId{3}, LogIndex{7});
  (void)DecodeLogRow(key, bytes);
  const std::string row = EncodeLogRow(key, LogRow{{}, true, bytes});
  absl::StatusOr<LogRow> again = DecodeLogRow(key, row);
  Check(again.ok() && again->chosen && again->value == bytes, "a row gives back its value");
  Check(!DecodeLogRow(LogKey(ShardId{3}, LogIndex{8}), row).ok(), "a row in another's place is noticed");
}

}  // namespace
}  // namespace paxledger

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  const std::string_view input(reinterpret_cast<const char*>(data), size);
  paxledger::TryValue(input);
  paxledger::TryRow(input);
  return 0;
}
