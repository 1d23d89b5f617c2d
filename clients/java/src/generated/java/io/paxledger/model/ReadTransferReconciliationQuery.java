// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import java.time.LocalDate;

/** The query parameters of <code>readTransferReconciliation</code>. */
public final class ReadTransferReconciliationQuery extends RequestObject {
  /** Required. */
  public ReadTransferReconciliationQuery account(String value) {
    set("account", value);
    return this;
  }

  /** The transfer's date. Needed only for a transfer that another ledger has posted to this account. */
  public ReadTransferReconciliationQuery date(LocalDate value) {
    set("date", value);
    return this;
  }
}
