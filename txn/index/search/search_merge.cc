#include "txn/index/search/search_merge.h"

#include <algorithm>
#include <cstdint>
#include <functional>

#include "txn/shard/command_view.h"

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
  const SearchWindow& window() const { return has_next() ? next().window : answer->window; }
  uint64_t below() const { return std::max(window().below, has_next() ? next().number + 1 : answer->below); }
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

bool ResumeSearch(const SearchPlace& place, std::vector<SearchQuestion>* questions) {
  constexpr size_t kNumbersPerWindow = 4;
  const std::vector<uint64_t>& numbers = place.below;
  if (numbers.empty()) return true;
  if (numbers.size() < questions->size() || (numbers.size() - questions->size()) % kNumbersPerWindow != 0)
    return false;
  for (size_t i = 0; i < questions->size(); ++i) (*questions)[i].below = numbers[i];
  for (size_t i = questions->size(); i < numbers.size(); i += kNumbersPerWindow) {
    if (numbers[i] >= questions->size() || numbers[i + 2] > static_cast<uint64_t>(kLogTimeMaxUs))
      return false;
    SearchQuestion& question = (*questions)[numbers[i]];
    question.window = {question.below, numbers[i + 1], LogTime{static_cast<int64_t>(numbers[i + 2])},
                       numbers[i + 3]};
  }
  return true;
}

// Hits that were indexed before format level 13 are only nearly sorted. The choice of the next hit therefore depends on nothing but each
// shard's next hit: the next page then makes the same choice.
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
  for (size_t i = 0; i < shards.size(); ++i) {
    const SearchWindow& window = shards[i].window();
    if (!window.empty())
      page->next.below.insert(
          page->next.below.end(),
          {i, window.scanned, static_cast<uint64_t>(window.last_at.value), window.last_number});
  }
  // An insertion sort keeps the legs of each transaction together.
  for (auto hit = hits.begin(); hit != hits.end(); ++hit)
    std::rotate(std::ranges::upper_bound(hits.begin(), hit, hit->at, std::greater(), &SearchHit::at), hit,
                hit + 1);
  return hits;
}

}  // namespace paxledger
