// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import java.time.LocalDate;

/** Part of a request. */
public final class ClosePeriodRequest extends RequestObject {
  /** The last day of the period. Required. */
  public ClosePeriodRequest through(LocalDate value) {
    set("through", value);
    return this;
  }
}
