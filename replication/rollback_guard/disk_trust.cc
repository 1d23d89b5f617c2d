#include "replication/rollback_guard/disk_trust.h"

#include <algorithm>
#include <utility>

#include "absl/strings/str_cat.h"
#include "base/bytes.h"
#include "base/log.h"
#include "base/mark.h"
#include "base/planted.h"

namespace paxledger {
namespace {

constexpr char kWrittenName[] = "written";
constexpr char kEndsName[] = "ends";
constexpr char kDoubtName[] = "doubt";
constexpr char kAnsweredName[] = "answered";
constexpr char kHealedName[] = "healed";
constexpr char kWordName[] = "word";
constexpr char kWitnessName[] = "witness";
constexpr absl::Duration kNotePatience = absl::Milliseconds(300);
constexpr size_t kEndsKept = 64;
constexpr int64_t kAskAgainUs = 100'000;

std::string FloorName(ShardId shard) { return absl::StrCat("floor/", shard.value); }

std::string EncodeWrites(const std::vector<DiskWrite>& writes) {
  std::string row;
  ByteWriter out(&row);
  out.Varint(writes.size());
  for (const DiskWrite& write : writes) {
    out.U64(write.process.value);
    out.U64(write.number);
  }
  return row;
}

absl::StatusOr<std::vector<DiskWrite>> ReadWrites(const LogStore& store, std::string_view name) {
  absl::StatusOr<std::optional<std::string>> row = store.ReadSealed(name);
  if (!row.ok()) return row.status();
  std::vector<DiskWrite> writes;
  if (!row->has_value()) return writes;
  ByteReader in(**row);
  const uint64_t count = in.Varint();
  while (writes.size() < count && in.ok()) {
    DiskWrite write;
    write.process = Incarnation{in.U64()};
    write.number = in.U64();
    writes.push_back(write);
  }
  if (!in.AtEnd()) return LogStore::DamagedRow(name);
  return writes;
}

}  // namespace

void DiskTrust::AddFloor(ShardId shard, const Forgotten& forgotten, EngineBatch& batch) {
  std::string row;
  ByteWriter out(&row);
  out.U64(forgotten.through.value);
  out.Varint(forgotten.asked.size());
  for (ReplicaId replica : forgotten.asked) out.U16(replica.value);
  LogStore::AddSealed(FloorName(shard), std::move(row), batch);
}

void DiskTrust::AddVotesLost(EngineBatch& batch) {
  LogStore::AddNumber(kDoubtName, static_cast<uint64_t>(DiskStanding::kSetBack), batch);
}

DiskTrust::DiskTrust(const ReplicaPorts& ports, const Peers& peers, int64_t stop_note_us, Host host)
    : ports_(ports),
      peers_(peers),
      host_(std::move(host)),
      store_(*ports.engine),
      stop_note_us_(stop_note_us) {
  if (ports.metrics == nullptr) return;
  doubt_ = &ports.metrics->gauge("paxledger_disk_doubt");
  healed_ = &ports.metrics->counter("paxledger_disk_healed_total");
}

absl::Status DiskTrust::Recover(const std::vector<Incarnation>& before) {
  if (ports_.memory == nullptr) return absl::OkStatus();
  absl::StatusOr<std::vector<DiskWrite>> written = ReadWrites(store_, kWrittenName);
  if (!written.ok()) return written.status();
  absl::StatusOr<std::vector<DiskWrite>> ends = ReadWrites(store_, kEndsName);
  if (!ends.ok()) return ends.status();
  ends_ = *std::move(ends);
  if (!written->empty()) {
    last_ = written->front();
    ends_.insert(ends_.begin(), last_);
    if (ends_.size() > kEndsKept) ends_.resize(kEndsKept);
  }
  absl::StatusOr<uint64_t> answered = store_.ReadNumber(kAnsweredName);
  if (!answered.ok()) return answered.status();
  answered_ = *answered != 0;
  absl::StatusOr<uint64_t> healed_from = store_.ReadNumber(kHealedName);
  if (!healed_from.ok()) return healed_from.status();
  healed_from_ =
      static_cast<DiskStanding>(std::min(*healed_from, static_cast<uint64_t>(DiskStanding::kSetBack)));
  if (absl::Status word = ReadWord(); !word.ok()) return word;
  absl::StatusOr<uint64_t> witness = store_.ReadNumber(kWitnessName);
  if (!witness.ok()) return witness.status();
  if (*witness != 0) witness_ = ReplicaId{static_cast<uint16_t>(*witness)};
  absl::StatusOr<DiskStanding> standing = Judge(before);
  if (!standing.ok()) return standing.status();
  standing_ = *standing;
  return absl::OkStatus();
}

absl::StatusOr<DiskStanding> DiskTrust::Judge(const std::vector<Incarnation>& before) {
  absl::StatusOr<uint64_t> doubt = store_.ReadNumber(kDoubtName);
  if (!doubt.ok()) return doubt.status();
  // An empty disk has told nothing. Whether it was emptied its peers find out (ADR 0010).
  if (before.empty() || Bug("lineage.memory_ignored")) return DiskStanding::kSure;
  if (*doubt == static_cast<uint64_t>(DiskStanding::kSetBack)) return DiskStanding::kSetBack;
  if (*doubt != 0) return DiskStanding::kInDoubt;
  std::optional<DiskWrite> remembered = ports_.memory->Read();
  // A release that counted no writes may have run since.
  if (!remembered.has_value()) return DiskStanding::kInDoubt;
  const bool known = std::any_of(ends_.begin(), ends_.end(), [&](const DiskWrite& end) {
    return end.process == remembered->process && end.number >= remembered->number;
  });
  if (!known) return DiskStanding::kSetBack;
  // A release that counted no writes may have run since; or this disk was in another machine meanwhile, and went back in time there.
  const bool newest = last_.process == before.front() && remembered->process == last_.process;
  return newest && !ports_.engine->was_cut() ? DiskStanding::kSure : DiskStanding::kInDoubt;
}

absl::StatusOr<Forgotten> DiskTrust::ReadFloor(ShardId shard) const {
  absl::StatusOr<std::optional<std::string>> row = store_.ReadSealed(FloorName(shard));
  if (!row.ok()) return row.status();
  Forgotten forgotten;
  if (!row->has_value() || Bug("lineage.floor_forgotten")) return forgotten;
  ByteReader in(**row);
  forgotten.through = LogIndex{in.U64()};
  const uint64_t count = in.Varint();
  while (forgotten.asked.size() < count && in.ok()) forgotten.asked.push_back(ReplicaId{in.U16()});
  if (!in.AtEnd()) return LogStore::DamagedRow(FloorName(shard));
  return forgotten;
}

absl::StatusOr<Forgotten> DiskTrust::ForgottenOf(ShardId shard) const {
  if (!sure()) return Forgotten{Forgotten::kNotAsked, {}};
  absl::StatusOr<Forgotten> floor = ReadFloor(shard);
  // Without a memory, this process stands for the release of level 1. That release asks nobody, and so waits for nobody.
  if (!counts() && floor.ok() && floor->through == Forgotten::kNotAsked) {
    Mark("disk.old_release_ignores_floor");
    return Forgotten{};
  }
  return floor;
}

void DiskTrust::AddStart(Incarnation process, EngineBatch& batch) {
  if (ports_.memory == nullptr) return;
  last_.process = process;
  LogStore::AddSealed(kEndsName, EncodeWrites(ends_), batch);
  LogStore::AddNumber(kDoubtName, static_cast<uint64_t>(standing_), batch);
  AddWrite(batch);
}

void DiskTrust::Start() {
  if (ports_.memory == nullptr) return;
  durable_ = last_.number;
  started_at_us_ = ports_.clock->MonotonicMicros();
  if (doubt_ != nullptr) doubt_->Set(static_cast<int64_t>(standing_));
  if (sure()) return ports_.memory->Make(last_);
  ports_.memory->Forget();
  Mark(standing_ == DiskStanding::kSetBack ? "disk.set_back" : "disk.in_doubt");
  Log(LogLevel::kWarn, "disk",
      standing_ == DiskStanding::kSetBack
          ? "this disk is an older copy: this node does not vote on payments until all other nodes have "
            "responded"
          : "this disk may be an older copy, because the machine has no record of its last write: this node "
            "does not vote on payments until all other nodes have responded");
}

uint64_t DiskTrust::AddWrite(EngineBatch& batch) {
  if (ports_.memory == nullptr) return 0;
  ++last_.number;
  LogStore::AddSealed(kWrittenName, EncodeWrites({last_}), batch);
  return last_.number;
}

void DiskTrust::NoteDurable(uint64_t number) {
  if (ports_.memory == nullptr) return;
  durable_ = number;
  if (sure()) ports_.memory->Note(Bug("lineage.noted_late") ? number - 1 : number);
}

void DiskTrust::Tick() {
  if (ports_.memory == nullptr || vouching_ || resting_ || (sure() && ToAsk().empty())) return;
  if (!inquiry_.has_value()) inquiry_.emplace(last_.process, ends_.empty() ? DiskWrite{} : ends_.front());
  const uint64_t round = inquiry_->question().round;
  inquiry_->SetOthers(ToAsk());
  if (inquiry_->complete() && !MayBeNoted()) return Vouch(By::kAll, inquiry_->Result());
  if (MeetsOldRelease()) return Vouch(By::kOldRelease, {});
  if (word_given_ && !MayBeNoted()) return Vouch(By::kOperator, {});
  if (inquiry_->question().round != round || ports_.clock->MonotonicMicros() - asked_at_us_ >= kAskAgainUs)
    Ask();
}

StartInquiry::Others DiskTrust::ToAsk() const {
  StartInquiry::Others others = host_.others();
  if (!sure()) return others;
  const std::vector<ShardId> unasked = host_.unasked();
  const size_t left_out = std::erase_if(others, [&](const auto& shard) {
    return std::find(unasked.begin(), unasked.end(), shard.first) == unasked.end();
  });
  if (left_out > 0 && !others.empty()) Mark("disk.asks_about_some_shards");
  return others;
}

void DiskTrust::Ask() {
  asked_at_us_ = ports_.clock->MonotonicMicros();
  std::vector<ReplicaId> asked = inquiry_->Unanswered();
  if (witness_.has_value()) asked.push_back(*witness_);
  for (ReplicaId replica : asked) {
    // The release before would not understand it, and hang up.
    if (peers_.LevelOf(replica).value_or(1) > 1) ports_.transport->Send(replica, inquiry_->question());
  }
}

bool DiskTrust::MayBeNoted() const {
  return witness_.has_value() && !sure() && ports_.clock->MonotonicMicros() - started_at_us_ < stop_note_us_;
}

// A write that this disk does not have was told to somebody.
void DiskTrust::NoteHeard(const DiskWrite& heard) {
  if (standing_ != DiskStanding::kInDoubt || heard.number == 0 || heard.process == last_.process) return;
  auto end = std::find_if(ends_.begin(), ends_.end(),
                          [&](const DiskWrite& one) { return one.process == heard.process; });
  if (end != ends_.end() ? end->number >= heard.number : ends_.size() == kEndsKept) return;
  standing_ = DiskStanding::kSetBack;
  if (doubt_ != nullptr) doubt_->Set(static_cast<int64_t>(standing_));
  EngineBatch batch;
  LogStore::AddNumber(kDoubtName, static_cast<uint64_t>(standing_), batch);
  ports_.engine->Write(std::move(batch), Durability::kSync, [] {});
  Mark("disk.heard_newer");
  Log(LogLevel::kWarn, "disk", "this disk is an older copy: another node knows of a later write to it")
      .With("heard", heard.number)
      .With("found", ends_.empty() ? 0 : ends_.front().number);
}

void DiskTrust::Rest(absl::AnyInvocable<void()> done) {
  std::optional<ReplicaId> witness;
  for (const auto& [shard, members] : host_.others()) {
    for (ReplicaId member : members) {
      if (ports_.transport->IsUp(member) && peers_.LevelOf(member).value_or(1) > 1) witness = member;
    }
  }
  const bool may_vote = sure() || Bug("lineage.silent_stop_noted");
  if (ports_.memory == nullptr || !may_vote || vouching_ || !witness.has_value())
    return ports_.executor->Post(std::move(done));
  resting_ = true;
  rests_ = std::move(done);
  EngineBatch batch;
  LogStore::AddNumber(kWitnessName, witness->value, batch);
  AddWrite(batch);
  witness_ = witness;
  // Everything before it is durable then, and nothing comes after it. Exactly one node is told, once; the memory would prove a second start.
  ports_.engine->Write(std::move(batch), Durability::kSync, [this, to = *witness] {
    if (!Bug("lineage.memory_kept")) ports_.memory->Forget();
    ports_.transport->Send(to, StopNote{last_, false});
    for (const auto& [other, peer] : peers_.all())
      if (Bug("lineage.two_witnesses") && other != to) ports_.transport->Send(other, StopNote{last_, false});
    ports_.transport->Flush();
    ports_.executor->After(kNotePatience, [this, to] { HandleTaken(to); });
  });
}

void DiskTrust::HandleTaken(ReplicaId from) {
  if (rests_ == nullptr || from != witness_) return;
  ports_.executor->Post(std::exchange(rests_, nullptr));
}

// It cannot answer, and while one is in the cluster a start is as it was with that release (ADR 0020). A disk that is
// known to be an older copy has forgotten votes all the same, and waits.
bool DiskTrust::MeetsOldRelease() const {
  const DiskStanding known = sure() ? healed_from_ : standing_;
  for (ReplicaId replica : inquiry_->Unanswered()) {
    if (!ports_.transport->IsUp(replica) || peers_.LevelOf(replica) != 1U) continue;
    if (known != DiskStanding::kSetBack) return true;
    Mark("disk.old_copy_meets_old_release");
    return Bug("lineage.old_release_vouches");
  }
  return false;
}

void DiskTrust::Handle(ReplicaId from, const StartAnswer& answer) {
  if (!inquiry_.has_value() || vouching_ || resting_ || answer.process != last_.process) return;
  NoteHeard(answer.heard);
  if (from == witness_) witness_.reset();
  if (answer.noted && standing_ == DiskStanding::kInDoubt) {
    Mark("disk.noted");
    return Vouch(By::kNote, {});
  }
  inquiry_->SetOthers(ToAsk());  // members that were heard of meanwhile
  const bool moved = inquiry_->Take(from, answer);
  if (inquiry_->complete() && !MayBeNoted()) return Vouch(By::kAll, inquiry_->Result());
  if (moved && !inquiry_->complete()) Ask();
}

absl::Status DiskTrust::TrustDisk() {
  if (vouching_ || doubt() == DiskStanding::kSure) return absl::OkStatus();
  if (doubt() == DiskStanding::kSetBack) {
    return absl::FailedPreconditionError(
        "this disk is known to be an older copy, so it cannot be trusted. Bring a missing node back, so that "
        "this node can recover from it");
  }
  Log(LogLevel::kWarn, "disk", "an operator declared that this disk is current (trust-disk)")
      .With("write", last_.number);
  word_given_ = true;
  if (!MayBeNoted() || Bug("lineage.word_too_soon")) Vouch(By::kOperator, {});
  return absl::OkStatus();
}

void DiskTrust::ForgetWord() {
  word_.reset();
  EngineBatch batch;
  LogStore::AddSealed(kWordName, "", batch);
  ports_.engine->Write(std::move(batch), Durability::kLazy, [] {});
}

void DiskTrust::GiveUp() {
  resting_ = true;
  if (ports_.memory != nullptr) ports_.memory->Forget();
}

// What may be forgotten is durable before the machine remembers the disk: else the next start would be sure of it.
void DiskTrust::Vouch(By whom, const std::map<ShardId, Forgotten>& forgotten) {
  vouching_ = true;
  // Others may have heard a process of this disk that never voted, and that the disk does not know any more.
  answered_ = answered_ || whom == By::kAll || whom == By::kNote;
  EngineBatch batch;
  // This older copy may have become a member since, by an index that somebody has a record of, or nobody who was asked.
  // So may a disk that knows of no membership: it has asked nobody, so nobody could tell it that it is older.
  const bool may_be_older = standing_ == DiskStanding::kSetBack || (!sure() && forgotten.empty());
  if (may_be_older && standing_ != DiskStanding::kSetBack && whom == By::kAll)
    Mark("disk.knows_no_membership");
  for (ShardId shard : whom == By::kAll && may_be_older ? host_.not_of() : std::vector<ShardId>())
    AddFloor(shard, {inquiry_->HighestOf(shard).value_or(Forgotten::kNotAsked), {}}, batch);
  bool open = false;
  for (const auto& [shard, one] : forgotten) {
    // What an earlier doubt left may not be decided yet.
    absl::StatusOr<Forgotten> before = ReadFloor(shard);
    const LogIndex left =
        before.ok() && before->through != Forgotten::kNotAsked ? before->through : LogIndex{};
    open = open || left != LogIndex{};
    AddFloor(shard, {std::max(one.through, left), one.asked}, batch);
  }
  // Whose disk is no older copy has forgotten nothing.
  const bool whole =
      (whom == By::kOldRelease || whom == By::kOperator) && healed_from_ != DiskStanding::kSetBack;
  for (const auto& [shard, members] : whole ? host_.others() : StartInquiry::Others())
    AddFloor(shard, {}, batch);
  for (ShardId shard : whole&& whom == By::kOperator ? host_.not_of() : std::vector<ShardId>())
    AddFloor(shard, {}, batch);
  // Other shards may still have to be asked, and an operator must remain able to end that wait.
  open = open || (sure() && healed_from_ == DiskStanding::kInDoubt);
  if (whom == By::kAll) healed_from_ = open ? std::max(healed_from_, standing_) : standing_;
  if (whole) healed_from_ = DiskStanding::kSure;
  LogStore::AddNumber(kHealedName, static_cast<uint64_t>(healed_from_), batch);
  if (whom == By::kOperator) AddWord(batch);
  LogStore::AddNumber(kDoubtName, 0, batch);
  LogStore::AddNumber(kWitnessName, 0, batch);
  if (answered_) LogStore::AddNumber(kAnsweredName, 1, batch);
  ports_.engine->Write(std::move(batch), Durability::kSync, [this] {
    if (resting_) return;
    vouching_ = false;
    word_given_ = false;
    inquiry_.reset();
    if (!sure()) {
      Mark("disk.healed");
      Log(LogLevel::kInfo, "disk", "this node votes on payments again").With("write", last_.number);
      if (healed_ != nullptr) healed_->Add();
    }
    standing_ = DiskStanding::kSure;
    witness_.reset();
    ports_.engine->ForgetCut();
    if (doubt_ != nullptr) doubt_->Set(0);
    ports_.memory->Make({last_.process, durable_});
    host_.vouched();
  });
}

void DiskTrust::AddWord(EngineBatch& batch) {
  word_ = DiskWord{last_, ports_.clock->WallMicros()};
  std::string row;
  ByteWriter out(&row);
  out.U64(word_->write.process.value);
  out.U64(word_->write.number);
  out.I64(word_->at_us);
  LogStore::AddSealed(kWordName, std::move(row), batch);
}

absl::Status DiskTrust::ReadWord() {
  absl::StatusOr<std::optional<std::string>> row = store_.ReadSealed(kWordName);
  if (!row.ok()) return row.status();
  if (!row->has_value() || (*row)->empty()) return absl::OkStatus();
  ByteReader in(**row);
  DiskWord word;
  word.write.process = Incarnation{in.U64()};
  word.write.number = in.U64();
  word.at_us = in.I64();
  if (!in.AtEnd()) return LogStore::DamagedRow(kWordName);
  word_ = word;
  return absl::OkStatus();
}

std::vector<ReplicaId> DiskTrust::WaitsFor() const {
  if (sure()) return healed_from_ == DiskStanding::kSure ? std::vector<ReplicaId>() : host_.missed();
  if (!inquiry_.has_value()) return {};
  std::vector<ReplicaId> waits_for;
  if (!inquiry_->complete()) waits_for = inquiry_->Unanswered();
  const bool listed =
      witness_.has_value() && std::find(waits_for.begin(), waits_for.end(), *witness_) != waits_for.end();
  if (MayBeNoted() && !listed) waits_for.push_back(*witness_);
  return waits_for;
}

}  // namespace paxledger
