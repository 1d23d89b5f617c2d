// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import java.math.BigInteger;
import java.util.Map;

/** Part of a request. */
public final class HoldAdjustment extends RequestObject {
  /** The id of the new transfer. If you supply no id, the server generates one. */
  public HoldAdjustment id(String value) {
    set("id", value);
    return this;
  }

  public HoldAdjustment code(String value) {
    set("code", value);
    return this;
  }

  public HoldAdjustment reference(String value) {
    set("reference", value);
    return this;
  }

  /** Your own JSON object of up to 4 KiB. It is stored as you sent it. */
  public HoldAdjustment metadata(Map<String, ?> value) {
    setJson("metadata", value);
    return this;
  }

  /** The total to hold from now on. It does not include what was already captured. */
  public HoldAdjustment amount(BigInteger value) {
    set("amount", value);
    return this;
  }

  /** The total to hold from now on. It does not include what was already captured. */
  public HoldAdjustment amount(long value) {
    set("amount", BigInteger.valueOf(value));
    return this;
  }

  /** Seconds from now until the holds expire, or 0 for never. */
  public HoldAdjustment timeoutSeconds(long value) {
    set("timeout_seconds", value);
    return this;
  }

  /** Declines the request with <code>unexpected_amount</code> unless this total is held. */
  public HoldAdjustment expectedAmount(BigInteger value) {
    set("expected_amount", value);
    return this;
  }

  /** Declines the request with <code>unexpected_amount</code> unless this total is held. */
  public HoldAdjustment expectedAmount(long value) {
    set("expected_amount", BigInteger.valueOf(value));
    return this;
  }

  /**
   * What each leg holds from now on, by transfer id or name. A share that is not listed follows its rule, and any other leg stays
   * as it is. A listed share, except a rest, keeps that amount in later captures and adjustments. Cannot be combined with
   * <code>amount</code>.
   */
  public HoldAdjustment transfers(Map<String, BigInteger> value) {
    set("transfers", value);
    return this;
  }
}
