// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;

/**
 * Part of a response.
 * @param from May be null.
 * @param through A business day.
 * @param accounts The accounts with a posting in or before the period, sorted by id. <code>opening</code> and
 * <code>closing</code> are balances on the normal side.
 */
public record PeriodReport(
    @JsonProperty("ledger") String ledger,
    @JsonProperty("from") LocalDate from,
    @JsonProperty("through") LocalDate through,
    @JsonProperty("ends_at") Instant endsAt,
    @JsonProperty("cut") Instant cut,
    @JsonProperty("accounts") List<PeriodReportAccountsItem> accounts) {
}
