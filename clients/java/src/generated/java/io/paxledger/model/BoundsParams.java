// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import java.math.BigInteger;

/** Part of a request. */
public final class BoundsParams extends RequestObject {
  /** The inclusive minimum. */
  public BoundsParams gte(BigInteger value) {
    set("gte", value);
    return this;
  }

  /** The inclusive minimum. */
  public BoundsParams gte(long value) {
    set("gte", BigInteger.valueOf(value));
    return this;
  }

  /** The inclusive maximum. */
  public BoundsParams lte(BigInteger value) {
    set("lte", value);
    return this;
  }

  /** The inclusive maximum. */
  public BoundsParams lte(long value) {
    set("lte", BigInteger.valueOf(value));
    return this;
  }
}
