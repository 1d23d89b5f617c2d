// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import java.util.List;

/** Part of a request. */
public final class ResolveHoldsRequest extends RequestObject {
  /** Required. */
  public ResolveHoldsRequest holds(List<HoldItem> value) {
    set("holds", value);
    return this;
  }
}
