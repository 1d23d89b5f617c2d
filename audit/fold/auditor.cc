#include "audit/fold/auditor.h"

#include <algorithm>
#include <limits>
#include <optional>
#include <queue>
#include <utility>

#include "absl/strings/str_cat.h"
#include "base/limits.h"
#include "base/status/level_check.h"

namespace paxledger::audit {
namespace {

constexpr uint64_t kEntriesBetweenProgress = 256;
constexpr char kOtherPage[] = "the node returned a different page from the one requested";
constexpr char kBehind[] = "the responding replica is behind one that responded earlier";
constexpr int kAsksMax =
    50;  // for one page, where the replica that answers is behind: another may have answered before
// A shard that is compared goes on alone. By no more than this, for what it has in common with the others is in flight meanwhile.
constexpr int64_t kAheadMaxUs = 5'000'000;

/// Accounts come in the order of their keys, each once, and there are some where more follow.
bool Follows(const AccountsPage& page, std::string_view after) {
  for (const AccountRow& row : page.accounts) {
    if (row.key <= after) return false;
    after = row.key;
  }
  return !page.more || !page.accounts.empty();
}

}  // namespace

std::string Auditor::Save() const {
  std::string saved;
  ByteWriter out(&saved);
  out.Bytes(cluster_id_);
  out.Raw(fold_->Save());
  return saved;
}

absl::StatusOr<AuditReport> Auditor::Run(std::string_view saved) {
  absl::Status begun = Begin(saved);
  if (!begun.ok()) return begun;
  FoldUp();
  for (Lane& lane : lanes_) CompareAccounts(lane);
  for (Lane& lane : lanes_) CompareClasses(lane);
  // What was in flight when the first shards were read has most likely been finished since.
  CatchUp();
  if (!level_check_.ok()) return level_check_;
  CompareIndexes();
  fold_->Report(&report_);
  if (report_.verdict == Verdict::kPass && !report_.not_checked.empty())
    report_.verdict = Verdict::kIncomplete;
  if (fold_->skipped_periods() > 0)
    left_out_.insert(absl::StrCat("the reports of ", fold_->skipped_periods(),
                                  " closed periods: they need an audit from the first entry"));
  left_out_.insert(fold_->left_out().begin(), fold_->left_out().end());
  if (source_.has_indexes())
    left_out_.insert("balances at a past commit time, and lists of uncleared accounts: no audit reads them");
  report_.not_checked.insert(report_.not_checked.end(), left_out_.begin(), left_out_.end());
  return std::move(report_);
}

absl::Status Auditor::Begin(std::string_view saved) {
  resumed_ = !saved.empty();
  // Only the head is needed. The first entries may be in the archive.
  PageWish any;
  if (resumed_) any.part = PagePart::kAccounts;
  const absl::StatusOr<std::string> first = source_.Read({any}).front();
  if (!first.ok()) return first.status();
  ByteReader page(*first);
  const PageHead head = ReadPageHead(page, any.part);
  if (!page.ok()) return absl::DataLossError("a page of the journal cannot be read");
  if (head.shards == 0 || head.shards > limits::kShardsMax)
    return absl::DataLossError(absl::StrCat("the node reports an invalid shard count: ", head.shards));
  cluster_id_ = head.cluster_id;
  report_.cluster_id = head.cluster_id;
  report_.data_centre = head.data_centre;
  fold_ = std::make_unique<Fold>(head.shards, ids_);
  fold_->ReportOnly(report_.ledger);
  if (!saved.empty()) {
    ByteReader in(saved);
    if (in.Bytes() != cluster_id_)
      return absl::FailedPreconditionError(
          "the state folder contains an audit of another cluster: use a different folder");
    if (!fold_->Load(saved.substr(saved.size() - in.remaining())))
      return absl::FailedPreconditionError("the state that an earlier audit saved is damaged");
  }
  lanes_.resize(head.shards);
  for (uint32_t shard = 0; shard < head.shards; ++shard) lanes_[shard].shard = ShardId{shard};
  if (!PrepareIndexes() && resumed_ && ids_.Clear()) {
    report_.not_checked.clear();
    return Begin({});
  }
  Aim();
  if (resumed_ || lanes_.front().lost) return absl::OkStatus();
  if (const absl::Status foreseen = Foresee(); !foreseen.ok())
    report_.not_checked.push_back(absl::StrCat("the reports of closed periods: ", foreseen.message()));
  return absl::OkStatus();
}

absl::Status Auditor::Foresee() {
  const std::string prefix = KeyOf(kPeriodsLedger, "");
  std::vector<PeriodRecord> periods;
  for (std::string after = prefix; after.starts_with(prefix);) {
    const std::vector<absl::StatusOr<std::string>> pages =
        source_.Read({PageWish{PagePart::kAccounts, ShardId{0}, LogIndex{}, after}});
    if (!pages.front().ok()) return pages.front().status();
    const absl::StatusOr<AccountsPage> page = ReadAccountsPage(*pages.front());
    if (!page.ok()) return page.status();
    if (!IsOf(lanes_.front(), page->head) || !Follows(*page, after)) return absl::DataLossError(kOtherPage);
    for (const AccountRow& row : page->accounts) {
      if (!row.key.starts_with(prefix)) break;
      if (std::optional<PeriodRecord> period = ReadPeriodRecord(row.metadata))
        periods.push_back(*std::move(period));
    }
    if (!page->more) break;
    after = page->accounts.back().key;
  }
  fold_->Foresee(std::move(periods));
  return absl::OkStatus();
}

void Auditor::Read(const std::vector<Lane*>& lanes) {
  std::vector<PageWish> wishes;
  for (const Lane* lane : lanes)
    wishes.push_back({PagePart::kJournal, lane->shard, Next(fold_->at(lane->shard)), ""});
  if (wishes.empty()) return;
  std::vector<absl::StatusOr<std::string>> pages = source_.Read(wishes);
  for (size_t i = 0; i < lanes.size(); ++i) {
    if (!lanes[i]->lost) Take(*lanes[i], std::move(pages[i]));
  }
}

void Auditor::CatchUp() {
  Aim();
  FoldUp();
}

void Auditor::Aim() {
  std::vector<Lane*> asked;
  for (Lane& lane : lanes_) {
    if (!lane.lost) asked.push_back(&lane);
  }
  Read(asked);
  for (Lane* lane : asked) {
    if (!lane->lost) lane->until = std::max(lane->until, lane->page.head.applied);
  }
}

void Auditor::Lose(Lane& lane, std::string why) {
  lane.lost = true;
  lane.ready = false;
  fold_->Lose(lane.shard);
  report_.not_checked.push_back(
      absl::StrCat("shard ", lane.shard.value, " after index ", fold_->at(lane.shard).value, ": ", why));
}

void Auditor::Lose(Lane& lane, const absl::Status& why) {
  const std::string text(why.message());
  // Whoever runs the audit ends it: he does not wait for the other shards.
  if (absl::IsCancelled(why)) return LoseAll(text);
  Lose(lane, text);
}

void Auditor::LoseAll(const std::string& why) {
  for (Lane& lane : lanes_) {
    if (!lane.lost) Lose(lane, why);
  }
}

void Auditor::NoteSource(const PageHead& head) {
  if (head.data_centre == report_.data_centre) return;
  std::string note = absl::StrCat("shard ", head.shard.value, " in ", report_.data_centre, ": ",
                                  head.data_centre, " responded instead");
  if (std::find(report_.not_checked.begin(), report_.not_checked.end(), note) == report_.not_checked.end())
    report_.not_checked.push_back(std::move(note));
}

bool Auditor::IsOf(const Lane& lane, const PageHead& head) const {
  return head.shard == lane.shard && head.cluster_id == report_.cluster_id && head.shards == lanes_.size();
}

void Auditor::Take(Lane& lane, absl::StatusOr<std::string> bytes) {
  if (!bytes.ok()) return Lose(lane, bytes.status());
  lane.bytes = *std::move(bytes);
  absl::StatusOr<JournalPage> page = ReadJournalPage(lane.bytes);
  if (!page.ok()) return Lose(lane, std::string(page.status().message()));
  lane.page = *std::move(page);
  lane.next = 0;
  const PageHead& head = lane.page.head;
  if (!IsOf(lane, head) || lane.page.first != Next(fold_->at(lane.shard))) return Lose(lane, kOtherPage);
  NoteSource(head);
  fold_->Expect(head);
  Ready(lane);
}

void Auditor::Ready(Lane& lane) {
  lane.ready = lane.next < lane.page.entries.size();
  if (!lane.ready) return;
  lane.readable = ReadJournalValue(lane.page.entries[lane.next].value, &lane.value);
  lane.at_us = fold_->TimeOf(lane.shard, lane.value);
  if (lane.readable) level_check_.Update(CheckFormatLevel(lane.value.level));
  if (!level_check_.ok()) LoseAll(std::string(level_check_.message()));
}

void Auditor::Refill() {
  for (int asks = 1;; ++asks) {
    std::vector<Lane*> empty;
    for (Lane& lane : lanes_) {
      if (!lane.lost && !lane.ready && fold_->at(lane.shard) < lane.until) empty.push_back(&lane);
    }
    Read(empty);
    bool again = false;
    for (Lane* lane : empty) {
      if (lane->lost || lane->ready) continue;
      if (lane->page.head.applied > fold_->at(lane->shard)) {
        fold_->NoteEnd(lane->page.head);
        Lose(*lane, "the journal ends there");
      } else if (asks == kAsksMax) {
        Lose(*lane, kBehind);
      } else {
        again = true;
      }
    }
    if (!again) return;
    source_.Pause();
  }
}

void Auditor::FoldUp() {
  do {
    Refill();
  } while (FoldPages());
  ShowProgress();
}

bool Auditor::FoldPages() {
  const auto is_wanted = [this](const Lane& lane) { return fold_->at(lane.shard) < lane.until; };
  using Head = std::pair<int64_t, uint32_t>;  // the time of a lane's next entry, and its shard
  std::priority_queue<Head, std::vector<Head>, std::greater<>> heads;
  for (const Lane& lane : lanes_) {
    if (lane.ready && is_wanted(lane)) heads.emplace(lane.at_us, lane.shard.value);
  }
  while (!heads.empty()) {
    Lane& lane = lanes_[heads.top().second];
    heads.pop();
    const JournalEntry& entry = lane.page.entries[lane.next++];
    if (lane.readable) {
      fold_->Add(lane.shard, entry, lane.value);
    } else {
      fold_->AddUnreadable(lane.shard, entry);
    }
    Ready(lane);
    if (fold_->in_flight_bytes() > in_flight_bytes_max_)
      LoseAll("more transactions are in flight between the shards than the audit can keep in memory");
    if (++entries_ % kEntriesBetweenProgress == 0) ShowProgress();
    if (lane.lost || (!lane.ready && is_wanted(lane))) return true;
    if (is_wanted(lane)) heads.emplace(lane.at_us, lane.shard.value);
  }
  return false;
}

void Auditor::ShowProgress() {
  if (!progress_) return;
  uint64_t left = 0;
  for (const Lane& lane : lanes_) {
    const uint64_t at = fold_->at(lane.shard).value;
    if (!lane.lost && lane.until.value > at) left += lane.until.value - at;
  }
  progress_({entries_, entries_ + left, fold_->findings()});
}

void Auditor::CompareClasses(Lane& lane) {
  std::set<std::string> data_centres = lane.data_centres;
  data_centres.erase(report_.data_centre);
  data_centres.insert("");
  for (const std::string& ledger : fold_->LedgersWithChart(lane.shard)) {
    for (const std::string& data_centre : data_centres) {
      if (unreachable_.contains(data_centre)) continue;
      absl::Status compared =
          CompareClasses(lane, {PagePart::kClassTotals, lane.shard, LogIndex{}, ledger, data_centre});
      if (compared.ok())
        compared = CompareClasses(lane, {PagePart::kClassDays, lane.shard, LogIndex{}, ledger, data_centre});
      if (absl::IsCancelled(compared)) return Lose(lane, compared);
      if (compared.ok() || absl::IsUnimplemented(compared)) continue;
      report_.not_checked.push_back(absl::StrCat("the sums by class of ledger ", ToAbsl(ClientsName(ledger)),
                                                 " in shard ", lane.shard.value, ": ", compared.message()));
      if (!data_centre.empty()) LeaveOut(data_centre);
    }
  }
}

absl::Status Auditor::CompareClasses(Lane& lane, const PageWish& wish) {
  for (int asks = 0; asks < kAsksMax && !lane.lost; ++asks) {
    const std::vector<absl::StatusOr<std::string>> pages = source_.Read({wish});
    if (!pages.front().ok()) return pages.front().status();
    const absl::StatusOr<ClassSumsPage> page = ReadClassSumsPage(wish.part, *pages.front());
    if (!page.ok()) return page.status();
    if (!IsOf(lane, page->head) || page->index > page->head.applied) return absl::DataLossError(kOtherPage);
    if (page->index < fold_->at(lane.shard)) {
      source_.Pause();
      continue;
    }
    if (wish.data_centre.empty()) NoteSource(page->head);
    // The other shards come along, so that what they have in common with this one is not in flight for long.
    if (page->head.clock_us - fold_->clock_us(lane.shard) > kAheadMaxUs) Aim();
    lane.until = page->index;
    FoldUp();
    if (lane.lost || fold_->CompareClasses(wish.after, *page)) return absl::OkStatus();
  }
  return lane.lost ? absl::OkStatus() : absl::UnavailableError(kBehind);
}

void Auditor::CompareAccounts(Lane& lane) {
  std::string after;
  int behind = 0;
  int64_t ahead_us = std::numeric_limits<int64_t>::max();
  while (!lane.lost) {
    // While one shard goes on and the others wait, what they have in common is in flight.
    if (fold_->in_flight_bytes() > in_flight_bytes_max_ / 2) CatchUp();
    std::vector<absl::StatusOr<std::string>> pages =
        source_.Read({PageWish{PagePart::kAccounts, lane.shard, LogIndex{}, after}});
    if (!pages.front().ok()) return Lose(lane, pages.front().status());
    absl::StatusOr<AccountsPage> page = ReadAccountsPage(*pages.front());
    if (!page.ok()) return Lose(lane, std::string(page.status().message()));
    if (!IsOf(lane, page->head) || !Follows(*page, after)) return Lose(lane, kOtherPage);
    if (page->head.applied < fold_->at(lane.shard)) {
      if (++behind == kAsksMax) return Lose(lane, kBehind);
      source_.Pause();
      continue;
    }
    // Much came while others were read. Each time there is less of it, unless it comes faster than it is read.
    const int64_t now_ahead_us = page->head.clock_us - fold_->clock_us(lane.shard);
    if (now_ahead_us > kAheadMaxUs && now_ahead_us < ahead_us) {
      ahead_us = now_ahead_us;
      CatchUp();
      continue;
    }
    NoteSource(page->head);
    lane.until = page->head.applied;
    FoldUp();
    if (lane.lost) return;
    fold_->Expect(page->head);
    fold_->Compare(*page, after);
    if (!page->more) return;
    after = page->accounts.back().key;
  }
}

}  // namespace paxledger::audit
