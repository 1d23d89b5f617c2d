package io.paxledger;

import io.paxledger.model.Problem;

/** The server responded with an error, and this call changed nothing. */
public abstract class ApiException extends PaxLedgerException {
  private static final long serialVersionUID = 1;

  private final int status;
  private final transient Problem problem;
  private final String requestId;
  private final boolean recorded;

  ApiException(Reply reply, Problem problem, String id) {
    super(problem == null ? "HTTP " + reply.status() : describe(reply.status(), problem, id), id, null);
    this.status = reply.status();
    this.problem = problem;
    this.requestId = reply.header("Request-Id");
    // Older servers do not send "recorded", but they mark a stored decline as a replay when it is sent again.
    this.recorded = problem != null && status < 500
        && ("idempotency_conflict".equals(problem.code()) || "account_exists_with_other_fields".equals(problem.code())
            || Boolean.TRUE.equals(problem.recorded()) || "true".equals(reply.header("Idempotent-Replayed")));
  }

  private static String describe(int status, Problem problem, String id) {
    // Without its id, a repeated call would ask for a second approval.
    String hint = "approval_needed".equals(problem.code()) && id != null ? " (repeat it with the id " + id + ")" : "";
    return status + " " + problem.code() + ": " + problem.detail() + hint;
  }

  static ApiException of(Reply reply, String id) {
    Problem problem = Json.readOrNull(reply.content(), Json.type(Problem.class));
    if (problem == null || problem.code() == null) {
      return new RejectedException(reply, null, id);
    }
    return reply.status() == 422 ? new DeclinedException(reply, problem, id) : new RejectedException(reply, problem, id);
  }

  public int status() {
    return status;
  }

  /** Returns the problem document, or null if something else responded, such as a proxy. */
  public Problem problem() {
    return problem;
  }

  /** Returns the error code, such as insufficient_funds, or null without a problem document. */
  public String code() {
    return problem == null ? null : problem.code();
  }

  public String requestId() {
    return requestId;
  }

  /** Returns whether the ledger stores this outcome under the id. Only then does it also settle an earlier call with that id. */
  public boolean isRecorded() {
    return recorded;
  }
}
