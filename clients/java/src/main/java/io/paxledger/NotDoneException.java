package io.paxledger;

/** This call changed nothing, because no endpoint processed it. That says nothing about an earlier call with the same id. */
public final class NotDoneException extends PaxLedgerException {
  private static final long serialVersionUID = 1;

  NotDoneException(String id, String reason, Throwable cause) {
    super("nothing was done: " + reason, id, cause);
  }
}
