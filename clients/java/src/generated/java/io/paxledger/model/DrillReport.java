// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

/** Part of a request. */
public final class DrillReport extends RequestObject {
  /** Required. */
  public DrillReport passed(boolean value) {
    set("passed", value);
    return this;
  }

  /** Free text of up to 255 bytes. */
  public DrillReport summary(String value) {
    set("summary", value);
    return this;
  }

  /** An idempotency key. Repeating the request has no further effect. */
  public DrillReport request(String value) {
    set("request", value);
    return this;
  }

  /** Returns 412 unless the cluster's <code>version</code> has this value. */
  public DrillReport ifVersion(long value) {
    set("if_version", value);
    return this;
  }
}
