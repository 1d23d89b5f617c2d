// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import java.util.List;

/** Pairs open lines and transfers whose amounts are equal, apart from a fee. */
public final class MatchingRuleParams extends RequestObject {
  /** Required. */
  public MatchingRuleParams name(String value) {
    set("name", value);
    return this;
  }

  /** Selects lines. A field must contain the given words, ignoring case and accents. */
  public MatchingRuleParams line(LineConditionParams value) {
    set("line", value);
    return this;
  }

  /** Selects transfers. A field must equal the given value. */
  public MatchingRuleParams transfer(TransferConditionParams value) {
    set("transfer", value);
    return this;
  }

  public MatchingRuleParams same(List<SameFieldsParams> value) {
    set("same", value);
    return this;
  }

  /** The least and the most for the line's date less the transfer's. */
  public MatchingRuleParams days(List<Long> value) {
    set("days", value);
    return this;
  }

  /** Sums the transfers of one <code>date</code>, or with one value of a field such as <code>metadata.payout</code>. */
  public MatchingRuleParams groupBy(String value) {
    set("group_by", value);
    return this;
  }

  /** One of: date, reference, end_to_end_id, bank_id, batch_id. */
  public MatchingRuleParams groupLinesBy(String value) {
    set("group_lines_by", value);
    return this;
  }

  /** The most that the bank may keep of one match. Without <code>rate</code> and <code>fixed</code>, the whole line is the fee. */
  public MatchingRuleParams fee(FeeLimitParams value) {
    set("fee", value);
    return this;
  }

  /**
   * Defaults to <code>propose</code>. <code>match</code> needs <code>same</code>, or a condition on the line's text, code or
   * reference. One of: match, propose.
   */
  public MatchingRuleParams result(String value) {
    set("result", value);
    return this;
  }
}
