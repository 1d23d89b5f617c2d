#include "txn/shard/placement.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <cstring>
#include <optional>

#include "base/check.h"
#include "base/digest.h"
#include "base/limits.h"
#include "base/planted.h"
#include "ledger/limits.h"
#include "txn/shard/ledger_entry.h"

namespace paxledger {
namespace {

constexpr std::string_view kSpreadEntry = "LEDGER/0";
constexpr std::string_view kTogetherEntry = "LEDGER/1";
constexpr std::string_view kEntryWithShard = "LEDGER.";

uint64_t KeyHash(KeyKind kind, std::string_view ledger, std::string_view id) {
  // What was validated fits; anything else is still placed, only slower.
  std::array<char, 2 + limits::kLedgerBytesMax + limits::kTransactionIdBytesMax> room;
  size_t size = ledger.size() + id.size() + 2;
  std::string large;
  char* at = room.data();
  if (size > room.size()) {
    large.resize(size);
    at = large.data();
  }
  at[0] = static_cast<char>(kind);
  std::copy(ledger.begin(), ledger.end(), at + 1);
  at[1 + ledger.size()] = '\0';
  std::copy(id.begin(), id.end(), at + 2 + ledger.size());
  return PlacementHash64({at, size});
}

ShardId HashedShard(KeyKind kind, std::string_view ledger, std::string_view id, uint32_t shards) {
  Check(shards > 0, "a cluster has shards");
  return ShardId{static_cast<uint32_t>(KeyHash(kind, ledger, id) % shards)};
}

}  // namespace

std::string_view EntryAsset(LedgerPlacement placement) {
  return placement == LedgerPlacement::kTogether ? kTogetherEntry : kSpreadEntry;
}

LedgerPlacement PlacementOf(const AccountSpec& entry) {
  return EntryKind(entry) == kTogetherEntry ? LedgerPlacement::kTogether : LedgerPlacement::kSpread;
}

std::string EntryAssetOnShard(std::string_view asset, ShardId shard) {
  return std::string(kEntryWithShard)
      .append(std::to_string(shard.value))
      .append(asset.substr(asset.find('/')));
}

std::string EntryKind(const AccountSpec& entry) {
  std::string kind = entry.asset;
  const size_t dot = kEntryWithShard.size() - 1;
  if (kind.starts_with(kEntryWithShard)) kind.erase(dot, kind.find('/') - dot);
  return kind;
}

std::optional<ShardId> ShardOfLedger(std::string_view ledger, const AccountSpec& entry, uint32_t shards) {
  const std::string_view asset = entry.asset;
  if (asset == kSpreadEntry || !asset.starts_with("LEDGER")) return std::nullopt;
  if (!asset.starts_with(kEntryWithShard)) return HashedShardOfLedger(ledger, shards);
  uint32_t shard = 0;
  (void)std::from_chars(asset.data() + kEntryWithShard.size(), asset.data() + asset.size(), shard);
  return ShardId{shard % shards};
}

ShardId HashedShardOfLedger(std::string_view ledger, uint32_t shards) {
  return HashedShard(KeyKind::kLedger, ledger, "", shards);
}

std::string NameOnShard(std::string_view ledger, ShardId shard) {
  return WithShard(ledger, kTogetherMark, shard);
}

std::string TogetherName(std::string_view ledger, uint32_t shards) {
  return NameOnShard(ledger, HashedShardOfLedger(ledger, shards));
}

ShardId ShardOfAccount(std::string_view ledger, std::string_view id, uint32_t shards) {
  if (std::optional<uint32_t> shard = NamedShard(ledger, kTogetherMark)) return ShardId{*shard % shards};
  return HashedShard(KeyKind::kAccount, ledger, id, shards);
}

ShardId ShardOfTransaction(std::string_view ledger, std::string_view id, uint32_t shards) {
  Check(shards > 0, "a cluster has shards");
  if (std::optional<uint32_t> shard = NamedShard(ledger, kTogetherMark)) return ShardId{*shard % shards};
  if (std::optional<uint32_t> home = NamedShard(id, kHomeMark)) return ShardId{*home % shards};
  return HashedShard(KeyKind::kTransaction, ledger, id, shards);
}

bool IsTogetherName(std::string_view ledger) { return NamedShard(ledger, kTogetherMark).has_value(); }

bool IsShardOfLedger(ShardId shard, std::string_view ledger, uint32_t shards) {
  const std::optional<uint32_t> own = NamedShard(ledger, kTogetherMark);
  return !own.has_value() || *own % shards == shard.value;
}

std::vector<ShardId> ShardsOfLedger(std::string_view ledger, uint32_t shards) {
  if (std::optional<uint32_t> shard = NamedShard(ledger, kTogetherMark)) return {ShardId{*shard % shards}};
  std::vector<ShardId> all;
  for (uint32_t shard = 0; shard < shards; ++shard) all.push_back(ShardId{shard});
  return all;
}

std::vector<ShardId> Participants(TransactionRef body, uint32_t shards) {
  std::vector<ShardId> participants;
  const auto add = [&participants](ShardId shard) {
    if (participants.empty() || participants.back() != shard) participants.push_back(shard);
  };
  const auto add_account = [&](const std::string& ledger, const std::string& account) {
    add(ShardOfAccount(body.LedgerOf(ledger), account, shards));
  };
  if (!Bug("txn.home_not_participant")) add(ShardOfTransaction(body.ledger, body.fields.id, shards));
  for (const Transfer& transfer : body.fields.transfers) {
    add_account(transfer.debit_ledger, transfer.debit_account);
    add_account(transfer.credit_ledger, transfer.credit_account);
    if (const std::optional<PaidFor>& payee = transfer.extras->paid_for) {
      add_account(payee->ledger, payee->account);
      if (!payee->recipient.empty()) add_account(payee->recipient_ledger, payee->recipient);
    }
    // Whether a settlement has a fee can change between its attempts.
    if (const PayoutFee& fee = transfer.extras->settlement->fee; fee.any())
      add_account({}, fee.credit_account);
    for (const Condition& condition : transfer.conditions) add_account({}, condition.account);
  }
  for (const ShardId shard : body.fields.derived->shards) add(shard);
  if (participants.size() == 1) return participants;
  std::sort(participants.begin(), participants.end());
  participants.erase(std::unique(participants.begin(), participants.end()), participants.end());
  return participants;
}

}  // namespace paxledger
