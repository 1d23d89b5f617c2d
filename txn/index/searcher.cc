#include "txn/index/searcher.h"

#include <algorithm>
#include <map>
#include <optional>
#include <string>
#include <utility>

#include "base/async/join.h"
#include "txn/index/search/leg_filter.h"
#include "txn/index/search/search_merge.h"
#include "txn/index/search/word_index.h"
#include "txn/index/search/words.h"
#include "txn/read/transfer_lister.h"
#include "txn/shard/annotation_record.h"
#include "txn/shard/placement.h"

namespace paxledger {
namespace {

template <class T>
Task<absl::Status> Into(Task<absl::StatusOr<T>> reading, T* value) {
  absl::StatusOr<T> read = co_await std::move(reading);
  if (!read.ok()) co_return read.status();
  *value = *std::move(read);
  co_return absl::OkStatus();
}

}  // namespace

Task<absl::StatusOr<SearchPage>> Searcher::Search(SearchRequest request, Deadline deadline) {
  auto read =
      request.collection == Collection::kAccounts ? &Searcher::ReadAccounts : &Searcher::ReadTransfers;
  if (!request.filters.annotations.empty()) read = &Searcher::ReadAnnotated;
  for (;;) {
    SearchPage page;
    const absl::StatusOr<std::vector<SearchHit>> hits = co_await FindHits(request, deadline, &page);
    if (!hits.ok()) co_return hits.status();
    const absl::StatusOr<size_t> fitting = co_await (this->*read)(&request, &*hits, deadline, &page);
    if (!fitting.ok()) co_return fitting.status();
    if (*fitting == hits->size()) co_return page;
    request.limit = *fitting;  // only a search with that limit gives the right cursor
  }
}

Task<absl::StatusOr<std::vector<SearchHit>>> Searcher::FindHits(SearchRequest request, Deadline deadline,
                                                                SearchPage* found) {
  const absl::StatusOr<LedgerRules> rules = co_await parts_.rules.Read(request.ledger, deadline);
  if (!rules.ok()) co_return rules.status();
  SearchPage& page = *found;
  page.next.edition = EditionOf(IndexKind::kWords, *rules, node_.level());
  const std::vector<ShardId> shards = ShardsOfLedger(request.ledger, node_.shards());
  const bool by_annotations = !request.filters.annotations.empty();
  const Collection collection = by_annotations ? Collection::kAccounts : request.collection;
  std::vector<SearchQuestion> questions(shards.size(),
                                        {{}, request.ledger, collection, {}, UINT64_MAX, request.limit});
  if (!request.place.below.empty() &&
      (request.place.edition != page.next.edition || !ResumeSearch(request.place, &questions)))
    co_return absl::OutOfRangeError(
        "the ledger's calendar or search setting has changed since the first page");

  const absl::StatusOr<std::vector<WordRange>> ranges =
      by_annotations ? AnnotationRangesOf(request.filters)
                     : RangesOf(request.filters, request.collection, rules->search, node_.level());
  if (!ranges.ok()) co_return ranges.status();
  if (by_annotations) request.filters.metadata.clear();  // the index is not asked for it
  std::vector<SearchAnswer> answers(shards.size(), SearchAnswer{page.next.edition, {}, 0, {}});
  JoinAll all(node_.tasks(), *node_.ports().executor);
  for (size_t i = 0; i < shards.size(); ++i) {
    SearchQuestion& question = questions[i];
    question.shard = shards[i];
    question.ranges = *ranges;
    for (const auto& [key, value] : request.filters.metadata) question.metadata_keys.push_back(key);
    if (question.below > 0) all.Spawn(AskShard(node_, shards[i], std::move(question), deadline, &answers[i]));
  }
  absl::Status failure = co_await all.Done();
  if (!failure.ok()) co_return failure;
  if (std::ranges::any_of(answers,
                          [&](const SearchAnswer& answer) { return answer.edition != page.next.edition; })) {
    failure = co_await parts_.rules.Mend(request.ledger, *rules, deadline);
    co_return failure;
  }
  co_return MergeSearchAnswers(answers, request.limit, &page);
}

Task<absl::StatusOr<size_t>> Searcher::ReadAccounts(const SearchRequest* request,
                                                    const std::vector<SearchHit>* hits, Deadline deadline,
                                                    SearchPage* page) {
  std::map<std::string, AccountRead> accounts;
  JoinAll all(node_.tasks(), *node_.ports().executor);
  for (const SearchHit& hit : *hits) {
    if (accounts.contains(hit.id)) continue;
    all.Spawn(Into(parts_.reader.ReadAccount(KeyOfDocument(request->ledger, hit.id), ReadMode::kSnapshot,
                                             LogTime{}, deadline),
                   &accounts[hit.id]));
  }
  absl::Status failure = co_await all.Done();
  if (!failure.ok()) co_return failure;
  for (const SearchHit& hit : *hits) {
    const std::optional<Account>& account = accounts[hit.id].account;
    if (account.has_value() && account->version == hit.part)
      page->accounts.push_back({{request->ledger, hit.id}, *account});
  }
  co_return hits->size();
}

Task<absl::StatusOr<size_t>> Searcher::ReadTransfers(const SearchRequest* request,
                                                     const std::vector<SearchHit>* hits, Deadline deadline,
                                                     SearchPage* page) {
  std::vector<LedgerKey> keys;
  for (const SearchHit& hit : *hits) keys.push_back(KeyOfDocument(request->ledger, hit.id));
  const auto reads = co_await ReadListed(parts_.follow_ups, std::move(keys), deadline);
  if (!reads.ok()) co_return reads.status();
  for (size_t i = 0; i < reads->size(); ++i) {
    const SearchHit& hit = (*hits)[i];
    TransferRead& read = *(*reads)[i];
    if (hit.part >= read.transaction.transfers.size())
      co_return absl::DataLossError("an index refers to a transfer that does not exist");
    if (request->status.has_value() && ListedStatus(read, hit.part) != request->status) continue;
    page->transfers.emplace_back((*reads)[i], hit.part);
    // One from before the ledger kept figures.
    if (request->collection == Collection::kRefused && !read.result.figures.any())
      read.result.figures.Edit().at = hit.at;
  }
  co_return reads->size();
}

Task<absl::StatusOr<std::set<std::string>>> Searcher::Matching(SearchRequest request,
                                                               const std::vector<TransferRead>* reads,
                                                               Deadline deadline) {
  std::set<std::string> ids;
  if (request.collection != Collection::kTransfers || reads->empty()) co_return ids;
  const absl::StatusOr<LedgerRules> rules = co_await parts_.rules.Read(request.ledger, deadline);
  if (!rules.ok()) co_return rules.status();
  LegFilter filter(request, *rules, node_.level());
  if (!filter.status().ok()) co_return filter.status();
  const bool by_annotations = !request.filters.annotations.empty();
  std::set<std::string> own;
  for (const TransferRead& read : *reads) {
    if (by_annotations && read.transaction.ledger == request.ledger) own.insert(read.transaction.id);
  }
  absl::StatusOr<std::map<std::string, uint64_t>> annotated = std::map<std::string, uint64_t>();
  if (by_annotations) annotated = co_await MatchAnnotations(&request, std::move(own), deadline);
  if (!annotated.ok()) co_return annotated.status();
  for (const TransferRead& read : *reads) {
    if (by_annotations &&
        (read.transaction.ledger != request.ledger || !annotated->contains(read.transaction.id)))
      continue;
    for (const size_t leg : filter.MatchingLegs(read)) ids.insert(read.transaction.transfers[leg].id);
  }
  co_return ids;
}

Task<absl::StatusOr<std::map<std::string, uint64_t>>> Searcher::MatchAnnotations(const SearchRequest* request,
                                                                                 std::set<std::string> ids,
                                                                                 Deadline deadline) {
  const absl::StatusOr<std::vector<WordRange>> ranges = AnnotationRangesOf(request->filters);
  if (!ranges.ok()) co_return ranges.status();
  std::map<std::string, AccountRead> accounts;
  JoinAll all(node_.tasks(), *node_.ports().executor);
  for (const std::string& id : ids) {
    all.Spawn(Into(parts_.reader.ReadAccount(AnnotationAccountOf({request->ledger, id}, node_.shards()),
                                             ReadMode::kSnapshot, LogTime{}, deadline),
                   &accounts[id]));
  }
  const absl::Status failure = co_await all.Done();
  if (!failure.ok()) co_return failure;
  std::map<std::string, uint64_t> versions;
  DocumentWords finder;
  for (const auto& [id, read] : accounts) {
    const absl::StatusOr<AnnotationRecord> record = AnnotationsIn(read.account, {request->ledger, id});
    if (!record.ok()) co_return record.status();
    if (MatchesAllRanges(finder.OfAnnotations(record->annotations), *ranges)) versions[id] = record->version;
    co_await YieldIfDue(*node_.ports().executor);
  }
  co_return versions;
}

// The index has only the words of the annotations, so the other filters are applied to the transactions that it finds.
Task<absl::StatusOr<size_t>> Searcher::ReadAnnotated(const SearchRequest* request,
                                                     const std::vector<SearchHit>* hits, Deadline deadline,
                                                     SearchPage* page) {
  const absl::StatusOr<LedgerRules> rules = co_await parts_.rules.Read(request->ledger, deadline);
  if (!rules.ok()) co_return rules.status();
  LegFilter filter(*request, *rules, node_.level());
  if (!filter.status().ok()) co_return filter.status();
  std::set<std::string> ids;
  for (const SearchHit& hit : *hits) ids.insert(hit.id);
  const auto versions = co_await MatchAnnotations(request, std::move(ids), deadline);
  if (!versions.ok()) co_return versions.status();
  std::vector<size_t> current;  // positions in `hits`
  std::vector<LedgerKey> keys;
  for (size_t i = 0; i < hits->size(); ++i) {
    const auto version = versions->find((*hits)[i].id);
    if (version == versions->end() || version->second != (*hits)[i].part) continue;
    current.push_back(i);
    keys.push_back({request->ledger, version->first});
  }
  const auto reads = co_await ReadListed(parts_.follow_ups, std::move(keys), deadline);
  if (!reads.ok()) co_return reads.status();
  for (const std::shared_ptr<TransferRead>& read : *reads) {
    if (read->result.state != TransactionState::kCommitted) continue;
    for (const size_t leg : filter.MatchingLegs(*read)) page->transfers.emplace_back(read, leg);
    co_await YieldIfDue(*node_.ports().executor);
  }
  co_return reads->size() == current.size() ? hits->size() : current[reads->size()];
}

Task<absl::StatusOr<SearchAnswer>> Searcher::FindHere(SearchQuestion question, Deadline deadline) {
  const ShardId shard = question.shard;
  const absl::Status reached = co_await node_.Reach(shard, deadline);
  if (!reached.ok()) co_return reached;
  if (!node_.Hosts(shard)) co_return absl::UnavailableError("the shard moved to another node meanwhile");
  // What was acknowledged has its votes, and is indexed once it is finished.
  absl::Status finished = co_await parts_.settler.FinishDecided(
      shard, node_.machine(shard).DoubtsAtHome(question.ledger), deadline);
  if (!finished.ok()) co_return finished;
  if (!node_.Hosts(shard)) co_return absl::UnavailableError("the shard moved to another node meanwhile");
  const LedgerRules rules = node_.machine(shard).rules().Of(question.ledger).rules;
  const IndexName name{IndexKind::kWords, question.ledger};
  const uint64_t edition = EditionOf(name.kind, rules, node_.level());
  uint64_t accepted = 0;
  const Indexer::AcceptsEdition can_serve = [&](const LedgerRules& old) {
    const bool serves =
        CanServe(old, rules, question) &&
        (question.below == UINT64_MAX || NumberAlike(old.search, rules.search, question.collection));
    if (serves) accepted = EditionOf(name.kind, old);
    return serves;
  };
  absl::StatusOr<IndexView> view = co_await parts_.indexer.Reach(shard, name, deadline, can_serve);
  absl::StatusOr<SearchAnswer> answer = co_await SearchIn(&view, &question, deadline);
  if (!answer.ok() || answer->edition != accepted) co_return answer;
  // The old edition has answered. Its numbers must not get into a cursor unless the new one has the same.
  answer->edition = edition;
  const bool needs_no_cursor =
      answer->below == 0 &&
      (answer->hits.empty() || ShardsOfLedger(question.ledger, node_.shards()).size() == 1);
  if (needs_no_cursor || NumberAlike(view->head.search, rules.search, question.collection)) co_return answer;
  view = co_await parts_.indexer.Reach(shard, name, deadline);
  answer = co_await SearchIn(&view, &question, deadline);
  co_return answer;
}

Task<absl::StatusOr<SearchAnswer>> Searcher::SearchIn(const absl::StatusOr<IndexView>* view,
                                                      const SearchQuestion* question, Deadline deadline) {
  if (!view->ok()) co_return view->status();
  WordSearch search(**view, *question);
  for (;;) {
    const absl::StatusOr<bool> whole = search.Step();
    if (!whole.ok()) co_return whole.status();
    if (*whole) co_return std::move(search.answer());
    if (deadline.Passed(node_.now_us()))
      co_return absl::DeadlineExceededError("the search did not finish in time");
    co_await LetOthersRun(*node_.ports().executor);
  }
}

}  // namespace paxledger
