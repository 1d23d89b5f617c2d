// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import java.math.BigInteger;

/** Selects lines. A field must contain the given words, ignoring case and accents. */
public final class LineConditionParams extends RequestObject {
  /** An <code>Amount</code>, or 0. */
  public LineConditionParams min(BigInteger value) {
    set("min", value);
    return this;
  }

  /** An <code>Amount</code>, or 0. */
  public LineConditionParams min(long value) {
    set("min", BigInteger.valueOf(value));
    return this;
  }

  /** An <code>Amount</code>, or 0. */
  public LineConditionParams max(BigInteger value) {
    set("max", value);
    return this;
  }

  /** An <code>Amount</code>, or 0. */
  public LineConditionParams max(long value) {
    set("max", BigInteger.valueOf(value));
    return this;
  }

  /** The side of the account in this ledger. One of: debit, credit. */
  public LineConditionParams side(String value) {
    set("side", value);
    return this;
  }

  /** Includes the counterparty. */
  public LineConditionParams text(String value) {
    set("text", value);
    return this;
  }

  /** The bank's code of the line, such as <code>NCHG</code>. */
  public LineConditionParams code(String value) {
    set("code", value);
    return this;
  }

  public LineConditionParams reference(String value) {
    set("reference", value);
    return this;
  }
}
