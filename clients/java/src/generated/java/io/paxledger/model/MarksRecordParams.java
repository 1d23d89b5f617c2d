// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import java.time.LocalDate;

/** Fingerprints of imported rows. See <code>docs/internals/formats.md#imported-ids</code>. */
public final class MarksRecordParams extends RequestObject {
  /** Required. */
  public MarksRecordParams digest(String value) {
    set("digest", value);
    return this;
  }

  /** Required. */
  public MarksRecordParams firstDay(LocalDate value) {
    set("first_day", value);
    return this;
  }

  /** Required. */
  public MarksRecordParams lastDay(LocalDate value) {
    set("last_day", value);
    return this;
  }

  /** Required. */
  public MarksRecordParams marks(String value) {
    set("marks", value);
    return this;
  }
}
