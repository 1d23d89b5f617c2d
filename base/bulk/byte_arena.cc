#include "base/bulk/byte_arena.h"

#include <algorithm>

namespace paxledger {

void ByteArena::NextPiece(size_t bytes) {
  constexpr size_t kPieceBytesMin = size_t{4} << 10;
  constexpr size_t kPieceBytesMax = size_t{256} << 10;
  while (used_pieces_ < pieces_.size() && pieces_[used_pieces_].size < bytes) ++used_pieces_;
  if (used_pieces_ == pieces_.size()) {
    const size_t size = std::max(bytes, std::clamp(size_, kPieceBytesMin, kPieceBytesMax));
    pieces_.push_back({std::make_unique_for_overwrite<char[]>(size), size});  // NOLINT(*-avoid-c-arrays)
  }
  const Piece& piece = pieces_[used_pieces_++];
  at_ = piece.bytes.get();
  left_ = piece.size;
}

void ByteArena::Clear() {
  constexpr size_t kPiecesKept = 38;  // 8 MiB
  pieces_.resize(std::min(pieces_.size(), kPiecesKept));
  at_ = nullptr;
  used_pieces_ = left_ = size_ = 0;
}

}  // namespace paxledger
