// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * A new account with other settings gets 422 <code>class_requirement_not_met</code>. Existing accounts and later changes are not
 * checked. <code>open_on_first_credit</code> must agree, and takes its default limit and normal side from here.
 * @param asset A currency or other asset as <code>CODE/scale</code>. The scale is the number of decimal places. Letter case
 * matters. May be null.
 * @param normalSide One of: debit, credit. May be null.
 * @param limit One of: none, debits_must_not_exceed_credits, credits_must_not_exceed_debits. May be null.
 */
public record AccountClassRequire(
    @JsonProperty("asset") String asset,
    @JsonProperty("normal_side") String normalSide,
    @JsonProperty("limit") String limit) {
}
