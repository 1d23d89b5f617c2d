#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "audit/fold/findings.h"
#include "audit/fold/ids.h"
#include "audit/fold/rules.h"

namespace paxledger::audit {

/// Plans: each is carried out as it was made and within its days, or given up, once (corrections.md rules 6 and 7). What is said here of a
/// plan comes in the order of one journal, that of its debit account. All is kept with the ids.
class Plans {
 public:
  Plans(IdBook& ids, Findings& findings) : ids_(ids), findings_(findings) {}

  /// `plan` and `by`, a transaction, are ledger keys.
  void Made(std::string_view plan, const BodyTransfer& transfer, const Movement& requested,
            const ByRules& rules);
  /// Adds to `payment` when the plan is due by `days`, the calendar at the payment's vote.
  void Time(std::string_view plan, const BusinessDays& days, int64_t voted_at_us, ByRules* payment);
  struct Payment {
    Movement moved;
    uint64_t number = 1;  // of the try
    int64_t voted_at_us = 0;
    ByRules by_rules;
  };
  void CarriedOut(const Place& place, std::string_view by, std::string_view plan, const Payment& payment);
  void Voided(const Place& place, std::string_view by, std::string_view plan);

 private:
  /// What was made; nullopt: nothing was.
  std::optional<IdFate> End(const Place& place, std::string_view by, std::string_view plan, IdFate::Kind how);

  IdBook& ids_;
  Findings& findings_;
};

}  // namespace paxledger::audit
