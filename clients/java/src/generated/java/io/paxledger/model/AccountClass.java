// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The accounts whose ids match a pattern.
 * @param match Segments that are separated by <code>:</code>. <code>*</code> matches one whole segment, and a final <code></code>
 * any number of them, also none. <code>user:1</code> never matches <code>user:10</code>.
 * @param type One of: asset, liability, equity, revenue, expense.
 * @param name The label in reports. May be null.
 * @param openOnFirstCredit A booked credit to an account that does not exist opens it with these settings. A declined transfer
 * opens nothing. May be null.
 * @param clearsWithinHours The time within which each account should return to zero. See <code>GET .../uncleared-accounts</code>.
 * May be null.
 * @param require A new account with other settings gets 422 <code>class_requirement_not_met</code>. Existing accounts and later
 * changes are not checked. <code>open_on_first_credit</code> must agree, and takes its default limit and normal side from here.
 * May be null.
 * @param paysRefunds Whether a refund may name these accounts in <code>paid_by</code>. The default is false. May be null.
 * @param overdrawnAs Of an asset or liability class. The balance sheet shows its overdrawn accounts under this name, on the other
 * side. May be null.
 */
public record AccountClass(
    @JsonProperty("match") String match,
    @JsonProperty("type") String type,
    @JsonProperty("name") String name,
    @JsonProperty("open_on_first_credit") AccountClassOpenOnFirstCredit openOnFirstCredit,
    @JsonProperty("clears_within_hours") Long clearsWithinHours,
    @JsonProperty("require") AccountClassRequire require,
    @JsonProperty("pays_refunds") Boolean paysRefunds,
    @JsonProperty("overdrawn_as") String overdrawnAs) {
  /** Leaves the newer fields null. */
  public AccountClass(
      String match,
      String type,
      String name,
      AccountClassOpenOnFirstCredit openOnFirstCredit,
      Long clearsWithinHours,
      AccountClassRequire require,
      Boolean paysRefunds) {
    this(match, type, name, openOnFirstCredit, clearsWithinHours, require, paysRefunds, null);
  }

  /** Leaves the newer fields null. */
  public AccountClass(
      String match,
      String type,
      String name,
      AccountClassOpenOnFirstCredit openOnFirstCredit,
      Long clearsWithinHours) {
    this(match, type, name, openOnFirstCredit, clearsWithinHours, null, null, null);
  }
}
