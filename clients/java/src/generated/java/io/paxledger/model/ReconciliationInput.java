// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import java.time.Instant;

/** Part of a request. */
public final class ReconciliationInput extends RequestObject {
  public ReconciliationInput id(String value) {
    set("id", value);
    return this;
  }

  /** Defaults to <code>main</code>. */
  public ReconciliationInput ledger(String value) {
    set("ledger", value);
    return this;
  }

  /** Required. */
  public ReconciliationInput account(String value) {
    set("account", value);
    return this;
  }

  /** The start of the period. Defaults to the day of the earliest line. */
  public ReconciliationInput from(Instant value) {
    set("from", value);
    return this;
  }

  /** The end of the period. Defaults to the day of the latest line. */
  public ReconciliationInput until(Instant value) {
    set("until", value);
    return this;
  }

  /** The date tolerance for matching, in days. Defaults to 3. */
  public ReconciliationInput daysApartMax(long value) {
    set("days_apart_max", value);
    return this;
  }

  /**
   * Use <code>opposite</code> if a credit on the statement is a debit on your account. Defaults to <code>same</code>. One of:
   * same, opposite.
   */
  public ReconciliationInput perspective(String value) {
    set("perspective", value);
    return this;
  }

  /** Defaults to a comma. */
  public ReconciliationInput delimiter(String value) {
    set("delimiter", value);
    return this;
  }

  /** A strftime format. Defaults to <code>%Y-%m-%d</code>. */
  public ReconciliationInput dateFormat(String value) {
    set("date_format", value);
    return this;
  }

  /** Templates with column names in braces, such as <code>{booking}-{number}</code>. Required. */
  public ReconciliationInput columns(ReconciliationInputColumns value) {
    set("columns", value);
    return this;
  }

  /**
   * Erases the text of the statement this long after the reconciliation finishes. It cannot be changed later. Without it, the
   * text is kept permanently. Needs a key store. See <code>docs/guides/reconciliation.md</code>.
   */
  public ReconciliationInput retentionSeconds(long value) {
    set("retention_seconds", value);
    return this;
  }

  /** The content of the file. Its first line names the columns. Required. */
  public ReconciliationInput csv(String value) {
    set("csv", value);
    return this;
  }
}
