#include "txn/index/search_merge.h"

#include <algorithm>
#include <cstdint>
#include <functional>

namespace paxledger {
namespace {

/// The part of a shard's result that is not on the page.
struct ShardHits {
  const SearchAnswer* answer;
  size_t taken = 0;

  bool has_next() const { return taken < answer->hits.size(); }
  const SearchHit& next() const { return answer->hits[taken]; }
  /// The shard stopped searching before it found its next hit.
  bool next_is_unknown() const { return !has_next() && answer->below > 0; }
  LogTime next_at() const { return has_next() ? next().at : answer->searched_to; }
  uint64_t below() const { return has_next() ? next().number + 1 : answer->below; }
};

/// Null: every shard is at its end.
ShardHits* NewestOf(std::vector<ShardHits>& shards) {
  ShardHits* newest = nullptr;
  for (ShardHits& shard : shards) {
    if (shard.below() > 0 && (newest == nullptr || shard.next_at() > newest->next_at())) newest = &shard;
  }
  return newest;
}

/// Leaves the last transaction of `hits`, which came from `own`, to a later page if another one could come between its legs.
void DeferUnfinished(const std::vector<ShardHits>& shards, ShardHits& own, std::vector<SearchHit>* hits) {
  const SearchHit last = hits->back();
  const bool finished =
      own.has_next() ? own.next().id != last.id : own.below() == 0 || own.next_at() != last.at;
  if (last.part == 0 || finished) return;
  const bool sorting_moves_it =
      std::ranges::any_of(*hits, [&last](const SearchHit& hit) { return hit.at < last.at; });
  const bool may_be_overtaken = std::ranges::any_of(
      shards, [&own](const ShardHits& shard) { return &shard != &own && shard.next_is_unknown(); });
  if (!sorting_moves_it && !may_be_overtaken) return;
  for (; own.taken > 0 && hits->back().id == last.id && hits->back().at == last.at; --own.taken)
    hits->pop_back();
}

}  // namespace

// A shard indexes a cross-shard transaction when it finishes, so its hits are only nearly sorted. The choice of the next hit therefore depends
// on nothing but each shard's next hit: the next page then makes the same choice.
std::vector<SearchHit> MergeSearchAnswers(const std::vector<SearchAnswer>& answers, size_t limit,
                                          SearchPage* page) {
  std::vector<ShardHits> shards;
  shards.reserve(answers.size());
  for (const SearchAnswer& answer : answers) shards.push_back({&answer});
  std::vector<SearchHit> hits;
  ShardHits* last = nullptr;
  while (hits.size() < limit) {
    ShardHits* newest = NewestOf(shards);
    if (newest == nullptr || newest->next_is_unknown()) break;
    hits.push_back(newest->next());
    ++newest->taken;
    last = newest;
  }
  if (last != nullptr) DeferUnfinished(shards, *last, &hits);
  for (const ShardHits& shard : shards) {
    page->next.below.push_back(shard.below());
    page->has_more = page->has_more || shard.below() > 0;
    page->searched_to = std::max(page->searched_to, shard.next_at());
  }
  // An insertion sort keeps the legs of each transaction together.
  for (auto hit = hits.begin(); hit != hits.end(); ++hit)
    std::rotate(std::ranges::upper_bound(hits.begin(), hit, hit->at, std::greater(), &SearchHit::at), hit,
                hit + 1);
  return hits;
}

}  // namespace paxledger
