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

  /** If true, the source also pays from the account's <code>overdraft</code>. */
  public Source overdraft(boolean value) {
    set("overdraft", value);
    return this;
  }

  /**
   * If true, the source pays whatever is still owed, and only the account's own limit applies. Cannot be combined with
   * <code>overdraft</code>.
   */
  public Source unlimited(boolean value) {
    set("unlimited", value);
    return this;
  }
}
