#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "base/amount.h"

/// The request body of a transfer (api/openapi.yaml). The command-line tools send it, and the server shows it in an import preview.
namespace paxledger {

struct SourceFields {
  std::string_view account;
  std::optional<Amount> max = {};
};

struct TransferFields {      // NOLINT(clang-analyzer-optin.performance.Padding): programs rely on this order
  std::string_view id = {};  // empty: none, as within a transaction
  std::string_view debit_account;
  std::string_view credit_account;
  Amount amount = 0;
  std::string_view asset = {};  // empty: the accounts' own
  bool pending = false;         // makes it a hold
  int64_t timeout_seconds = 0;  // of a hold; 0: never
  bool up_to = false;           // moves what the accounts can bear, at most the amount
  std::string_view code = {};
  std::string_view reference = {};
  int64_t effective_at_us = 0;           // 0: none
  std::string_view metadata = {};        // a JSON object
  std::string_view effective_date = {};  // this and the next three: as "2026-03-31"
  std::string_view concerns = {};
  std::string_view execute_on = {};  // makes it a plan
  std::string_view retry_until = {};
  int64_t notice_seconds = 0;  // of a hold; 0: none
  std::string_view subject = {};
  std::string_view personal = {};              // a JSON object
  bool force = false;                          // skips balance and spending limits
  std::optional<Amount> min_balance = {};      // with `up_to`: what stays available
  std::span<const SourceFields> sources = {};  // in a transaction, in place of `debit_account`
  bool advice = false;                         // like `force`, but passes freezes and is never spending
};
/// Appends a JSON object.
void AppendTransferJson(std::string* out, const TransferFields& transfer);

}  // namespace paxledger
