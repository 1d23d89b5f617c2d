#include "ledger/settings.h"

#include <algorithm>
#include <string>

#include "base/bytes.h"
#include "base/digest.h"
#include "base/level.h"
#include "ledger/encoding.h"

namespace paxledger {
namespace {

uint64_t ChecksumOf(const AccountSpec& spec) {
  std::string bytes;
  ByteWriter out(&bytes);
  WriteAccountSpec(out, spec);
  return std::max<uint64_t>(Checksum64(bytes), 1);  // 0: never changed
}

constexpr uint64_t kUpperHalf = ~uint64_t{UINT32_MAX};

AccountSpec WithText(AccountSpec spec, std::string_view sealed) {
  spec.extras.Edit().personal.sealed = sealed;
  return spec;
}

/// Its upper half leaves the personal text out, so that the rest can still be compared when that is erased.
uint64_t SplitChecksumOf(const AccountSpec& spec) {
  return (ChecksumOf(WithText(spec, kErasedText)) & kUpperHalf) | (ChecksumOf(spec) & ~kUpperHalf) | 1;
}

bool Matches(const Account& account, const AccountSpec& spec) {
  if (account.opened_as == 0) return account.spec == spec;
  return account.opened_as == ChecksumOf(spec) ||
         (!spec.extras->personal.sealed.empty() && account.opened_as == SplitChecksumOf(spec));
}

}  // namespace

bool IsOpenedAs(const Account& account, const AccountSpec& spec) {
  if (spec.extras->personal.sealed != kErasedText) return Matches(account, spec);
  const std::string& kept = account.spec.extras->personal.sealed;
  return (!kept.empty() && Matches(account, WithText(spec, kept))) ||
         ((account.opened_as ^ ChecksumOf(spec)) & kUpperHalf) == 0;
}

void PutInForce(const AccountSettings& settings, Account* account, uint32_t level) {
  if (account->opened_as == 0) {
    const bool split =
        IsActive(Feature::kStrictOrder, level) && !account->spec.extras->personal.sealed.empty();
    account->opened_as = split ? SplitChecksumOf(account->spec) : ChecksumOf(account->spec);
  }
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
