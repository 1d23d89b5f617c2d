#include "txn/shard/journal/decoded_entry.h"

#include "base/status/level_check.h"

namespace paxledger {

absl::StatusOr<DecodedEntry> DecodedEntry::View(std::string_view value) {
  absl::StatusOr<Envelope> envelope = DecodeEnvelope(value);
  if (!envelope.ok()) return absl::DataLossError("a journal entry cannot be decoded");
  if (absl::Status known = CheckFormatLevel(envelope->level); !known.ok()) return known;
  return DecodedEntry(*std::move(envelope));
}

absl::StatusOr<DecodedEntry> DecodedEntry::Own(absl::StatusOr<SharedBytes> read) {
  if (!read.ok()) return read.status();
  absl::StatusOr<DecodedEntry> entry = View(**read);
  if (entry.ok()) entry->bytes_ = *std::move(read);
  return entry;
}

LogTime DecodedEntry::ForEachCommand(Visitor visit, LogTime previous) const {
  CommandView command;
  int64_t not_before_us = 0;
  for (uint32_t position = 0; position < size(); ++position) {
    if (!Read(position, &command)) continue;
    not_before_us = std::max(not_before_us, command.not_before_us);
    visit(command);
  }
  return EntryTime(envelope_, previous, not_before_us);
}

LogTime DecodedEntry::SkimAnyLevel(std::string_view value, Visitor visit, LogTime previous) {
  return DecodedEntry(DecodeEnvelope(value).value_or(Envelope{})).ForEachCommand(visit, previous);
}

}  // namespace paxledger
