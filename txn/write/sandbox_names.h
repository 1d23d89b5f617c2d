#pragma once

#include <charconv>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "base/boxed.h"
#include "ledger/account.h"
#include "ledger/outcome.h"
#include "ledger/refusal.h"
#include "ledger/transfer.h"
#include "txn/shard/ledger_entry.h"
#include "txn/shard/placement.h"

/// How the books keep a ledger that is a place to try (docs/guides/sandbox.md). Shards know nothing of it: it is all in names.
/// Format:  docs/internals/formats.md#placement
namespace paxledger {

/// Of each sandbox's name; other ledgers may have it too.
inline constexpr std::string_view kSandboxPrefix = "sandbox-";
/// The asset of its entry in the book of ledgers. The version of that entry is the generation of its books.
inline constexpr std::string_view kSandboxEntry = "LEDGER/2";
// Both fit into the name of a ledger.
inline constexpr size_t kSandboxIdBytesMax = 56;
inline constexpr uint64_t kSandboxGenerationMax = 9'999'999;

/// 0: the entry is not that of a sandbox.
inline uint64_t GenerationOf(const Account& entry) {
  return EntryKind(entry.spec) == kSandboxEntry ? entry.version : 0;
}
/// "{ledger}!{generation}!{shard}": each generation stays together, on the same shard.
inline std::string SandboxName(std::string_view ledger, uint64_t generation, ShardId shard) {
  return NameOnShard(ledger, shard).insert(ledger.size(), "!" + std::to_string(generation));
}
inline bool IsSandboxName(std::string_view stored) { return stored.find('!') != stored.rfind('!'); }
/// Whether `stored` is the name of that generation of a sandbox, on whichever shard.
inline bool IsOfGeneration(std::string_view stored, uint64_t generation) {
  return stored.substr(ClientsName(stored).size()).starts_with("!" + std::to_string(generation) + "!");
}

inline constexpr std::string_view kRefusedAs = "!refused";

/// Has the books refuse `transaction` and keep `refusal` with it: its first debit account is looked for in a ledger that is named
/// after the refusal, and has none. Does nothing where that transfer names another ledger.
inline void StageRefusal(Outcome refusal, Transaction* transaction) {
  Transfer& first = transaction->transfers.front();
  if (first.debit_ledger.empty() && first.credit_ledger.empty())
    first.debit_ledger = std::string(kRefusedAs) + std::to_string(static_cast<int>(refusal));
}

/// Takes that back; nullopt: none was staged.
inline std::optional<Outcome> UnstageRefusal(Transaction* transaction) {
  if (transaction->transfers.empty()) return std::nullopt;
  std::string& ledger = transaction->transfers.front().debit_ledger;
  if (!ledger.starts_with(kRefusedAs)) return std::nullopt;
  uint8_t number = 0;
  (void)std::from_chars(ledger.data() + kRefusedAs.size(), ledger.data() + ledger.size(), number);
  ledger.clear();
  return number == 0 ? std::nullopt : OutcomeFromNumber(number);
}

/// Puts the refusal that was staged in the place of the books' own. `record`: a result or a decision.
template <class Record>
void TellStaged(std::optional<Outcome> staged, Record* record) {
  if (!staged.has_value() || record->refusal == Outcome::kCommitted) return;
  record->refusal = *staged;
  if (!record->figures.any()) return;
  RefusalFigures kept;  // the others are about the account that was not found
  kept.at = record->figures->at;
  record->figures = Boxed(kept);
}

}  // namespace paxledger
