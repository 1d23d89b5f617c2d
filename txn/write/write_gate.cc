#include "txn/write/write_gate.h"

#include <algorithm>
#include <utility>

#include "absl/strings/str_cat.h"
#include "base/digest.h"

namespace paxledger {

WriteGate::WriteGate(Lease lease) : lease_until_us_(lease == Lease::kNone ? INT64_MAX : INT64_MIN) {}

WriteGate::Pass::Pass(WriteGate& gate) : gate_(gate) {
  const std::lock_guard lock(gate_.mutex_);
  epoch_ = &gate_.epochs_.back();
  ++epoch_->writes;
}

WriteGate::Pass::~Pass() {
  const std::lock_guard lock(gate_.mutex_);
  --epoch_->writes;
}

void WriteGate::Pass::NoteUnknownOutcome(int64_t deadline_us) {
  const std::lock_guard lock(gate_.mutex_);
  epoch_->unknown_until_us = std::max(epoch_->unknown_until_us, deadline_us + kLateCommandUs);
}

void WriteGate::Install(std::vector<Change> changes) {
  const std::lock_guard lock(mutex_);
  const uint64_t next_epoch = epochs_.back().number + 1;
  for (Change& change : changes) {
    Known& known = ledgers_[change.ledger];
    if (change.version <= known.version) continue;
    const auto hash = [&](uint64_t version) {
      return version == 0 ? 0 : Checksum64(absl::StrCat(change.ledger, " ", version));
    };
    fingerprint_ ^= hash(known.version) ^ hash(change.version);
    known.version = change.version;
    if (known.access == change.access) continue;
    if (epochs_.back().number != next_epoch) epochs_.push_back({next_epoch});
    if (known.access.state == LedgerState::kActive) ++stopped_;
    if (change.access.state == LedgerState::kActive) --stopped_;
    known.access = std::move(change.access);
    known.since_epoch = next_epoch;
  }
}

void WriteGate::Renew(int64_t asked_at_us) {
  const std::lock_guard lock(mutex_);
  lease_until_us_ = std::max(lease_until_us_.load(), asked_at_us + kStatusLeaseUs);
  // The lease is renewed regularly, so epochs do not pile up.
  while (epochs_.size() > 1 && epochs_.front().writes == 0 && asked_at_us >= epochs_.front().unknown_until_us)
    epochs_.pop_front();
}

WriteAccess WriteGate::AccessOf(std::string_view ledger) const {
  if (!has_stopped_ledgers()) return {};
  const std::lock_guard lock(mutex_);
  const auto found = ledgers_.find(ledger);
  return found == ledgers_.end() ? WriteAccess{} : found->second.access;
}

uint64_t WriteGate::VersionOf(std::string_view ledger) const {
  const std::lock_guard lock(mutex_);
  const auto found = ledgers_.find(ledger);
  return found == ledgers_.end() ? 0 : found->second.version;
}

std::vector<WriteGate::Change> WriteGate::List() const {
  const std::lock_guard lock(mutex_);
  std::vector<Change> all;
  all.reserve(ledgers_.size());
  for (const auto& [ledger, known] : ledgers_) all.push_back({ledger, known.version, known.access});
  return all;
}

uint64_t WriteGate::fingerprint() const {
  const std::lock_guard lock(mutex_);
  return fingerprint_;
}

bool WriteGate::IsDrained(std::string_view ledger, int64_t now_us) const {
  const std::lock_guard lock(mutex_);
  const auto found = ledgers_.find(ledger);
  const uint64_t since = found == ledgers_.end() ? 0 : found->second.since_epoch;
  return std::ranges::all_of(epochs_, [&](const Epoch& epoch) {
    return epoch.number >= since || (epoch.writes == 0 && now_us >= epoch.unknown_until_us);
  });
}

}  // namespace paxledger
