// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

/** The query parameters of <code>readAuditAccounts</code>. */
public final class ReadAuditAccountsQuery extends RequestObject {
  /** The ledger key of the last account on the previous page: the ledger, a zero byte, and the id. */
  public ReadAuditAccountsQuery after(String value) {
    set("after", value);
    return this;
  }

  public ReadAuditAccountsQuery limit(long value) {
    set("limit", value);
    return this;
  }
}
