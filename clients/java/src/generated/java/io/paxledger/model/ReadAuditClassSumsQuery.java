// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

/** The query parameters of <code>readAuditClassSums</code>. */
public final class ReadAuditClassSumsQuery extends RequestObject {
  /** The ledger's name, as the journal has it. Required. */
  public ReadAuditClassSumsQuery ledger(String value) {
    set("ledger", value);
    return this;
  }

  /** Returns checksums of the sums by business day instead. */
  public ReadAuditClassSumsQuery byDay(boolean value) {
    set("by_day", value);
    return this;
  }

  /** The data centre whose replica must respond. */
  public ReadAuditClassSumsQuery dataCentre(String value) {
    set("data_centre", value);
    return this;
  }
}
