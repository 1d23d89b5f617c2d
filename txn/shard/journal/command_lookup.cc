#include "txn/shard/journal/command_lookup.h"

#include "absl/strings/str_cat.h"

namespace paxledger {

absl::StatusOr<const DecodedEntry*> CommandLookup::Add(LogIndex index, absl::StatusOr<SharedBytes> read) {
  absl::StatusOr<DecodedEntry> entry = DecodedEntry::Own(std::move(read));
  if (!entry.ok()) return entry.status();
  decoded_at_.reset();  // the command may point into an entry that is dropped here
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
  const std::pair place(index, position);
  if (decoded_at_ != place)
    decoded_at_ = (*entry)->Read(position, &command_) ? std::optional(place) : std::nullopt;
  if (decoded_at_.has_value() && command_.kind >= first && command_.kind <= last) return &command_;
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
