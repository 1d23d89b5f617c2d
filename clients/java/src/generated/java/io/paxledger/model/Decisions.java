// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import java.util.List;

/** Part of a request. */
public final class Decisions extends RequestObject {
  /** Required. */
  public Decisions decisions(List<Decision> value) {
    set("decisions", value);
    return this;
  }
}
