// Finds rows that have an amount although they have moved no money.
#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "files/rows/checks/checks.h"
#include "files/rows/reader.h"

namespace paxledger::files {
namespace {

/// Neighbouring rows with one bank id, of which some have a net amount and the others have only a gross amount.
void FindItemRows(File* file) {
  std::string id;
  std::vector<uint64_t> items;
  bool has_payment = false;
  const auto end_run = [&] {
    if (std::exchange(has_payment, false) && !id.empty()) file->item_rows.insert(items.begin(), items.end());
    items.clear();
  };
  file->ForEachRecord([&](const Record& record, uint64_t position, size_t) {
    if (std::string own = file->TextOf(record, kBankId); own != id) {
      end_run();
      id = std::move(own);
    }
    if (!file->TextOf(record, kNet).empty()) {
      has_payment = true;
    } else if (file->TextOf(record, kFee).empty() && file->TextOf(record, kBalance).empty()) {
      items.push_back(position);
    }
    return true;
  });
  end_run();
}

/// The newest rows, if they lack the balance that all earlier rows have, and no stated balance confirms them.
void FindUnconfirmedRows(File* file) {
  bool lacks_any = false;
  file->ForEachRecord([&](const Record& record, uint64_t, size_t) {
    lacks_any = file->TextOf(record, kBalance).empty() &&
                !(file->TextOf(record, kAmount) + file->TextOf(record, kAmountOut)).empty();
    return !lacks_any;
  });
  if (!lacks_any) return;
  std::optional<std::pair<uint64_t, uint64_t>> leading;
  std::optional<std::pair<uint64_t, uint64_t>> trailing;
  uint64_t with_balance = 0;
  bool lacks_between = false;
  const Balances balances = Read(*file, [&](const Row& row) {
    if (row.standing != Standing::kPayment && row.code != "invalid_date") return true;
    if (row.balance.has_value()) {
      ++with_balance;
      lacks_between = lacks_between || trailing.has_value();
    } else {
      auto& run = with_balance == 0 ? leading : trailing;
      run = std::pair(run.has_value() ? run->first : row.position, row.position);
    }
    return !lacks_between;
  });
  const bool is_confirmed =
      balances.closing.has_value() && !balances.has_running_balance && balances.findings.empty();
  if (with_balance >= 2 && !lacks_between && !is_confirmed &&
      !(balances.newest_first ? trailing : leading).has_value())
    file->unconfirmed = balances.newest_first ? leading : trailing;
}

}  // namespace

absl::Status FindUnbookedRows(File* file) {
  if (!file->table.statements.empty() || file->rejects || file->purpose == Purpose::kAccounts)
    return absl::OkStatus();
  if (file->Has(kNet) && file->Has(kFee) && file->Has(kBankId)) FindItemRows(file);
  if (file->Has(kBalance)) FindUnconfirmedRows(file);
  return absl::OkStatus();
}

}  // namespace paxledger::files
