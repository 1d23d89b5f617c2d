// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import java.math.BigInteger;

/**
 * Limits how much payments and new holds can reduce the balance. Null means no limit. Days and months follow the ledger's
 * calendar. A payment counts when it is made, whatever its effective date. Refunds neither use up nor restore the allowance. A
 * limit that you set during a day counts from the start of that day. In an update, omitted limits keep their values, and null in
 * place of the object removes all three.
 */
public final class SpendingParams extends RequestObject {
  /** The limit on the sum of the account's transfers in one transaction. */
  public SpendingParams payment(BigInteger value) {
    set("payment", value);
    return this;
  }

  /** The limit on the sum of the account's transfers in one transaction. */
  public SpendingParams payment(long value) {
    set("payment", BigInteger.valueOf(value));
    return this;
  }

  public SpendingParams day(BigInteger value) {
    set("day", value);
    return this;
  }

  public SpendingParams day(long value) {
    set("day", BigInteger.valueOf(value));
    return this;
  }

  public SpendingParams month(BigInteger value) {
    set("month", value);
    return this;
  }

  public SpendingParams month(long value) {
    set("month", BigInteger.valueOf(value));
    return this;
  }
}
