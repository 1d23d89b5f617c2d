#include "base/bulk/byte_buffer.h"

#include <cstring>

namespace paxledger {
namespace {

/// Copies `kWidth` to twice `kWidth` bytes with two moves that may overlap.
template <size_t kWidth>
void CopyBothEnds(char* to, std::string_view from) {
  std::memcpy(to, &from.front(), kWidth);
  std::memcpy(to + from.size() - kWidth, &from[from.size() - kWidth], kWidth);
}

}  // namespace

void ByteBuffer::Append(std::string_view bytes) {
  char* to = Room(bytes.size());
  size_ += bytes.size();
  if (bytes.size() > 32) {
    std::memcpy(to, bytes.data(), bytes.size());
  } else if (bytes.size() >= 16) {
    CopyBothEnds<16>(to, bytes);
  } else if (bytes.size() >= 8) {
    CopyBothEnds<8>(to, bytes);
  } else if (bytes.size() >= 4) {
    CopyBothEnds<4>(to, bytes);
  } else if (bytes.size() >= 2) {
    CopyBothEnds<2>(to, bytes);
  } else if (!bytes.empty()) {
    *to = bytes.front();
  }
}

[[gnu::noinline]] void ByteBuffer::Grow(size_t bytes) {
  constexpr size_t kSpareBytes = 128;
  storage_.resize(2 * size_ + bytes + kSpareBytes);
}

}  // namespace paxledger
