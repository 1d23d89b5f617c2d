#include "ledger/formats/shard_names.h"

#include "base/check.h"

namespace paxledger {

std::string WithShard(std::string_view name, char mark, ShardId shard) {
  constexpr char kDigits[] = "0123456789abcdefghijklmnopqrstuvwxyz";
  Check(shard.value < limits::kShardsMax, "a name names a shard");
  std::string named;
  named.reserve(name.size() + 1 + kShardDigits);
  named.append(name).push_back(mark);
  named.append(kShardDigits, '0');
  uint32_t rest = shard.value;
  for (size_t i = 0; i < kShardDigits; ++i, rest /= kDigitBase)
    named[named.size() - 1 - i] = kDigits[rest % kDigitBase];
  return named;
}

std::string_view ClientsName(std::string_view ledger) {
  if (!NamedShard(ledger, kTogetherMark).has_value()) return ledger;
  // Between the name of a sandbox and its shard stands its generation.
  return ledger.substr(0, ledger.find(kTogetherMark, 1));
}

std::string PlacedTransactionId(std::string_view stem, ShardId home) {
  return WithShard(stem, kHomeMark, home);
}

}  // namespace paxledger
