// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.math.BigInteger;

/**
 * A booked credit to an account that does not exist opens it with these settings. A declined transfer opens nothing.
 * @param asset A currency or other asset as <code>CODE/scale</code>. The scale is the number of decimal places. Letter case
 * matters.
 * @param normalSide The default is debit for assets and expenses, and otherwise credit. One of: debit, credit. May be null.
 * @param limit One of: none, debits_must_not_exceed_credits, credits_must_not_exceed_debits. May be null.
 * @param overdraft An <code>Amount</code>, or 0. May be null.
 */
public record AccountClassOpenOnFirstCredit(
    @JsonProperty("asset") String asset,
    @JsonProperty("normal_side") String normalSide,
    @JsonProperty("limit") String limit,
    @JsonProperty("overdraft") BigInteger overdraft) {
}
