#pragma once

#include <cstdint>
#include <cstdio>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "files/cells/bounds.h"

namespace paxledger::files {

/// Bytes that are written once and read often. Those of a file, and all that is made of them, go to temporary files without a name (TMPDIR).
/// A failure sticks, to all spools of one origin: ask `status` before acting on what was read.
class Spool {
 public:
  /// It and its like stay in memory, each up to kBytesInMemoryMax.
  explicit Spool(std::string bytes = "") : tail_(std::move(bytes)) {}
  /// A copy, so that nobody changes it meanwhile, and a pipe can be read twice. "-" is standard input.
  /// Errors: kFailedPrecondition
  [[nodiscard]] static absl::StatusOr<Spool> OfFile(const std::string& path);
  /// Empty, and of the same origin.
  Spool Another() const;

  void Append(std::string_view bytes);
  /// For SpoolReader::NextItem.
  void AppendItem(std::string_view item);
  /// Fewer at the end.
  std::string Read(uint64_t offset, size_t bytes) const;
  std::string ItemAt(uint64_t offset) const;
  uint64_t size() const { return written_ + tail_.size(); }
  const absl::Status& status() const { return *status_; }

 private:
  void Flush();
  void Fail() const;

  std::shared_ptr<absl::Status> status_ = std::make_shared<absl::Status>();
  bool spills_ = false;
  std::unique_ptr<FILE, int (*)(FILE*)> file_{nullptr, std::fclose};
  uint64_t written_ = 0;
  std::string tail_;
};

/// Goes through a spool, which it borrows. What it returns is good until the next call.
class SpoolReader {
 public:
  explicit SpoolReader(const Spool& spool, uint64_t offset = 0) : spool_(spool), offset_(offset) {}

  /// At least so many bytes, or all that are left.
  std::string_view Peek(size_t bytes = 1);
  /// Of those that were peeked at.
  std::string_view Take(size_t bytes);
  std::optional<std::string_view> NextItem();
  /// Without its end: LF, CRLF or CR. One that is longer than kRecordBytesMax is cut somewhere behind that.
  std::optional<std::string_view> NextLine();
  uint64_t offset() const { return offset_; }

 private:
  const Spool& spool_;
  uint64_t offset_;
  std::string buffer_;
  size_t at_ = 0;
};

}  // namespace paxledger::files
