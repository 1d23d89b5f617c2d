#pragma once

#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "absl/status/statusor.h"
#include "base/json/json_document.h"
#include "base/level.h"
#include "ledger/encoding.h"
#include "ledger/rules.h"
#include "txn/context/ledger_questions.h"
#include "txn/index/search/text_words.h"

/// What transfers and accounts are found by. Each filter is a range of words, so that the index knows nothing of their meaning.
/// `level` is the cluster's: before level 7 the words are those of the releases before it, so that cursors hold on every node.
/// Format:  docs/internals/formats.md#word-index
namespace paxledger {

/// A transfer is indexed: its ledger is searched, or it is found in any ledger (it follows another, has a subject, or is a plan).
bool IsSought(const TransferView& transfer, const SearchRules& search, uint32_t level = kLevelMax);
/// A transfer of the ledger `owner` as the index of another ledger has it: without the ids that mean something only to its owner.
TransferView AsForeign(TransferView transfer, std::string_view owner);
/// The id of a document names the ledger that owns its transaction, if that is not the indexed one.
std::string ForeignDocumentId(std::string_view owner, std::string_view id);
LedgerKey KeyOfDocument(std::string_view ledger, std::string_view id);

struct SearchedTransfer {
  const TransferView& transfer;
  std::string_view ledger;  // whose index it is in
  Date date;                // its business day
  Amount moved;             // 0: as the transfer says
};

/// Finds the words of documents. Each result is in ascending order without duplicates, and is valid until the next call.
class DocumentWords {
 public:
  std::span<const std::string_view> Of(const SearchedTransfer& searched, const SearchRules& search,
                                       uint32_t level);
  std::span<const std::string_view> OfAccount(std::string_view metadata, std::string_view subject,
                                              const SearchRules& search, uint32_t level);
  /// Of every top-level field, whatever the ledger's rules.
  std::span<const std::string_view> OfAnnotations(std::string_view annotations);

 private:
  void Begin(std::string_view metadata, std::string_view subject, const SearchRules& search, uint32_t level);
  void Add(char kind, std::string_view text);
  void AddField(char kind, std::string_view name, JsonValue value, uint32_t level);
  std::span<const std::string_view> End();

  ByteBuffer text_;
  std::vector<size_t> ends_;  // of the words in `text_`
  std::vector<std::string_view> words_;
  JsonDocument metadata_;
  // Neighbouring transfers mostly have the same code.
  std::string code_;
  std::string code_hash_;
};

/// Whether an index that was built with the rules `old` has the documents and words that `question` needs under the rules `now`.
bool CanServe(const LedgerRules& old, const LedgerRules& now, const SearchQuestion& question);
/// Whether both give the documents of the collection the same numbers, so that a cursor of one holds in the other.
bool NumberAlike(const SearchRules& old, const SearchRules& now, Collection collection);

/// Errors: kInvalidArgument  the index of a ledger with these rules cannot answer it; the message says what to set
absl::StatusOr<std::vector<WordRange>> RangesOf(const SearchFilters& filters, Collection collection,
                                                const SearchRules& search, uint32_t level = kLevelMax);
/// The ranges of `filters.annotations`, which `RangesOf` leaves out. Annotations are stored in accounts, and their documents are in
/// Collection::kAccounts: each has the id of its transaction and the version of the annotations.
/// Errors: kInvalidArgument  there are too many
absl::StatusOr<std::vector<WordRange>> AnnotationRangesOf(const SearchFilters& filters);
/// Whether each range has one of the words, which ascend.
bool MatchesAllRanges(std::span<const std::string_view> words, const std::vector<WordRange>& ranges);

}  // namespace paxledger
