// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import java.math.BigInteger;

/** A booked credit to an account that does not exist opens it with these settings. A declined transfer opens nothing. */
public final class AccountClassOpenOnFirstCreditParams extends RequestObject {
  /**
   * A currency or other asset as <code>CODE/scale</code>. The scale is the number of decimal places. Letter case matters.
   * Required.
   */
  public AccountClassOpenOnFirstCreditParams asset(String value) {
    set("asset", value);
    return this;
  }

  /** The default is debit for assets and expenses, and otherwise credit. One of: debit, credit. */
  public AccountClassOpenOnFirstCreditParams normalSide(String value) {
    set("normal_side", value);
    return this;
  }

  /** One of: none, debits_must_not_exceed_credits, credits_must_not_exceed_debits. */
  public AccountClassOpenOnFirstCreditParams limit(String value) {
    set("limit", value);
    return this;
  }

  /** An <code>Amount</code>, or 0. */
  public AccountClassOpenOnFirstCreditParams overdraft(BigInteger value) {
    set("overdraft", value);
    return this;
  }

  /** An <code>Amount</code>, or 0. */
  public AccountClassOpenOnFirstCreditParams overdraft(long value) {
    set("overdraft", BigInteger.valueOf(value));
    return this;
  }
}
