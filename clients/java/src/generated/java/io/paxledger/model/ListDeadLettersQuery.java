// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

/** The query parameters of <code>listDeadLetters</code>. */
public final class ListDeadLettersQuery extends RequestObject {
  public ListDeadLettersQuery limit(long value) {
    set("limit", value);
    return this;
  }

  /** For pagination, the <code>next_cursor</code> of the previous page. */
  public ListDeadLettersQuery cursor(String value) {
    set("cursor", value);
    return this;
  }
}
