#include "ledger/settings.h"

#include <algorithm>
#include <string>

#include "base/bytes.h"
#include "base/digest.h"
#include "ledger/encoding.h"

namespace paxledger {
namespace {

uint64_t ChecksumOf(const AccountSpec& spec) {
  std::string bytes;
  ByteWriter out(&bytes);
  WriteAccountSpec(out, spec);
  return std::max<uint64_t>(Checksum64(bytes), 1);  // 0: never changed
}

}  // namespace

bool IsOpenedAs(const Account& account, const AccountSpec& spec) {
  return account.opened_as == 0 ? account.spec == spec : account.opened_as == ChecksumOf(spec);
}

void PutInForce(const AccountSettings& settings, Account* account) {
  if (account->opened_as == 0) account->opened_as = ChecksumOf(account->spec);
  account->spec.limit = settings.limit;
  account->spec.overdraft = settings.overdraft;
  account->spec.metadata = settings.metadata;
  account->spec.extras = settings.extras;
  if (!settings.extras->spending.any()) account->windows = {};
  account->frozen = settings.frozen;
  account->closed = settings.closed;
  account->gate_until = LogTime{};
  ++account->version;
}

}  // namespace paxledger
