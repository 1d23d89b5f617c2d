// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

/** Part of a request. */
public final class MappingRecord extends RequestObject {
  /** Required. */
  public MappingRecord name(String value) {
    set("name", value);
    return this;
  }

  /** Mapping lines such as <code>amount = {Betrag}</code>. Required. */
  public MappingRecord text(String value) {
    set("text", value);
    return this;
  }
}
