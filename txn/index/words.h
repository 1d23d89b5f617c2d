#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "absl/status/statusor.h"
#include "ledger/encoding.h"
#include "ledger/rules.h"
#include "txn/context/ledger_questions.h"

/// What transfers and accounts are found by. Each filter is a range of words, so that the index knows nothing of their meaning.
/// Format:  docs/formats.md#word-index
namespace paxledger {

/// A transfer is indexed: its ledger is searched, or it is found in any ledger (it follows another, has a subject, or is a plan).
bool IsSought(const TransferView& transfer, const SearchRules& search);

/// Ascending, each once. `moved`: what the body leaves open, else 0; `at`: when it was committed or refused.
std::vector<std::string> WordsOf(const TransferView& transfer, std::string_view ledger, Amount moved,
                                 LogTime at, const LedgerRules& rules);
/// Of an account.
std::vector<std::string> WordsOf(std::string_view metadata, std::string_view subject,
                                 const SearchRules& search);

/// Errors: kInvalidArgument  the index of a ledger with these rules cannot answer it; the message says what to set
absl::StatusOr<std::vector<WordRange>> RangesOf(const SearchFilters& filters, Collection collection,
                                                const SearchRules& search);

/// Of a reference: runs of letters and digits, in small letters, cut to 32 bytes.
std::vector<std::string> WordsOfText(std::string_view text);

}  // namespace paxledger
