#include "services/privacy/key_coordinator.h"

#include <algorithm>
#include <set>

#include "absl/strings/str_cat.h"
#include "absl/strings/strip.h"
#include "base/bytes.h"
#include "base/text/hex.h"
#include "cluster/settings.h"
#include "services/runtime/gather.h"
#include "txn/shard/placement.h"

namespace paxledger {
namespace {

constexpr size_t kReadAtOnce = 256;  // subjects, so that payments pass between
constexpr size_t kSentAtOnce =
    8 * kEntriesPerQuestion;  // of the questions that a node takes at a time, most are left to others
constexpr size_t kBucketsPerQuestion = 32;
constexpr int64_t kSlowUs = 900'000;  // who is silent for so long is at work, not down

constexpr std::string_view kKeyIdHead = R"({"key":")";

// What the ids in the book of the forgotten begin with.
constexpr char kToDestroy[] = "key:";
constexpr char kDestroyed[] = "done:";

LedgerKey RowIn(std::string_view book, absl::string_view prefix, const SubjectId& subject) {
  return {std::string(book), absl::StrCat(prefix, ToHex(BytesIn(subject)))};
}

OpenAccountRequest NewRow(LedgerKey key, std::string metadata) {
  OpenAccountRequest row{std::move(key), {}};
  row.spec.asset = EntryAsset(LedgerPlacement::kSpread);
  row.spec.metadata = std::move(metadata);
  return row;
}

std::string KeyIdIn(const Account& row) {
  const std::string_view metadata = row.spec.metadata;
  if (!metadata.starts_with(kKeyIdHead)) return "";
  return FromHex(metadata.substr(kKeyIdHead.size(), 16));
}

void Learn(const KeyEntries& entries, std::span<Subject> subjects) {
  for (const KeyEntry& entry : entries) {
    const auto at = std::ranges::lower_bound(subjects, entry.subject, {}, &Subject::id);
    if (at == subjects.end() || at->id != entry.subject) continue;
    if (entry.key.has_value()) at->keys.push_back(*entry.key);
    if (!entry.key.has_value()) at->forgotten = true;
  }
}

bool LacksKey(const Subject& subject) {
  return !subject.forgotten && !subject.key_id.empty() && subject.key() == nullptr;
}

constexpr PeerCall<KeyQuestion, KeyAnswer> kKeysCall{EncodeKeyQuestion, DecodeKeyAnswer};

template <class T>
std::span<T> Part(std::span<T> all, size_t from, size_t count) {
  return all.subspan(from, std::min(count, all.size() - from));
}

std::vector<KeyQuestion> QuestionsOf(KeyQuestion::Kind kind, std::span<const KeyEntry> entries) {
  std::vector<KeyQuestion> questions;
  for (size_t i = 0; i < entries.size(); i += kEntriesPerQuestion) {
    const std::span<const KeyEntry> some = Part(entries, i, kEntriesPerQuestion);
    questions.push_back({kind, {some.begin(), some.end()}});
  }
  return questions;
}

/// Paths of this machine are for its log, not for clients.
absl::Status OfStore(const absl::Status& status) {
  if (status.ok() || absl::IsCancelled(status)) return status;
  return absl::UnavailableError("this node's key store is failing");
}

}  // namespace

const SecretKey* Subject::key() const {
  const auto at = std::ranges::find(keys, key_id, IdOfKey);
  return at == keys.end() ? nullptr : &*at;
}

// --- steps ----------------------------------------------------------------------------------------------------------

Task<absl::Status> KeyCoordinator::Keep(KeyEntries entries) {
  if (entries.empty()) co_return absl::OkStatus();
  const auto keep = [&](auto done) { vault_.Keep(std::move(entries), std::move(done)); };
  const absl::Status kept = co_await Await<absl::Status>(queue_, keep);
  co_return OfStore(kept);
}

Task<absl::StatusOr<std::vector<KeyCoordinator::Said>>> KeyCoordinator::Ask(
    std::vector<KeyQuestion> questions, std::optional<ReplicaId> only) {
  NodeClient node(service_, clock_, queue_);
  absl::StatusOr<std::vector<Said>> said =
      co_await CallPeersWithEach(node, kKeysCall, std::move(questions), only, deadline_);
  co_return said;
}

Task<absl::StatusOr<std::vector<OpenAccountResult>>> KeyCoordinator::Enter(
    std::vector<OpenAccountRequest> rows) {
  using Results = std::vector<OpenAccountResult>;
  if (rows.empty()) co_return Results();
  const auto open = [&](auto done) { service_.OpenAccounts(std::move(rows), deadline_, std::move(done)); };
  absl::StatusOr<Results> results = co_await Await<absl::StatusOr<Results>>(queue_, open);
  if (!results.ok()) co_return results;
  for (const OpenAccountResult& result : *results) {
    if (!result.failure.ok()) co_return result.failure;
  }
  co_return results;
}

// --- finding keys ---------------------------------------------------------------------------------------------------

Task<absl::Status> KeyCoordinator::LookUp(std::span<Subject> subjects) {
  absl::Status status;
  for (size_t i = 0; i < subjects.size() && status.ok(); i += kReadAtOnce)
    status = co_await LookUpSome(Part(subjects, i, kReadAtOnce));
  co_return status;
}

Task<absl::Status> KeyCoordinator::LookUpSome(std::span<Subject> subjects) {
  const auto read = [&](size_t i, auto done) {
    const SubjectId& id = subjects[i / 2].id;
    service_.ReadAccount(
        i % 2 == 0 ? RowIn(kBookOfSubjects, "", id) : RowIn(kBookOfForgotten, kToDestroy, id),
        ReadMode::kStrong, LogTime{}, deadline_, std::move(done));
  };
  const auto rows = co_await Gather<absl::StatusOr<AccountRead>>(queue_, 2 * subjects.size(), read);
  if (!rows.ok()) co_return rows.status();
  for (size_t i = 0; i < rows->size(); ++i) {
    const absl::StatusOr<AccountRead>& row = (*rows)[i];
    if (!row.ok()) co_return row.status();
    const std::optional<Account>& account = row->account;
    if (!account.has_value()) continue;
    if (i % 2 == 0) subjects[i / 2].key_id = KeyIdIn(*account);
    if (i % 2 == 1) subjects[i / 2].forgotten = true;
  }
  std::vector<SubjectId> ids;
  for (const Subject& subject : subjects) ids.push_back(subject.id);
  const auto find = [&](auto done) {
    vault_.WithStore(
        [ids, done = std::move(done)](KeyStore& store) mutable { done(store.Find(std::move(ids))); });
  };
  const absl::StatusOr<KeyEntries> found = co_await Await<absl::StatusOr<KeyEntries>>(queue_, find);
  if (found.ok()) Learn(*found, subjects);
  co_return OfStore(found.status());
}

Task<absl::Status> KeyCoordinator::Fetch(std::span<Subject> subjects) {
  KeyEntries wanted;
  for (const Subject& subject : subjects) {
    if (LacksKey(subject)) wanted.push_back({subject.id});
  }
  for (size_t i = 0; i < wanted.size(); i += kSentAtOnce) {
    std::vector<KeyQuestion> questions =
        QuestionsOf(KeyQuestion::Kind::kFind, Part(std::span(wanted), i, kSentAtOnce));
    const absl::StatusOr<std::vector<Said>> rounds = co_await Ask(std::move(questions), std::nullopt);
    if (!rounds.ok()) co_return rounds.status();
    // They come into the store with the next repair.
    for (const Said& said : *rounds) {
      for (const PeerReply<KeyAnswer>& node : said)
        Learn(node.response.value_or(KeyAnswer{}).entries, subjects);
    }
  }
  if (std::ranges::any_of(subjects, LacksKey))
    co_return absl::UnavailableError("no reachable node has the subject's encryption key");
  co_return absl::OkStatus();
}

// --- making keys ----------------------------------------------------------------------------------------------------

Task<absl::Status> KeyCoordinator::Provide(std::span<Subject> subjects) {
  std::vector<Subject*> fresh;
  for (Subject& subject : subjects) {
    if (!subject.forgotten && subject.key_id.empty()) fresh.push_back(&subject);
  }
  absl::Status status;
  for (size_t i = 0; i < fresh.size() && status.ok(); i += kSentAtOnce)
    status = co_await ProvideSome(Part(std::span(fresh), i, kSentAtOnce));
  co_return status;
}

Task<absl::Status> KeyCoordinator::ProvideSome(std::span<Subject*> subjects) {
  KeyEntries entries;
  std::vector<OpenAccountRequest> rows;
  for (Subject* subject : subjects) {
    // One that an earlier try left will do, so that tries do not pile keys up.
    if (subject->keys.empty()) subject->keys.push_back(NewSecretKey());
    entries.push_back({subject->id, subject->keys.front()});
    rows.push_back(NewRow(RowIn(kBookOfSubjects, "", subject->id),
                          absl::StrCat(ToAbsl(kKeyIdHead), ToHex(IdOfKey(subject->keys.front())), "\"}")));
  }
  absl::Status status = co_await Keep(entries);
  if (status.ok()) status = co_await Spread(std::move(entries));
  if (!status.ok()) co_return status;
  const absl::StatusOr<std::vector<OpenAccountResult>> results = co_await Enter(std::move(rows));
  if (!results.ok()) co_return results.status();
  for (size_t i = 0; i < subjects.size(); ++i) {
    subjects[i]->key_id = KeyIdIn((*results)[i].account);
    if (subjects[i]->key_id.empty())
      co_return absl::UnavailableError("the id of the subject's encryption key cannot be read");
  }
  co_return absl::OkStatus();
}

bool KeyCoordinator::InMostDataCentres(const Said& said) const {
  const std::shared_ptr<const FleetView> fleet = service_.fleet();
  std::set<std::string> all = {fleet == nullptr ? "" : fleet->self.data_centre};
  std::set<std::string> holding = all;
  for (const PeerReply<KeyAnswer>& node : said) {
    all.insert(node.data_centre);
    if (node.response.has_value()) holding.insert(node.data_centre);
  }
  return 2 * holding.size() > all.size();
}

Task<absl::Status> KeyCoordinator::Spread(KeyEntries entries) {
  std::vector<KeyQuestion> open = QuestionsOf(KeyQuestion::Kind::kKeep, entries);
  while (true) {
    const int64_t began_us = clock_.MonotonicMicros();
    const absl::StatusOr<std::vector<Said>> rounds = co_await Ask(open, std::nullopt);
    if (!rounds.ok()) co_return rounds.status();
    std::vector<KeyQuestion> left;
    for (size_t i = 0; i < open.size(); ++i) {
      if (!InMostDataCentres((*rounds)[i])) left.push_back(std::move(open[i]));
    }
    if (left.empty()) co_return absl::OkStatus();
    const int64_t now_us = clock_.MonotonicMicros();
    if (now_us - began_us < kSlowUs || deadline_.Passed(now_us))
      co_return absl::UnavailableError("a new key cannot be stored in a majority of the data centres");
    open = std::move(left);
  }
}

// --- destroying keys ------------------------------------------------------------------------------------------------

Task<absl::Status> KeyCoordinator::Forget(SubjectId subject, std::string remark) {
  std::vector<OpenAccountRequest> rows = {
      NewRow(RowIn(kBookOfForgotten, kToDestroy, subject), std::move(remark))};
  const auto entered = co_await Enter(std::move(rows));
  co_return entered.status();
}

Task<absl::StatusOr<std::vector<std::string>>> KeyCoordinator::Destroy(SubjectId subject) {
  const LedgerKey done_row = RowIn(kBookOfForgotten, kDestroyed, subject);
  const auto read = [&](auto done) {
    service_.ReadAccount(done_row, ReadMode::kStrong, LogTime{}, deadline_, std::move(done));
  };
  const absl::StatusOr<AccountRead> before = co_await Await<absl::StatusOr<AccountRead>>(queue_, read);
  if (absl::IsCancelled(before.status())) co_return before.status();
  std::vector<std::string> waiting;
  if (before.ok() && before->account.has_value()) co_return waiting;

  const KeyEntries tombstone = {{subject}};
  const absl::Status kept = co_await Keep(tombstone);
  if (absl::IsCancelled(kept)) co_return kept;
  std::vector<KeyQuestion> questions = QuestionsOf(KeyQuestion::Kind::kKeep, tombstone);
  const absl::StatusOr<std::vector<Said>> rounds = co_await Ask(std::move(questions), std::nullopt);
  if (!rounds.ok()) co_return rounds.status();
  const std::shared_ptr<const FleetView> fleet = service_.fleet();
  if (!kept.ok()) waiting.push_back(fleet == nullptr ? "" : fleet->self.name);
  for (const PeerReply<KeyAnswer>& node : rounds->front()) {
    const NodeEntry* entry = fleet == nullptr ? nullptr : fleet->directory.Find(node.node);
    if (!node.response.has_value()) waiting.push_back(entry == nullptr ? node.data_centre : entry->name);
  }
  std::ranges::sort(waiting);
  if (!waiting.empty()) co_return waiting;
  // Else it would be in question again whenever a node is down. Where this fails the next who asks tries again.
  std::vector<OpenAccountRequest> rows = {NewRow(done_row, "")};
  const auto entered = co_await Enter(std::move(rows));
  if (absl::IsCancelled(entered.status())) co_return entered.status();
  co_return waiting;
}

// --- repair ---------------------------------------------------------------------------------------------------------

Task<absl::Status> KeyCoordinator::Repair(std::optional<SubjectId>* after) {
  vault_.Reflect();
  const auto look = [&](auto done) {
    vault_.WithStore([done = std::move(done)](KeyStore& store) mutable { done(store.Digests()); });
  };
  const absl::StatusOr<BucketDigests> here = co_await Await<absl::StatusOr<BucketDigests>>(queue_, look);
  if (!here.ok()) co_return here.status();
  // A cluster without personal data says nothing.
  if (!vault_.TakeHeardOfOthers() && DigestOfAll(*here) == 0) co_return absl::OkStatus();
  absl::Status status = co_await FollowJournal(after);
  if (absl::IsCancelled(status)) co_return status;

  std::vector<KeyQuestion> questions = {{KeyQuestion::Kind::kCompare, {}, {}, DigestOfAll(*here)}};
  const absl::StatusOr<std::vector<Said>> rounds = co_await Ask(std::move(questions), std::nullopt);
  if (!rounds.ok()) co_return rounds.status();
  std::set<std::pair<Bucket, uint64_t>> pulled;  // most nodes have the same
  for (const PeerReply<KeyAnswer>& node : rounds->front()) {
    const BucketDigests there = node.response.value_or(KeyAnswer{}).digests;
    std::vector<Bucket> buckets = BucketsThatDiffer(*here, there);
    std::erase_if(buckets, [&](Bucket bucket) {
      return there[bucket] == 0 || !pulled.emplace(bucket, there[bucket]).second;
    });
    status = co_await Pull(node.node, std::move(buckets));
    if (absl::IsCancelled(status)) break;
  }
  co_return status;
}

Task<absl::Status> KeyCoordinator::Pull(ReplicaId node, std::vector<Bucket> buckets) {
  for (size_t i = 0; i < buckets.size(); i += kBucketsPerQuestion) {
    const std::span<Bucket> some = Part(std::span(buckets), i, kBucketsPerQuestion);
    std::vector<KeyQuestion> questions = {{KeyQuestion::Kind::kList, {}, {some.begin(), some.end()}}};
    while (true) {
      const absl::StatusOr<std::vector<Said>> rounds = co_await Ask(questions, node);
      if (!rounds.ok()) co_return rounds.status();
      std::optional<KeyAnswer> answer =
          rounds->front().empty() ? std::nullopt : rounds->front().front().response;
      if (!answer.has_value()) co_return absl::UnavailableError("the node stopped responding");
      if (answer->entries.empty()) break;
      questions.front().entries = {{answer->entries.back().subject}};
      const absl::Status kept = co_await Keep(std::move(answer->entries));
      if (!kept.ok()) co_return kept;
    }
  }
  co_return absl::OkStatus();
}

Task<absl::Status> KeyCoordinator::FollowJournal(std::optional<SubjectId>* after) {
  using Ids = std::vector<SubjectId>;
  const std::optional<SubjectId> from = *after;
  const auto list = [&](auto done) {
    service_.ListAccounts(std::string(kBookOfForgotten), kToDestroy,
                          from.has_value() ? RowIn(kBookOfForgotten, kToDestroy, *from).id : "", kReadAtOnce,
                          ReadMode::kLocal, deadline_, std::move(done));
  };
  const absl::StatusOr<AccountPage> page = co_await Await<absl::StatusOr<AccountPage>>(queue_, list);
  if (!page.ok()) co_return page.status();
  Ids entered;
  for (const AccountRow& row : page->accounts)
    entered.push_back(ArrayOf<SubjectId>(FromHex(std::string(absl::StripPrefix(row.key.id, kToDestroy)))));
  const auto look = [&](auto done) {
    vault_.WithStore([from, done = std::move(done)](KeyStore& store) mutable {
      done(store.Tombstones(from, kReadAtOnce));
    });
  };
  const absl::StatusOr<Ids> buried = co_await Await<absl::StatusOr<Ids>>(queue_, look);
  if (!buried.ok()) co_return buried.status();
  const bool has_more = page->has_more && !entered.empty();
  *after = has_more ? std::optional(entered.back()) : std::nullopt;

  KeyEntries tombstones;
  for (const SubjectId& id : entered) {
    if (!std::ranges::binary_search(*buried, id)) tombstones.push_back({id});
  }
  const absl::Status kept = co_await Keep(std::move(tombstones));
  if (!kept.ok()) co_return kept;
  // Books that were restored to an earlier day learn again who has left.
  std::vector<OpenAccountRequest> rows;
  for (const SubjectId& id : *buried) {
    if ((!has_more || id < entered.back()) && !std::ranges::binary_search(entered, id))
      rows.push_back(NewRow(RowIn(kBookOfForgotten, kToDestroy, id), ""));
  }
  const auto again = co_await Enter(std::move(rows));
  co_return again.status();
}

}  // namespace paxledger
