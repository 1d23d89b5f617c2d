// The fast encoders and scanners against the plain definitions of what they do.
#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "base/bulk/byte_arena.h"
#include "base/bytes.h"
#include "base/json/json_string.h"
#include "base/random.h"

namespace paxledger {
namespace {

std::string PlainVarint(uint64_t value) {
  std::string bytes;
  for (; value >= 0x80; value >>= 7) bytes.push_back(static_cast<char>(value | 0x80));
  return bytes + static_cast<char>(value);
}

TEST(ByteCursor, WritesAndReadsVarintsOfEveryLength) {
  Random random(1);
  for (unsigned shift = 0; shift < 64; ++shift) {
    for (const uint64_t value :
         {UINT64_MAX >> shift, uint64_t{1} << shift, random.Below(UINT64_MAX) >> shift}) {
      ByteBuffer buffer;
      ByteWriter(&buffer).Varint(value);
      const std::string expected = PlainVarint(value);
      EXPECT_EQ(buffer.view(), expected);
      for (const std::string& rest : {std::string(), std::string(9, '\xff')}) {
        const std::string bytes = expected + rest;
        ByteReader in(bytes);
        EXPECT_EQ(in.Varint(), value);
        EXPECT_TRUE(in.ok() && in.remaining() == rest.size());
        // One more byte of zero would be a second encoding.
        std::string longer = expected;
        longer.append(1, '\0').append(rest);
        longer[expected.size() - 1] = static_cast<char>(expected.back() | 0x80);
        ByteReader rejected(longer);
        rejected.Varint();
        EXPECT_FALSE(rejected.ok()) << value;
      }
    }
  }
}

TEST(ByteArena, KeepsStringsOfEveryLengthInPlace) {
  ByteArena arena;
  for (int round = 0; round < 2; ++round, arena.Clear()) {
    std::vector<std::string> texts{std::string(300'000, 'x')};
    for (size_t size = 0; size < 400; ++size) {
      std::string& text = texts.emplace_back();
      while (text.size() < size) text.push_back(static_cast<char>(size + 7 * text.size()));
    }
    std::vector<std::string_view> kept;
    kept.reserve(texts.size());
    for (const std::string& text : texts) kept.push_back(arena.Keep(text));
    EXPECT_EQ(std::vector<std::string>(kept.begin(), kept.end()), texts);
  }
}

TEST(SkipPlainJson, StopsAtTheFirstByteThatNeedsCare) {
  for (int byte = 0; byte < 256; ++byte) {
    const bool is_plain = byte >= ' ' && byte < 0x80 && byte != '"' && byte != '\\';
    for (size_t at = 0; at < 19; ++at) {
      std::string text = "!#[]~ 0123456789abc";
      text[at] = static_cast<char>(byte);
      ASSERT_EQ(SkipPlainJson(text, 0), is_plain ? text.size() : at) << byte;
    }
  }
}

}  // namespace
}  // namespace paxledger
