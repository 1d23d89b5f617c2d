// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

/** Bounds on an account's <code>available</code>, <code>balance</code> or both. */
public final class ConditionParams extends RequestObject {
  /** The id of an account or a transaction. Required. */
  public ConditionParams account(String value) {
    set("account", value);
    return this;
  }

  public ConditionParams available(BoundsParams value) {
    set("available", value);
    return this;
  }

  public ConditionParams balance(BoundsParams value) {
    set("balance", value);
    return this;
  }
}
