#include "txn/index/word_index.h"

#include <algorithm>
#include <bit>
#include <iterator>
#include <memory>
#include <utility>

#include "base/bytes.h"

namespace paxledger {
namespace {

constexpr char kDocument = 'd';
constexpr char kSet = 's';
constexpr size_t kBitmapBytes = kBlockDocuments / 8;  // a set that is shorter is a list of numbers
constexpr uint64_t kEraDocuments = kEraBlocks * kBlockDocuments;

// The budget of a page.
constexpr size_t kCandidatesMax = 2000;
constexpr size_t kOpenMax = 4 * kBlockDocuments;  // of the newest, which have no sets yet
constexpr size_t kSetsMax = 32'768;
// Each range is tried with few rows first: a rare word makes it needless to read the others.
constexpr size_t kFewRows = 16;
constexpr size_t kFewCandidates = 32;
constexpr size_t kRowsOfRangeMax = 4 * kEraBlocks;
constexpr size_t kLookedPerStep = 256;

absl::Status Damaged() { return absl::DataLossError("a row of the index by words is damaged or missing"); }

std::string Of(const std::string& prefix, Collection collection) {
  return prefix + static_cast<char>(collection);
}

/// The newest sorts first.
std::string DocumentKey(const std::string& prefix, uint64_t number) {
  std::string key = prefix + kDocument;
  AppendBigEndian64(&key, ~number);
  return key;
}

uint64_t NumberIn(std::string_view key) { return ~ReadBigEndian64(key.substr(key.size() - 8)); }

template <class Rows>
std::unique_ptr<EngineCursor> Documents(Rows& rows, const std::string& prefix, uint64_t first, uint64_t end) {
  return rows.Scan(Table::kState, DocumentKey(prefix, end - 1), DocumentKey(prefix, first) + '\0');
}

std::string SetKey(const std::string& prefix, uint64_t era, std::string_view word) {
  std::string key = prefix + kSet;
  AppendBigEndian32(&key, static_cast<uint32_t>(era));
  return key.append(word);
}

std::string SetKeyOfBlock(const std::string& prefix, uint64_t block, std::string_view word) {
  return SetKey(prefix, block / kEraBlocks, word)
      .append(
          {'\0', static_cast<char>(block % kEraBlocks >> 8), static_cast<char>(block % kEraBlocks & 0xFF)});
}

/// Its words follow in `in`.
SearchHit ReadHit(ByteReader& in, uint64_t number) {
  return {number, std::string(in.Bytes()), in.Varint(), LogTime{in.I64()}};
}

std::string EncodeSet(const std::vector<uint16_t>& members) {
  std::string value;
  if (2 * members.size() < kBitmapBytes) {
    for (uint16_t member : members) ByteWriter(&value).U16(member);
    return value;
  }
  value.resize(kBitmapBytes);
  for (size_t member : members) value[member / 8] = static_cast<char>(value[member / 8] | 1 << member % 8);
  return value;
}

bool AddSet(std::string_view value, std::bitset<kBlockDocuments>* set) {
  ByteReader in(value);
  if (value.size() == kBitmapBytes) {
    for (size_t first = 0; first < kBlockDocuments; first += 64) {
      for (uint64_t bits = in.U64(); bits != 0; bits &= bits - 1)
        (*set)[first + static_cast<size_t>(std::countr_zero(bits))] = true;
    }
  }
  while (in.ok() && in.remaining() > 0) (*set)[in.U16() % kBlockDocuments] = true;
  return in.AtEnd();
}

}  // namespace

void AddDocument(const std::string& prefix, Collection collection, const SearchHit& hit,
                 const std::vector<std::string>& words, IndexHead* head, EngineBatch* batch) {
  std::string value;
  ByteWriter out(&value);
  out.Bytes(hit.id);
  out.Varint(hit.part);
  out.I64(hit.at.value);
  for (const std::string& word : words) out.Bytes(word);
  const uint64_t number = head->counts[static_cast<size_t>(collection)]++;
  batch->Add(EngineBatch::Put{Table::kState, DocumentKey(Of(prefix, collection), number), std::move(value)});
}

absl::Status SealBlock(Engine& engine, const std::string& prefix, Collection collection, IndexHead* head,
                       EngineBatch* batch) {
  const std::string own = Of(prefix, collection);
  const uint64_t block = head->sealed[static_cast<size_t>(collection)]++;
  std::map<std::string, std::vector<uint16_t>, std::less<>> sets;
  uint64_t documents = 0;
  const std::unique_ptr<EngineCursor> rows =
      Documents(engine, own, block * kBlockDocuments, (block + 1) * kBlockDocuments);
  for (; rows->valid(); rows->Next(), ++documents) {
    ByteReader in(rows->value());
    const auto member = static_cast<uint16_t>(ReadHit(in, NumberIn(rows->key())).number % kBlockDocuments);
    while (in.ok() && in.remaining() > 0) sets[std::string(in.Bytes())].push_back(member);
    if (!in.ok()) return Damaged();
  }
  if (!rows->status().ok() || documents != kBlockDocuments) return Damaged();
  for (const auto& [word, members] : sets) {
    batch->Add(EngineBatch::Put{Table::kState, SetKeyOfBlock(own, block, word), EncodeSet(members)});
  }
  return absl::OkStatus();
}

absl::StatusOr<std::vector<std::string>> FindableDocuments(EngineSnapshot& rows, const std::string& prefix,
                                                           const IndexHead& head, Collection collection,
                                                           std::pair<uint64_t, uint64_t> numbers) {
  std::vector<std::string> documents;
  if (numbers.first >= numbers.second) return documents;
  const std::string own = Of(prefix, collection);
  std::map<std::string, std::bitset<kBlockDocuments>> sets;
  const std::unique_ptr<EngineCursor> row = Documents(rows, own, numbers.first, numbers.second);
  for (; row->valid(); row->Next()) {
    ByteReader in(row->value());
    const uint64_t number = ReadHit(in, NumberIn(row->key())).number;
    ByteWriter out(&documents.emplace_back(row->value().substr(0, row->value().size() - in.remaining())));
    while (in.ok() && in.remaining() > 0) {
      const std::string_view word = in.Bytes();
      if (number / kBlockDocuments < head.sealed[static_cast<size_t>(collection)]) {
        const auto [set, is_new] = sets.try_emplace(SetKeyOfBlock(own, number / kBlockDocuments, word));
        if (is_new &&
            !AddSet(rows.Get(Table::kState, set->first).value_or(std::nullopt).value_or(""), &set->second))
          return Damaged();
        if (!set->second[number % kBlockDocuments]) continue;
      }
      out.Bytes(word);
    }
  }
  if (!row->status().ok()) return row->status();
  return documents;
}

WordSearch::WordSearch(EngineSnapshot& rows, const std::string& prefix, const IndexHead& head,
                       const SearchQuestion& question)
    : rows_(rows),
      prefix_(Of(prefix, question.collection)),
      question_(question),
      sealed_(head.sealed[static_cast<size_t>(question.collection)] * kBlockDocuments) {
  answer_.edition = head.edition;
  answer_.below = std::min(question.below, head.counts[static_cast<size_t>(question.collection)]);
}

bool WordSearch::over() const {
  return answer_.below == 0 || answer_.hits.size() == question_.limit || looked_ >= kCandidatesMax ||
         looked_open_ >= kOpenMax;
}

absl::StatusOr<bool> WordSearch::Step() {
  const uint64_t era = (answer_.below - 1) / kEraDocuments;
  if (over() || (era_ != era && sets_read_ >= kSetsMax)) {
    if (absl::Status finished = Finish(); !finished.ok()) return finished;
    return true;
  }
  absl::Status status;
  if (answer_.below > sealed_) {
    status = LookAtAll(sealed_);
  } else if (era_ != era) {
    era_ = era;
    narrowings_ = 0;
    candidates_.reset();
  } else if (narrowings_ < 2 * question_.ranges.size()) {
    status = Narrow();
  } else {
    status = candidates_.has_value() ? LookAtCandidates(*candidates_) : LookAtAll(era * kEraDocuments);
  }
  if (!status.ok()) return status;
  return false;
}

absl::Status WordSearch::Narrow() {
  const size_t ranges = question_.ranges.size();
  const size_t rows_max = narrowings_ < ranges ? kFewRows : kRowsOfRangeMax;
  absl::StatusOr<std::optional<Sets>> loaded =
      Load((answer_.below - 1) / kEraDocuments, question_.ranges[narrowings_++ % ranges], rows_max);
  if (!loaded.ok()) return loaded.status();
  std::optional<Sets>& sets = *loaded;
  if (!sets.has_value()) return absl::OkStatus();
  size_t left = 0;
  for (auto at = sets->begin(); at != sets->end();) {
    if (candidates_.has_value()) at->second &= (*candidates_)[at->first];
    left += at->second.count();
    at = at->second.none() ? sets->erase(at) : std::next(at);
  }
  candidates_ = std::move(sets);
  if (left <= kFewCandidates) narrowings_ = 2 * ranges;
  return absl::OkStatus();
}

absl::StatusOr<std::optional<WordSearch::Sets>> WordSearch::Load(uint64_t era, const WordRange& range,
                                                                 size_t rows_max) {
  std::optional<Sets> sets(std::in_place);
  if (range.first >= range.end) return sets;
  const std::unique_ptr<EngineCursor> rows =
      rows_.Scan(Table::kState, SetKey(prefix_, era, range.first), SetKey(prefix_, era, range.end));
  for (size_t taken = 0; rows->valid(); rows->Next(), ++sets_read_) {
    if (++taken > rows_max) return std::optional<Sets>();
    const std::string_view key = rows->key();
    const uint64_t block = era * kEraBlocks + (ReadBigEndian32(key.substr(key.size() - 4)) & 0xFFFF);
    if (block * kBlockDocuments < answer_.below && !AddSet(rows->value(), &(*sets)[block])) return Damaged();
  }
  if (!rows->status().ok()) return rows->status();
  return sets;
}

absl::Status WordSearch::LookAtCandidates(Sets& candidates) {
  for (const size_t before = looked_; !candidates.empty(); candidates.erase(std::prev(candidates.end()))) {
    const auto& [block, set] = *candidates.rbegin();
    const uint64_t first = block * kBlockDocuments;
    for (uint64_t number = std::min(answer_.below, first + kBlockDocuments); number-- > first;) {
      if (!set[number - first]) continue;
      if (over() || looked_ == before + kLookedPerStep) return absl::OkStatus();
      const absl::StatusOr<std::optional<std::string>> row =
          rows_.Get(Table::kState, DocumentKey(prefix_, number));
      if (!row.ok()) return row.status();
      if (absl::Status looked = LookAt(number, row->value_or("")); !looked.ok()) return looked;
    }
  }
  answer_.below = era_.value_or(0) * kEraDocuments;
  return absl::OkStatus();
}

absl::Status WordSearch::LookAtAll(uint64_t first) {
  const std::unique_ptr<EngineCursor> rows = Documents(rows_, prefix_, first, answer_.below);
  for (size_t taken = 0; taken < kLookedPerStep && answer_.below > first && !over(); ++taken, rows->Next()) {
    if (!rows->valid() || NumberIn(rows->key()) != answer_.below - 1) return Damaged();
    if (absl::Status looked = LookAt(answer_.below - 1, rows->value()); !looked.ok()) return looked;
  }
  return absl::OkStatus();
}

absl::Status WordSearch::LookAt(uint64_t number, std::string_view document) {
  ++(number < sealed_ ? looked_ : looked_open_);
  answer_.below = number;
  ByteReader in(document);
  SearchHit hit = ReadHit(in, number);
  uint64_t met = 0;  // a bit for each range
  while (in.ok() && in.remaining() > 0) {
    const std::string_view word = in.Bytes();
    for (size_t i = 0; i < question_.ranges.size(); ++i) {
      if (word >= question_.ranges[i].first && word < question_.ranges[i].end) met |= uint64_t{1} << i;
    }
  }
  if (!in.ok()) return Damaged();
  if (static_cast<size_t>(std::popcount(met)) == question_.ranges.size())
    answer_.hits.push_back(std::move(hit));
  return absl::OkStatus();
}

absl::Status WordSearch::Finish() {
  if (answer_.below == 0) return absl::OkStatus();
  const absl::StatusOr<std::optional<std::string>> row =
      rows_.Get(Table::kState, DocumentKey(prefix_, answer_.below - 1));
  if (!row.ok()) return row.status();
  const std::string document = row->value_or("");
  ByteReader in(document);
  answer_.searched_to = ReadHit(in, 0).at;
  return in.ok() ? absl::OkStatus() : Damaged();
}

}  // namespace paxledger
