#include "ops/ledgerctl/import/import_plan.h"

#include "absl/strings/str_replace.h"
#include "base/digest.h"
#include "base/limits.h"

namespace paxledger {

std::string FundingId(const ImportOptions& options, const std::string& account) {
  std::string id = absl::StrReplaceAll(options.fund_id, {{"{account}", account}});
  if (id.size() <= limits::kIdBytesMax) return id;
  const std::string stand_in = Sha256(account).hex().substr(0, 32);
  return absl::StrReplaceAll(options.fund_id, {{"{account}", stand_in}});
}

uint32_t ImportPlan::AccountNumber(std::string_view id) {
  const auto [at, added] = numbers_.try_emplace(std::string(id), static_cast<uint32_t>(accounts.size()));
  if (added) accounts.emplace_back(id);
  return at->second;
}

}  // namespace paxledger
