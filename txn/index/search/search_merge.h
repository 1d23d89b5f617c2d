#pragma once

#include <cstddef>
#include <vector>

#include "txn/context/ledger_questions.h"
#include "txn/context/ledger_requests.h"

namespace paxledger {

/// Sets where each shard's question goes on. A place has `below` for each shard, and then four numbers for each shard that has a window.
/// False: it is not a place for these shards.
[[nodiscard]] bool ResumeSearch(const SearchPlace& place, std::vector<SearchQuestion>* questions);

/// Merges the shards' results into one page of at most `limit` hits, newest first, and sets where `page` continues.
/// Only the last transaction of a page can have more legs, and the next page takes those before any other hit. So a list of transactions needs
/// to remember just that one to avoid duplicates.
std::vector<SearchHit> MergeSearchAnswers(const std::vector<SearchAnswer>& answers, size_t limit,
                                          SearchPage* page);

}  // namespace paxledger
