// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import java.time.LocalDate;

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
}
