#pragma once

#include <cstddef>
#include <memory>
#include <string_view>
#include <vector>

#include "base/bulk/byte_cursor.h"

namespace paxledger {

/// Keeps many short byte strings in a few large pieces. They never move, and are all freed at once.
class ByteArena {
 public:
  /// At least `bytes` writable bytes. `Commit` keeps the first of them.
  char* Room(size_t bytes) {
    if (bytes > left_) [[unlikely]]
      NextPiece(bytes);
    return at_;
  }
  std::string_view Commit(size_t bytes) {
    const std::string_view kept(at_, bytes);
    at_ += bytes;
    left_ -= bytes;
    size_ += bytes;
    return kept;
  }
  std::string_view Keep(std::string_view bytes) {
    ByteCursor(Room(bytes.size())).Raw(bytes);
    return Commit(bytes.size());
  }
  /// Of all that was kept.
  size_t size() const { return size_; }
  /// Forgets the strings, and keeps some of the memory for the next ones.
  void Clear();

 private:
  struct Piece {
    std::unique_ptr<char[]> bytes;  // NOLINT(*-avoid-c-arrays) a vector would fill it with zeros
    size_t size = 0;
  };
  void NextPiece(size_t bytes);

  std::vector<Piece> pieces_;
  size_t used_pieces_ = 0;
  char* at_ = nullptr;
  size_t left_ = 0;
  size_t size_ = 0;
};

}  // namespace paxledger
