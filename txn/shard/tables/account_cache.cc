#include "txn/shard/tables/account_cache.h"

#include <algorithm>
#include <charconv>
#include <cstring>
#include <utility>

#include "base/bytes.h"
#include "base/check.h"
#include "base/level.h"
#include "base/mark.h"
#include "base/planted.h"
#include "ledger/encoding.h"
#include "ledger/group_totals.h"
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
    out.Write(1 + ByteCursor::BytesMax(key), [key](ByteCursor& to) {
      to.U8(kAccountElement);
      to.Bytes(key);
    });
    WriteAccount(out, account);
  };
}

/// Follows the row of a packed account.
struct PackedTail {
  Digest element;  // none: not known
  LogPlace logged;
  uint64_t changed_after = 0;

  static PackedTail Of(std::string_view packed) {
    PackedTail tail;
    std::memcpy(&tail, &packed[packed.size() - sizeof(tail)], sizeof(tail));
    return tail;
  }
  static std::string_view RowOf(std::string_view packed) {
    return packed.substr(0, packed.size() - sizeof(PackedTail));
  }
  std::string_view view() const { return {reinterpret_cast<const char*>(this), sizeof(*this)}; }
};

HashedKey HashedKeyOf(const CachedAccount& account) { return {account.key, account.hash}; }

absl::Status DecodeAccountRow(std::string_view value, StoredAccount* stored) {
  ByteReader in(value);
  stored->account = ReadAccount(in);
  stored->chain = ReadPostingChain(in);
  if (in.remaining() > 0) {
    stored->held = Boxed(HeldAmounts{ReadWideAmount(in), ReadWideAmount(in)});
    if (!stored->held.any()) in.Fail();
  }
  return in.AtEnd() ? absl::OkStatus() : absl::DataLossError("the row of an account is damaged");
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
      log_(shard, engine, memory),
      logged_(memory == nullptr ? nullptr : &memory->accounts),
      packed_(memory == nullptr ? nullptr : &memory->accounts) {}

AccountCache::~AccountCache() {
  if (memory_ != nullptr) memory_->accounts.GiveBack(bytes_);
  for (const std::weak_ptr<EarlierAccounts>& snapshot : snapshots_) {
    if (const std::shared_ptr<EarlierAccounts> open = snapshot.lock()) open->cache = nullptr;
  }
}

CachedAccount* AccountCache::FindCached(const HashedKey& key) const {
  auto found = accounts_.find(Wanted{key.hash, key.bytes});
  return found == accounts_.end() ? nullptr : found->account.get();
}

bool AccountCache::IsInMemory(const HashedKey& key) const {
  return FindCached(key) != nullptr || logged_.Find(key).has_value() || packed_.Find(key).has_value();
}

absl::StatusOr<CachedAccount*> AccountCache::Unpack(PackedTable& table, const HashedKey& key,
                                                    std::string_view packed) {
  absl::StatusOr<CachedAccount*> unpacked = InsertRow(key, PackedTail::RowOf(packed));
  if (!unpacked.ok()) return unpacked;
  CachedAccount& account = **unpacked;
  const PackedTail tail = PackedTail::Of(packed);
  account.element = tail.element;
  account.element_known = !tail.element.none();
  if (tail.logged.any() && log_.IsLive(tail.logged)) {
    account.logged = tail.logged;
  } else if (tail.logged.any()) {
    MarkDirty(account);  // its new row may not be durable yet
  }
  account.changed_after = tail.changed_after;
  table.Erase(key.hash);
  return unpacked;
}

void AccountCache::Prefetch(size_t hash) const {
  accounts_.prefetch(Wanted{hash, {}});
  logged_.PrefetchSlot(hash);
  packed_.PrefetchSlot(hash);
}

CachedAccount* AccountCache::Guess(size_t hash) const {
  if (const auto found = accounts_.find(Wanted{hash, {}}); found != accounts_.end()) {
    PrefetchObject(found->account.get());
    return found->account.get();
  }
  if (!logged_.PrefetchRow(hash)) packed_.PrefetchRow(hash);
  return nullptr;
}

void AccountCache::Offer(std::string_view key, std::string_view row) {
  const HashedKey hashed(key);
  if (!IsInMemory(hashed) && InsertRow(hashed, row).ok()) ++loads_;
}

CachedAccount* AccountCache::Find(const HashedKey& key) {
  absl::StatusOr<CachedAccount*> found = Load(key);
  if (!found.ok()) StopOnDamage(found.status());
  return *found;
}

absl::StatusOr<CachedAccount*> AccountCache::Load(const HashedKey& key) {
  if (CachedAccount* cached = FindCached(key)) {
    cached->recent = true;
    return cached;
  }
  for (PackedTable* table : {&logged_, &packed_}) {
    if (const std::optional<std::string_view> packed = table->Find(key)) return Unpack(*table, key, *packed);
  }
  absl::StatusOr<std::optional<std::string>> row =
      engine_.Get(Table::kState, StateRowKey(shard_, StateRow::kAccount, key.bytes));
  if (!row.ok()) return row.status();
  if (!row->has_value()) return nullptr;
  ++loads_;
  return InsertRow(key, **row);
}

absl::StatusOr<StoredAccount> AccountCache::DecodeRow(std::string_view value) {
  StoredAccount stored;
  if (absl::Status status = DecodeAccountRow(value, &stored); !status.ok()) return status;
  return stored;
}

absl::StatusOr<CachedAccount*> AccountCache::InsertRow(const HashedKey& key, std::string_view row) {
  auto owned = std::make_unique<CachedAccount>();
  if (absl::Status status = DecodeAccountRow(row, owned.get()); !status.ok()) return status;
  owned->key = key.bytes;
  owned->in_digest = true;
  return &Insert(std::move(owned), key.hash);
}

CachedAccount& AccountCache::Insert(std::unique_ptr<CachedAccount> owned, size_t hash) {
  CachedAccount& inserted = *owned;
  inserted.hash = hash;
  inserted.book = &books_.Of(inserted.account.spec.asset);
  inserted.bytes = static_cast<uint32_t>(kBytesBesides + sizeof(CachedAccount) + inserted.key.capacity() +
                                         inserted.account.spec.metadata.capacity());
  if (memory_ != nullptr) memory_->accounts.Take(inserted.bytes);
  bytes_ += inserted.bytes;
  accounts_.insert(Slot{hash, std::move(owned)});
  ring_.push_back(&inserted);
  ++inserted_;
  return inserted;
}

CachedAccount& AccountCache::Open(std::unique_ptr<CachedAccount> owned) {
  const size_t hash = HashedKey(owned->key).hash;
  CachedAccount& opened = Insert(std::move(owned), hash);
  opened.is_new = true;
  new_dirty_.emplace(opened.key, &opened);
  Touch(opened);
  return opened;
}

CachedAccount& AccountCache::Create(std::string_view key, Account account) {
  auto owned = std::make_unique<CachedAccount>();
  owned->key = key;
  owned->account = std::move(account);
  return Open(std::move(owned));
}

void AccountCache::Adopt(std::unique_ptr<CachedAccount> account, LogTime opened_at) {
  Check(Find(account->key) == nullptr, "an account is opened once");
  account->provisional = false;
  account->account.opened_at = opened_at;
  Open(std::move(account));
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
  KeepForSnapshots(account);
  account.changed_after = snapshots_begun_;
  if (account.row_due) {
    if (!Bug("txn.checkpoint_of_two_moments")) AddRowOf(account);
  } else if (log_.IsRetired(account.logged)) {
    Retire(account);
  }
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

absl::Status AccountCache::RemoveRow(std::string_view key, std::string_view value, MultisetDigest* digest) {
  absl::StatusOr<StoredAccount> stored = DecodeRow(value);
  if (!stored.ok()) return stored.status();
  digest->RemoveWritten(ElementOf(key, stored->account));
  return absl::OkStatus();
}

void AccountCache::MarkDirty(CachedAccount& account) {
  if (std::exchange(account.dirty, true)) return;
  account.dirty_at = dirty_.size();
  dirty_.push_back(&account);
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
    MarkDirty(account);
  }
  constexpr size_t kReleasedMin = 256;
  ReleaseRetired(kReleasedMin + touched_.size());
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

size_t AccountCache::CountPinned() const {
  const bool can_pack_dirty = AppendsEarly() && !log_.IsShortOfMemory();
  return writing_.size() - appended_ + (can_pack_dirty ? new_dirty_.size() : dirty_.size());
}

// Whoever reads accounts makes room for them, of his own: a shard that rests keeps what it has, for its share is as good as another's.
bool AccountCache::OverBound() const {
  if (memory_ == nullptr) return ring_.size() > clean_max_ + CountPinned();
  return !memory_->accounts.HasRoom(0) && (!packed_.empty() || ring_.size() > CountPinned() + kKeptAlways);
}

void AccountCache::Shrink() {
  // The first look at an account takes away `recent`, the second evicts it. Bounded, since all may be pinned.
  constexpr size_t kLooksMax = 1024;
  constexpr size_t kLooksPerInsertion = 8;
  constexpr size_t kPackedShares = 7;  // of the memory, for one share of decoded accounts
  size_t looks = std::min(2 * ring_.size(), kLooksMax + kLooksPerInsertion * std::exchange(inserted_, 0));
  while (looks-- > 0 && OverBound()) {
    if (!packed_.empty() && (packed_.bytes() + logged_.bytes() > kPackedShares * bytes_ ||
                             ring_.size() <= CountPinned() + kKeptAlways)) {
      packed_.Evict();
      continue;
    }
    if (hand_ >= ring_.size()) hand_ = 0;
    if (hand_ + kAhead < ring_.size()) PrefetchObject(ring_[hand_ + kAhead]);
    if (std::exchange(ring_[hand_]->recent, false) || !Evict()) ++hand_;
  }
}

bool AccountCache::Evict() {
  CachedAccount& account = *ring_[hand_];
  if (account.writing || account.clearing || !account.reservations.empty()) return false;
  if (account.dirty &&
      (!AppendsEarly() || account.is_new || (!account.logged.any() && log_.IsShortOfMemory())))
    return false;
  if (account.newer_than_row() || memory_ != nullptr) {
    const std::string_view row = EncodeRow(account);
    if (std::exchange(account.dirty, false)) {
      Mark("accounts.appended_early");
      if (account.logged.any()) log_.Supersede(account.logged);
      account.logged = log_.Append(HashedKeyOf(account), row);
      dirty_.back()->dirty_at = account.dirty_at;
      dirty_[account.dirty_at] = dirty_.back();
      dirty_.pop_back();
    }
    scratch_.Append(
        PackedTail{account.element_known ? account.element : Digest{}, account.logged, account.changed_after}
            .view());
    const bool is_packed =
        (account.logged.any() ? logged_ : packed_).Add(HashedKeyOf(account), scratch_.view());
    if (!is_packed && account.logged.any()) return false;
  }
  bytes_ -= account.bytes;
  if (memory_ != nullptr) memory_->accounts.GiveBack(account.bytes);
  ring_[hand_] = ring_.back();
  ring_.pop_back();
  accounts_.erase(accounts_.find(Wanted{account.hash, account.key}));
  return true;
}

void AccountCache::ReleaseRetired(size_t count) {
  for (; count > 0 && !retired_.empty(); --count, retired_.pop_back()) {
    const size_t hash = retired_.back();
    const std::optional<PackedTable::Row> packed = logged_.FindByHash(hash);
    if (!packed.has_value()) continue;
    PackedTail tail = PackedTail::Of(packed->value);
    if (!log_.IsGone(std::exchange(tail.logged, {}))) continue;  // it has changed since
    const std::string_view row = PackedTail::RowOf(packed->value);
    KeepForSnapshots(packed->key, tail.changed_after, [row] { return row; });
    scratch_.Clear();
    scratch_.Append(row);
    scratch_.Append(tail.view());
    if (memory_ != nullptr) packed_.Add({packed->key, hash}, scratch_.view());
    logged_.Erase(hash);
  }
}

void AccountCache::BeginRows(EngineBatch* rows) {
  Check(writing_.empty(), "one checkpoint at a time");
  Check(touched_.empty(), "a checkpoint lies between entries");
  writing_.swap(dirty_);
  new_writing_.swap(new_dirty_);
  for (CachedAccount* account : writing_) {
    account->dirty = false;
    account->writing = true;
    account->row_due = true;
    if (account->logged.any()) log_.Supersede(account->logged);
  }
  log_.Begin(writing_.size());
  rows_ = rows;
  rows_made_ = 0;
}

// Of thousands of accounts; so a part at a time, and that of an account which changes before.
bool AccountCache::AddRows(size_t count) {
  if (rows_ == nullptr) return true;
  for (; rows_made_ < writing_.size() && count > 0; ++rows_made_) {
    if (rows_made_ + 2 * kAhead < writing_.size()) PrefetchObject(writing_[rows_made_ + 2 * kAhead]);
    if (rows_made_ + kAhead < writing_.size()) __builtin_prefetch(writing_[rows_made_ + kAhead]->key.data());
    CachedAccount& account = *writing_[rows_made_];
    if (account.row_due) {
      AddRowOf(account);
      --count;
    }
    if (!account.logged.any()) continue;
    account.writing = false;
    writing_[rows_made_] = nullptr;
    ++appended_;
  }
  for (; count > 0; --count) {
    const std::optional<AccountLog::LiveRecord> retired = log_.NextRetired();
    if (!retired.has_value()) {
      log_.EndRecords();
      rows_ = nullptr;
      return true;
    }
    Retire(*retired);
  }
  return false;
}

std::string_view AccountCache::EncodeRow(const CachedAccount& account) const {
  scratch_.Clear();
  ByteWriter out(&scratch_);
  WriteAccount(out, account.account);
  WritePostingChain(out, account.chain);
  if (account.held.any()) {
    WriteWideAmount(out, account.held->debits);
    WriteWideAmount(out, account.held->credits);
  }
  return scratch_.view();
}

void AccountCache::AddRowOf(CachedAccount& account) {
  account.row_due = false;
  // Lists and the start find accounts by their rows.
  if (std::exchange(account.is_new, false) || account.clearing || !log_.Takes(account.logged))
    return PutRow(account);
  account.logged = log_.Append(HashedKeyOf(account), EncodeRow(account));
}

void AccountCache::Retire(const AccountLog::LiveRecord& record) {
  if (const auto found = accounts_.find(WantedRecord{record}); found != accounts_.end())
    return Retire(*found->account);
  const PackedTable::Row packed = logged_.FindByHash(record.hash).value_or(PackedTable::Row{});
  Check(!packed.value.empty(), "an account with a live record is in memory");
  Mark("accounts.packed_record_retired");
  log_.Supersede(PackedTail::Of(packed.value).logged);
  retiring_.push_back(record.hash);
  rows_->Add(EngineBatch::Put{Table::kState, StateRowKey(shard_, StateRow::kAccount, packed.key),
                              std::string(PackedTail::RowOf(packed.value))});
}

void AccountCache::Retire(CachedAccount& account) {
  Mark("accounts.record_retired");
  log_.Supersede(account.logged);
  account.writing = true;
  writing_.push_back(&account);
  PutRow(account);
}

void AccountCache::PutRow(CachedAccount& account) {
  account.logged = {};
  if (account.held.any()) rows_->Need(LevelOf(Feature::kAccountLog));
  rows_->Add(EngineBatch::Put{Table::kState, StateRowKey(shard_, StateRow::kAccount, account.key),
                              std::string(EncodeRow(account))});
}

void AccountCache::RowsWritten() {
  Check(rows_ == nullptr, "all rows were made before they were written");
  for (CachedAccount* account : writing_) {
    if (account == nullptr) continue;
    KeepForSnapshots(*account);
    account->writing = false;
  }
  writing_.clear();
  appended_ = 0;
  retired_.insert(retired_.end(), retiring_.begin(), retiring_.end());
  retiring_.clear();
  new_writing_.clear();
  log_.End();
  ++checkpoints_;
}

absl::Status AccountCache::Recover(AccountBlocks blocks) {
  absl::Status damage;
  const auto prefetch = [this](std::span<const HashedKey> keys) {
    for (const HashedKey& key : keys) logged_.PrefetchSlot(key.hash);
    for (const HashedKey& key : keys) logged_.PrefetchRow(key.hash);
  };
  damage.Update(
      log_.Recover(blocks, prefetch, [&](const HashedKey& key, std::string_view row, LogPlace place) {
        if (logged_.Find(key).has_value() || FindCached(key) != nullptr) return false;
        scratch_.Clear();
        scratch_.Append(row);
        scratch_.Append(PackedTail{{}, place}.view());
        if (logged_.Add(key, scratch_.view())) return true;
        const absl::StatusOr<CachedAccount*> unpacked = InsertRow(key, row);
        if (unpacked.ok()) (*unpacked)->logged = place;
        damage.Update(unpacked.status());
        return true;
      }));
  if (!damage.ok()) return damage;
  std::string begin = StateRowKey(shard_, StateRow::kAccount, kClearingPrefix);
  std::unique_ptr<EngineCursor> rows = engine_.Scan(Table::kState, begin, PrefixEnd(begin));
  for (; rows->valid(); rows->Next()) {
    std::string_view key = rows->key().substr(kRowPrefixBytes);
    std::string_view number = key.substr(kClearingPrefix.size());
    uint32_t counterpart = 0;
    auto parsed = std::from_chars(number.data(), number.data() + number.size(), counterpart);
    if (parsed.ec != std::errc{} || IsInMemory(key))
      return absl::DataLossError("the key of a clearing account is damaged");
    const absl::StatusOr<CachedAccount*> loaded = InsertRow(key, rows->value());
    if (!loaded.ok()) return loaded.status();
    (*loaded)->clearing = true;
    (*loaded)->book->clearing[ShardId{counterpart}] = *loaded;
  }
  return rows->status();
}

AccountRows AccountCache::WithoutRows(std::string_view begin, std::string_view end, size_t limit) const {
  AccountRows rows;
  for (const auto* accounts : {&new_dirty_, &new_writing_}) {
    auto at = accounts->lower_bound(begin);
    for (size_t n = 0; n < limit && at != accounts->end() && (end.empty() || at->first < end); ++n, ++at)
      rows.emplace(at->first, EncodeRow(*at->second));
  }
  return rows;
}

std::optional<std::string_view> AccountCache::NewerRow(const HashedKey& key, uint64_t snapshot) const {
  if (const CachedAccount* account = FindCached(key)) {
    const bool is_newer = account->newer_than_row() && account->changed_after < snapshot;
    return is_newer ? std::optional(EncodeRow(*account)) : std::nullopt;
  }
  const std::optional<std::string_view> packed = logged_.Find(key);
  if (!packed.has_value() || PackedTail::Of(*packed).changed_after >= snapshot) return std::nullopt;
  return PackedTail::RowOf(*packed);
}

std::shared_ptr<EarlierAccounts> AccountCache::BeginSnapshot(std::string begin, std::string end) {
  AccountRows without_rows = WithoutRows(begin, end);
  auto snapshot = std::make_shared<EarlierAccounts>(
      EarlierAccounts{this, ++snapshots_begun_, std::move(begin), std::move(end), std::move(without_rows)});
  std::erase_if(snapshots_, [](const auto& one) { return one.expired(); });
  snapshots_.push_back(snapshot);
  return snapshot;
}

void AccountCache::KeepForSnapshots(const CachedAccount& account) {
  if (!snapshots_.empty() && account.newer_than_row())
    KeepForSnapshots(account.key, account.changed_after, [&] { return EncodeRow(account); });
}

void AccountCache::KeepForSnapshots(std::string_view key, uint64_t changed_after,
                                    absl::FunctionRef<std::string_view()> row) {
  std::erase_if(snapshots_, [&](const std::weak_ptr<EarlierAccounts>& snapshot) {
    const std::shared_ptr<EarlierAccounts> open = snapshot.lock();
    if (open == nullptr) return true;
    if (changed_after < open->number && key >= open->begin && key < open->end)
      open->rows.try_emplace(std::string(key), row());
    return false;
  });
}

}  // namespace paxledger
