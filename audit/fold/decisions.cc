#include "audit/fold/decisions.h"

#include <algorithm>
#include <limits>

#include "absl/strings/str_cat.h"

namespace paxledger::audit {
namespace {

/// Of the fate of the tries with this body; no ledger has such a name, nor has a transfer such a key.
std::string TryKey(const Digest& digest) { return std::string(2, '\0').append(digest.view()); }

std::string DecisionText(const Decision& decision) {
  switch (decision.kind) {
    case DecisionKind::kCommitted:
      return absl::StrCat("committed at ", decision.committed_at_us,
                          decision.amount == 0 ? "" : absl::StrCat(", amount ", AmountText(decision.amount)));
    case DecisionKind::kRefused:
      return absl::StrCat("declined with ", decision.refusal, " for transfer ", decision.transfer);
    case DecisionKind::kConflict:
      return "conflict";
    case DecisionKind::kAborted:
      return "aborted";
  }
  return "";
}

bool IsFinal(const Decision& decision) {
  return decision.kind == DecisionKind::kCommitted || decision.kind == DecisionKind::kRefused;
}

}  // namespace

bool Decisions::IsFinishedAt(ShardId shard, std::string_view key, const Digest& digest) {
  auto pending = pending_.find(digest);
  if (pending != pending_.end()) {
    const std::vector<ShardId>& waiting = pending->second.waiting;
    return std::find(waiting.begin(), waiting.end(), shard) == waiting.end();
  }
  const std::optional<IdFate> fate = ids_.Find(key);
  return fate.has_value() && fate->body == HeadOf(digest);
}

bool Decisions::IsAborted(const Digest& digest, uint64_t attempt) {
  const std::optional<IdFate> aborted = ids_.Find(TryKey(digest));
  return aborted.has_value() && attempt <= aborted->body;
}

void Decisions::NoteFate(const Place& place, std::string_view key, const Digest& digest,
                         const Decision& decision) {
  const bool committed = decision.kind == DecisionKind::kCommitted;
  const IdFate fate{committed ? IdFate::Kind::kCommitted : IdFate::Kind::kRefused, HeadOf(digest),
                    decision.committed_at_us};
  const std::optional<IdFate> known = ids_.Find(key);
  if (!known.has_value()) return ids_.Put(key, fate);
  if (!committed && known->kind == IdFate::Kind::kRefused) return;
  findings_.Add(
      Check::kIdsUnique, place, key,
      known->body == fate.body
          ? absl::StrCat("transaction ", NameOfKey(key), " has a second outcome")
          : absl::StrCat("transaction ", NameOfKey(key), " has outcomes for two different request bodies"),
      absl::StrCat(known->kind == IdFate::Kind::kCommitted ? "committed at " : "declined at ", known->at_us),
      DecisionText(decision));
}

void Decisions::Execute(const Place& place, std::string_view key, const Digest& digest) {
  Decision decision;
  decision.kind = DecisionKind::kCommitted;
  decision.committed_at_us = place.at_us;
  NoteFate(place, key, digest, decision);
}

void Decisions::Cancel(std::string_view key, const Digest& digest) {
  if (!ids_.Find(key).has_value()) ids_.Put(key, {IdFate::Kind::kRefused, HeadOf(digest)});
}

void Decisions::Begin(const Place& place, std::string_view key, const Digest& digest, const OpenTry& open,
                      const Decision& decision) {
  NoteFate(place, key, digest, decision);
  if (IsAborted(digest, open.attempt)) {
    findings_.Add(
        Check::kOutcomesAgree, place, key,
        absl::StrCat("the participants of transaction ", NameOfKey(key), " recorded different outcomes"),
        "aborted", DecisionText(decision));
  }
  Pending& pending = pending_[digest];
  pending.key = key;
  pending.attempt = open.attempt;
  pending.decision = decision;
  for (ShardId shard : open.participants) {
    if (lost_.contains(shard)) {
      pending.heard_in_part = true;
    } else {
      pending.waiting.push_back(shard);
    }
  }
}

void Decisions::Aborted(const Place& place, std::string_view key, const Digest& digest, uint64_t attempt) {
  auto pending = pending_.find(digest);
  if (pending != pending_.end() && pending->second.attempt <= attempt) {
    findings_.Add(
        Check::kOutcomesAgree, place, key,
        absl::StrCat("the participants of transaction ", NameOfKey(key), " recorded different outcomes"),
        DecisionText(pending->second.decision), "aborted");
    std::erase(pending->second.waiting, place.shard);
    return;
  }
  if (!IsAborted(digest, attempt)) ids_.Put(TryKey(digest), {IdFate::Kind::kAborted, attempt, place.at_us});
}

void Decisions::Finish(const Place& place, std::string_view key, const Digest& digest, const OpenTry& open,
                       const Decision& decision) {
  if (!IsFinal(decision)) {
    // An id that is another body's stays so: no attempt can do better.
    const bool conflict = decision.kind == DecisionKind::kConflict;
    return Aborted(place, key, digest, conflict ? std::numeric_limits<uint64_t>::max() : open.attempt);
  }
  auto found = pending_.find(digest);
  if (found == pending_.end()) {
    Begin(place, key, digest, open, decision);
    found = pending_.find(digest);
  }
  Pending& pending = found->second;
  if (pending.decision != decision || pending.attempt != open.attempt) {
    findings_.Add(
        Check::kOutcomesAgree, place, key,
        absl::StrCat("the participants of transaction ", NameOfKey(key), " recorded different outcomes"),
        DecisionText(pending.decision), DecisionText(decision));
  }
  if (std::erase(pending.waiting, place.shard) == 0) {
    findings_.Add(
        Check::kOutcomesAgree, place, key,
        absl::StrCat("transaction ", NameOfKey(key), " was finished by a shard that is not a participant"));
  }
  pending.latest_vote_us = std::max(pending.latest_vote_us, open.voted_at_us);
}

void Decisions::Half(const Place& place, const Digest& digest, const HalfBooked& half) {
  auto found = pending_.find(digest);
  if (found == pending_.end()) return;
  std::vector<HalfBooked>& halves = found->second.halves;
  auto other = std::find_if(halves.begin(), halves.end(),
                            [&](const HalfBooked& known) { return known.transfer == half.transfer; });
  if (other == halves.end()) {
    ++halves_;
    return halves.push_back(half);
  }
  if (other->side == half.side || other->asset != half.asset || other->moved != half.moved) {
    findings_.Add(Check::kTransactionsBalance, place, found->second.key,
                  absl::StrCat("transfer ", half.transfer, " of transaction ", NameOfKey(found->second.key),
                               " was debited and credited differently"),
                  absl::StrCat(AmountText(other->moved.posted), " ", assets_.Name(other->asset)),
                  absl::StrCat(AmountText(half.moved.posted), " ", assets_.Name(half.asset)));
  }
  --halves_;
  halves.erase(other);
}

std::map<Digest, Decisions::Pending>::iterator Decisions::Forget(
    std::map<Digest, Pending>::iterator pending) {
  halves_ -= pending->second.halves.size();
  return pending_.erase(pending);
}

void Decisions::EndFinish(const Place& place, const Digest& digest) {
  auto found = pending_.find(digest);
  if (found == pending_.end() || !found->second.waiting.empty()) return;
  const Pending& pending = found->second;
  const bool committed = pending.decision.kind == DecisionKind::kCommitted && !pending.heard_in_part;
  if (committed && !pending.halves.empty()) {
    findings_.Add(Check::kTransactionsBalance, place, pending.key,
                  absl::StrCat("transfer ", pending.halves.front().transfer, " of transaction ",
                               NameOfKey(pending.key), " was booked on one side only"));
  }
  if (committed && pending.latest_vote_us != pending.decision.committed_at_us) {
    findings_.Add(Check::kTimeMonotonic, place, pending.key,
                  absl::StrCat("transaction ", NameOfKey(pending.key),
                               " was not committed at the time of its latest vote"),
                  absl::StrCat(pending.latest_vote_us), absl::StrCat(pending.decision.committed_at_us));
  }
  Forget(found);
}

void Decisions::Lose(ShardId shard) {
  lost_.insert(shard);
  for (auto at = pending_.begin(); at != pending_.end();) {
    Pending& pending = at->second;
    if (std::erase(pending.waiting, shard) > 0) pending.heard_in_part = true;
    at = pending.waiting.empty() ? Forget(at) : std::next(at);
  }
}

void Decisions::AddLeft(InFlightBook* book) const {
  for (const auto& [digest, pending] : pending_) {
    if (pending.decision.kind != DecisionKind::kCommitted) continue;
    for (ShardId shard : pending.waiting) {
      book->Add(digest,
                {pending.key, shard, InFlightBook::Standing::kCommitted, pending.decision.committed_at_us});
    }
  }
}

void Decisions::AddMissing(ClearingPairs* pairs) const {
  for (const auto& [digest, pending] : pending_) {
    for (const HalfBooked& half : pending.halves) {
      // The other shard clears on the side on which this one has its account.
      Totals totals;
      const Amount left = half.moved.held - half.moved.released;
      (half.side == Side::kDebit ? totals.debits_posted : totals.credits_posted) = half.moved.posted;
      (half.side == Side::kDebit ? totals.debits_pending : totals.credits_pending) = left;
      pairs->Add(half.other, half.shard, half.asset, totals);
    }
  }
}

}  // namespace paxledger::audit
