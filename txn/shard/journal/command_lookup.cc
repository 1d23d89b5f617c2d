#include "txn/shard/journal/command_lookup.h"

#include "absl/strings/str_cat.h"

namespace paxledger {

namespace {

bool PointsInto(std::string_view part, std::string_view whole) {
  return !std::less()(part.data(), whole.data()) && std::less()(part.data(), whole.data() + whole.size());
}

}  // namespace

absl::StatusOr<const DecodedEntry*> CommandLookup::Add(LogIndex index, absl::StatusOr<SharedBytes> read) {
  absl::StatusOr<DecodedEntry> entry = DecodedEntry::Own(std::move(read));
  if (!entry.ok()) return entry.status();
  ++entries_added_;
  command_.ledger = {};  // it may point into an entry that is dropped here
  const auto [added, is_new] = entries_.try_emplace(index, *std::move(entry));
  if (!is_new) return &added->second;
  oldest_first_.push_back(index);
  bytes_ += added->second.bytes()->size();
  while (entries_.size() > 1 && (entries_.size() > capacity_.entries || bytes_ > capacity_.bytes)) {
    bytes_ -= entries_.extract(oldest_first_.front()).mapped().bytes()->size();
    oldest_first_.pop_front();
  }
  return &added->second;
}

absl::StatusOr<const CommandView*> CommandLookup::Find(LogIndex index, uint32_t position, CommandKind first,
                                                       CommandKind last) {
  const auto kept = entries_.find(index);
  const absl::StatusOr<const DecodedEntry*> entry =
      kept == entries_.end() ? Add(index, read_(index)) : &kept->second;
  if (!entry.ok()) return entry.status();
  // Each leg of a large transaction asks for the same command.
  const bool is_decoded = command_.position == position && PointsInto(command_.ledger, *(*entry)->bytes());
  if ((is_decoded || (*entry)->Read(position, &command_)) && command_.kind >= first && command_.kind <= last)
    return &command_;
  command_.ledger = {};
  return absl::DataLossError(
      absl::StrCat("journal entry ", index.value, " does not contain the command that a row refers to"));
}

absl::StatusOr<const CommandView*> CommandLookup::FindBody(LogIndex index, uint32_t position) {
  return Find(index, position, CommandKind::kExecute, CommandKind::kPrepare);
}

absl::StatusOr<const CommandView*> CommandLookup::FindRules(LogIndex index, uint32_t position) {
  return Find(index, position, CommandKind::kSetRules, CommandKind::kSetRules);
}

}  // namespace paxledger
