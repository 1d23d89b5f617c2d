// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

/** The line's field must contain the transfer's value as whole words, ignoring case and accents. */
public final class SameFieldsParams extends RequestObject {
  /** One of: text, reference, end_to_end_id, bank_id, batch_id, code. Required. */
  public SameFieldsParams line(String value) {
    set("line", value);
    return this;
  }

  /** <code>reference</code>, <code>id</code>, <code>code</code>, or a field such as <code>metadata.party</code>. Required. */
  public SameFieldsParams transfer(String value) {
    set("transfer", value);
    return this;
  }
}
