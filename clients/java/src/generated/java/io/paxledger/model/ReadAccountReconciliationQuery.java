// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import java.time.LocalDate;

/** The query parameters of <code>readAccountReconciliation</code>. */
public final class ReadAccountReconciliationQuery extends RequestObject {
  /** If true, a missing balance proof and other doubts are failed checks too. */
  public ReadAccountReconciliationQuery strict(boolean value) {
    set("strict", value);
    return this;
  }

  /** The check <code>current</code> fails unless a closing balance reaches this day. */
  public ReadAccountReconciliationQuery through(LocalDate value) {
    set("through", value);
    return this;
  }
}
