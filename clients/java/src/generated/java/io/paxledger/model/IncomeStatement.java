// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;

/**
 * Part of a response.
 * @param closingCode The <code>code</code> of the closing entries that are left out. May be null.
 * @param in The asset into which the report was translated. May be null.
 * @param rates Only with <code>in</code>. May be null.
 * @param fromDate May be null.
 * @param untilDate A business day.
 * @param at The report includes what was committed by this time. May be null.
 * @param isFinal True if the days are closed. Only a change of chart can then change the report.
 */
public record IncomeStatement(
    @JsonProperty("closing_code") String closingCode,
    @JsonProperty("in") String in,
    @JsonProperty("rates") List<ReportRate> rates,
    @JsonProperty("ledger") String ledger,
    @JsonProperty("from_date") LocalDate fromDate,
    @JsonProperty("until_date") LocalDate untilDate,
    @JsonProperty("at") Instant at,
    @JsonProperty("final") boolean isFinal,
    @JsonProperty("chart_version") long chartVersion,
    @JsonProperty("data") List<IncomeStatementItem> data) {
  /** Leaves the newer fields null. */
  public IncomeStatement(
      String ledger,
      LocalDate fromDate,
      LocalDate untilDate,
      Instant at,
      boolean isFinal,
      long chartVersion,
      List<IncomeStatementItem> data) {
    this(null, null, null, ledger, fromDate, untilDate, at, isFinal, chartVersion, data);
  }
}
