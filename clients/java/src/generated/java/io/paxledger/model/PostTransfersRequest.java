// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import java.util.List;

/** Part of a request. */
public final class PostTransfersRequest extends RequestObject {
  /** Required. */
  public PostTransfersRequest transfers(List<NewTransfer> value) {
    set("transfers", value);
    return this;
  }
}
