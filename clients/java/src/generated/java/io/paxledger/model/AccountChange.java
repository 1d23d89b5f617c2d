// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import java.math.BigInteger;
import java.util.Map;

/** Omitted fields keep their values. */
public final class AccountChange extends RequestObject {
  /** One of: none, debits_must_not_exceed_credits, credits_must_not_exceed_debits. */
  public AccountChange limit(String value) {
    set("limit", value);
    return this;
  }

  /** The amount by which the account can exceed its <code>limit</code>. It is 0 if you set the limit to <code>none</code>. */
  public AccountChange overdraft(BigInteger value) {
    set("overdraft", value);
    return this;
  }

  /** The amount by which the account can exceed its <code>limit</code>. It is 0 if you set the limit to <code>none</code>. */
  public AccountChange overdraft(long value) {
    set("overdraft", BigInteger.valueOf(value));
    return this;
  }

  /**
   * Blocks transfers, holds and captures that debit the account, credit it, or both. Voids and expiries still work. One of: none,
   * debits, credits, both.
   */
  public AccountChange frozen(String value) {
    set("frozen", value);
    return this;
  }

  /** To be closed, the account must have no balance, no hold and no open scheduled transfer. One of: open, closed. */
  public AccountChange status(String value) {
    set("status", value);
    return this;
  }

  /** Merged into the existing metadata (RFC 7396). Null removes all metadata. Null removes the value. */
  public AccountChange metadata(Map<String, ?> value) {
    setJson("metadata", value);
    return this;
  }

  /**
   * Limits how much payments and new holds can reduce the balance. Null means no limit. Days and months follow the ledger's
   * calendar. A payment counts when it is made, whatever its effective date. Refunds neither use up nor restore the allowance. A
   * limit that you set during a day counts from the start of that day. In an update, omitted limits keep their values, and null
   * in place of the object removes all three. Null removes the value.
   */
  public AccountChange spending(SpendingParams value) {
    set("spending", value);
    return this;
  }

  /** The ledger emits a <code>balance_low</code> event when the balance falls below this amount. Null removes the value. */
  public AccountChange lowBalance(BigInteger value) {
    set("low_balance", value);
    return this;
  }

  /** The ledger emits a <code>balance_low</code> event when the balance falls below this amount. Null removes the value. */
  public AccountChange lowBalance(long value) {
    set("low_balance", BigInteger.valueOf(value));
    return this;
  }

  /**
   * Personal data is encrypted for its subject. To change the subject of an account that has some, send <code>personal</code>
   * too. A null subject removes both. Null removes the value.
   */
  public AccountChange subject(String value) {
    set("subject", value);
    return this;
  }

  /**
   * Personal data of up to 2,048 bytes. Requires <code>subject</code>. It is encrypted with the subject's key before it is
   * stored. A node without a key store returns 409 <code>no_key_store</code>.
   */
  public AccountChange personal(Map<String, ?> value) {
    setJson("personal", value);
    return this;
  }

  /** Sets <code>limit</code> and <code>overdraft</code> even if the account is already beyond them. It is not stored. */
  public AccountChange force(boolean value) {
    set("force", value);
    return this;
  }
}
