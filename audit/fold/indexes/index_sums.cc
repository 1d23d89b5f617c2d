#include "audit/fold/indexes/index_sums.h"

#include <algorithm>
#include <utility>

#include "audit/fold/saved.h"
#include "base/digest.h"
#include "base/json/json_member.h"
#include "base/level.h"

namespace paxledger::audit {

namespace {

constexpr uint64_t kBucketDocuments = 2048;
constexpr size_t kRecentRowsMax = 100'000;
constexpr char kByCode = 1;
constexpr char kByReference = 2;
constexpr char kByAccount = 4;

std::string DayKey(Day day) {
  std::string key;
  AppendBigEndian32(&key, static_cast<uint32_t>(day - kFirstDay));
  return key;
}

/// The text of each row's checksum begins with this.
std::string RowIdentity(std::string_view id, uint64_t part, int64_t at_us) {
  std::string text;
  ByteWriter out(&text);
  out.Bytes(id);
  out.Varint(part);
  out.I64(at_us);
  return text;
}

RowSum DocumentSum(std::string identity, const SearchWords& words) {
  for (const std::string& word : words) ByteWriter(&identity).Bytes(word);
  return {1, Checksum64(identity)};
}

/// The references that only the legs of 0 of a held order have. The index lists them under the first leg.
std::set<std::string> ReferencesOfZeroLegs(const Body& body) {
  std::set<std::string> references;
  if (body.request.empty() || body.transfers.empty() || body.transfers.front().kind != TransferKind::kHold)
    return references;
  JsonDocument request;
  if (!request.ParseRecord(body.request).ok()) return references;
  const std::optional<JsonValue> asked = JsonMember(request.root(), "transfers");
  if (!asked.has_value() || !asked->is_array()) return references;
  for (const JsonValue leg : *asked) {
    if (JsonMember(leg, "name").has_value() || JsonMember(leg, "share").has_value())
      references.emplace(JsonMemberText(leg, "reference"));
  }
  for (const BodyTransfer& booked : body.transfers) references.erase(std::string(booked.reference));
  return references;
}

}  // namespace

RowSum& RowSum::operator+=(const RowSum& other) {
  rows += other.rows;
  checksum += other.checksum;
  posted.debits += other.posted.debits;
  posted.credits += other.posted.credits;
  return *this;
}

void RowSum::Write(ByteWriter& out) const {
  out.Varint(rows);
  out.U64(checksum);
  for (const Amount amount : {posted.debits, posted.credits}) {
    out.Varint(static_cast<uint64_t>(amount));
    out.Varint(static_cast<uint64_t>(amount >> 64));
  }
}

void RowSum::Read(ByteReader& in) {
  rows = in.Varint();
  checksum = in.U64();
  for (Amount* amount : {&posted.debits, &posted.credits}) {
    *amount = in.Varint();
    *amount |= Amount{in.Varint()} << 64;
  }
}

IndexSums::IndexSums(ShardId shard, uint32_t shards, TableCache& cache)
    : shard_(shard),
      shards_(shards),
      cache_(cache),
      buckets_(cache, TablePrefix(StateTable::kIndexSums, shard.value)) {}

IndexSums::Ledger& IndexSums::LedgerOf(std::string_view name) {
  const auto found = ledgers_.find(name);
  return found != ledgers_.end() ? found->second : ledgers_[std::string(name)];
}

bool IndexSums::IsHere(std::string_view ledger, std::string_view account) const {
  return ShardOfAccount(KeyOf(ledger, account), shards_) == shard_;
}

bool IndexSums::UseRules(std::string_view name, const Rules& rules) {
  const bool stays_together = ClientsName(name) != name;
  if (stays_together && !IsHere(name, "")) return false;
  Ledger& ledger = LedgerOf(name);
  if (rules.version < ledger.rules.version) return false;
  const bool redates = rules.days != ledger.rules.days && ledger.lines > 0;
  if (redates) ledger.has_old_days = true;
  if (ledger.is_used && (rules.days != ledger.rules.days || rules.search != ledger.rules.search))
    ledger.has_old_words = true;
  ledger.rules = {rules.version, std::nullopt, rules.days, {}, rules.search};
  ledger.day_span = {};
  return redates || !has_all_days_;
}

bool IndexSums::IsCurrent() const {
  return is_complete_ && std::ranges::none_of(ledgers_, [](const auto& one) {
           return one.second.has_old_days || one.second.has_old_words;
         });
}

bool IndexSums::KnowsDays(std::string_view ledger) const {
  const auto found = ledgers_.find(ledger);
  return has_all_days_ && (found == ledgers_.end() || !found->second.has_old_days);
}

Day IndexSums::DayOf(std::string_view name, const BodyTransfer& transfer, int64_t committed_at_us) {
  if (transfer.effective_on.has_value()) return *transfer.effective_on;
  const int64_t at_us = transfer.effective_at_us != 0 ? transfer.effective_at_us : committed_at_us;
  Ledger& ledger = LedgerOf(name);
  if (!ledger.day_span.Has(at_us)) {
    ledger.day = ledger.rules.days.DayAt(at_us);
    ledger.day_span = ledger.rules.days.DayAround(at_us);
  }
  return ledger.day;
}

void IndexSums::BeginEntry(LogIndex index, int64_t at_us, uint64_t level, int64_t oldest_vote_us) {
  entry_ = index;
  entry_at_us_ = at_us;
  opened_.clear();
  if (IsActive(Feature::kStrictOrder, level)) strict_since_us_ = std::min(strict_since_us_, at_us);
  for (; !recent_.empty() && (recent_.front().at_us < oldest_vote_us || recent_.size() > kRecentRowsMax);
       recent_.pop_front())
    forgotten_us_ = std::max(forgotten_us_, recent_.front().at_us);
}

void IndexSums::Add(std::string bucket, const RowSum& sum, int64_t at_us) {
  buckets_[bucket] += sum;
  if (!is_complete_) return;
  if (changed_.has_value()) (*changed_)[bucket] += sum;
  if (at_us != 0) recent_.push_back({sum, std::move(bucket), at_us});
}

std::string IndexSums::PrefixOf(AuditedIndex index, std::string_view ledger) {
  return static_cast<char>(index) + KeyOf(ledger, "");
}

std::string IndexSums::DaysPrefixOf(std::string_view ledger, std::string_view account) {
  return PrefixOf(AuditedIndex::kDays, ledger).append(account) + '\0';
}

void IndexSums::AddLine(const Committed& committed, uint32_t number, Side side, Amount amount, Day day) {
  const BodyTransfer& transfer = committed.body.transfers[number];
  const bool debits = side == Side::kDebit;
  const std::string_view ledger = debits ? transfer.debit_ledger : transfer.credit_ledger;
  std::string text = RowIdentity(committed.body.id, number, committed.at_us);
  ByteWriter out(&text);
  out.I64(day);
  out.U8(static_cast<uint8_t>(side));
  out.U128(amount);
  if (committed.claim != nullptr) {
    out.Varint(committed.claim->body_at.value);
    out.Varint(committed.claim->command);
  }
  ++LedgerOf(ledger).lines;
  Add(DaysPrefixOf(ledger, debits ? transfer.debit_account : transfer.credit_account) + DayKey(day),
      {1, Checksum64(text), {debits ? amount : 0, debits ? 0 : amount}}, committed.at_us);
}

void IndexSums::AddLookup(const Committed& committed, uint32_t transfer, std::string_view ledger, char kind,
                          std::string_view word) {
  if (word.empty()) return;
  std::string bucket = PrefixOf(AuditedIndex::kTransfers, ledger) + kind;
  AppendBigEndian32(&bucket, static_cast<uint32_t>(word.size()));
  bucket.append(word);
  std::string text = RowIdentity(committed.body.id, transfer, committed.at_us).append(bucket, 1);
  if (ledger != committed.body.ledger) text.append(committed.body.ledger);
  AppendBigEndian64(&bucket, static_cast<uint64_t>(committed.at_us) / kLookupSpanUs * kLookupSpanUs);
  ++transfer_rows_;
  ++new_transfer_rows_;
  Add(std::move(bucket), {1, Checksum64(text)}, committed.at_us);
}

void IndexSums::AddCodeAndReference(const Committed& committed, uint32_t transfer, std::string_view ledger) {
  AddLookup(committed, transfer, ledger, kByCode, committed.body.transfers[transfer].code);
  AddLookup(committed, transfer, ledger, kByReference, committed.body.transfers[transfer].reference);
}

void IndexSums::AddTransaction(const Committed& committed) {
  using enum TransferKind;
  if (!is_complete_) return;
  const Body& body = committed.body;
  const bool is_home = ShardOfTransaction(body.ledger, body.id, shards_) == shard_;
  // Older transactions got the rows of level 7 afterwards, but only if an entry row lists them.
  const bool has_newer_rows = committed.claim != nullptr || committed.voted_at_us >= strict_since_us_;
  for (uint32_t i = 0; i < body.transfers.size(); ++i) {
    const BodyTransfer& transfer = body.transfers[i];
    const TransferKind kind = transfer.kind;
    if (is_home) AddTransferDocument(committed, i, body.ledger);
    if (is_home && kind != kPlan && (kind != kCancel || has_newer_rows))
      AddCodeAndReference(committed, i, body.ledger);
    const auto add_side = [&](std::string_view ledger, std::string_view account, bool is_first) {
      const bool has_no_line = kind == kHold || kind == kVoid || kind == kCancel || kind == kAdjust ||
                               (transfer.settlement.any() && transfer.amount == 0);
      if (has_no_line && has_newer_rows && IsHere(ledger, account))
        AddLookup(committed, i, ledger, kByAccount, account);
      if (ledger == body.ledger || !is_first || !IsHere(ledger, account)) return;
      AddTransferDocument(committed, i, ledger);
      if (kind != kPlan && has_newer_rows) AddCodeAndReference(committed, i, ledger);
    };
    add_side(transfer.debit_ledger, transfer.debit_account, true);
    add_side(transfer.credit_ledger, transfer.credit_account,
             transfer.credit_ledger != transfer.debit_ledger);
  }
  if (!is_home) return;
  for (const std::string& reference : ReferencesOfZeroLegs(body))
    AddLookup(committed, 0, body.ledger, kByReference, reference);
}

void IndexSums::AddTransferDocument(const Committed& committed, uint32_t number, std::string_view name) {
  const BodyTransfer& transfer = committed.body.transfers[number];
  Ledger& ledger = LedgerOf(name);
  ledger.is_used = true;
  if (!IsSearchable(transfer, ledger.rules.search)) return;
  const bool is_scheduled = transfer.kind == TransferKind::kPlan;
  const SearchedTransfer searched{
      transfer, name, name == committed.body.ledger,
      is_scheduled ? transfer.execute_on : DayOf(name, transfer, committed.at_us),
      committed.decided != 0 && committed.body.transfers.size() == 1 ? committed.decided : transfer.amount};
  std::string id(committed.body.id);
  if (!searched.is_own) id.append("/").append(committed.body.ledger);
  AddDocuments(
      name, is_scheduled ? SearchCollection::kScheduled : SearchCollection::kTransfers,
      DocumentSum(RowIdentity(id, number, committed.at_us), TransferWords(searched, ledger.rules.search)));
}

void IndexSums::AddAccount(const Command& command, uint64_t version) {
  if (!is_complete_ || (command.metadata.empty() && command.subject.empty()) ||
      HoldsAnnotations(command.ledger))
    return;
  Ledger& ledger = LedgerOf(command.ledger);
  ledger.is_used = true;
  const SearchWords words = AccountWords(command, ledger.rules.search);
  if (words.empty() || (version == 1 && !opened_.insert(KeyOf(command.ledger, command.id)).second)) return;
  AddDocuments(command.ledger, SearchCollection::kAccounts,
               DocumentSum(RowIdentity(command.id, version, entry_at_us_), words));
}

void IndexSums::AddAnnotation(const Annotation& annotation) {
  const SearchWords words = AnnotationWords(annotation.fields);
  if (!is_complete_ || words.empty()) return;
  LedgerOf(annotation.ledger).is_used = true;
  AddDocuments(annotation.ledger, SearchCollection::kAccounts,
               DocumentSum(RowIdentity(annotation.transaction, annotation.version, entry_at_us_), words));
}

void IndexSums::AddDocuments(std::string_view ledger, SearchCollection collection, const RowSum& sum) {
  Collection& counted = LedgerOf(ledger).collections[static_cast<size_t>(collection)];
  // A replica may number the documents of one entry in another order, so a bucket ends only between entries.
  const bool may_end =
      std::exchange(counted.last_entry, entry_) != entry_ || collection == SearchCollection::kDeclined;
  if (may_end && counted.documents >= counted.bucket + kBucketDocuments) counted.bucket = counted.documents;
  counted.documents += sum.rows;
  std::string bucket = PrefixOf(AuditedIndex::kSearch, ledger) + static_cast<char>(collection);
  AppendBigEndian64(&bucket, counted.bucket);
  Add(std::move(bucket), sum);
}

void IndexSums::CountDeclined(std::string_view name, uint64_t documents) {
  Ledger& ledger = LedgerOf(name);
  const Collection& counted = ledger.collections[static_cast<size_t>(SearchCollection::kDeclined)];
  while (counted.documents < documents) {
    ledger.is_used = true;
    AddDocuments(name, SearchCollection::kDeclined,
                 {std::min(kBucketDocuments, documents - counted.documents)});
    cache_.FlushIfFull();
  }
}

std::map<Day, RowSum> IndexSums::DaysOf(std::string_view ledger, std::string_view account, Day first) {
  std::map<Day, RowSum> days;
  for (auto at = buckets_.Scan(DaysPrefixOf(ledger, account), DayKey(first)); at.valid(); at.Next())
    days[static_cast<Day>(ReadBigEndian32(at.key())) + kFirstDay] = at.value();
  return days;
}

std::optional<std::map<std::string, RowSum, std::less<>>> IndexSums::AddedAfter(int64_t cut_us) {
  if (forgotten_us_ > cut_us) return std::nullopt;
  std::erase_if(recent_, [cut_us](const Recent& row) { return row.at_us <= cut_us; });
  std::map<std::string, RowSum, std::less<>> added;
  for (const Recent& row : recent_) added[row.bucket] += row.sum;
  return added;
}

void IndexSums::Write(ByteWriter& out) const {
  out.U8(is_complete_ ? 1 : 0);
  out.U8(has_all_days_ ? 1 : 0);
  out.Varint(generation_ + 1);
  out.Varint(transfer_rows_);
  out.I64(strict_since_us_);
  out.I64(last_check_.cut_us);
  out.Bytes(last_check_.rotation);
  out.Varint(ledgers_.size());
  for (const auto& [name, ledger] : ledgers_) {
    const SearchSettings& search = ledger.rules.search;
    out.Bytes(name);
    out.Varint(ledger.rules.version);
    WriteBusinessDays(out, ledger.rules.days);
    for (const bool flag : {search.reference, search.amount, search.declined, ledger.is_used,
                            ledger.has_old_days, ledger.has_old_words})
      out.U8(flag ? 1 : 0);
    out.Varint(search.metadata.size());
    for (const std::string& key : search.metadata) out.Bytes(key);
    out.Varint(ledger.lines);
    for (const Collection& collection : ledger.collections) {
      out.Varint(collection.documents);
      out.Varint(collection.bucket);
    }
  }
  out.Varint(recent_.size());
  for (const Recent& row : recent_) {
    row.sum.Write(out);
    out.Bytes(row.bucket);
    out.I64(row.at_us);
  }
}

void IndexSums::Read(ByteReader& in) {
  is_complete_ = in.U8() != 0;
  has_all_days_ = in.U8() != 0;
  generation_ = static_cast<uint32_t>(in.Varint());
  transfer_rows_ = in.Varint();
  strict_since_us_ = in.I64();
  last_check_ = {in.I64(), std::string(in.Bytes())};
  for (uint64_t left = ReadCount(in); left > 0 && in.ok(); --left) {
    Ledger& ledger = LedgerOf(in.Bytes());
    SearchSettings& search = ledger.rules.search;
    ledger.rules.version = in.Varint();
    ledger.rules.days = ReadBusinessDays(in);
    for (bool* flag : {&search.reference, &search.amount, &search.declined, &ledger.is_used,
                       &ledger.has_old_days, &ledger.has_old_words})
      *flag = in.U8() != 0;
    for (uint64_t keys = ReadCount(in); keys > 0; --keys) search.metadata.emplace_back(in.Bytes());
    ledger.lines = in.Varint();
    for (Collection& collection : ledger.collections) collection = {in.Varint(), in.Varint(), {}};
  }
  std::string prefix = TablePrefix(StateTable::kChangedSums, generation_);
  if (in.ok() && is_complete_ && shard_ == ShardId{})
    cache_.rows().DiscardRows(TablePrefix(StateTable::kChangedSums, 0), prefix);
  AppendBigEndian32(&prefix, shard_.value);
  StoredTable<RowSum>& changed = changed_.emplace(cache_, std::move(prefix));
  for (uint64_t left = ReadCount(in); left > 0 && in.ok(); --left) {
    Recent& row = recent_.emplace_back();
    row.sum.Read(in);
    row.bucket = in.Bytes();
    row.at_us = in.I64();
    changed[row.bucket] += row.sum;
  }
}

}  // namespace paxledger::audit
