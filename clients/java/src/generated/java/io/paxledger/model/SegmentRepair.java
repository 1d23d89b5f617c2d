// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

/** Part of a request. */
public final class SegmentRepair extends RequestObject {
  /** The journal entry at which the segment ends. Required. */
  public SegmentRepair lastEntry(long value) {
    set("last_entry", value);
    return this;
  }

  /** The record of an uploaded replacement, in base64. Without it, a replica writes one from its own disk. */
  public SegmentRepair record(String value) {
    set("record", value);
    return this;
  }
}
