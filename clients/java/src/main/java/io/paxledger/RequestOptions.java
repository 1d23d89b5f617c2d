package io.paxledger;

import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Changes one call. */
public final class RequestOptions {
  final Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
  Duration timeout;
  boolean isUnsure;
  boolean isDryRun;
  String idempotencyKey;
  Consumer<ResponseInfo> onResponse = info -> { };

  /** Limits all attempts together. The default is the client's. */
  public RequestOptions timeout(Duration value) {
    timeout = value;
    return this;
  }

  /** Marks a write that you send again after an unknown outcome. The call then ends with a recorded outcome, or is unknown again. */
  public RequestOptions unsure() {
    isUnsure = true;
    return this;
  }

  /** Shows what a write would do, and changes nothing. The server rejects it for a batch, and outside a ledger. */
  public RequestOptions dryRun() {
    isDryRun = true;
    return this;
  }

  /** Orders the call after the one that returned this consistency token. */
  public RequestOptions after(String consistencyToken) {
    return header("Consistency-Token", consistencyToken);
  }

  /** For a route whose body has no id. By default, each call gets a new key. */
  public RequestOptions idempotencyKey(String value) {
    idempotencyKey = value;
    return this;
  }

  /** Adds a header such as If-Match, traceparent or Sandbox-Outcome to every attempt. */
  public RequestOptions header(String name, String value) {
    if (!name.matches("[!-9;-~]+") || !value.matches("[ -~]*")) {
      throw new IllegalArgumentException("the header " + name + " is not valid");
    }
    headers.put(name, value);
    return this;
  }

  /** Calls {@code listener} when the call succeeds. */
  public RequestOptions onResponse(Consumer<ResponseInfo> listener) {
    onResponse = listener;
    return this;
  }
}
