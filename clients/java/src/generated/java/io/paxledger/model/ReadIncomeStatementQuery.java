// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import java.time.LocalDate;
import java.util.List;

/** The query parameters of <code>readIncomeStatement</code>. */
public final class ReadIncomeStatementQuery extends RequestObject {
  /** The first business day to include. */
  public ReadIncomeStatementQuery fromDate(LocalDate value) {
    set("from_date", value);
    return this;
  }

  /** The last business day to include. */
  public ReadIncomeStatementQuery untilDate(LocalDate value) {
    set("until_date", value);
    return this;
  }

  /**
   * Translates the report into this asset, at your rates. <code>data</code> then has one item. Each class is rounded once for
   * each asset, half away from zero.
   */
  public ReadIncomeStatementQuery in(String value) {
    set("in", value);
    return this;
  }

  /**
   * With <code>in</code>, the closing rate of an asset. Repeat the parameter for every other asset of the report. The ledger does
   * not store rates.
   */
  public ReadIncomeStatementQuery rate(List<String> value) {
    set("rate", value);
    return this;
  }

  /** With <code>in</code>, the rate of an asset for revenue and expenses. The default is its <code>rate</code>. */
  public ReadIncomeStatementQuery averageRate(List<String> value) {
    set("average_rate", value);
    return this;
  }
}
