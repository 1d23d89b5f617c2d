// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

/** Templates with column names in braces, such as <code>{booking}-{number}</code>. */
public final class ReconciliationInputColumns extends RequestObject {
  public ReconciliationInputColumns reference(String value) {
    set("reference", value);
    return this;
  }

  /** The amount in major units, such as dollars. Positive is a credit, and negative is a debit. Required. */
  public ReconciliationInputColumns amount(String value) {
    set("amount", value);
    return this;
  }

  /** Use this if debits have their own column. */
  public ReconciliationInputColumns debit(String value) {
    set("debit", value);
    return this;
  }

  /** Required. */
  public ReconciliationInputColumns date(String value) {
    set("date", value);
    return this;
  }
}
