// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

/** The query parameters of <code>readTransaction</code>. */
public final class ReadTransactionQuery extends RequestObject {
  /** The token from the <code>Location</code> of a 202. With it, the read also drives the transaction to a final outcome. */
  public ReadTransactionQuery recovery(String value) {
    set("recovery", value);
    return this;
  }

  /**
   * Adds the current <code>annotations</code> and <code>annotations_version</code> of each booked transaction that this ledger
   * owns. A leg shows those of its transaction.
   */
  public ReadTransactionQuery withAnnotations(boolean value) {
    set("with_annotations", value);
    return this;
  }
}
