#pragma once

#include <cstddef>
#include <cstdint>

/// Limits of transfers and accounts. Those that clients meet are also in api/openapi.yaml.
namespace paxledger::limits {

inline constexpr size_t kTransfersPerTransactionMax = 1000;
inline constexpr size_t kTransactionBytesMax = 256 << 10;
/// From level 13, for a request on a whole order. Its refund has a transfer for each leg of each capture.
inline constexpr size_t kDerivedTransfersMax = 4000;
inline constexpr size_t kDerivedBytesMax = 832 << 10;
inline constexpr size_t kConditionsPerTransferMax = 16;
inline constexpr size_t kShareBasesMax = 10'000;   // names in all `of` lists of one order
inline constexpr size_t kShareDeductionsMax = 16;  // names in the `less` of one share
inline constexpr int64_t kHoldTimeoutMaxUs = int64_t{10} * 366 * 86'400 * 1'000'000;
inline constexpr size_t kLedgerBytesMax =
    64 + 5;  // of the name that the books have of a ledger: see TogetherName
inline constexpr size_t kTransferIdBytesMax = 136;     // "{transaction}~{n}"
inline constexpr size_t kTransactionIdBytesMax = 144;  // with those that the cluster makes of a transfer's
inline constexpr size_t kSearchedMembersMax = 8;       // of metadata, in one ledger
inline constexpr int32_t kPlanDaysMax = 366;           // from `execute_on` to `retry_until`
inline constexpr uint32_t kPlanTriesMax = 1 << 24;     // one an hour
inline constexpr size_t kSealedBytesMax = 4 << 10;     // encrypted personal data in the journal
inline constexpr size_t kAuthorBytesMax = 384;         // of a caller, and of a person
/// With the longest names and author, their record still fits the metadata of an account.
inline constexpr size_t kAnnotationsBytesMax = 3000;
inline constexpr uint64_t kReserveDaysMax = 3660;
inline constexpr uint64_t kReserveDenominatorMax = 1'000'000'000'000'000'000;
inline constexpr size_t kFailedSettlementsMax = 20;  // that the next settlement names
inline constexpr size_t kChartClassesMax = 1000;
inline constexpr size_t kChartBytesMax = 256 << 10;  // in the journal
inline constexpr size_t kClassNameCharactersMax = 100;
inline constexpr uint32_t kClearingHoursMax = 87'840;  // ten years

}  // namespace paxledger::limits
