#include "txn/shard/tables/account_cache.h"

#include <algorithm>
#include <charconv>
#include <utility>

#include "absl/hash/hash.h"
#include "base/bytes.h"
#include "base/check.h"
#include "base/planted.h"
#include "ledger/encoding.h"
#include "txn/shard/state/state_rows.h"

namespace paxledger {
namespace {

constexpr uint8_t kAccountElement = 1;
constexpr size_t kBytesBesides = 96;   // what the allocator, the table and the ring take for an account
constexpr size_t kKeptAlways = 1'000;  // accounts of a shard, whatever the others have
constexpr size_t kAhead = 3;           // accounts of a list that are on their way from memory
// The ledger of clearing accounts is the empty one, which no client can name.
constexpr std::string_view kClearingPrefix{"\0clearing:", 10};

std::string ClearingKey(ShardId counterpart, std::string_view asset) {
  std::string key(kClearingPrefix);
  key.append(std::to_string(counterpart.value)).append(":").append(asset);
  return key;
}

auto ElementOf(std::string_view key, const Account& account) {
  return [key, &account](ByteWriter& out) {
    out.U8(kAccountElement);
    out.Bytes(key);
    WriteAccount(out, account);
  };
}

size_t HashOfAccount(std::string_view key) {
  return absl::HashOf(ToAbsl(key));  // tidy:allow(core) no order follows from it
}

}  // namespace

AccountCache::AccountCache(ShardId shard, size_t clean_max, Engine& engine, Books& books,
                           MultisetDigest& digest, StateMemory* memory)
    : shard_(shard),
      clean_max_(clean_max),
      engine_(engine),
      books_(books),
      digest_(digest),
      memory_(memory),
      packed_(memory == nullptr ? nullptr : &memory->accounts) {}

AccountCache::~AccountCache() {
  if (memory_ != nullptr) memory_->accounts.GiveBack(bytes_);
}

CachedAccount* AccountCache::FindCached(std::string_view key) const {
  auto found = accounts_.find(Wanted{HashOfAccount(key), key});
  return found == accounts_.end() ? nullptr : found->account.get();
}

bool AccountCache::IsInMemory(std::string_view key) const {
  return FindCached(key) != nullptr || packed_.Find(HashOfAccount(key), key).has_value();
}

CachedAccount* AccountCache::Unpack(std::string_view key) {
  const size_t hash = HashOfAccount(key);
  const std::optional<std::string_view> row = packed_.Find(hash, key);
  if (!row.has_value()) return nullptr;
  auto account = std::make_unique<CachedAccount>();
  account->key = key;
  account->in_digest = true;
  ByteReader in(*row);
  account->account = ReadAccount(in);
  account->chain = ReadPostingChain(in);
  account->element_known = in.remaining() != 0;
  if (account->element_known) account->element = Digest::FromRaw(in.Raw(32));
  Check(in.AtEnd(), "a packed account is as it was encoded");
  packed_.Erase(hash);
  return &Insert(std::move(account));
}

void AccountCache::Expect(std::string_view ledger, std::string_view id) {
  const size_t hash = expected_hashes_.emplace_back(HashOfAccount(LedgerKeyIn(&scratch_, ledger, id)));
  accounts_.prefetch(Wanted{hash, {}});
  if (!packed_.empty()) packed_.PrefetchSlot(hash);
}

// Each pass reads only what the one before has prefetched.
void AccountCache::Prefetch() {
  expected_.clear();
  next_expected_ = 0;
  for (const size_t hash : expected_hashes_) {
    const auto found = accounts_.find(Wanted{hash, {}});
    if (found != accounts_.end()) {
      PrefetchObject(expected_.emplace_back(found->account.get()));
    } else {
      packed_.PrefetchRow(hash);
    }
  }
  expected_hashes_.clear();
  for (const CachedAccount* account : expected_) __builtin_prefetch(account->key.data());
}

void AccountCache::Prefetch(std::span<const std::string> keys) const {
  for (const std::string& key : keys) {
    if (const CachedAccount* account = FindCached(key)) PrefetchObject(account);
  }
}

CachedAccount* AccountCache::Find(std::string_view ledger, std::string_view id) {
  if (next_expected_ < expected_.size()) {
    CachedAccount* guess = expected_[next_expected_];
    const std::string_view key = guess->key;
    if (key.size() == ledger.size() + 1 + id.size() && key[ledger.size()] == '\0' && key.ends_with(id) &&
        key.starts_with(ledger)) {
      ++next_expected_;
      guess->recent = true;
      return guess;
    }
  }
  return Find(LedgerKeyIn(&scratch_, ledger, id));
}

void AccountCache::Offer(std::string_view key, std::string_view row) {
  absl::StatusOr<StoredAccount> stored = DecodeRow(row);
  if (!stored.ok() || IsInMemory(key)) return;
  ++loads_;
  Insert(key, *std::move(stored)).in_digest = true;
}

CachedAccount* AccountCache::Find(std::string_view key) {
  absl::StatusOr<CachedAccount*> found = Load(key);
  if (!found.ok()) StopOnDamage(found.status());
  return *found;
}

absl::StatusOr<CachedAccount*> AccountCache::Load(std::string_view key) {
  if (CachedAccount* cached = FindCached(key)) {
    cached->recent = true;
    return cached;
  }
  if (CachedAccount* unpacked = Unpack(key)) return unpacked;
  absl::StatusOr<std::optional<std::string>> row =
      engine_.Get(Table::kState, StateRowKey(shard_, StateRow::kAccount, key));
  if (!row.ok()) return row.status();
  if (!row->has_value()) return nullptr;
  absl::StatusOr<StoredAccount> stored = DecodeRow(**row);
  if (!stored.ok()) return stored.status();
  CachedAccount& loaded = Insert(key, *std::move(stored));
  loaded.in_digest = true;
  ++loads_;
  return &loaded;
}

absl::StatusOr<StoredAccount> AccountCache::DecodeRow(std::string_view value) {
  ByteReader in(value);
  StoredAccount stored;
  stored.account = ReadAccount(in);
  stored.chain = ReadPostingChain(in);
  if (!in.AtEnd()) return absl::DataLossError("the row of an account is damaged");
  return stored;
}

CachedAccount& AccountCache::Insert(std::string_view key, StoredAccount stored) {
  auto owned = std::make_unique<CachedAccount>();
  owned->key = key;
  owned->account = std::move(stored.account);
  owned->chain = stored.chain;
  return Insert(std::move(owned));
}

CachedAccount& AccountCache::Insert(std::unique_ptr<CachedAccount> owned) {
  CachedAccount& inserted = *owned;
  inserted.book = &books_.Of(inserted.account.spec.asset);
  inserted.bytes = static_cast<uint32_t>(kBytesBesides + sizeof(CachedAccount) + inserted.key.capacity() +
                                         inserted.account.spec.metadata.capacity());
  if (memory_ != nullptr) memory_->accounts.Take(inserted.bytes);
  bytes_ += inserted.bytes;
  accounts_.insert(Slot{HashOfAccount(inserted.key), std::move(owned)});
  ring_.push_back(&inserted);
  ++inserted_;
  return inserted;
}

CachedAccount& AccountCache::Create(std::string_view key, Account account) {
  CachedAccount& created = Insert(key, StoredAccount{std::move(account), {}});
  Touch(created);
  return created;
}

void AccountCache::Adopt(std::unique_ptr<CachedAccount> account, LogTime opened_at) {
  Check(Find(account->key) == nullptr, "an account is opened once");
  account->provisional = false;
  account->account.opened_at = opened_at;
  Touch(Insert(std::move(account)));
}

CachedAccount& AccountCache::Clearing(AssetBook& book, ShardId counterpart, LogTime at) {
  CachedAccount*& clearing = book.clearing[counterpart];
  if (clearing == nullptr) {
    Account account;
    account.spec.asset = book.asset;
    account.opened_at = at;
    clearing = &Create(ClearingKey(counterpart, book.asset), std::move(account));
    clearing->clearing = true;
  }
  return *clearing;
}

void AccountCache::Touch(CachedAccount& account) {
  if (account.touched) return;
  account.touched = true;
  if (account.row_due && !Bug("txn.checkpoint_of_two_moments")) AddRowOf(account);
  if (account.element_known) {
    digest_.Remove(account.element);
  } else if (account.in_digest) {
    digest_.RemoveWritten(ElementOf(account.key, account.account));
  }
  touched_.push_back({&account, account.account.totals});
}

absl::Status AccountCache::AddRow(std::string_view key, std::string_view value, MultisetDigest* digest) {
  absl::StatusOr<StoredAccount> stored = DecodeRow(value);
  if (!stored.ok()) return stored.status();
  digest->AddWritten(ElementOf(key, stored->account));
  return absl::OkStatus();
}

void AccountCache::EndEntry() {
  for (size_t i = 0; i < touched_.size(); ++i) {
    if (i + 2 * kAhead < touched_.size()) PrefetchObject(touched_[i + 2 * kAhead].account);
    if (i + kAhead < touched_.size()) __builtin_prefetch(touched_[i + kAhead].account->key.data());
    const Touched& t = touched_[i];
    CachedAccount& account = *t.account;
    account.touched = false;
    if (!class_totals_.empty()) class_totals_.Changed(account, account.in_digest ? &t.before : nullptr);
    digest_.Enqueue(&elements_, ElementOf(account.key, account.account));
    if (elements_.size() == Sha256Batch::kFull || i + 1 == touched_.size())
      AddElements(std::span(touched_).first(i + 1).last(elements_.size()));
    books_.Changed(*account.book, t.before, account.account.totals);
    if (!account.dirty) {
      account.dirty = true;
      dirty_.push_back(&account);
    }
  }
  touched_.clear();
  Shrink();
}

void AccountCache::AddElements(std::span<const Touched> accounts) {
  std::array<Digest, Sha256Batch::kFull> hashes;
  elements_.Finish(hashes);
  for (size_t i = 0; i < accounts.size(); ++i) {
    CachedAccount& account = *accounts[i].account;
    account.element = hashes[i];
    account.element_known = account.in_digest = true;
    digest_.Add(hashes[i]);
  }
}

// Whoever reads accounts makes room for them, of his own: a shard that rests keeps what it has, for its share is as good as another's.
bool AccountCache::OverBound() const {
  const size_t pinned = dirty_.size() + writing_.size();
  if (memory_ == nullptr) return ring_.size() > clean_max_ + pinned;
  return !memory_->accounts.HasRoom(0) && (ring_.size() > pinned + kKeptAlways || !packed_.empty());
}

void AccountCache::Shrink() {
  expected_.clear();
  // The first look at an account takes away `recent`, the second evicts it. Bounded, since all may be pinned.
  constexpr size_t kLooksMax = 1024;
  constexpr size_t kLooksPerInsertion = 8;
  constexpr size_t kPackedShares = 3;  // of the memory, for one share of decoded accounts
  size_t looks = std::min(2 * ring_.size(), kLooksMax + kLooksPerInsertion * std::exchange(inserted_, 0));
  while (looks-- > 0 && OverBound()) {
    const bool all_needed = ring_.size() <= dirty_.size() + writing_.size() + kKeptAlways;
    if (!packed_.empty() && (all_needed || packed_.bytes() > kPackedShares * bytes_)) {
      packed_.Evict();
      continue;
    }
    if (hand_ >= ring_.size()) hand_ = 0;
    if (hand_ + kAhead < ring_.size()) PrefetchObject(ring_[hand_ + kAhead]);
    CachedAccount* account = ring_[hand_];
    bool kept = account->dirty || account->writing || account->clearing || !account->reservations.empty();
    if (kept || account->recent) {
      account->recent = false;
      ++hand_;
      continue;
    }
    Evict();
  }
}

void AccountCache::Evict() {
  const CachedAccount& account = *ring_[hand_];
  const size_t hash = HashOfAccount(account.key);
  bytes_ -= account.bytes;
  if (memory_ != nullptr) {
    memory_->accounts.GiveBack(account.bytes);
    packed_.Put(hash, account.key, EncodeRow(account, account.element_known ? account.element.view() : ""));
  }
  ring_[hand_] = ring_.back();
  ring_.pop_back();
  accounts_.erase(accounts_.find(Wanted{hash, account.key}));
}

void AccountCache::BeginRows(EngineBatch* rows) {
  Check(writing_.empty(), "one checkpoint at a time");
  Check(touched_.empty(), "a checkpoint lies between entries");
  writing_.swap(dirty_);
  ordered_writing_.swap(ordered_dirty_);
  for (CachedAccount* account : writing_) {
    account->dirty = false;
    account->writing = true;
    account->row_due = true;
  }
  rows_ = rows;
  rows_made_ = 0;
}

// Of thousands of accounts; so a part at a time, and that of an account which changes before.
bool AccountCache::AddRows(size_t count) {
  if (rows_ == nullptr) return true;
  for (; rows_made_ < writing_.size() && count > 0; ++rows_made_) {
    if (rows_made_ + 2 * kAhead < writing_.size()) PrefetchObject(writing_[rows_made_ + 2 * kAhead]);
    if (rows_made_ + kAhead < writing_.size()) __builtin_prefetch(writing_[rows_made_ + kAhead]->key.data());
    if (!writing_[rows_made_]->row_due) continue;
    AddRowOf(*writing_[rows_made_]);
    --count;
  }
  if (rows_made_ < writing_.size()) return false;
  rows_ = nullptr;
  return true;
}

std::string_view AccountCache::EncodeRow(const CachedAccount& account, std::string_view suffix) {
  scratch_.Clear();
  ByteWriter out(&scratch_);
  WriteAccount(out, account.account);
  WritePostingChain(out, account.chain);
  if (!suffix.empty()) out.Raw(suffix);
  return scratch_.view();
}

void AccountCache::AddRowOf(CachedAccount& account) {
  account.row_due = false;
  rows_->Add(EngineBatch::Put{Table::kState, StateRowKey(shard_, StateRow::kAccount, account.key),
                              std::string(EncodeRow(account))});
}

void AccountCache::RowsWritten() {
  Check(rows_ == nullptr, "all rows were made before they were written");
  for (CachedAccount* account : writing_) account->writing = false;
  writing_.clear();
  ordered_writing_.clear();
  ++checkpoints_;
}

absl::Status AccountCache::Recover() {
  std::string begin = StateRowKey(shard_, StateRow::kAccount, kClearingPrefix);
  std::unique_ptr<EngineCursor> rows = engine_.Scan(Table::kState, begin, PrefixEnd(begin));
  for (; rows->valid(); rows->Next()) {
    std::string_view key = rows->key().substr(kRowPrefixBytes);
    std::string_view number = key.substr(kClearingPrefix.size());
    uint32_t counterpart = 0;
    auto parsed = std::from_chars(number.data(), number.data() + number.size(), counterpart);
    absl::StatusOr<StoredAccount> stored = DecodeRow(rows->value());
    if (!stored.ok()) return stored.status();
    if (parsed.ec != std::errc{}) return absl::DataLossError("the key of a clearing account is damaged");
    CachedAccount& loaded = Insert(key, *std::move(stored));
    loaded.in_digest = true;
    loaded.clearing = true;
    loaded.book->clearing[ShardId{counterpart}] = &loaded;
  }
  return rows->status();
}

bool AccountCache::SortChanged(size_t limit) const {
  for (const auto& [from, ordered] :
       {std::tie(dirty_, ordered_dirty_), std::tie(writing_, ordered_writing_)}) {
    for (size_t i = ordered.size(); i < from.size(); ++i) {
      if (limit-- == 0) return false;
      ordered.emplace(from[i]->key, from[i]);
    }
  }
  return true;
}

std::vector<CachedAccount*> AccountCache::NewerThanRows(std::string_view begin, std::string_view end,
                                                        size_t limit) const {
  std::vector<CachedAccount*> newer;
  SortChanged(SIZE_MAX);
  auto take = [&](const auto& ordered) {
    auto at = ordered.lower_bound(begin);
    for (size_t n = 0; n < limit && at != ordered.end() && (end.empty() || at->first < end); ++n, ++at)
      newer.push_back(at->second);
  };
  take(ordered_dirty_);
  take(ordered_writing_);
  std::sort(newer.begin(), newer.end(),
            [](const CachedAccount* a, const CachedAccount* b) { return a->key < b->key; });
  newer.erase(std::unique(newer.begin(), newer.end()), newer.end());
  newer.resize(std::min(newer.size(), limit));
  return newer;
}

}  // namespace paxledger
