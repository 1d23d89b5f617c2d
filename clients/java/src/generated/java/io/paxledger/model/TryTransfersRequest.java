// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import java.util.List;

/** Part of a request. */
public final class TryTransfersRequest extends RequestObject {
  /** Required. */
  public TryTransfersRequest transfers(List<NewTransfer> value) {
    set("transfers", value);
    return this;
  }
}
