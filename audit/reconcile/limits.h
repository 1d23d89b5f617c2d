#pragma once

#include <cstddef>
#include <cstdint>

/// Limits of a reconciliation.
namespace paxledger::limits {

inline constexpr size_t kReconciliationRowsMax = 200'000;  // of the statement, and of the books
inline constexpr size_t kReconciliationColumnsMax = 256;
inline constexpr size_t kReconciliationFieldBytesMax =
    4 << 10;  // of a field, or of what a template makes of several
inline constexpr size_t kReconciliationTextBytesMax = 16 << 20;  // of all references that templates make
inline constexpr uint64_t kReconciliationDaysMax = 366;          // in an option or a rule
inline constexpr uint64_t kRetentionSecondsMax = 3'155'760'000;  // 100 years
// Of an account's settings:
inline constexpr size_t kReconciliationSettingsBytesMax = 32 << 10;
inline constexpr size_t kMatchingRulesMax = 100;
inline constexpr size_t kBankAccountsMax = 32;

}  // namespace paxledger::limits
