// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

/** Part of a request. */
public final class RollbackRequest extends RequestObject {
  public RollbackRequest why(String value) {
    set("why", value);
    return this;
  }

  /** An idempotency key. Repeating the request has no further effect. */
  public RollbackRequest request(String value) {
    set("request", value);
    return this;
  }

  /** Returns 412 unless the cluster's <code>version</code> has this value. */
  public RollbackRequest ifVersion(long value) {
    set("if_version", value);
    return this;
  }
}
