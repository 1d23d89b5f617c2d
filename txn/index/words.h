#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "absl/status/statusor.h"
#include "base/level.h"
#include "ledger/encoding.h"
#include "ledger/rules.h"
#include "txn/context/ledger_questions.h"
#include "txn/index/text_words.h"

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

/// Ascending, each once. `moved`: what the body leaves open, else 0; `at`: when it was committed or refused.
std::vector<std::string> WordsOf(const TransferView& transfer, std::string_view ledger, Amount moved,
                                 LogTime at, const LedgerRules& rules, uint32_t level = kLevelMax);
/// Of an account.
std::vector<std::string> WordsOf(std::string_view metadata, std::string_view subject,
                                 const SearchRules& search, uint32_t level = kLevelMax);

/// Errors: kInvalidArgument  the index of a ledger with these rules cannot answer it; the message says what to set
absl::StatusOr<std::vector<WordRange>> RangesOf(const SearchFilters& filters, Collection collection,
                                                const SearchRules& search, uint32_t level = kLevelMax);

}  // namespace paxledger
