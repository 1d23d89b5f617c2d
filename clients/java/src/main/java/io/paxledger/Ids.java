package io.paxledger;

import java.security.SecureRandom;
import java.util.HexFormat;

/** Generates ids for transfers and accounts. */
public final class Ids {
  private static final SecureRandom RANDOM = new SecureRandom();

  private Ids() {
  }

  /** Returns an id that nobody else generates: the time, and 96 random bits. */
  public static String newId() {
    byte[] random = new byte[12];
    RANDOM.nextBytes(random);
    return Long.toHexString(System.currentTimeMillis()) + "-" + HexFormat.of().formatHex(random);
  }
}
