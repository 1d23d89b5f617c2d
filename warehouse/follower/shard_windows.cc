// The part of ShardFollower that moves what waits into a window.
#include <algorithm>
#include <tuple>
#include <utility>

#include "warehouse/follower/shard_follower.h"

namespace paxledger::warehouse {
namespace {

enum class Pending : uint8_t { kNo, kYes };

void WriteHashes(ShardId shard, std::vector<Subtree> leaves, Pending pending, Window* window) {
  std::ranges::sort(leaves, {}, &Subtree::first);
  std::vector<Subtree> merged;
  for (const Subtree& leaf : leaves) AppendSubtree(&merged, leaf);
  for (const Subtree& one : merged) {
    RowWriter& row = window->rows[kTreeHashes];
    row.Integer(shard.value)
        .Integer(one.first)
        .Integer(one.level)
        .Plain(one.hash.hex())
        .Flag(pending == Pending::kYes);
  }
}

}  // namespace

LogTime ShardFollower::closed_until() const {
  // A window cannot be written before the entries of the last one were read again.
  if (read() < position_.through) return LogTime{};
  return open_votes_.ClosedUntil(clock());
}

std::optional<LogTime> ShardFollower::FirstRowTime() const {
  std::optional<LogTime> first;
  for (const Booking& booking : bookings_) first = std::min(first.value_or(booking.at), booking.at);
  for (const AccountChange& change : changes_) first = std::min(first.value_or(change.at), change.at);
  if (!annotations_.empty())
    first = std::min(first.value_or(annotations_.front().at), annotations_.front().at);
  return first;
}

ShardPosition ShardFollower::TakeRows(Window* window) {
  until_ = window->head.position.until;
  const auto is_due = [this](const auto& waiting) { return waiting.at <= until_; };
  std::vector<const Booking*> due;
  for (const Booking& booking : bookings_) {
    if (is_due(booking)) due.push_back(&booking);
  }
  // The journal has transactions in the order in which they were finished, and a statement in that of LineKey.
  std::ranges::sort(due, [](const Booking* a, const Booking* b) {
    return std::tie(a->at, a->vote, a->transaction.id, a->transaction.ledger) <
           std::tie(b->at, b->vote, b->transaction.id, b->transaction.ledger);
  });
  for (const Booking* booking : due) {
    WriteBooking(*booking, position_.shard, window);
    for (const BookedTransfer& booked : booking->transfers) {
      if (booked.leaf.has_value()) position_.tree_size = std::max(position_.tree_size, *booked.leaf + 1);
    }
  }
  for (const AccountChange& change : changes_) {
    if (is_due(change)) WriteAccountChange(change, window);
  }
  for (const AnnotationChange& change : annotations_) {
    if (is_due(change)) WriteAnnotationChange(change, window);
  }
  std::erase_if(annotations_, is_due);
  std::erase_if(bookings_, is_due);
  std::erase_if(changes_, is_due);
  TakeLeaves(window);
  MoveResume();
  position_.through = read();
  position_.through_sha256 = cursor_.place().sha256;
  return position_;
}

// A verifier needs every leaf below `tree_size`, so it gets a hash for each leaf without a row. The hash of another ledger's transfer is
// permanent. That of a transfer in a later window is pending: it counts only for this window.
void ShardFollower::TakeLeaves(Window* window) {
  std::vector<Subtree> others;
  for (const OtherLeaf& other : other_leaves_) {
    if (other.at > until_) continue;
    others.push_back(other.leaf);
    position_.tree_size = std::max(position_.tree_size, other.leaf.end());
  }
  std::erase_if(other_leaves_, [this](const OtherLeaf& other) { return other.at <= until_; });
  WriteHashes(position_.shard, std::move(others), Pending::kNo, window);

  std::vector<Subtree> later;
  for (const OtherLeaf& other : other_leaves_) {
    if (other.leaf.first < position_.tree_size) later.push_back(other.leaf);
  }
  for (const Booking& booking : bookings_) {
    for (uint32_t i = 0; i < booking.transfers.size(); ++i) {
      const BookedTransfer& booked = booking.transfers[i];
      if (booked.leaf.has_value() && *booked.leaf < position_.tree_size)
        later.push_back(
            {*booked.leaf, 0, LeafHashOf(booking.transaction, i, booked, booking.at, booking.digest)});
    }
  }
  WriteHashes(position_.shard, std::move(later), Pending::kYes, window);
}

void ShardFollower::MoveResume() {
  LogIndex resume = open_votes_.FirstEntry(Next(read()));
  for (const Booking& booking : bookings_) resume = std::min(resume, booking.body_at);
  for (const AccountChange& change : changes_) resume = std::min(resume, change.body_at);
  if (!annotations_.empty()) resume = std::min(resume, annotations_.front().entry);
  for (const OtherLeaf& other : other_leaves_) resume = std::min(resume, other.entry);
  for (; position_.resume < resume; position_.resume = Next(position_.resume)) {
    position_.clock = clocks_.front();
    clocks_.pop_front();
  }
  while (rules_.size() > 1 && rules_[1].entry < position_.resume) rules_.pop_front();
  position_.rules_entry = rules_.front().entry;
  position_.rules_command = rules_.front().command;
}

}  // namespace paxledger::warehouse
