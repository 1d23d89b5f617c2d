// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;

/**
 * Part of a response.
 * @param on A business day.
 * @param at The report includes what was committed by this time. May be null.
 * @param isFinal True if the days are closed. Only a change of chart can then change the report.
 */
public record BalanceSheet(
    @JsonProperty("ledger") String ledger,
    @JsonProperty("on") LocalDate on,
    @JsonProperty("at") Instant at,
    @JsonProperty("final") boolean isFinal,
    @JsonProperty("chart_version") long chartVersion,
    @JsonProperty("data") List<BalanceSheetItem> data) {
}
