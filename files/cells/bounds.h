#pragma once

#include <cstddef>
#include <cstdint>

/// What a file of others may ask for. docs/guides/files.md names them too.
namespace paxledger::files {

inline constexpr uint64_t kFileBytesMax = uint64_t{4} << 30;  // as it is, and out of a ZIP
inline constexpr uint64_t kBytesInMemoryMax = 256 << 20;      // of each form that a server makes of one
inline constexpr uint64_t kRowsMax = 10'000'000;
inline constexpr size_t kColumnsMax = 256;
inline constexpr size_t kFieldBytesMax = 64 << 10;
inline constexpr size_t kRecordBytesMax = 1 << 20;
inline constexpr size_t kDepthMax = 64;
inline constexpr size_t kStatementsMax = 100'000;
inline constexpr size_t kBatchRowsMax = 200'000;  // within one entry of camt
inline constexpr size_t kZipNamesMax = 4096;
inline constexpr size_t kMappingBytesMax = 8 << 10;

}  // namespace paxledger::files
