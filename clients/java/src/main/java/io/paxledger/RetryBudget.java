package io.paxledger;

/** Shared by all calls of a client. When it is empty, retries wait, so that a cluster in trouble is not hit harder. */
final class RetryBudget {
  private final double burst;
  private final double perMs;
  private final double perResponse;
  private double left;
  private long filledAtMs = Transport.nowMs();

  RetryBudget(double burst, double perSecond, double perResponse) {
    this.burst = burst;
    this.perMs = perSecond / 1000;
    this.perResponse = perResponse;
    left = burst;
  }

  /** Returns how long the retry has to wait. If that is not within the given time, it takes nothing and returns -1. */
  synchronized long take(long withinMs) {
    refill();
    long waitMs = (long) Math.max(0, (1 - left) / perMs);
    if (waitMs >= withinMs) {
      return -1;
    }
    left--;
    return waitMs;
  }

  /** Takes nothing if less than that share of the budget would be left. */
  synchronized boolean takeNow(double reserve) {
    refill();
    if (left - 1 < reserve * burst) {
      return false;
    }
    left--;
    return true;
  }

  synchronized void onResponse() {
    left = Math.min(burst, left + perResponse);
  }

  private void refill() {
    long now = Transport.nowMs();
    left = Math.min(burst, left + (now - filledAtMs) * perMs);
    filledAtMs = now;
  }
}
