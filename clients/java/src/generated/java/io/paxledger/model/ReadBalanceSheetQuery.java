// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import java.time.LocalDate;
import java.util.List;

/** The query parameters of <code>readBalanceSheet</code>. */
public final class ReadBalanceSheetQuery extends RequestObject {
  /** A business day. */
  public ReadBalanceSheetQuery on(LocalDate value) {
    set("on", value);
    return this;
  }

  /**
   * Translates the report into this asset, at your rates. <code>data</code> then has one item. Each class is rounded once for
   * each asset, half away from zero.
   */
  public ReadBalanceSheetQuery in(String value) {
    set("in", value);
    return this;
  }

  /**
   * With <code>in</code>, the closing rate of an asset. Repeat the parameter for every other asset of the report. The ledger does
   * not store rates.
   */
  public ReadBalanceSheetQuery rate(List<String> value) {
    set("rate", value);
    return this;
  }

  /** With <code>in</code>, the rate of an asset for revenue and expenses. The default is its <code>rate</code>. */
  public ReadBalanceSheetQuery averageRate(List<String> value) {
    set("average_rate", value);
    return this;
  }

  /**
   * With <code>in</code>, the rate of an asset for equity classes and <code>earlier_years</code>. The default is its
   * <code>rate</code>.
   */
  public ReadBalanceSheetQuery historicalRate(List<String> value) {
    set("historical_rate", value);
    return this;
  }
}
