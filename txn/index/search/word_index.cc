#include "txn/index/search/word_index.h"

#include <algorithm>
#include <bit>
#include <iterator>
#include <map>

namespace paxledger {

namespace {

// The budget of a page.
constexpr size_t kCandidatesMax = 2000;
constexpr size_t kOpenMax = 4 * kBlockDocuments;  // of the newest, which have no postings yet
constexpr size_t kSetsMax = 32'768;
// Each range is tried with few sets first: a rare word makes it needless to read the others.
constexpr size_t kFewSets = 16;
constexpr size_t kFewCandidates = 2;
constexpr size_t kSetsPerCandidate = 32;  // that cost about as much to read
constexpr size_t kSetsOfRangeMax = 4 * kEraBlocks;
constexpr size_t kLookedPerStep = 256;

}  // namespace

absl::StatusOr<std::vector<std::string>> FindableDocuments(const IndexView& index, Collection collection,
                                                           std::pair<uint64_t, uint64_t> numbers) {
  std::vector<std::string> documents;
  CollectionReader rows(*index.rows, {index.prefix, collection}, index.head.Of(collection));
  std::map<std::pair<uint64_t, std::string>, std::bitset<kBlockDocuments>> sets;
  for (uint64_t number = numbers.second; number-- > numbers.first;) {
    const absl::StatusOr<StoredDocument> document = rows.Document(number);
    if (!document.ok()) return document.status();
    const uint64_t block = number / kBlockDocuments;
    ByteWriter out(&documents.emplace_back(document->identity));
    for (ByteReader in(document->words); in.ok() && in.remaining() > 0;) {
      const std::string word(in.Bytes());
      if (block < index.head.Of(collection).blocks[0]) {
        const auto [set, is_new] = sets.try_emplace({block, word});
        if (is_new) {
          auto found = rows.Find({block, block}, {word, word + '\1'}, SIZE_MAX);
          if (!found.ok()) return found.status();
          set->second = std::move(*found).value_or(CollectionReader::Sets())[block];
        }
        if (!set->second[number % kBlockDocuments]) continue;
      }
      out.Bytes(word);
    }
  }
  return documents;
}

WordSearch::WordSearch(const IndexView& index, const SearchQuestion& question)
    : question_(question),
      rows_(*index.rows, {index.prefix, question.collection}, index.head.Of(question.collection)),
      sealed_(index.head.Of(question.collection).blocks[0] * kBlockDocuments),
      order_(question, index.head.Of(question.collection).documents, answer_),
      segment_start_(sealed_) {
  answer_.edition = index.head.edition;
}

bool WordSearch::over() const {
  return order_.scanned() == 0 || order_.is_full() || looked_ >= kCandidatesMax || looked_open_ >= kOpenMax;
}

absl::StatusOr<bool> WordSearch::Step() {
  const bool is_between_segments = order_.scanned() <= segment_start_;
  if (over() || (is_between_segments && segments_ > 0 && rows_.sets_read() >= kSetsMax)) {
    if (absl::Status finished = Finish(); !finished.ok()) return finished;
    return true;
  }
  if (is_between_segments) {
    segment_start_ = rows_.SegmentStart((order_.scanned() - 1) / kBlockDocuments) * kBlockDocuments;
    segments_ += order_.is_repeating() ? 0U : 1U;
    narrowings_ = 0;
    used_ranges_.reset();
    candidate_count_ = order_.scanned() - segment_start_;
    candidates_.reset();
  }
  const auto is_narrowed = [this] {
    return order_.scanned() > sealed_ || narrowings_ >= 2 * question_.ranges.size();
  };
  absl::Status status = is_narrowed() ? absl::OkStatus() : Narrow();
  if (status.ok() && is_narrowed())
    status = candidates_.has_value() ? LookAtCandidates(*candidates_) : LookAtAll(segment_start_);
  if (!status.ok()) return status;
  return false;
}

absl::Status WordSearch::Narrow() {
  const size_t ranges = question_.ranges.size();
  if (ranges == 1) narrowings_ = 1;
  const size_t sets_max = narrowings_ < ranges ? kFewSets : kSetsPerCandidate * candidate_count_;
  const size_t range = narrowings_++ % ranges;
  if (used_ranges_[range]) return absl::OkStatus();
  absl::StatusOr<std::optional<Sets>> loaded =
      rows_.Find({segment_start_ / kBlockDocuments, (order_.scanned() - 1) / kBlockDocuments},
                 question_.ranges[range], std::min(sets_max, kSetsOfRangeMax));
  if (!loaded.ok()) return loaded.status();
  std::optional<Sets>& sets = *loaded;
  if (!sets.has_value()) return absl::OkStatus();  // the range says too little to be worth reading
  used_ranges_[range] = true;
  candidate_count_ = 0;
  for (auto at = sets->begin(); at != sets->end();) {
    if (candidates_.has_value()) at->second &= (*candidates_)[at->first];
    candidate_count_ += at->second.count();
    at = at->second.none() ? sets->erase(at) : std::next(at);
  }
  candidates_ = std::move(sets);
  if (candidate_count_ <= kFewCandidates || used_ranges_.count() == ranges) narrowings_ = 2 * ranges;
  return absl::OkStatus();
}

absl::Status WordSearch::LookAtCandidates(Sets& candidates) {
  for (size_t taken = 0; !candidates.empty(); candidates.erase(std::prev(candidates.end()))) {
    const auto& [block, set] = *candidates.rbegin();
    const uint64_t first = block * kBlockDocuments;
    for (uint64_t number = std::min(order_.scanned(), first + kBlockDocuments); number-- > first;) {
      if (!set[number - first]) continue;
      if (absl::Status looked = LookAt(number); !looked.ok()) return looked;
      if (over() || ++taken == kLookedPerStep) return absl::OkStatus();
    }
  }
  order_.SkipTo(segment_start_);
  return absl::OkStatus();
}

absl::Status WordSearch::LookAtAll(uint64_t first) {
  for (size_t taken = 0; taken < kLookedPerStep && order_.scanned() > first && !over(); ++taken) {
    if (absl::Status looked = LookAt(order_.scanned() - 1); !looked.ok()) return looked;
  }
  return absl::OkStatus();
}

absl::Status WordSearch::LookAt(uint64_t number) {
  order_.SkipTo(number + 1);
  if (!order_.is_repeating()) ++(number < sealed_ ? looked_ : looked_open_);
  const absl::StatusOr<StoredDocument> document = rows_.Document(number);
  if (!document.ok()) return document.status();
  ByteReader in(document->words);
  uint64_t met = 0;  // a bit for each range
  while (in.ok() && in.remaining() > 0) {
    const std::string_view word = in.Bytes();
    for (size_t i = 0; i < question_.ranges.size(); ++i) {
      if (word >= question_.ranges[i].first && word < question_.ranges[i].end) met |= uint64_t{1} << i;
    }
  }
  if (!in.ok()) return WordRowDamaged();
  std::optional<SearchHit> hit;
  if (static_cast<size_t>(std::popcount(met)) == question_.ranges.size())
    hit = {number, std::string(document->id), document->part, document->at};
  order_.Take(document->newest, std::move(hit));
  return absl::OkStatus();
}

absl::Status WordSearch::Finish() {
  const absl::StatusOr<StoredDocument> next =
      order_.scanned() == 0 ? StoredDocument() : rows_.Document(order_.scanned() - 1);
  if (next.ok()) order_.Finish(next->newest);
  return next.status();
}

}  // namespace paxledger
