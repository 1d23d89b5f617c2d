// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import java.math.BigInteger;

/**
 * A share of what a settlement can pay after its reserve, which is deducted from the payout. If it is not 0, the settlement is a
 * transaction of two legs that are held as one: the payout <code>{id}~0</code>, and the leg <code>fee</code>. A void or a refund
 * returns both, unless the refund keeps <code>fee</code>.
 */
public final class PayoutFeeParams extends RequestObject {
  /** Receives the fee. It is in the ledger of the settled account. Required. */
  public PayoutFeeParams creditAccount(String value) {
    set("credit_account", value);
    return this;
  }

  /** A fraction from 0 to 1, such as <code>1/100</code>. */
  public PayoutFeeParams rate(String value) {
    set("rate", value);
    return this;
  }

  /** An <code>Amount</code>, or 0. */
  public PayoutFeeParams fixed(BigInteger value) {
    set("fixed", value);
    return this;
  }

  /** An <code>Amount</code>, or 0. */
  public PayoutFeeParams fixed(long value) {
    set("fixed", BigInteger.valueOf(value));
    return this;
  }

  /** An <code>Amount</code>, or 0. */
  public PayoutFeeParams min(BigInteger value) {
    set("min", value);
    return this;
  }

  /** An <code>Amount</code>, or 0. */
  public PayoutFeeParams min(long value) {
    set("min", BigInteger.valueOf(value));
    return this;
  }

  /** An <code>Amount</code>, or 0. */
  public PayoutFeeParams max(BigInteger value) {
    set("max", value);
    return this;
  }

  /** An <code>Amount</code>, or 0. */
  public PayoutFeeParams max(long value) {
    set("max", BigInteger.valueOf(value));
    return this;
  }

  /** How the result of <code>rate</code> is rounded. Defaults to <code>half_up</code>. One of: half_up, half_even, down, up. */
  public PayoutFeeParams round(String value) {
    set("round", value);
    return this;
  }
}
