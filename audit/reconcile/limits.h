#pragma once

#include <cstddef>

/// Limits of a reconciliation.
namespace paxledger::limits {

inline constexpr size_t kReconciliationRowsMax = 200'000;  // of the statement, and of the books
inline constexpr size_t kReconciliationColumnsMax = 256;
inline constexpr size_t kReconciliationFieldBytesMax =
    4 << 10;  // of a field, or of what a template makes of several
inline constexpr size_t kReconciliationTextBytesMax = 16 << 20;  // of all references that templates make

}  // namespace paxledger::limits
