#pragma once

#include <set>
#include <string>
#include <string_view>

#include "audit/fold/journal_format.h"

namespace paxledger::audit {

// The words by which a search must find a transfer or an account.
// Format: docs/internals/formats.md#word-index

using SearchWords = std::set<std::string>;

SearchWords AccountWords(const Command& command, const SearchSettings& settings);

/// Every top-level field is searchable, whatever the settings.
SearchWords AnnotationWords(std::string_view fields);

/// Some transfers can be found even in a ledger without search.
bool IsSearchable(const BodyTransfer& transfer, const SearchSettings& settings);

struct SearchedTransfer {
  const BodyTransfer& transfer;
  std::string_view ledger;  // that is searched
  bool is_own = true;       // that ledger owns the id
  Day day = 0;
  Amount amount = 0;
};
SearchWords TransferWords(const SearchedTransfer& searched, const SearchSettings& settings);

}  // namespace paxledger::audit
