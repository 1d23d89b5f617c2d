#include "base/bulk/sha256_batch.h"

#include <gtest/gtest.h>
#include <openssl/sha.h>

#include <string>
#include <vector>

#include "base/digest.h"
#include "base/random.h"

namespace paxledger {
namespace {

std::string RandomBytes(Random& random, size_t size) {
  std::string bytes(size, 0);
  for (char& byte : bytes) byte = static_cast<char>(random.Next());
  return bytes;
}

class Sha256BatchTest : public testing::TestWithParam<Sha256Batch::Method> {};

TEST_P(Sha256BatchTest, AgreesWithOpenSslForEveryLengthAndMix) {
  if (!Sha256Batch::Supports(GetParam())) GTEST_SKIP() << "this processor lacks the instructions";
  Random random(1);
  Sha256Batch batch;
  for (size_t length = 0; length < 300; ++length) {
    std::vector<Digest> expected(1 + random.Below(40));
    for (Digest& digest : expected) {
      const std::string message =
          RandomBytes(random, random.Chance(1, 2) ? length : random.Below(1 << random.Below(13)));
      SHA256(reinterpret_cast<const unsigned char*>(message.data()), message.size(), digest.bytes.data());
      batch.Add([&](ByteWriter& out) { out.Raw(message); });
    }
    std::vector<Digest> digests(batch.size());
    batch.Finish(digests, GetParam());
    ASSERT_EQ(digests, expected) << length;
  }
}

INSTANTIATE_TEST_SUITE_P(Methods, Sha256BatchTest,
                         testing::Values(Sha256Batch::Method::kOneByOne, Sha256Batch::Method::kAvx2,
                                         Sha256Batch::Method::kAvx512));

TEST(MultisetDigestBatches, GiveTheSameValueAtEveryMoment) {
  Random random(2);
  MultisetDigest direct("key");
  MultisetDigest batched("key");
  for (int step = 0; step < 2000; ++step) {
    const std::string element = RandomBytes(random, random.Below(150));
    const auto write = [&](ByteWriter& out) { out.Raw(element); };
    if (random.Chance(1, 2)) {
      direct.Add(direct.Element(element));
      batched.AddWritten(write);
    } else {
      direct.Remove(direct.Element(element));
      batched.RemoveWritten(write);
    }
    ASSERT_EQ(MultisetDigest(batched).value(), direct.value()) << step;
  }
}

TEST(ByteBufferTest, GetsTheSameBytesAsAString) {
  Random random(3);
  std::string text;
  ByteBuffer buffer;
  for (size_t step = 0; step < 500; ++step) {
    const uint64_t number = random.Next() >> step % 64;
    const std::string bytes = RandomBytes(random, step % 70);
    for (ByteWriter out : {ByteWriter(&text), ByteWriter(&buffer)}) {
      out.Varint(number);
      out.Bytes(bytes);
      out.Trimmed(Uint128{number} << step % 128);
      out.U8(static_cast<uint8_t>(number));
      out.U64(number);
    }
  }
  EXPECT_EQ(buffer.view(), text);
}

}  // namespace
}  // namespace paxledger
