package io.paxledger;

import java.time.Duration;
import java.util.Objects;
import java.util.function.Function;

/** Waits for an audit or a reconciliation. */
final class Jobs {
  private static final long PAUSE_MS_MIN = 50;
  private static final long PAUSE_MS_MAX = 2000;

  private Jobs() {
  }

  static <T> T await(String id, Duration timeout, Function<String, T> read, Function<T, String> statusOf, Function<T, String> failureOf) {
    long deadlineMs = Transport.nowMs() + timeout.toMillis();
    for (long pauseMs = PAUSE_MS_MIN;; pauseMs = Math.min(2 * pauseMs, PAUSE_MS_MAX)) {
      T job = read.apply(id);
      String status = statusOf.apply(job);
      if ("done".equals(status)) {
        return job;
      }
      long leftMs = deadlineMs - Transport.nowMs();
      if ("failed".equals(status) || leftMs <= 0 || !Call.sleep(Math.min(pauseMs, leftMs))) {
        throw new JobException(id, status, Objects.requireNonNullElse(failureOf.apply(job), "it did not end in time"));
      }
    }
  }
}
