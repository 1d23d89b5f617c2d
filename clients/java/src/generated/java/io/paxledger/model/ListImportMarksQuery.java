// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import java.time.LocalDate;

/** The query parameters of <code>listImportMarks</code>. */
public final class ListImportMarksQuery extends RequestObject {
  public ListImportMarksQuery limit(long value) {
    set("limit", value);
    return this;
  }

  /** For pagination, the <code>next_cursor</code> of the previous page. */
  public ListImportMarksQuery cursor(String value) {
    set("cursor", value);
    return this;
  }

  public ListImportMarksQuery firstDay(LocalDate value) {
    set("first_day", value);
    return this;
  }

  public ListImportMarksQuery lastDay(LocalDate value) {
    set("last_day", value);
    return this;
  }
}
