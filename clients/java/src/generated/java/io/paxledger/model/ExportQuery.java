// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import java.time.Instant;
import java.time.LocalDate;

/** The query parameters of <code>export</code>. */
public final class ExportQuery extends RequestObject {
  /** One of: csv, ndjson, hledger, ledger, beancount, camt.053. Required. */
  public ExportQuery format(String value) {
    set("format", value);
    return this;
  }

  /** Exports only this account's transfers and balance. */
  public ExportQuery account(String value) {
    set("account", value);
    return this;
  }

  /** Exports only transfers committed at or after this time. */
  public ExportQuery from(Instant value) {
    set("from", value);
    return this;
  }

  /** Exports only transfers committed at or before this time, which must not be in the future. */
  public ExportQuery until(Instant value) {
    set("until", value);
    return this;
  }

  /** The first business day to include. */
  public ExportQuery fromDate(LocalDate value) {
    set("from_date", value);
    return this;
  }

  /** The last business day to include. */
  public ExportQuery untilDate(LocalDate value) {
    set("until_date", value);
    return this;
  }
}
