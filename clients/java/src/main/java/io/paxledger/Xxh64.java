package io.paxledger;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/** XXH64 with the seed 0, by its specification. The libraries that have it bring native code. */
final class Xxh64 {
  private static final long P1 = 0x9e3779b185ebca87L;
  private static final long P2 = 0xc2b2ae3d27d4eb4fL;
  private static final long P3 = 0x165667b19e3779f9L;
  private static final long P4 = 0x85ebca77c2b2ae63L;
  private static final long P5 = 0x27d4eb2f165667c5L;

  private Xxh64() {
  }

  static long hash(byte[] bytes) {
    ByteBuffer in = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
    long hash = P5;
    if (in.remaining() >= 32) {
      long[] sums = {P1 + P2, P2, 0, -P1};
      while (in.remaining() >= 32) {
        for (int i = 0; i < sums.length; i++) {
          sums[i] = round(sums[i], in.getLong());
        }
      }
      hash = Long.rotateLeft(sums[0], 1) + Long.rotateLeft(sums[1], 7) + Long.rotateLeft(sums[2], 12) + Long.rotateLeft(sums[3], 18);
      for (long sum : sums) {
        hash = (hash ^ round(0, sum)) * P1 + P4;
      }
    }
    hash += bytes.length;
    while (in.remaining() >= 8) {
      hash = Long.rotateLeft(hash ^ round(0, in.getLong()), 27) * P1 + P4;
    }
    if (in.remaining() >= 4) {
      hash = Long.rotateLeft(hash ^ Integer.toUnsignedLong(in.getInt()) * P1, 23) * P2 + P3;
    }
    while (in.hasRemaining()) {
      hash = Long.rotateLeft(hash ^ Byte.toUnsignedLong(in.get()) * P5, 11) * P1;
    }
    hash = (hash ^ hash >>> 33) * P2;
    hash = (hash ^ hash >>> 29) * P3;
    return hash ^ hash >>> 32;
  }

  private static long round(long sum, long lane) {
    return Long.rotateLeft(sum + lane * P2, 31) * P1;
  }
}
