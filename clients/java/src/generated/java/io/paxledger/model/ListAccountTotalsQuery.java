// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import java.time.LocalDate;

/** The query parameters of <code>listAccountTotals</code>. */
public final class ListAccountTotalsQuery extends RequestObject {
  /** The first business day to include. */
  public ListAccountTotalsQuery fromDate(LocalDate value) {
    set("from_date", value);
    return this;
  }

  /** The last business day to include. */
  public ListAccountTotalsQuery untilDate(LocalDate value) {
    set("until_date", value);
    return this;
  }

  /**
   * Which code counts if a capture or refund and its original payment both have one: its own (<code>code</code>), or the
   * payment's (<code>original_code</code>). If only one of them has a code, that one counts. With <code>code</code>, a transfer
   * without a code takes that of the capture or refund that it follows. One of: code, original_code.
   */
  public ListAccountTotalsQuery groupBy(String value) {
    set("group_by", value);
    return this;
  }

  /** For pagination, the <code>next_cursor</code> of the previous page. */
  public ListAccountTotalsQuery cursor(String value) {
    set("cursor", value);
    return this;
  }
}
