#include "replication/store/write_ahead_check.h"

#include <fcntl.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <map>
#include <string_view>
#include <system_error>
#include <utility>

#include "absl/status/statusor.h"
#include "absl/strings/numbers.h"
#include "absl/strings/str_cat.h"
#include "base/bytes.h"
#include "base/durable_file.h"
#include "base/log.h"

namespace paxledger {
namespace {

// RocksDB's log format: blocks of 32 KiB; records, which never cross a block, of a masked CRC-32C over type
// and payload, the payload's length, a type and the payload. Less than a header's room at the end of a block
// stays unused.
constexpr size_t kBlockBytes = 32768;
constexpr size_t kHeaderBytes = 7;
constexpr uint8_t kFirstType = 1;  // full, first, middle, last: we use neither recycled nor compressed logs
constexpr uint8_t kLastType = 4;

constexpr size_t kCrcSlice = 8;
/// Table n has the CRC of each byte followed by n zero bytes.
constexpr auto kCrcTables = [] {
  std::array<std::array<uint32_t, 256>, kCrcSlice> tables{};
  for (uint32_t byte = 0; byte < 256; ++byte) {
    uint32_t crc = byte;
    for (auto& table : tables) {
      for (int bit = 0; bit < 8; ++bit) crc = (crc >> 1) ^ ((crc & 1) != 0 ? 0x82f63b78u : 0);
      table[byte] = crc;
    }
  }
  return tables;
}();

uint32_t ExtendCrc(uint32_t state, char byte) {
  return (state >> 8) ^ kCrcTables[0][(state ^ static_cast<uint8_t>(byte)) & 0xff];
}

// A start checks the whole log, so this takes eight bytes in a step.
uint32_t ExtendCrc(uint32_t state, std::string_view bytes) {
  for (; bytes.size() >= kCrcSlice; bytes.remove_prefix(kCrcSlice)) {
    const uint64_t before = std::exchange(state, 0);
#pragma GCC unroll 8
    for (size_t i = 0; i < kCrcSlice; ++i)
      state ^= kCrcTables[kCrcSlice - 1 - i][((before >> (8 * i)) ^ static_cast<uint8_t>(bytes[i])) & 0xff];
  }
  for (const char byte : bytes) state = ExtendCrc(state, byte);
  return state;
}

struct Header {
  uint32_t crc;
  size_t length;
  uint8_t type;
  bool known_type() const { return type >= kFirstType && type <= kLastType; }
};

Header ReadHeader(std::string_view at) {
  ByteReader reader(at);
  uint32_t masked = reader.U32();
  size_t length = reader.U16();
  uint8_t type = reader.U8();
  uint32_t rotated = masked - 0xa282ead8u;
  return {(rotated >> 17) | (rotated << 15), length, type};
}

/// The lengths up to `longest` with which the record at the start of `at` has the checksum in its header: is
/// there one?
bool FitsSomeLength(std::string_view at, size_t shortest, size_t longest) {
  Header header = ReadHeader(at);
  if (!header.known_type()) return false;
  uint32_t state = ExtendCrc(~0u, static_cast<char>(header.type));
  state = ExtendCrc(state, at.substr(kHeaderBytes, shortest));
  for (size_t length = shortest;; ++length) {
    if (~state == header.crc) return true;
    if (length == longest) return false;
    state = ExtendCrc(state, at[kHeaderBytes + length]);
  }
}

/// The rest of the last block starts with a record that is longer than what is there. Torn, or whole with a
/// damaged length? It is damage if the record is good at another length, or a good record comes later.
bool IsDamageNotTear(std::string_view rest) {
  if (FitsSomeLength(rest, 0, rest.size() - kHeaderBytes)) return true;
  for (size_t at = 1; at + kHeaderBytes <= rest.size(); ++at) {
    std::string_view candidate = rest.substr(at);
    size_t length = ReadHeader(candidate).length;
    if (length > 0 && length <= candidate.size() - kHeaderBytes && FitsSomeLength(candidate, length, length))
      return true;
  }
  return false;
}

enum class LogEnd { kClean, kTorn, kDamaged };

struct LogVerdict {
  LogEnd end = LogEnd::kClean;
  size_t at = 0;
  size_t good = 0;  // up to here whole entries can be read
};

LogVerdict Judge(std::string_view log) {
  constexpr uint8_t kFullType = 1;
  size_t at = 0;
  size_t good = 0;
  while (at < log.size()) {
    size_t block_end = std::min(log.size(), (at / kBlockBytes + 1) * kBlockBytes);
    size_t room = block_end - at;
    if (room < kHeaderBytes) {
      if (block_end == log.size() && block_end % kBlockBytes != 0) return {LogEnd::kTorn, at, good};
      at = block_end;
      continue;
    }
    Header header = ReadHeader(log.substr(at));
    if (header.type == 0 && header.length == 0) {
      // Zeros to the end were never written; recovery skips those in the middle without a word.
      bool zeros = log.find_first_not_of('\0', at) == std::string_view::npos;
      return {zeros ? LogEnd::kTorn : LogEnd::kDamaged, at, good};
    }
    if (!header.known_type()) return {LogEnd::kDamaged, at, good};
    if (kHeaderBytes + header.length > room) {
      bool last_block = block_end == log.size();
      bool damaged = !last_block || IsDamageNotTear(log.substr(at));
      return {damaged ? LogEnd::kDamaged : LogEnd::kTorn, at, good};
    }
    if (!FitsSomeLength(log.substr(at), header.length, header.length)) return {LogEnd::kDamaged, at, good};
    at += kHeaderBytes + header.length;
    if (header.type == kFullType || header.type == kLastType) good = at;
  }
  return {LogEnd::kClean, at, good};
}

absl::StatusOr<std::string> ReadWhole(const std::filesystem::path& path) {
  std::ifstream in(path, std::ios::binary | std::ios::ate);
  std::string bytes(static_cast<size_t>(std::max<std::streamoff>(in.tellg(), 0)), '\0');
  in.seekg(0);
  in.read(bytes.data(), static_cast<std::streamsize>(bytes.size()));
  if (!in) return absl::InternalError(absl::StrCat("cannot read ", path.string()));
  return bytes;
}

/// By number: those of the folder.
absl::StatusOr<std::map<uint64_t, std::filesystem::path>> ListLogs(const std::string& database) {
  namespace fs = std::filesystem;
  std::map<uint64_t, fs::path> logs;
  std::error_code error;
  if (!fs::exists(database, error)) return logs;
  for (const fs::directory_entry& entry : fs::directory_iterator(database, error)) {
    uint64_t number = 0;
    if (entry.path().extension() == ".log" && absl::SimpleAtoi(entry.path().stem().string(), &number)) {
      logs.emplace(number, entry.path());
    }
  }
  if (error) return absl::InternalError(absl::StrCat("cannot list ", database, ": ", error.message()));
  return logs;
}

absl::Status Truncate(const std::string& path, size_t bytes) {
  const int fd = ::open(path.c_str(), O_WRONLY | O_CLOEXEC);
  const bool done = fd >= 0 && ::ftruncate(fd, static_cast<off_t>(bytes)) == 0 && ::fsync(fd) == 0;
  const std::string why = done ? "" : std::strerror(errno);
  if (fd >= 0) ::close(fd);
  return done ? absl::OkStatus() : absl::InternalError(absl::StrCat("cannot truncate ", path, ": ", why));
}

}  // namespace

absl::Status CutWriteAheadLogs(const std::string& database, const std::string& aside) {
  absl::StatusOr<std::map<uint64_t, std::filesystem::path>> logs = ListLogs(database);
  if (!logs.ok()) return logs.status();
  for (auto log = logs->begin(); log != logs->end(); ++log) {
    absl::StatusOr<std::string> bytes = ReadWhole(log->second);
    if (!bytes.ok()) return bytes.status();
    const LogVerdict verdict = Judge(*bytes);
    const bool later = std::any_of(std::next(log), logs->end(), [](const auto& other) {
      std::error_code error;
      return std::filesystem::file_size(other.second, error) > 0 && !error;
    });
    const bool cut = verdict.end == LogEnd::kDamaged || (verdict.end == LogEnd::kTorn && later);
    if (!cut || bytes->empty()) continue;
    Log(LogLevel::kWarn, "engine",
        "the end of the write-ahead log is unreadable, which can happen after a power cut: moving it aside; "
        "the other nodes determine whether those writes were committed")
        .With("file", log->second.string())
        .With("at", verdict.good)
        .With("aside", aside);
    if (absl::Status made = MakeFolder(aside, 0750); !made.ok()) return made;
    // The newest first, and this one last: whoever is interrupted finds the damage again, and not a log that seems to end well.
    for (auto gone = std::prev(logs->end()); gone != log; --gone) {
      absl::Status moved =
          MoveFile(gone->second.string(), absl::StrCat(aside, "/", gone->second.filename().string()));
      if (!moved.ok()) return moved;
    }
    const std::string rest =
        absl::StrCat(aside, "/", log->second.filename().string(), ".from-", verdict.good);
    absl::Status kept = ReplaceFile(rest, std::string_view(*bytes).substr(verdict.good), 0640);
    return kept.ok() ? Truncate(log->second.string(), verdict.good) : kept;
  }
  return absl::OkStatus();
}

}  // namespace paxledger
