// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import java.time.Instant;

/** The query parameters of <code>listAccessJournal</code>. */
public final class ListAccessJournalQuery extends RequestObject {
  /** The name of an API key, or <code>{issuer}/{sub}</code> for a JWT. */
  public ListAccessJournalQuery caller(String value) {
    set("caller", value);
    return this;
  }

  /** Returns only entries logged at or after this time. */
  public ListAccessJournalQuery from(Instant value) {
    set("from", value);
    return this;
  }

  /** Returns only entries logged at or before this time. */
  public ListAccessJournalQuery until(Instant value) {
    set("until", value);
    return this;
  }

  public ListAccessJournalQuery limit(long value) {
    set("limit", value);
    return this;
  }

  /** For pagination, the <code>next_cursor</code> of the previous page. */
  public ListAccessJournalQuery cursor(String value) {
    set("cursor", value);
    return this;
  }
}
