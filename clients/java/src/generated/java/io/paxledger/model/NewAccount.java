// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import java.math.BigInteger;
import java.util.Map;

/** Part of a request. */
public final class NewAccount extends RequestObject {
  public NewAccount id(String value) {
    set("id", value);
    return this;
  }

  /**
   * A currency or other asset as <code>CODE/scale</code>. The scale is the number of decimal places. Letter case matters.
   * Required.
   */
  public NewAccount asset(String value) {
    set("asset", value);
    return this;
  }

  /** The side that increases the balance. Defaults to <code>credit</code>. One of: debit, credit. */
  public NewAccount normalSide(String value) {
    set("normal_side", value);
    return this;
  }

  /**
   * The balance limit. Defaults to <code>none</code>. One of: none, debits_must_not_exceed_credits,
   * credits_must_not_exceed_debits.
   */
  public NewAccount limit(String value) {
    set("limit", value);
    return this;
  }

  /** The amount by which the account can exceed its <code>limit</code>. */
  public NewAccount overdraft(BigInteger value) {
    set("overdraft", value);
    return this;
  }

  /** The amount by which the account can exceed its <code>limit</code>. */
  public NewAccount overdraft(long value) {
    set("overdraft", BigInteger.valueOf(value));
    return this;
  }

  /** Your own JSON object of up to 4 KiB. It is stored as you sent it. */
  public NewAccount metadata(Map<String, ?> value) {
    setJson("metadata", value);
    return this;
  }

  /** A new account cannot be frozen. */
  public NewAccount frozen(String value) {
    set("frozen", value);
    return this;
  }

  /**
   * Limits how much payments and new holds can reduce the balance. Null means no limit. Days and months follow the ledger's
   * calendar. A payment counts when it is made, whatever its effective date. Refunds neither use up nor restore the allowance. A
   * limit that you set during a day counts from the start of that day. In an update, omitted limits keep their values, and null
   * in place of the object removes all three.
   */
  public NewAccount spending(SpendingParams value) {
    set("spending", value);
    return this;
  }

  /** The ledger emits a <code>balance_low</code> event when the balance falls below this amount. */
  public NewAccount lowBalance(BigInteger value) {
    set("low_balance", value);
    return this;
  }

  /** The ledger emits a <code>balance_low</code> event when the balance falls below this amount. */
  public NewAccount lowBalance(long value) {
    set("low_balance", BigInteger.valueOf(value));
    return this;
  }

  /**
   * The id of the person that <code>personal</code> belongs to. The id itself can never be erased, so use a number and not a
   * name.
   */
  public NewAccount subject(String value) {
    set("subject", value);
    return this;
  }

  /**
   * Personal data of up to 2,048 bytes. Requires <code>subject</code>. It is encrypted with the subject's key before it is
   * stored. A node without a key store returns 409 <code>no_key_store</code>.
   */
  public NewAccount personal(Map<String, ?> value) {
    setJson("personal", value);
    return this;
  }
}
