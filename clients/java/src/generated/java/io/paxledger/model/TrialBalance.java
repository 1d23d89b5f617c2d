// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;

/**
 * Part of a response.
 * @param on A business day. May be null.
 * @param isFinal In a read by business day, true if the days are closed, so that the result can never change. May be null.
 */
public record TrialBalance(
    @JsonProperty("ledger") String ledger,
    @JsonProperty("at") Instant at,
    @JsonProperty("on") LocalDate on,
    @JsonProperty("final") Boolean isFinal,
    @JsonProperty("data") List<TrialBalanceItem> data) {
}
