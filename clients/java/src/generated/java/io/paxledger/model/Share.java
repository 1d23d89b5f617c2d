// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import java.math.BigInteger;
import java.util.List;

/**
 * Computes the leg's amount from an earlier leg: <code>rate</code> times that leg's amount, less the legs in <code>less</code>,
 * rounded, plus <code>fixed</code>, within <code>min</code> and <code>max</code>. A share of a leg of 0 is 0. A held order
 * applies the rule again at each capture and adjustment, to everything that is captured so far.
 */
public final class Share extends RequestObject {
  /** The name of an earlier leg. In an order with <code>customer</code> it can list several, and then means their sum. Required. */
  public Share of(String value) {
    set("of", value);
    return this;
  }

  /** The name of an earlier leg. In an order with <code>customer</code> it can list several, and then means their sum. Required. */
  public Share of(List<String> value) {
    set("of", value);
    return this;
  }

  /** Earlier legs that are subtracted before <code>rate</code> applies. */
  public Share less(List<String> value) {
    set("less", value);
    return this;
  }

  /** A fraction from 0 to 1, such as <code>29/1000</code> for 2.9%. */
  public Share rate(String value) {
    set("rate", value);
    return this;
  }

  /** Charged once, however many captures there are. */
  public Share fixed(BigInteger value) {
    set("fixed", value);
    return this;
  }

  /** Charged once, however many captures there are. */
  public Share fixed(long value) {
    set("fixed", BigInteger.valueOf(value));
    return this;
  }

  /** An <code>Amount</code>, or 0. */
  public Share min(BigInteger value) {
    set("min", value);
    return this;
  }

  /** An <code>Amount</code>, or 0. */
  public Share min(long value) {
    set("min", BigInteger.valueOf(value));
    return this;
  }

  /** An <code>Amount</code>, or 0. */
  public Share max(BigInteger value) {
    set("max", value);
    return this;
  }

  /** An <code>Amount</code>, or 0. */
  public Share max(long value) {
    set("max", BigInteger.valueOf(value));
    return this;
  }

  /** How the result of <code>rate</code> is rounded. Defaults to <code>half_up</code>. One of: half_up, half_even, down, up. */
  public Share round(String value) {
    set("round", value);
    return this;
  }

  /** If true, the leg gets what the other deducted shares leave. It must come after them, and takes no field but <code>of</code>. */
  public Share rest(boolean value) {
    set("rest", value);
    return this;
  }

  /**
   * A figure that you computed, such as a coupon. It stays in proportion to <code>of</code>. It needs <code>customer</code>, and
   * takes no field but <code>of</code>.
   */
  public Share amount(BigInteger value) {
    set("amount", value);
    return this;
  }

  /**
   * A figure that you computed, such as a coupon. It stays in proportion to <code>of</code>. It needs <code>customer</code>, and
   * takes no field but <code>of</code>.
   */
  public Share amount(long value) {
    set("amount", BigInteger.valueOf(value));
    return this;
  }
}
