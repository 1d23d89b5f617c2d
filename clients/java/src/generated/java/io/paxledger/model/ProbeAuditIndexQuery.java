// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

/** The query parameters of <code>probeAuditIndex</code>. */
public final class ProbeAuditIndexQuery extends RequestObject {
  /** The data centre whose replica must respond. */
  public ProbeAuditIndexQuery dataCentre(String value) {
    set("data_centre", value);
    return this;
  }
}
