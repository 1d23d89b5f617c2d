// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The rates at which one asset was translated.
 * @param asset A currency or other asset as <code>CODE/scale</code>. The scale is the number of decimal places. Letter case
 * matters.
 * @param historicalRate Only in a balance sheet. May be null.
 */
public record ReportRate(
    @JsonProperty("asset") String asset,
    @JsonProperty("rate") String rate,
    @JsonProperty("average_rate") String averageRate,
    @JsonProperty("historical_rate") String historicalRate) {
}
