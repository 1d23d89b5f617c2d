package io.paxledger;

/** The base of the ways in which a call can fail. docs/guides/clients.md says what to do after each. */
public abstract class PaxLedgerException extends RuntimeException {
  private static final long serialVersionUID = 1;

  private final String id;

  PaxLedgerException(String message, String id, Throwable cause) {
    super(message, cause);
    this.id = id;
  }

  /** Returns the id under which the request was sent, or null if it has none. */
  public String id() {
    return id;
  }
}
