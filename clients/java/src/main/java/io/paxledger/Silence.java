package io.paxledger;

/** No whole response came. */
final class Silence extends Exception {
  private static final long serialVersionUID = 1;

  /** The request may have reached the server. */
  final boolean sent;
  /** A part of the body was written to the sink, so the request cannot be repeated. */
  final boolean hasWritten;

  Silence(String reason, Throwable cause, boolean sent, boolean hasWritten) {
    super(reason, cause);
    this.sent = sent;
    this.hasWritten = hasWritten;
  }
}
