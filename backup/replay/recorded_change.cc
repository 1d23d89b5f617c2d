#include "backup/replay/recorded_change.h"

#include <iterator>

#include "absl/strings/str_cat.h"

namespace paxledger::backup {

std::string_view RecordedChange::kind_name() const {
  constexpr std::string_view kNames[] = {
      "create_ledger",  "change_ledger", "set_chart",          "open_account",
      "change_account", "close_period",  "annotate",           "decline_id",
      "cancel_id",      "revoke_key",    "block_token",        "decline_approval",
      "end_webhook",    "erase_subject", "set_approval_rules", "suspend_ledger"};
  static_assert(std::size(kNames) == static_cast<size_t>(Kind::kByHand));
  return kind == Kind::kByHand ? name : kNames[static_cast<size_t>(kind)];
}

std::string RecordedChange::series() const {
  return absl::StrCat("!/", ToAbsl(kind_name()), subject.empty() ? "" : "/", subject);
}

std::string RecordedChange::id() const {
  return version == 0 ? series() : absl::StrCat(series(), "/", version);
}

}  // namespace paxledger::backup
