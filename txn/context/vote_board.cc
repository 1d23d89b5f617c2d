#include "txn/context/vote_board.h"

#include <utility>

#include "base/bytes.h"
#include "ledger/encoding.h"
#include "txn/shard/placement.h"

namespace paxledger {

namespace {

/// Takes `watch` out of the list that begins at `first`.
template <class Watch>
void Unlink(Watch** first, Watch* watch, Watch* Watch::* next) {
  while (*first != watch) first = &((*first)->*next);
  *first = watch->*next;
}

}  // namespace

void VoteBoard::Forget(ShardId shard) {
  for (const auto& [digest, first] : tallies_) {
    for (TallyWatch* watch = first; watch != nullptr; watch = watch->next_) watch->Forget(shard);
  }
  if (relay_ != nullptr) relay_->OnDistrusted(shard);
  if (convoys_ != nullptr) convoys_->OnDistrusted(shard);
}

void VoteBoard::OnVote(ShardId shard, const Vote& vote) {
  if (!trusts_(shard)) return;
  if (relay_ != nullptr) relay_->OnVote(shard, vote);
  if (convoys_ != nullptr) convoys_->OnVote(shard, vote);
  if (tallies_.empty()) return;
  auto it = tallies_.find(vote.of.digest);
  if (it == tallies_.end()) return;
  for (TallyWatch* watch = it->second; watch != nullptr; watch = watch->next_) watch->See(shard, vote);
}

bool VoteBoard::Awaits(const Digest& digest) const {
  if (convoys_ != nullptr && convoys_->Awaits(digest)) return true;
  return (!tallies_.empty() && tallies_.contains(digest)) || (relay_ != nullptr && relay_->Awaits(digest));
}

void VoteBoard::OnPosted(std::string_view account, const Digest& transaction) {
  if (accounts_.empty()) return;
  const auto found = accounts_.find(ToAbsl(account));
  if (found == accounts_.end()) return;
  for (AccountWatch* watch = found->second; watch != nullptr; watch = watch->next_)
    watch->posted_.push_back(transaction);
}

void VoteBoard::OnFenced(std::string_view account, LogTime at) {
  const auto found = accounts_.find(ToAbsl(account));
  if (found == accounts_.end()) return;
  for (AccountWatch* watch = found->second; watch != nullptr; watch = watch->next_) {
    watch->fenced_.push_back(at);
    watch->wakeup_.Set();
  }
}

void VoteBoard::OnOpened(ShardId shard, const LedgerKey& key, const AccountSpec& asked, OpenStatus status) {
  if (opens_.empty() || !trusts_(shard)) return;
  auto it = opens_.find(key);
  if (it == opens_.end()) return;
  for (OpenWatch* watch = it->second; watch != nullptr; watch = watch->next_) {
    if (watch->status_.has_value() || watch->spec_ != asked) continue;
    watch->status_ = status;
    if (--watch->open_count_ == 0) watch->wakeup_.Set();
  }
}

void VoteBoard::OnChanged(ShardId shard, const LedgerKey& key, uint64_t version, const ChangeResult& result) {
  if (!trusts_(shard)) return;
  for (ChangeWatch* watch = changes_; watch != nullptr; watch = watch->next_) {
    if (watch->version_ != version || watch->key_ != key) continue;
    watch->result_ = result;
    watch->wakeup_.Set();
  }
}

void VoteBoard::OnApplied(ShardId shard, LogIndex, LogTime at) {
  if (relay_ != nullptr) relay_->OnApplied();
  for (ClockWatch* watch = clock_watches_[shard.value]; watch != nullptr; watch = watch->next_) {
    if (at >= watch->at_) watch->wakeup_.Set();
  }
  for (EntryWatch* watch = entry_watches_; watch != nullptr; watch = watch->next_) {
    if (watch->shards_ != nullptr) watch->shards_->insert(shard);
    watch->wakeup_.Set();
  }
}

VoteBoard::TallyWatch::TallyWatch(VoteBoard& board, WakeQueue& wakes, Try of,
                                  std::vector<ShardId> participants)
    : board_(board), tally_(std::move(of), std::move(participants)), wakeup_(wakes) {
  const LedgerKey& key = tally_.of().key;
  home_ = ShardOfTransaction(key.ledger, key.id, static_cast<uint32_t>(board_.clock_watches_.size()));
  next_ = std::exchange(board_.tallies_[tally_.of().digest], this);
}

VoteBoard::TallyWatch::~TallyWatch() {
  EndRemote();
  auto it = board_.tallies_.find(tally_.of().digest);
  Unlink(&it->second, this, &TallyWatch::next_);
  if (it->second == nullptr) board_.tallies_.erase(it);
}

void VoteBoard::TallyWatch::See(ShardId shard, const Vote& vote) {
  if (listener_) listener_(shard, vote);
  const uint32_t attempt = vote.of.attempt;
  const bool counts = attempt > maker_.attempt || (attempt == maker_.attempt && shard == home_);
  if (vote.made_by != ReplicaId{} && counts) maker_ = {attempt, vote.made_by};
  if (tally_.See(shard, vote)) wakeup_.Set();
}

ReplicaId VoteBoard::TallyWatch::made_by() const {
  return maker_.attempt == tally_.decided_try().attempt ? maker_.gateway : ReplicaId{};
}

void VoteBoard::TallyWatch::EndRemote() {
  for (uint64_t id : remote_) board_.source_.EndWatch(id);
  remote_.clear();
  unheard_ = 0;
}

void VoteBoard::TallyWatch::AskHosts(Whom whom) {
  EndRemote();
  if (whom == Whom::kOthers) ++round_;
  for (ShardId shard : tally_.participants()) {
    if (board_.source_.Hosts(shard)) continue;
    ++unheard_;
    remote_.push_back(board_.source_.Watch(*this, shard, round_));
  }
}

void VoteBoard::TallyWatch::DoubtUnheard() {
  for (uint64_t id : remote_) board_.source_.DoubtUnheard(id);
}

void VoteBoard::TallyWatch::Hear(ShardId shard, const std::optional<Vote>& vote, Hearing hearing) {
  if (vote.has_value()) See(shard, *vote);
  if (hearing == Hearing::kFirst && --unheard_ == 0) wakeup_.Set();
}

VoteBoard::OpenWatch::OpenWatch(VoteBoard& board, const LedgerKey& key, const AccountSpec& spec,
                                size_t& open_count, Wakeup& wakeup)
    : board_(board), key_(key), spec_(spec), open_count_(open_count), wakeup_(wakeup) {
  ++open_count_;
  next_ = std::exchange(board_.opens_[key_], this);
}

VoteBoard::OpenWatch::~OpenWatch() {
  auto it = board_.opens_.find(key_);
  Unlink(&it->second, this, &OpenWatch::next_);
  if (it->second == nullptr) board_.opens_.erase(it);
}

VoteBoard::ChangeWatch::~ChangeWatch() { Unlink(&board_.changes_, this, &ChangeWatch::next_); }

VoteBoard::ClockWatch::ClockWatch(VoteBoard& board, ShardId shard, LogTime at, Wakeup& wakeup)
    : board_(board), shard_(shard), at_(at), wakeup_(wakeup) {
  next_ = std::exchange(board_.clock_watches_[shard_.value], this);
}

VoteBoard::ClockWatch::~ClockWatch() {
  Unlink(&board_.clock_watches_[shard_.value], this, &ClockWatch::next_);
}

VoteBoard::EntryWatch::~EntryWatch() { Unlink(&board_.entry_watches_, this, &EntryWatch::next_); }

VoteBoard::AccountWatch::AccountWatch(VoteBoard& board, WakeQueue& wakes, const LedgerKey& account)
    : board_(board), wakeup_(wakes) {
  AppendLedgerKey(&account_, account.ledger, account.id);
  next_ = std::exchange(board_.accounts_[account_], this);
}

VoteBoard::AccountWatch::~AccountWatch() {
  const auto found = board_.accounts_.find(account_);
  Unlink(&found->second, this, &AccountWatch::next_);
  if (found->second == nullptr) board_.accounts_.erase(found);
}

}  // namespace paxledger
