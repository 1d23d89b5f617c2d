// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import java.math.BigInteger;
import java.util.Map;

/** Selects transfers. A field must equal the given value. */
public final class TransferConditionParams extends RequestObject {
  /** An <code>Amount</code>, or 0. */
  public TransferConditionParams min(BigInteger value) {
    set("min", value);
    return this;
  }

  /** An <code>Amount</code>, or 0. */
  public TransferConditionParams min(long value) {
    set("min", BigInteger.valueOf(value));
    return this;
  }

  /** An <code>Amount</code>, or 0. */
  public TransferConditionParams max(BigInteger value) {
    set("max", value);
    return this;
  }

  /** An <code>Amount</code>, or 0. */
  public TransferConditionParams max(long value) {
    set("max", BigInteger.valueOf(value));
    return this;
  }

  /** The side of the account in this ledger. One of: debit, credit. */
  public TransferConditionParams side(String value) {
    set("side", value);
    return this;
  }

  public TransferConditionParams code(String value) {
    set("code", value);
    return this;
  }

  public TransferConditionParams metadata(Map<String, String> value) {
    set("metadata", value);
    return this;
  }
}
