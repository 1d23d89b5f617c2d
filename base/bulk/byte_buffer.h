#pragma once

#include <cstddef>
#include <string_view>
#include <vector>

namespace paxledger {

/// Scratch space for encoding. Unlike a string, it lets a writer store whole words past its end, which makes short appends much cheaper.
class ByteBuffer {
 public:
  /// The end of the content, with at least `bytes` writable bytes after it. `Advance` keeps some of them.
  char* Room(size_t bytes) {
    if (size_ + bytes >= storage_.size()) [[unlikely]]
      Grow(bytes);
    return storage_.data() + size_;
  }
  void Advance(size_t bytes) { size_ += bytes; }
  void Append(std::string_view bytes);
  void Clear() { size_ = 0; }

  size_t size() const { return size_; }
  /// Valid until the next change.
  std::string_view view() const { return {storage_.data(), size_}; }

 private:
  void Grow(size_t bytes);

  std::vector<char> storage_;
  size_t size_ = 0;
};

}  // namespace paxledger
