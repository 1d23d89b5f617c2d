package io.paxledger;

/** An audit or a reconciliation has failed, or has not ended in time. */
public final class JobException extends RuntimeException {
  private static final long serialVersionUID = 1;

  private final String status;

  JobException(String id, String status, String reason) {
    super("the job " + id + " has the status " + status + ": " + reason);
    this.status = status;
  }

  /** Returns failed, or the status of a job that goes on. */
  public String status() {
    return status;
  }
}
