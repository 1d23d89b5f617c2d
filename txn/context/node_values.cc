#include "txn/context/node_values.h"

#include <algorithm>
#include <array>
#include <string>

#include "base/limits.h"
#include "ledger/encoding.h"
#include "ledger/limits.h"
#include "txn/shard/command_view.h"

namespace paxledger::node_values {

constexpr size_t kPathMax = 128;  // hashes; a tree of 2^64 leaves has fewer

// Above the number of the transfer in a LineKey; from level 7 on.
constexpr uint64_t kVoteFollows = uint64_t{1} << 20;
constexpr uint64_t kLedgerFollows = uint64_t{1} << 21;

/// What follows the id in a LineKey.
void ReadRest(ByteReader& in, LineKey* key) {
  const uint64_t head = in.Varint();
  key->set_rank(static_cast<uint32_t>(head & ~(kVoteFollows | kLedgerFollows)));
  if (head > UINT32_MAX || key->transfer >= limits::kDerivedTransfersMax) in.Fail();
  if ((head & kVoteFollows) != 0) {
    key->vote = {LogIndex{in.Varint()}, in.U32()};
    if (key->vote.entry == LogIndex{}) in.Fail();  // a second encoding of none
  }
  if ((head & kLedgerFollows) != 0) key->ledger = ReadLedger(in);
}

void WriteKey(ByteWriter& out, const LedgerKey& key) {
  out.Bytes(key.ledger);
  out.Bytes(key.id);
}
LedgerKey ReadKey(ByteReader& in) {
  LedgerKey key;
  key.ledger = std::string(ReadLedger(in));
  key.id = std::string(ReadTransactionId(in));  // or an account's, which is shorter
  return key;
}

void WriteTry(ByteWriter& out, const Try& of) {
  WriteKey(out, of.key);
  out.Raw(of.digest.view());
  out.Varint(of.attempt);
}
Try ReadTry(ByteReader& in) {
  Try of;
  of.key = ReadKey(in);
  of.digest = Digest::FromRaw(in.Raw(sizeof(Digest::bytes)));
  of.attempt = ReadAttempt(in);
  return of;
}

void WriteBlocker(ByteWriter& out, const Blocker& blocker) {
  WriteTry(out, blocker.of);
  WriteParticipants(out, blocker.participants);
  out.Varint(static_cast<uint64_t>(std::max<int64_t>(blocker.deadline_us, 0)));
}
Blocker ReadBlocker(ByteReader& in) {
  Blocker blocker;
  blocker.of = ReadTry(in);
  ReadParticipants(in, &blocker.participants);
  blocker.deadline_us = ReadTime(in);
  return blocker;
}

Transaction ReadBody(ByteReader& in) {
  TransactionView view;
  ReadTransaction(in, &view);
  return in.ok() ? view.Own() : Transaction{};
}

void WriteLineKey(ByteWriter& out, const LineKey& key) {
  out.Varint(static_cast<uint64_t>(key.committed_at.value));
  out.Bytes(key.transaction);
  const bool has_vote = key.vote != VotePosition{};
  out.Varint(key.rank() | (has_vote ? kVoteFollows : 0) | (key.ledger.empty() ? 0 : kLedgerFollows));
  if (has_vote) {
    out.Varint(key.vote.entry.value);
    out.U32(key.vote.command);
  }
  if (!key.ledger.empty()) out.Bytes(key.ledger);
}
LineKey ReadLineKey(ByteReader& in) {
  LineKey key;
  key.committed_at = LogTime{ReadTime(in)};
  key.transaction = std::string(ReadId(in));
  ReadRest(in, &key);
  return key;
}

/// Of a list of transfers: the beginning names none, and an open hold stands by its own id.
LineKey ReadPlace(ByteReader& in) {
  LineKey place;
  place.committed_at = LogTime{ReadTime(in)};
  place.transaction = std::string(in.Bytes());
  if (place.transaction.size() > limits::kTransferIdBytesMax) in.Fail();
  ReadRest(in, &place);
  return place;
}

void WriteLine(ByteWriter& out, const StatementLine& line) {
  WriteLineKey(out, line.line.key);
  out.U8(static_cast<uint8_t>(line.line.side));
  WriteAmount(out, line.line.amount);
  WriteAmount(out, line.line.debits_after);
  WriteAmount(out, line.line.credits_after);
  out.Bytes(line.transfer_id);
  out.Bytes(line.counterpart);
  out.Bytes(line.counterpart_ledger);
  out.I64(line.effective_at_us);
  out.Bytes(line.code);
  out.Bytes(line.reference);
  if (!line.effective_on.has_value() && !line.date.has_value()) return;
  for (const std::optional<Date>& date : {line.effective_on, line.date}) {
    out.U8(date.has_value() ? 1 : 0);
    if (date.has_value()) WriteDate(out, *date);
  }
}
StatementLine ReadLine(ByteReader& in) {
  StatementLine line;
  line.line.key = ReadLineKey(in);
  uint8_t side = in.U8();
  if (side > static_cast<uint8_t>(Side::kCredit)) in.Fail();
  line.line.side = static_cast<Side>(side);
  line.line.amount = ReadAmount(in);
  line.line.debits_after = ReadAmount(in);
  line.line.credits_after = ReadAmount(in);
  line.transfer_id = std::string(in.Bytes());
  line.counterpart = std::string(ReadId(in));
  line.counterpart_ledger = std::string(in.Bytes());
  if (line.counterpart_ledger.size() > limits::kLedgerBytesMax) in.Fail();
  line.effective_at_us = in.I64();
  line.code = std::string(in.Bytes());
  line.reference = std::string(in.Bytes());
  if (in.remaining() == 0) return line;
  for (std::optional<Date>* date : {&line.effective_on, &line.date}) {
    const uint8_t there = in.U8();
    if (there > 1) in.Fail();
    if (there == 1) *date = ReadDate(in);
  }
  return line;
}

namespace {
constexpr std::array kSumsOfAsset{&AssetBalances::debits_posted, &AssetBalances::credits_posted,
                                  &AssetBalances::debit_balances, &AssetBalances::credit_balances};
}  // namespace

// The carries follow only if there are any. An older release rejects such a value; it failed on these sums anyway.
void WriteAssetBalances(ByteWriter& out, const AssetBalances& balances) {
  out.Bytes(balances.asset);
  out.Varint(balances.accounts);
  for (const auto sum : kSumsOfAsset) WriteAmount(out, (balances.*sum).low);
  if (std::ranges::all_of(kSumsOfAsset, [&](auto sum) { return (balances.*sum).high == 0; })) return;
  for (const auto sum : kSumsOfAsset) out.Varint((balances.*sum).high);
}
AssetBalances ReadAssetBalances(ByteReader& in) {
  AssetBalances balances;
  balances.asset = std::string(ReadId(in));
  balances.accounts = in.Varint();
  for (const auto sum : kSumsOfAsset) (balances.*sum).low = ReadAmount(in);
  if (in.AtEnd()) return balances;
  for (const auto sum : kSumsOfAsset) (balances.*sum).high = in.Varint();
  if (std::ranges::all_of(kSumsOfAsset, [&](auto sum) { return (balances.*sum).high == 0; })) in.Fail();
  return balances;
}

void WriteTreeRequest(ByteWriter& out, const TreeRequest& request) {
  out.Varint(request.shard.value);
  out.Varint(request.from);
  out.Varint(request.to);
  if (request.debit_account.id.empty()) return;
  WriteKey(out, request.debit_account);
  WriteLineKey(out, request.transfer);
}
TreeRequest ReadTreeRequest(ByteReader& in) {
  TreeRequest request;
  const uint64_t shard = in.Varint();
  if (shard >= limits::kShardsMax) in.Fail();
  request.shard.value = static_cast<uint32_t>(shard);
  request.from = in.Varint();
  request.to = in.Varint();
  if (in.remaining() == 0) return request;
  request.debit_account = ReadKey(in);
  request.transfer = ReadLineKey(in);
  return request;
}

void WriteTreeRead(ByteWriter& out, const TreeRead& read) {
  out.Varint(read.tree.size);
  out.Raw(read.tree.root.view());
  out.Varint(read.index.value);
  out.Varint(static_cast<uint64_t>(read.at.value));
  out.Varint(read.leaf);
  for (const Digest& digest : read.path) out.Raw(digest.view());
}
TreeRead ReadTreeRead(ByteReader& in) {
  TreeRead read;
  read.tree.size = in.Varint();
  read.tree.root = Digest::FromRaw(in.Raw(sizeof(Digest)));
  read.index.value = in.Varint();
  read.at = LogTime{ReadTime(in)};
  read.leaf = in.Varint();
  if (in.remaining() > kPathMax * sizeof(Digest)) in.Fail();
  while (in.remaining() > 0 && in.ok()) read.path.push_back(Digest::FromRaw(in.Raw(sizeof(Digest))));
  return read;
}

}  // namespace paxledger::node_values
