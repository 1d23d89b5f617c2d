package io.paxledger;

/** How a route is called and retried. {@code priority} is its class under overload, or -1 if it is never shed. */
record Route(String method, String path, boolean writes, Identity identity, Shape shape, boolean accepts202, int priority) {
  /** What makes it safe to send a request again: a field of its body, the Idempotency-Key header, the request itself, or nothing. */
  enum Identity { ID, REQUEST, HEADER, ITSELF, NONE }

  /** What a successful response must be, so that a proxy's page is not taken for one. */
  enum Shape { RESOURCE, LIST, OBJECT, ANY }
}
