#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "absl/status/statusor.h"
#include "base/async/task.h"
#include "txn/context/node_context.h"
#include "txn/index/indexer.h"
#include "txn/read/reader.h"
#include "txn/write/follow_ups.h"
#include "txn/write/rules_keeper.h"
#include "txn/write/settler.h"

namespace paxledger {

/// Finds transfers and accounts in the indexes by words of a ledger's shards, and reads what it found.
/// Threads: the node's strand.
class Searcher {
 public:
  struct Parts {
    Settler& settler;
    FollowUps& follow_ups;
    Reader& reader;
    RulesKeeper& rules;
    Indexer& indexer;
  };
  Searcher(NodeContext& node, Parts parts) : node_(node), parts_(parts) {}

  /// See HistoryService::Search.
  Task<absl::StatusOr<SearchPage>> Search(SearchRequest request, Deadline deadline);
  /// The same without reading what it finds. Sets where `page` goes on.
  Task<absl::StatusOr<std::vector<SearchHit>>> FindHits(SearchRequest request, Deadline deadline,
                                                        SearchPage* page);
  /// The ids of the transfers of `reads`, which are committed, that `request` finds on one of its pages.
  Task<absl::StatusOr<std::set<std::string>>> Matching(SearchRequest request,
                                                       const std::vector<TransferRead>* reads,
                                                       Deadline deadline);
  /// Of a shard that is hosted here.
  Task<absl::StatusOr<SearchAnswer>> FindHere(SearchQuestion question, Deadline deadline);

 private:
  Task<absl::StatusOr<SearchAnswer>> SearchIn(const absl::StatusOr<IndexView>* view,
                                              const SearchQuestion* question, Deadline deadline);
  /// These return how many of the hits fit in a page.
  Task<absl::StatusOr<size_t>> ReadAccounts(const SearchRequest* request, const std::vector<SearchHit>* hits,
                                            Deadline deadline, SearchPage* page);
  Task<absl::StatusOr<size_t>> ReadTransfers(const SearchRequest* request, const std::vector<SearchHit>* hits,
                                             Deadline deadline, SearchPage* page);
  Task<absl::StatusOr<size_t>> ReadAnnotated(const SearchRequest* request, const std::vector<SearchHit>* hits,
                                             Deadline deadline, SearchPage* page);
  /// Of the ledger's own transactions `ids`, those whose current annotations match the request, with the versions of these.
  Task<absl::StatusOr<std::map<std::string, uint64_t>>> MatchAnnotations(const SearchRequest* request,
                                                                         std::set<std::string> ids,
                                                                         Deadline deadline);

  NodeContext& node_;
  Parts parts_;
};

}  // namespace paxledger
