#include "ops/ledgerctl/cli/transfer_ids.h"

#include "base/bytes.h"
#include "txn/shard/placement.h"

namespace paxledger {

std::string TransferIds::Make(std::string_view debit_account, int64_t unix_ms) {
  return PlacedTransactionId(Stem(unix_ms), ShardOfAccount(ledger_, debit_account, shards_));
}

std::string TransferIds::Stem(int64_t unix_ms) {
  static constexpr char kDigits[] = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";  // Crockford's base 32
  if (unix_ms > last_ms_) {
    last_ms_ = unix_ms;
    high_ = random_.Next() & 0xFFFF;
    low_ = random_.Next();
  } else if (++low_ == 0) {
    high_ = (high_ + 1) & 0xFFFF;
  }
  std::string text(26, '0');
  auto time = static_cast<uint64_t>(last_ms_);
  for (size_t i = 10; i-- > 0; time >>= 5) text[i] = kDigits[time & 31];
  Uint128 entropy = (Uint128{high_} << 64) | low_;
  for (size_t i = 26; i-- > 10; entropy >>= 5) text[i] = kDigits[static_cast<size_t>(entropy & 31)];
  return text;
}

}  // namespace paxledger
