#include "audit/fold/indexes/index_check.h"

#include <algorithm>
#include <utility>

#include "absl/strings/str_cat.h"

namespace paxledger::audit {

namespace {

constexpr size_t kProbesPerRequest = 500;
constexpr uint64_t kTransferRowsPerProbe = 1000;

bool Keeps(const IndexList& replica, AuditedIndex index, std::string_view ledger) {
  if (index == AuditedIndex::kTransfers) return replica.has_transfers;
  const auto found = replica.ledgers.find(ledger);
  return found != replica.ledgers.end() &&
         (index == AuditedIndex::kDays ? found->second.has_days : found->second.has_search);
}

uint64_t NumberOfDay(Day day) { return static_cast<uint64_t>(day - kFirstDay); }
Day DayOfBucket(std::string_view bucket) {
  return static_cast<Day>(ReadBigEndian32(bucket.substr(bucket.size() - 4))) + kFirstDay;
}
std::string UpToZero(std::string_view key) { return std::string(key.substr(0, key.find('\0'))); }

std::string ResultText(AuditedIndex index, const ProbeResult& result) {
  std::string text = absl::StrCat(result.rows, " rows with checksum ", absl::Hex(result.checksum));
  if (index != AuditedIndex::kDays) return text;
  return absl::StrCat("debits from ", AmountText(result.opening.debits), " to ",
                      AmountText(result.closing.debits), ", credits from ",
                      AmountText(result.opening.credits), " to ", AmountText(result.closing.credits), ", ",
                      text);
}

}  // namespace

absl::StatusOr<IndexList> ListIndexes(PageSource& source, ShardId shard, const std::string& data_centre) {
  IndexList all;
  for (std::string after;; after = all.ledgers.rbegin()->first) {
    const absl::StatusOr<std::string> bytes =
        source.Read({{PagePart::kIndexList, shard, {}, after, data_centre}}).front();
    absl::StatusOr<IndexList> page = bytes.ok() ? ReadIndexList(*bytes) : bytes.status();
    if (!page.ok()) return page;
    if (page->head.shard != shard || (!page->ledgers.empty() && page->ledgers.begin()->first <= after))
      return absl::DataLossError("the node returned another list of indexes than the one requested");
    if (after.empty()) all = *page;
    all.ledgers.merge(page->ledgers);
    if (!page->has_more) return all;
  }
}

IndexCheck::IndexCheck(PageSource& source, const ReplayedShard& shard, std::vector<IndexList> replicas)
    : source_(source), shard_(shard), replicas_(std::move(replicas)), last_(shard.sums.last_check()) {
  auto after_cut = shard_.sums.AddedAfter(shard_.cut_us);
  if (after_cut.has_value() && shard_.sums.IsCurrent()) {
    after_cut_ = *std::move(after_cut);
  } else {
    not_checked_.insert(after_cut.has_value()
                            ? "a ledger's calendar or search settings changed during the audit"
                            : "a transaction has been in doubt for too long");
    replicas_.clear();
  }
  std::map<std::string, uint64_t> declined;
  for (IndexList& replica : replicas_) {
    for (auto& [name, ledger] : replica.ledgers) {
      ledgers_.insert(name);
      ledger.rules = {};
      if (ledger.has_search)
        declined[name] =
            declined.contains(name) ? std::min(declined[name], ledger.declined) : ledger.declined;
    }
  }
  for (const auto& [name, documents] : declined) {
    shard_.sums.CountDeclined(name, documents);
    for (const IndexSums::Collection& collection : shard_.sums.ledger(name).collections)
      rows_ += collection.documents;
  }
  for (const std::string& name : ledgers_)
    rows_ += IsKept(AuditedIndex::kDays, name) ? shard_.sums.ledger(name).lines : 0;
  if (IsKept(AuditedIndex::kTransfers, "")) rows_ += shard_.sums.transfer_rows();
  for (const auto& [bucket, sum] : after_cut_)
    rows_ -= IsKept(AuditedIndex{bucket.front()}, UpToZero(bucket.substr(1))) ? sum.rows : 0;
  request_.as_of = shard_.index;
  request_.cut_us = shard_.cut_us;
  shard_.sums.last_check().cut_us = shard_.cut_us;
}

bool IndexCheck::IsKept(AuditedIndex index, std::string_view ledger) const {
  return std::ranges::any_of(replicas_,
                             [&](const IndexList& replica) { return Keeps(replica, index, ledger); });
}

RowSum IndexCheck::UpToCut(std::string_view bucket, RowSum sum) const {
  if (const auto later = after_cut_.find(bucket); later != after_cut_.end()) sum += -later->second;
  return sum;
}

// Balances are worked out backwards from the account's totals, so that older days need not be read.
bool IndexCheck::ProbeAccount(std::string_view ledger, std::string_view id, const Totals& totals,
                              const std::map<Day, RowSum>& changed) {
  const Day first = changed.empty() ? kFirstDay : changed.begin()->first;
  std::map<Day, RowSum> days = shard_.sums.DaysOf(ledger, id, first);
  days.try_emplace(kLastDay);
  RowSum balance{0, 0, {totals.debits_posted, totals.credits_posted}};
  for (const auto& [day, sum] : days) balance += -sum;
  const std::string prefix = IndexSums::DaysPrefixOf(ledger, id);
  // Each row after the cut is also a changed one, so none is before `first`.
  for (auto later = after_cut_.lower_bound(prefix);
       later != after_cut_.end() && later->first.starts_with(prefix); ++later)
    days[DayOfBucket(later->first)] += -later->second;
  Day from = first;
  for (const auto& [day, sum] : days) {
    const PostedPair opening = balance.posted;
    balance += sum;
    const RowSum lines = changed.empty() ? sum : changed.contains(day) ? changed.at(day) : RowSum();
    bool is_wanted = lines.rows > 0 || day == kLastDay;
    if (changed.empty()) {
      std::string bucket = prefix;
      AppendBigEndian32(&bucket, static_cast<uint32_t>(NumberOfDay(day)));
      is_wanted = bucket >= start_;
      if (is_wanted && !MayGoOn(std::move(bucket))) return false;
    }
    if (is_wanted) {
      Queue(AuditedIndex::kDays, ledger,
            {std::string(id), "", NumberOfDay(changed.empty() ? from : day), NumberOfDay(day)}, lines.rows,
            ProbeResult{lines.rows, lines.checksum, opening, balance.posted});
    }
    from = day + 1;
  }
  return true;
}

void IndexCheck::ProbeDocuments(std::string_view ledger, std::string_view bucket, uint64_t documents,
                                const RowSum& sum) {
  const uint64_t end = ReadBigEndian64(bucket.substr(1)) + documents;
  const bool is_known = SearchCollection{bucket.front()} != SearchCollection::kDeclined;
  Queue(AuditedIndex::kSearch, ledger, {std::string(1, bucket.front()), "", end - sum.rows, end}, sum.rows,
        is_known ? std::optional(ProbeResult{sum.rows, sum.checksum}) : std::nullopt);
}

uint64_t IndexCheck::CheckChanged() {
  StoredTable<RowSum>* changed = shard_.sums.changed();
  if (changed == nullptr) return 0;
  request_.since_us = last_.cut_us;
  for (const std::string& ledger : ledgers_) {
    std::string prefix = IndexSums::PrefixOf(AuditedIndex::kDays, ledger);
    for (auto at = changed->Scan(prefix); at.valid() && IsKept(AuditedIndex::kDays, ledger);) {
      const std::string id = UpToZero(at.key());
      std::map<Day, RowSum> days;
      for (; at.valid() && UpToZero(at.key()) == id; at.Next())
        days[DayOfBucket(at.key())] = UpToCut(prefix + std::string(at.key()), at.value());
      ProbeAccount(ledger, id, shard_.books.accounts().Get(KeyOf(ledger, id)).totals, days);
    }
    prefix = IndexSums::PrefixOf(AuditedIndex::kSearch, ledger);
    for (auto at = changed->Scan(prefix); at.valid() && IsKept(AuditedIndex::kSearch, ledger); at.Next())
      ProbeDocuments(ledger, at.key(), shard_.sums.buckets().Get(prefix + std::string(at.key())).rows,
                     at.value());
  }
  const std::string prefix(1, static_cast<char>(AuditedIndex::kTransfers));
  for (auto at = changed->Scan(prefix); at.valid() && IsKept(AuditedIndex::kTransfers, ""); at.Next()) {
    const std::string word(at.key());
    const RowSum sum = UpToCut(prefix + word, at.value());
    Probe span{word.substr(0, word.size() - 8), word.substr(0, word.size() - 8)};
    const uint64_t begin_us = ReadBigEndian64(word.substr(span.begin.size()));
    AppendBigEndian64(&span.begin, std::max(begin_us, static_cast<uint64_t>(last_.cut_us + 1)));
    AppendBigEndian64(&span.end, begin_us + kLookupSpanUs);
    Queue(AuditedIndex::kTransfers, "", std::move(span), sum.rows, ProbeResult{sum.rows, sum.checksum});
  }
  Send();
  request_.since_us = 0;
  return std::exchange(checked_, 0);
}

uint64_t IndexCheck::CheckAll() { return CheckInRotation(UINT64_MAX); }

uint64_t IndexCheck::CheckInRotation(uint64_t budget) {
  budget_ = budget;
  start_ = budget == UINT64_MAX ? "" : last_.rotation;
  const bool reached_end =
      std::ranges::all_of(ledgers_, [this](const std::string& ledger) { return RotateDays(ledger); }) &&
      std::ranges::all_of(ledgers_, [this](const std::string& ledger) { return RotateSearch(ledger); }) &&
      RotateTransfers();
  if (reached_end) shard_.sums.last_check().rotation.clear();
  Send();
  return std::exchange(checked_, 0);
}

std::optional<std::string> IndexCheck::StartWithin(const std::string& prefix) const {
  if (start_.starts_with(prefix)) return start_.substr(prefix.size());
  return start_ < prefix ? std::optional(std::string()) : std::nullopt;
}

bool IndexCheck::MayGoOn(std::string bucket) {
  shard_.sums.last_check().rotation = std::move(bucket);
  return checked_ < budget_;
}

bool IndexCheck::RotateDays(const std::string& ledger) {
  const std::string prefix = IndexSums::PrefixOf(AuditedIndex::kDays, ledger);
  const std::optional<std::string> first = StartWithin(prefix);
  if (!first.has_value() || !IsKept(AuditedIndex::kDays, ledger)) return true;
  for (auto at = shard_.books.accounts().Scan(KeyOf(ledger, ""), UpToZero(*first)); at.valid(); at.Next()) {
    if (!ProbeAccount(ledger, at.key(), at.value().totals, {})) return false;
  }
  return true;
}

bool IndexCheck::RotateSearch(const std::string& ledger) {
  using enum SearchCollection;
  const std::string prefix = IndexSums::PrefixOf(AuditedIndex::kSearch, ledger);
  const std::optional<std::string> first = StartWithin(prefix);
  if (!first.has_value() || !IsKept(AuditedIndex::kSearch, ledger)) return true;
  for (auto at = shard_.sums.buckets().Scan(prefix, *first); at.valid(); at.Next()) {
    if (!MayGoOn(prefix + std::string(at.key()))) return false;
    ProbeDocuments(ledger, at.key(), at.value().rows, at.value());
  }
  for (const SearchCollection collection : {kTransfers, kScheduled, kAccounts}) {
    const uint64_t end = shard_.sums.ledger(ledger).collections[static_cast<size_t>(collection)].documents;
    Queue(AuditedIndex::kSearch, ledger, {std::string(1, static_cast<char>(collection)), "", end, end}, 0,
          ProbeResult());
  }
  return true;
}

// The ranges have no gaps, so that they also cover words that should not exist.
bool IndexCheck::RotateTransfers() {
  const std::string prefix(1, static_cast<char>(AuditedIndex::kTransfers));
  std::string begin = StartWithin(prefix).value_or("");
  for (auto at = shard_.sums.buckets().Scan(prefix, begin); IsKept(AuditedIndex::kTransfers, "");) {
    if (!MayGoOn(prefix + begin)) return false;
    RowSum sum;
    for (; at.valid() && sum.rows < kTransferRowsPerProbe; at.Next())
      sum += UpToCut(prefix + std::string(at.key()), at.value());
    const std::string end(at.valid() ? at.key() : "\xFF");
    Queue(AuditedIndex::kTransfers, "", {std::exchange(begin, end), end}, sum.rows,
          ProbeResult{sum.rows, sum.checksum});
    if (!at.valid()) break;
  }
  return true;
}

void IndexCheck::Queue(AuditedIndex index, std::string_view ledger, Probe probe, uint64_t rows,
                       std::optional<ProbeResult> expected) {
  if (index != request_.index || ledger != request_.ledger || expected_.size() == kProbesPerRequest) Send();
  request_.index = index;
  request_.ledger = ledger;
  request_.probes.push_back(std::move(probe));
  expected_.push_back(expected);
  checked_ += rows;
}

void IndexCheck::Send() {
  std::vector<std::pair<const IndexList*, std::vector<ProbeResult>>> responses;
  for (IndexList& replica : replicas_) {
    if (!Keeps(replica, request_.index, request_.ledger)) continue;
    if (absl::StatusOr<std::vector<ProbeResult>> results = Ask(replica); results.ok()) {
      responses.emplace_back(&replica, *std::move(results));
    } else {
      not_checked_.insert(absl::StrCat("in ", replica.head.data_centre, ", ", results.status().message()));
      replica.ledgers.clear();
      replica.has_transfers = false;
    }
  }
  for (size_t i = 0; i < expected_.size() && !responses.empty(); ++i) {
    const auto votes_for = [&](const auto& one) {
      return std::ranges::count_if(responses,
                                   [&](const auto& other) { return other.second[i] == one.second[i]; });
    };
    const ProbeResult expected =
        expected_[i].value_or(std::ranges::max_element(responses, {}, votes_for)->second[i]);
    for (const auto& [replica, results] : responses) {
      if (results[i] != expected) AddFinding(*replica, request_.probes[i], expected, results[i]);
    }
  }
  request_.probes.clear();
  expected_.clear();
}

absl::StatusOr<std::vector<ProbeResult>> IndexCheck::Ask(const IndexList& replica) {
  std::vector<ProbeResult> results;
  for (ProbeRequest left = request_; !left.probes.empty();) {
    const absl::StatusOr<std::string> bytes = source_
                                                  .Read({{PagePart::kIndexProbes,
                                                          shard_.shard,
                                                          {},
                                                          "",
                                                          replica.head.data_centre,
                                                          EncodeProbeRequest(left)}})
                                                  .front();
    absl::StatusOr<ProbePage> page = bytes.ok() ? ReadProbePage(left.index, *bytes) : bytes.status();
    if (!page.ok()) return page.status();
    const size_t finished = page->results.size() - (page->resume.empty() ? 0 : 1);
    if (page->head.data_centre != replica.head.data_centre || page->results.size() > left.probes.size() ||
        (finished == 0 && page->resume <= left.resume))
      return absl::DataLossError("the node returned other checksums than those requested");
    const Rules& rules = shard_.sums.ledger(left.ledger).rules;
    if (page->rules.days != rules.days || page->rules.search != rules.search)
      return absl::AbortedError("a ledger's calendar or search settings changed during the audit");
    if (!left.resume.empty()) {
      page->results.front().rows += results.back().rows;
      page->results.front().checksum += results.back().checksum;
      results.pop_back();
    }
    results.insert(results.end(), page->results.begin(), page->results.end());
    left.probes.erase(left.probes.begin(), left.probes.begin() + static_cast<std::ptrdiff_t>(finished));
    left.resume = page->resume;
  }
  return results;
}

void IndexCheck::AddFinding(const IndexList& replica, const Probe& probe, const ProbeResult& expected,
                            const ProbeResult& found) {
  const std::string& ledger = request_.ledger;
  Finding finding{Check::kIndexesMatch,
                  shard_.shard,
                  shard_.index,
                  {},
                  ResultText(request_.index, expected),
                  ResultText(request_.index, found),
                  replica.head.data_centre,
                  "the index of transfers by code and reference"};
  std::string_view index = "transfers";
  if (request_.index == AuditedIndex::kDays) {
    const Day day = static_cast<Day>(probe.to) + kFirstDay;
    index = "days";
    finding.ids = {NameOfKey(KeyOf(ledger, probe.begin))};
    finding.text = absl::StrCat("the statement or balance of ", finding.ids.front(),
                                day == kLastDay ? " after its last line" : " up to " + DayText(day));
  } else if (request_.index == AuditedIndex::kSearch) {
    index = "search";
    finding.ids = {NameOfKey(KeyOf(ledger, ""))};
    finding.text = absl::StrCat("the search index of ledger ", ToAbsl(ClientsName(ledger)));
  }
  absl::StrAppend(&finding.text, " is wrong in ", finding.data_centre,
                  RebuildAdvice(index, ledger, replica.head));
  shard_.findings.Add(std::move(finding));
}

}  // namespace paxledger::audit
