// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

/** The accounts whose ids match a pattern. */
public final class AccountClassParams extends RequestObject {
  /**
   * Segments that are separated by <code>:</code>. <code>*</code> matches one whole segment, and a final <code></code> any number
   * of them, also none. <code>user:1</code> never matches <code>user:10</code>. Required.
   */
  public AccountClassParams match(String value) {
    set("match", value);
    return this;
  }

  /** One of: asset, liability, equity, revenue, expense. Required. */
  public AccountClassParams type(String value) {
    set("type", value);
    return this;
  }

  /** The label in reports. */
  public AccountClassParams name(String value) {
    set("name", value);
    return this;
  }

  /** A booked credit to an account that does not exist opens it with these settings. A declined transfer opens nothing. */
  public AccountClassParams openOnFirstCredit(AccountClassOpenOnFirstCreditParams value) {
    set("open_on_first_credit", value);
    return this;
  }

  /** The time within which each account should return to zero. See <code>GET .../uncleared-accounts</code>. */
  public AccountClassParams clearsWithinHours(Long value) {
    set("clears_within_hours", value);
    return this;
  }

  /**
   * A new account with other settings gets 422 <code>class_requirement_not_met</code>. Existing accounts and later changes are
   * not checked. <code>open_on_first_credit</code> must agree, and takes its default limit and normal side from here.
   */
  public AccountClassParams require(AccountClassRequireParams value) {
    set("require", value);
    return this;
  }

  /** Whether a refund may name these accounts in <code>paid_by</code>. The default is false. */
  public AccountClassParams paysRefunds(boolean value) {
    set("pays_refunds", value);
    return this;
  }

  /** Of an asset or liability class. The balance sheet shows its overdrawn accounts under this name, on the other side. */
  public AccountClassParams overdrawnAs(String value) {
    set("overdrawn_as", value);
    return this;
  }
}
