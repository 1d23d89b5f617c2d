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
    @JsonProperty("unclassified") BigInteger unclassified,
    @JsonProperty("other_ledgers") BigInteger otherLedgers,
    @JsonProperty("classes") List<ReportClassesItem> classes) {
}
