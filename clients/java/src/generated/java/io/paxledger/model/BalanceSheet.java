// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;

/**
 * Part of a response.
 * @param yearFrom If the chart has <code>year_starts</code>, the first day of the fiscal year. May be null.
 * @param in The asset into which the report was translated. May be null.
 * @param rates Only with <code>in</code>. May be null.
 * @param on A business day.
 * @param at The report includes what was committed by this time. May be null.
 * @param isFinal True if the days are closed. Only a change of chart can then change the report.
 */
public record BalanceSheet(
    @JsonProperty("year_from") LocalDate yearFrom,
    @JsonProperty("in") String in,
    @JsonProperty("rates") List<ReportRate> rates,
    @JsonProperty("ledger") String ledger,
    @JsonProperty("on") LocalDate on,
    @JsonProperty("at") Instant at,
    @JsonProperty("final") boolean isFinal,
    @JsonProperty("chart_version") long chartVersion,
    @JsonProperty("data") List<BalanceSheetItem> data) {
  /** Leaves the newer fields null. */
  public BalanceSheet(
      String ledger,
      LocalDate on,
      Instant at,
      boolean isFinal,
      long chartVersion,
      List<BalanceSheetItem> data) {
    this(null, null, null, ledger, on, at, isFinal, chartVersion, data);
  }
}
