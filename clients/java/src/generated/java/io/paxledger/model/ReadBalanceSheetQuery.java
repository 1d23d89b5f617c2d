// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import java.time.LocalDate;

/** The query parameters of <code>readBalanceSheet</code>. */
public final class ReadBalanceSheetQuery extends RequestObject {
  /** A business day. */
  public ReadBalanceSheetQuery on(LocalDate value) {
    set("on", value);
    return this;
  }
}
