// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

/** The query parameters of <code>readAuditJournal</code>. */
public final class ReadAuditJournalQuery extends RequestObject {
  /** The index of the first entry to return. */
  public ReadAuditJournalQuery from(long value) {
    set("from", value);
    return this;
  }

  public ReadAuditJournalQuery limit(long value) {
    set("limit", value);
    return this;
  }
}
