package io.paxledger;

/** The request may have been booked. Send it again under {@link #id}, with {@link RequestOptions#unsure}. Never use a new id. */
public final class OutcomeUnknownException extends PaxLedgerException {
  private static final long serialVersionUID = 1;

  OutcomeUnknownException(String id, String reason, Throwable cause) {
    super("the outcome" + (id == null ? "" : " of " + id) + " is unknown: " + reason, id, cause);
  }
}
