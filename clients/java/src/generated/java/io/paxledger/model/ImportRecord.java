// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

/**
 * The importing program's report, such as the output of <code>ledgerctl import --json</code>. The cluster does not verify it
 * against the ledger.
 */
public final class ImportRecord extends RequestObject {
  /** Required. */
  public ImportRecord file(String value) {
    set("file", value);
    return this;
  }

  /** Required. */
  public ImportRecord mapping(String value) {
    set("mapping", value);
    return this;
  }
}
