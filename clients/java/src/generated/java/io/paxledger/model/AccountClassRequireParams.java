// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

/**
 * A new account with other settings gets 422 <code>class_requirement_not_met</code>. Existing accounts and later changes are not
 * checked. <code>open_on_first_credit</code> must agree, and takes its default limit and normal side from here.
 */
public final class AccountClassRequireParams extends RequestObject {
  /** A currency or other asset as <code>CODE/scale</code>. The scale is the number of decimal places. Letter case matters. */
  public AccountClassRequireParams asset(String value) {
    set("asset", value);
    return this;
  }

  /** One of: debit, credit. */
  public AccountClassRequireParams normalSide(String value) {
    set("normal_side", value);
    return this;
  }

  /** One of: none, debits_must_not_exceed_credits, credits_must_not_exceed_debits. */
  public AccountClassRequireParams limit(String value) {
    set("limit", value);
    return this;
  }
}
