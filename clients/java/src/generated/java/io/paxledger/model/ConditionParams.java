// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

/** Bounds on an account's <code>available</code>, <code>balance</code> or both. The account must be in the ledger in the path. */
public final class ConditionParams extends RequestObject {
  /** Required. */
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
