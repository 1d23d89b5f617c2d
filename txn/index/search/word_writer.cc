#include "txn/index/search/word_writer.h"

#include <algorithm>
#include <memory>
#include <utility>
#include <vector>

#include "base/bulk/key_order.h"

namespace paxledger {

namespace {

constexpr size_t kPageBytes = 3500;
constexpr size_t kMergedBytesMin = 1 << 20;  // by one writer

/// Cuts the postings of ascending words into pages.
class PageWriter {
 public:
  PageWriter(std::string prefix, EngineBatch* batch) : prefix_(std::move(prefix)), batch_(*batch) {}

  void Add(std::string_view word, std::string_view postings) {
    if (page_.size() + postings.size() > kPageBytes) Flush();
    ByteWriter out(&page_);
    out.Bytes(word);
    last_word_ = {page_.size() - word.size(), word.size()};
    out.Bytes(postings);
  }
  void Flush() {
    if (page_.size() == 0) return;
    batch_.Add(EngineBatch::Put{
        Table::kState, prefix_ + std::string(page_.view().substr(last_word_.first, last_word_.second)),
        std::string(page_.view())});
    page_.Clear();
  }

 private:
  std::string prefix_;
  EngineBatch& batch_;
  ByteBuffer page_;
  std::pair<size_t, size_t> last_word_;  // its offset and length
};

/// The words of one segment, with their postings.
struct SegmentCursor {
  explicit SegmentCursor(std::unique_ptr<EngineCursor> rows)
      : pages(std::move(rows)), in(pages->valid() ? pages->value() : "") {
    Next();
  }

  void Next() {
    if (in.remaining() == 0 && pages->valid()) {
      pages->Next();
      if (pages->valid()) in = ByteReader(pages->value());
    }
    is_valid = pages->valid();
    if (!is_valid) return;
    word = in.Bytes();
    postings = in.Bytes();
    is_valid = in.ok();
    lead = 0;
    for (size_t i = 0; i < std::min<size_t>(word.size(), 8); ++i)
      lead |= uint64_t{static_cast<uint8_t>(word[i])} << (56 - 8 * i);
  }

  std::unique_ptr<EngineCursor> pages;
  ByteReader in;
  bool is_valid = false;
  uint64_t lead = 0;  // the first bytes of `word`, which decide most comparisons
  std::string_view word;
  std::string_view postings;
};

/// Null: all are at their end.
const SegmentCursor* FirstOf(const std::vector<SegmentCursor>& inputs) {
  const SegmentCursor* first = nullptr;
  for (const SegmentCursor& input : inputs) {
    if (input.is_valid && (first == nullptr || input.lead < first->lead ||
                           (input.lead == first->lead && input.word < first->word)))
      first = &input;
  }
  return first;
}

}  // namespace

void CollectionWriter::Add(std::string_view id, uint64_t part, LogTime at,
                           std::span<const std::string_view> words) {
  const uint64_t number = head_.documents++;
  head_.newest = std::max(head_.newest, at);
  document_.Clear();
  ByteWriter out(&document_);
  out.Bytes(id);
  out.Varint(part);
  out.I64(at.value);
  if (number >= head_.first_packed) out.Varint(static_cast<uint64_t>(head_.newest.value - at.value));
  for (const std::string_view word : words) out.Bytes(word);
  bytes_added_ += document_.size();
  if (number < head_.first_packed)
    return batch_.Add(
        EngineBatch::Put{Table::kState, keys_.SingleDocument(number), std::string(document_.view())});
  if (pack_.size() == 0 && number % kPackDocuments != 0) {
    pack_.Append(rows_.Get(Table::kState, keys_.Pack(number)).value_or(std::nullopt).value_or(""));
    if (pack_.size() == 0) status_ = WordRowDamaged();
  }
  ByteWriter(&pack_).Bytes(document_.view());
  if (head_.documents % kPackDocuments == 0) PutPack();
}

void CollectionWriter::PutPack() {
  if (pack_.size() > 0)
    batch_.Add(EngineBatch::Put{Table::kState, keys_.Pack(head_.documents - 1), std::string(pack_.view())});
  pack_.Clear();
}

absl::Status CollectionWriter::Finish() {
  PutPack();
  rows_.changes().Apply(std::exchange(batch_, {}));
  while (status_.ok() && head_.documents >= (head_.blocks[0] + 1) * kBlockDocuments) status_ = SealBlock();
  rows_.changes().Apply(std::exchange(batch_, {}));
  // Each posting is merged once for each tier, so this keeps up with the documents.
  for (size_t budget = kMergedBytesMin + 2 * kSegmentTiers * bytes_added_;
       status_.ok() && budget > 0 && NextMerge() != 0;) {
    head_.merging_tier = NextMerge();
    status_ = Merge(&budget);
    rows_.changes().Apply(std::exchange(batch_, {}));
  }
  return status_;
}

absl::Status CollectionWriter::SealBlock() {
  const uint64_t block = head_.blocks[0]++;
  CollectionReader reader(rows_, keys_, head_);
  ByteBuffer texts;
  ByteWriter copy(&texts);
  for (uint64_t member = kBlockDocuments; member-- > 0;) {
    const absl::StatusOr<StoredDocument> document = reader.Document(block * kBlockDocuments + member);
    if (!document.ok()) return document.status();
    copy.Bytes(document->words);
  }
  std::vector<std::string_view> words;
  std::vector<uint16_t> owners;
  ByteReader all(texts.view());
  for (uint16_t member = kBlockDocuments; member-- > 0;) {
    ByteReader in(all.Bytes());
    while (in.ok() && in.remaining() > 0) words.push_back(in.Bytes());
    if (!in.ok()) return WordRowDamaged();
    owners.resize(words.size(), member);
  }
  const std::vector<uint32_t> order = KeyOrder(words);
  PageWriter pages(keys_.Page(0, block, ""), &batch_);
  std::vector<uint16_t> members;
  ByteBuffer postings;
  ByteWriter out(&postings);
  for (size_t i = 0; i < order.size(); members.clear(), postings.Clear()) {
    const std::string_view word = words[order[i]];
    for (; i < order.size() && words[order[i]] == word; ++i) members.push_back(owners[order[i]]);
    if (block < head_.first_paged) {
      WriteMembers(out, members);
      batch_.Add(EngineBatch::Put{Table::kState, keys_.Set(block, word), std::string(postings.view())});
      continue;
    }
    out.Varint(block % kEraBlocks);
    out.Varint(BytesOfMembers(members.size()));
    WriteMembers(out, members);
    pages.Add(word, postings.view());
  }
  pages.Flush();
  return absl::OkStatus();
}

size_t CollectionWriter::NextMerge() const {
  if (head_.merging_tier != 0 || head_.first_paged == UINT64_MAX) return head_.merging_tier;
  for (size_t tier = 1; tier < kSegmentTiers; ++tier) {
    if (head_.blocks[tier] + BlocksOfTier(tier) <= head_.blocks[tier - 1]) return tier;
  }
  return 0;
}

absl::Status CollectionWriter::Merge(size_t* budget) {
  const size_t tier = head_.merging_tier;
  const uint64_t begin = head_.blocks[tier];
  const uint64_t end = begin + BlocksOfTier(tier);
  std::string& word = head_.merged_word;
  std::vector<SegmentCursor> inputs;
  for (uint64_t block = begin; block < end; block += BlocksOfTier(tier - 1)) {
    SegmentCursor& input = inputs.emplace_back(
        rows_.Scan(Table::kState, keys_.Page(tier - 1, block, word), keys_.EndOfPages(tier - 1, block)));
    while (input.is_valid && input.word <= word) input.Next();
  }
  PageWriter pages(keys_.Page(tier, begin, ""), &batch_);
  ByteBuffer postings;
  const SegmentCursor* first = FirstOf(inputs);
  for (; first != nullptr && *budget > 0; first = FirstOf(inputs), postings.Clear()) {
    word = first->word;
    const uint64_t lead = first->lead;
    for (SegmentCursor& input : inputs) {
      if (!input.is_valid || input.lead != lead || input.word != word) continue;
      postings.Append(input.postings);
      input.Next();
    }
    pages.Add(word, postings.view());
    *budget -= std::min(*budget, word.size() + postings.size());
  }
  pages.Flush();
  for (const SegmentCursor& input : inputs) {
    if (!input.in.ok() || !input.pages->status().ok()) return WordRowDamaged();
  }
  if (first != nullptr) return absl::OkStatus();
  head_.blocks[tier] = end;
  head_.merging_tier = 0;
  word.clear();
  const std::unique_ptr<EngineCursor> merged =
      rows_.Scan(Table::kState, keys_.Page(tier - 1, begin, ""), keys_.Page(tier - 1, end, ""));
  for (; merged->valid(); merged->Next())
    batch_.Add(EngineBatch::Delete{Table::kState, std::string(merged->key())});
  return merged->status();
}

}  // namespace paxledger
