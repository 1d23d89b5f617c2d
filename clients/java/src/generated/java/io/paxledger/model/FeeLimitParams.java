// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import java.math.BigInteger;

/** The most that the bank may keep of one match. Without <code>rate</code> and <code>fixed</code>, the whole line is the fee. */
public final class FeeLimitParams extends RequestObject {
  /** Required. */
  public FeeLimitParams account(String value) {
    set("account", value);
    return this;
  }

  /** A fraction of the transfers' sum, such as <code>3/100</code>. */
  public FeeLimitParams rate(String value) {
    set("rate", value);
    return this;
  }

  /** An <code>Amount</code>, or 0. */
  public FeeLimitParams fixed(BigInteger value) {
    set("fixed", value);
    return this;
  }

  /** An <code>Amount</code>, or 0. */
  public FeeLimitParams fixed(long value) {
    set("fixed", BigInteger.valueOf(value));
    return this;
  }
}
