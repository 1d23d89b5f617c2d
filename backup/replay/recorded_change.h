#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "ledger/account.h"

namespace paxledger::backup {

/// Something that a journal has recorded and that moved no money.
struct RecordedChange {
  enum class Kind : uint8_t {
    kLedger,
    kSettings,
    kChart,
    kOpening,
    kAccount,
    kPeriod,
    kAnnotations,
    kDeclinedId,
    kCancelledId,
    // The controls that only forbid, so that a resend may repeat them.
    kKeyRevoked,
    kTokenBlock,
    kApprovalDeclined,
    kWebhookEnded,
    kErasure,
    kApprovalRules,
    kSuspension,
    kByHand,  // any other control: it is only listed
  };
  Kind kind;
  std::string ledger{};  // as clients call it; empty: it is about the cluster, or about several ledgers
  int64_t at_us = 0;
  std::string subject{};  // the id or name of what changed, or the last day of the period
  uint64_t version = 0;   // that it has after the change
  std::string before{};   // its fields as JSON; empty: it had none
  std::string after{};    // the same, or the body of the request; empty for kOpening
  AccountSpec spec{};     // of kOpening
  bool has_personal_data = false;
  bool is_forced = false;   // of kAccount: the account may have been beyond its new limit
  std::string_view name{};  // of kByHand: what happened, such as "create_key"
  std::string effect{};     // of a control: what a restore to an earlier time leaves, and what to do

  bool is_control() const { return kind >= Kind::kCancelledId; }
  std::string_view kind_name() const;
  /// The same for all changes of one account, chart, or other thing of the ledger.
  std::string series() const;
  /// Stands in the column of transaction ids. No transaction has such an id.
  std::string id() const;
};

}  // namespace paxledger::backup
