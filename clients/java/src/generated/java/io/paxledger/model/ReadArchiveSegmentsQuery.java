// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

/** The query parameters of <code>readArchiveSegments</code>. */
public final class ReadArchiveSegmentsQuery extends RequestObject {
  /** Lists the segments that end after this journal entry. */
  public ReadArchiveSegmentsQuery after(long value) {
    set("after", value);
    return this;
  }

  /** Reads and checks each object. The page ends early if that takes half of the request's timeout. */
  public ReadArchiveSegmentsQuery verify(boolean value) {
    set("verify", value);
    return this;
  }

  public ReadArchiveSegmentsQuery limit(long value) {
    set("limit", value);
    return this;
  }
}
