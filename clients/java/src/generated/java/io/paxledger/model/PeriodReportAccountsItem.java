// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.math.BigInteger;

/**
 * Part of a response.
 * @param asset A currency or other asset as <code>CODE/scale</code>. The scale is the number of decimal places. Letter case
 * matters.
 * @param normalSide One of: debit, credit.
 * @param debits A whole number of minor units from 0 to 2^128-1.
 * @param credits A whole number of minor units from 0 to 2^128-1.
 */
public record PeriodReportAccountsItem(
    @JsonProperty("account") String account,
    @JsonProperty("asset") String asset,
    @JsonProperty("normal_side") String normalSide,
    @JsonProperty("opening") BigInteger opening,
    @JsonProperty("debits") BigInteger debits,
    @JsonProperty("credits") BigInteger credits,
    @JsonProperty("closing") BigInteger closing) {
}
