package io.paxledger;

/** Shared by all calls of a client. When it is empty, retries wait, so that a cluster in trouble is not hit harder. */
final class RetryBudget {
  private static final double BURST = 500;
  private static final double PER_MS = 0.05;
  private static final double PER_RESPONSE = 0.1;

  private double left = BURST;
  private long filledAtMs = Transport.nowMs();

  /** Returns how long the retry has to wait. If that is not within the given time, it takes nothing and returns -1. */
  synchronized long take(long withinMs) {
    long now = Transport.nowMs();
    left = Math.min(BURST, left + (now - filledAtMs) * PER_MS);
    filledAtMs = now;
    long waitMs = (long) Math.max(0, (1 - left) / PER_MS);
    if (waitMs >= withinMs) {
      return -1;
    }
    left--;
    return waitMs;
  }

  synchronized void onResponse() {
    left = Math.min(BURST, left + PER_RESPONSE);
  }
}
