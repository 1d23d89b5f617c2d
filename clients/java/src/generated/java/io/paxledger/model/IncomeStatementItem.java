// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.math.BigInteger;
import java.util.List;

/**
 * Part of a response.
 * @param asset A currency or other asset as <code>CODE/scale</code>. The scale is the number of decimal places. Letter case
 * matters.
 * @param revenue The exact sum over many accounts, in integer minor units. It can be negative.
 * @param expenses The exact sum over many accounts, in integer minor units. It can be negative.
 * @param netIncome The exact sum over many accounts, in integer minor units. It can be negative.
 * @param translationDifference With <code>in</code>, the net income at <code>rate</code> minus <code>net_income</code>. It is not
 * part of <code>net_income</code>. May be null.
 * @param unclassified Credits minus debits of the accounts without a class. Not part of <code>net_income</code>.
 * @param classes The classes that have transfers on the report's days, by type and then in the order of the chart.
 */
public record IncomeStatementItem(
    @JsonProperty("asset") String asset,
    @JsonProperty("revenue") BigInteger revenue,
    @JsonProperty("expenses") BigInteger expenses,
    @JsonProperty("net_income") BigInteger netIncome,
    @JsonProperty("translation_difference") BigInteger translationDifference,
    @JsonProperty("unclassified") BigInteger unclassified,
    @JsonProperty("classes") List<ReportClassesItem> classes) {
  /** Leaves the newer fields null. */
  public IncomeStatementItem(
      String asset,
      BigInteger revenue,
      BigInteger expenses,
      BigInteger netIncome,
      BigInteger unclassified,
      List<ReportClassesItem> classes) {
    this(asset, revenue, expenses, netIncome, null, unclassified, classes);
  }
}
