// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import java.math.BigInteger;

/** Part of a request. */
public final class Source extends RequestObject {
  /** Required. */
  public Source account(String value) {
    set("account", value);
    return this;
  }

  /** The most that this entry of <code>sources</code> pays, also over later adjustments and captures. */
  public Source max(BigInteger value) {
    set("max", value);
    return this;
  }

  /** The most that this entry of <code>sources</code> pays, also over later adjustments and captures. */
  public Source max(long value) {
    set("max", BigInteger.valueOf(value));
    return this;
  }
}
