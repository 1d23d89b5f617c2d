// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.math.BigInteger;
import java.util.List;

/**
 * Part of a response.
 * @param asset A currency or other asset as <code>CODE/scale</code>. The scale is the number of decimal places. Letter case
 * matters.
 * @param assets The exact sum over many accounts, in integer minor units. It can be negative.
 * @param liabilities The exact sum over many accounts, in integer minor units. It can be negative.
 * @param equity Includes <code>retained_earnings</code>.
 * @param retainedEarnings All revenue minus all expenses.
 * @param earlierYears The part of <code>retained_earnings</code> from before <code>year_from</code>. May be null.
 * @param thisYear The part of <code>retained_earnings</code> since <code>year_from</code>. May be null.
 * @param translationDifference With <code>in</code>, what different rates and rounding leave over. It is part of
 * <code>equity</code>. May be null.
 * @param unclassified Credits minus debits of the accounts without a class.
 * @param otherLedgers What this ledger's accounts paid to other ledgers, net.
 * @param classes The classes that have transfers on the report's days, by type and then in the order of the chart.
 */
public record BalanceSheetItem(
    @JsonProperty("asset") String asset,
    @JsonProperty("assets") BigInteger assets,
    @JsonProperty("liabilities") BigInteger liabilities,
    @JsonProperty("equity") BigInteger equity,
    @JsonProperty("retained_earnings") BigInteger retainedEarnings,
    @JsonProperty("earlier_years") BigInteger earlierYears,
    @JsonProperty("this_year") BigInteger thisYear,
    @JsonProperty("translation_difference") BigInteger translationDifference,
    @JsonProperty("unclassified") BigInteger unclassified,
    @JsonProperty("other_ledgers") BigInteger otherLedgers,
    @JsonProperty("classes") List<ReportClassesItem> classes) {
  /** Leaves the newer fields null. */
  public BalanceSheetItem(
      String asset,
      BigInteger assets,
      BigInteger liabilities,
      BigInteger equity,
      BigInteger retainedEarnings,
      BigInteger unclassified,
      BigInteger otherLedgers,
      List<ReportClassesItem> classes) {
    this(asset, assets, liabilities, equity, retainedEarnings, null, null, null, unclassified, otherLedgers, classes);
  }
}
