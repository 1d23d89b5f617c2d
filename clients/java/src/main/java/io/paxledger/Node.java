package io.paxledger;

import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** One node's address, and what was heard of it. Safe for several threads. */
final class Node {
  /** The rank of a request that is not held back. */
  static final int NO_RANK = -1;
  private static final int BUCKETS = 128;
  private static final long REST_MS_MIN = 250;
  private static final int REST_DOUBLINGS_MAX = 5;
  private static final int STREAK = 3;
  private static final long AVOID_SLOW_MS = 3000;
  private static final long CHECK_EVERY_MS = 1000;
  private static final Pattern CUTOFF = Pattern.compile("([0-4])\\.(\\d{1,3});ttl=(\\d{1,2})(;door)?");

  final String origin;
  final boolean isSeed;
  volatile String dataCentre;
  /** It is draining or cordoned, or the cluster does not list it. */
  volatile boolean isSpare;
  volatile boolean hasBadCertificate;
  volatile long heardAtMs = Long.MIN_VALUE;
  /** In a row. With any, it is used only if no other is left, until it has responded to a probe. */
  private int failures;
  private long probeAtMs;
  private boolean isProbing;
  private int lastRank;
  private long shedsUntilMs = Long.MIN_VALUE;
  private boolean shedsAlone;
  private long checkAtMs = Long.MIN_VALUE;
  /** How often in a row a hedge responded before it. */
  private int outrun;
  /** How often in a row it responded late. Calls that overlap count once. */
  private int late;
  private long laggedAtMs = Long.MIN_VALUE;

  Node(String origin, boolean isSeed) {
    this.origin = origin;
    this.isSeed = isSeed;
  }

  /** Returns a request's place under overload (docs/operating/overload.md). */
  static int rankOf(int priority, String mark) {
    return priority < 0 || mark == null ? NO_RANK : priority * BUCKETS + (int) (Xxh64.hash(mark.getBytes(StandardCharsets.UTF_8)) & BUCKETS - 1);
  }

  synchronized void failed() {
    probeAtMs = Transport.nowMs() + (REST_MS_MIN << Math.min(failures++, REST_DOUBLINGS_MAX));
    isProbing = false;
  }

  synchronized void succeeded() {
    failures = 0;
    isProbing = false;
  }

  synchronized boolean hasFailed() {
    return failures > 0;
  }

  /** Returns whether the caller should probe it now. If so, it must call {@link #endProbe}. */
  synchronized boolean takeProbe() {
    boolean isDue = failures > 0 && !isProbing && Transport.nowMs() >= probeAtMs;
    isProbing |= isDue;
    return isDue;
  }

  synchronized void endProbe() {
    if (isProbing) {
      failed();
    }
  }

  /** Notes a response. Returns false if this node alone may be late, so that the time must not count as usual. */
  synchronized boolean noteTime(long beganMs, long delayMs) {
    if (Transport.nowMs() - beganMs < delayMs) {
      outrun = 0;
      late = 0;
      return true;
    }
    boolean isOnTrial = late > 0 && late < STREAK;
    if (beganMs >= laggedAtMs) {
      late++;
      laggedAtMs = Transport.nowMs();
    }
    return !isOnTrial;
  }

  synchronized void wasOutrun() {
    outrun++;
    laggedAtMs = Transport.nowMs();
  }

  synchronized boolean isSuspect() {
    return outrun >= STREAK;
  }

  synchronized boolean isSlow() {
    return Math.max(outrun, late) >= STREAK && Transport.nowMs() < laggedAtMs + AVOID_SLOW_MS;
  }

  /** Returns whether the caller should probe a node that is in use, because it has been silent for so long. */
  synchronized boolean takeCheck(long silenceMs) {
    if (failures > 0 || Transport.nowMs() < Math.max(checkAtMs, heardAtMs + silenceMs)) {
      return false;
    }
    checkAtMs = Transport.nowMs() + CHECK_EVERY_MS;
    return true;
  }

  synchronized void noteCutoff(String header) {
    Matcher found = CUTOFF.matcher(header == null ? "" : header);
    shedsUntilMs = Long.MIN_VALUE;
    if (found.matches() && Integer.parseInt(found.group(2)) < BUCKETS && Integer.parseInt(found.group(3)) <= 60) {
      lastRank = Integer.parseInt(found.group(1)) * BUCKETS + Integer.parseInt(found.group(2));
      shedsUntilMs = Transport.nowMs() + 1000L * Integer.parseInt(found.group(3));
      shedsAlone = found.group(4) != null;
    }
  }

  synchronized boolean isShedding() {
    return Transport.nowMs() < shedsUntilMs;
  }

  synchronized boolean sheds(int rank) {
    return rank > lastRank && isShedding();
  }

  /** Returns whether it sheds the request although other nodes may not. */
  synchronized boolean shedsAlone(int rank) {
    return shedsAlone && sheds(rank);
  }
}
