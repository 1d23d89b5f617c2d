#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <vector>

#include "base/bulk/byte_buffer.h"
#include "base/bytes.h"

namespace paxledger {

struct Digest;

/// Computes the SHA-256 of many short messages. A processor without SHA instructions hashes eight at a time in its vector registers.
/// Source:  ADR 0044
class Sha256Batch {
 public:
  /// Callers finish a batch at this size, so that it stays in the processor's cache.
  static constexpr size_t kFull = 32;
  enum class Method : uint8_t { kOneByOne, kAvx2, kAvx512 };
  static bool Supports(Method method);
  static Method Fastest();

  /// `write` gets a ByteWriter and writes one message.
  template <class Write>
  void Add(Write write) {
    const size_t begin = blocks_.size();
    ByteWriter out(&blocks_);
    write(out);
    Pad(begin);
  }
  size_t size() const { return ends_.size(); }
  /// Writes one digest for each message to the start of `digests`, and empties the batch.
  void Finish(std::span<Digest> digests, Method method = Fastest());

 private:
  void Pad(size_t begin);

  ByteBuffer blocks_;         // the padded messages
  std::vector<size_t> ends_;  // of each
};

}  // namespace paxledger
