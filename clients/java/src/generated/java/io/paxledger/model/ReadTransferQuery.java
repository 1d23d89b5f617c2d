// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

/** The query parameters of <code>readTransfer</code>. */
public final class ReadTransferQuery extends RequestObject {
  /** The token from the <code>Location</code> of a 202. With it, the read also drives the transaction to a final outcome. */
  public ReadTransferQuery recovery(String value) {
    set("recovery", value);
    return this;
  }
}
