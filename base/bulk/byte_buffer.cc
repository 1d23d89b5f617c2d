#include "base/bulk/byte_buffer.h"

#include "base/bulk/byte_cursor.h"

namespace paxledger {

void ByteBuffer::Append(std::string_view bytes) {
  ByteCursor(Room(bytes.size())).Raw(bytes);
  size_ += bytes.size();
}

[[gnu::noinline]] void ByteBuffer::Grow(size_t bytes) {
  constexpr size_t kSpareBytes = 128;
  storage_.resize(2 * size_ + bytes + kSpareBytes);
}

}  // namespace paxledger
