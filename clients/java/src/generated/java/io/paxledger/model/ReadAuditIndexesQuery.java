// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

/** The query parameters of <code>readAuditIndexes</code>. */
public final class ReadAuditIndexesQuery extends RequestObject {
  /** The last ledger of the previous page. */
  public ReadAuditIndexesQuery after(String value) {
    set("after", value);
    return this;
  }

  /** The data centre whose replica must respond. */
  public ReadAuditIndexesQuery dataCentre(String value) {
    set("data_centre", value);
    return this;
  }
}
