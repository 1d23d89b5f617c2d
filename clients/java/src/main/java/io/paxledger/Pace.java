package io.paxledger;

/** How long quick calls usually take, and how many hedges are left. Safe for several threads. */
final class Pace {
  private static final long DELAY_MS_MIN = 50;
  private static final long DELAY_MS_MAX = 500;
  private static final int SAMPLES = 16;

  final RetryBudget allowance = new RetryBudget(10, 1, 0.01);
  private int count;
  private double meanMs;
  private double deviationMs;

  /** Returns after how long an attempt is late. */
  synchronized long delayMs() {
    long usualMs = (long) (meanMs + Math.max(meanMs, 4 * deviationMs));
    return count < SAMPLES ? DELAY_MS_MAX : Math.min(Math.max(usualMs, DELAY_MS_MIN), DELAY_MS_MAX);
  }

  synchronized void record(long tookMs) {
    long sampleMs = Math.min(tookMs, delayMs());
    count = Math.min(count + 1, SAMPLES);
    deviationMs += (Math.abs(sampleMs - meanMs) - deviationMs) / SAMPLES;
    meanMs += (sampleMs - meanMs) / count;
  }
}
