#include "files/payments/lacking_rows.h"

#include <algorithm>

namespace paxledger::files {

uint32_t LackingRows::AddImport(ImportLikeness likeness, Days days) {
  imports_.push_back({likeness, days});
  return static_cast<uint32_t>(imports_.size() - 1);
}

void LackingRows::Settle(Days file) {
  using Account = ImportLikeness::Account;
  for (const auto& [likeness, days, shares_row, lacking] : imports_) {
    if (likeness.account == Account::kOther || (likeness.account == Account::kUnknown && !shares_row))
      continue;
    const Days before = imported_.value_or(days);
    imported_ = {std::min(before.first, days.first), std::max(before.second, days.second)};
    for (const Day day : lacking) {
      // A download can begin or end within a day. Two that share an edge of the day must agree as far as both go.
      const bool has_start = likeness.same_start || day > file.first;
      const bool has_end = likeness.same_end || day < file.second;
      const bool shares_start = likeness.same_start || (has_start && day > days.first);
      const bool shares_end = likeness.same_end || (has_end && day < days.second);
      if (!(has_start && has_end) && !shares_start && !shares_end) continue;
      corrected_.insert(day);
      if (has_start) first_corrected_ = std::min(day, first_corrected_.value_or(day));
    }
  }
}

bool LackingRows::MayBeChanged(Day day) const {
  // A correction can also change the date.
  return corrected_.contains(day) ||
         (!corrected_.empty() && imported_.has_value() && day > imported_->first && day < imported_->second);
}

}  // namespace paxledger::files
