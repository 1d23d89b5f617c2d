// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import java.util.List;

/** You can send back a chart that you have read. Its <code>version</code> and <code>created_at</code> are ignored. */
public final class NewChart extends RequestObject {
  /** Whether to reject new accounts that have no class. The default is false. */
  public NewChart strict(boolean value) {
    set("strict", value);
    return this;
  }

  /** The month and day on which the fiscal year starts. The balance sheet then splits retained earnings there. */
  public NewChart yearStarts(String value) {
    set("year_starts", value);
    return this;
  }

  /** The <code>code</code> of closing entries, which the income statement leaves out. */
  public NewChart closingCode(String value) {
    set("closing_code", value);
    return this;
  }

  /** No two classes may match the same id. Required. */
  public NewChart classes(List<AccountClassParams> value) {
    set("classes", value);
    return this;
  }

  public NewChart ledger(String value) {
    set("ledger", value);
    return this;
  }

  /** Ignored. */
  public NewChart version(Object value) {
    setJson("version", value);
    return this;
  }

  /** Ignored. */
  public NewChart createdAt(Object value) {
    setJson("created_at", value);
    return this;
  }
}
