// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

/** The query parameters of <code>deleteLedger</code>. */
public final class DeleteLedgerQuery extends RequestObject {
  /** Delete the ledger although something is open, or its net position is not zero. */
  public DeleteLedgerQuery force(boolean value) {
    set("force", value);
    return this;
  }
}
