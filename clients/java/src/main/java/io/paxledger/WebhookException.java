package io.paxledger;

/** The message is not known to come from the cluster. Respond with 400, and do nothing else. */
public final class WebhookException extends Exception {
  private static final long serialVersionUID = 1;

  WebhookException(String message) {
    super(message);
  }
}
